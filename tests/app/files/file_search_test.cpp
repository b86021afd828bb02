#include "app/files/file_search.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;
using testing::IsEmpty;

class FileSearch : public testing::Test {
 protected:
  FileSearch()
      : root_(fs::path(testing::TempDir()) /
              ("tempo-admission-search-" + std::to_string(::getpid()))) {
    fs::remove_all(root_);
    fs::create_directories(root_);
  }
  ~FileSearch() override { fs::remove_all(root_); }

  void add(const char* file) {
    fs::create_directories((root_ / file).parent_path());
    std::ofstream(root_ / file) << "a: 1\n";
  }
  FoundFiles find(const std::string& what, Searched searched = Searched::directories) {
    return find_files({(root_ / what).string()}, searched);
  }
  // Names below the root.
  std::vector<std::string> names(const FoundFiles& found) {
    std::vector<std::string> list;
    for (const FoundFile& file : found.files)
      list.push_back(fs::path(file.name).lexically_relative(root_).string());
    return list;
  }

  fs::path root_;
};

TEST_F(FileSearch, FindsYamlAndJsonAtAnyDepthByName) {
  for (const char* file : {"b.yml", "a/c.json", "a/b/d.yaml", "README.md", "LICENSE"}) add(file);
  const auto found = find("");
  EXPECT_THAT(names(found), ElementsAre("a/b/d.yaml", "a/c.json", "b.yml"));
  EXPECT_EQ(found.skipped.other, 2U);
}

TEST_F(FileSearch, LeavesOutWhatIsHiddenOrALink) {
  for (const char* file : {"a.yaml", ".b.yaml", ".git/c.yaml"}) add(file);
  fs::create_symlink(".", root_ / "loop");
  fs::create_symlink("a.yaml", root_ / "link.yaml");
  const auto found = find("");
  EXPECT_THAT(names(found), ElementsAre("a.yaml"));
  EXPECT_EQ(found.skipped, (check::SkippedFiles{.hidden = 2, .links = 2}));
}

TEST_F(FileSearch, FindsTemplatesAndFilesThatMayRunHelm) {
  for (const char* file : {"Makefile", "a.tf", "b.yaml.j2", "templates/c.yaml"}) add(file);
  EXPECT_THAT(find("").files, testing::SizeIs(4));
}

TEST_F(FileSearch, MatchesPatternsWithinNamesAndOverDirectories) {
  for (const char* file : {"a.yaml", "x/b.yaml", "x/y/b.yaml", "x/y/c.txt", "x/.z/b.yaml"})
    add(file);
  EXPECT_THAT(names(find("*/b.yaml")), ElementsAre("x/b.yaml"));
  EXPECT_THAT(names(find("**/[bc].*")), ElementsAre("x/b.yaml", "x/y/b.yaml", "x/y/c.txt"));
  EXPECT_THAT(names(find("x/**")), ElementsAre("x/b.yaml", "x/y/b.yaml"));
  EXPECT_THAT(names(find("**/**/**/**/**/**/**/b.yaml")), ElementsAre("x/b.yaml", "x/y/b.yaml"));
}

TEST_F(FileSearch, NamesFilesAsOthersDo) {
  add("x/a.yaml");
  const auto before = fs::current_path();
  fs::current_path(root_);
  for (const char* what : {".", "./x", "**", "./**/*.yaml", "*"})
    EXPECT_THAT(find_files({what}, Searched::directories).files,
                ElementsAre(testing::Field(&FoundFile::name, "x/a.yaml")))
        << what;
  fs::current_path(before);
}

TEST_F(FileSearch, ReadsNoFifo) {
  ASSERT_EQ(::mkfifo((root_ / "a.yaml").c_str(), 0600), 0);
  EXPECT_THAT(find("*.yaml").files, IsEmpty());
}

TEST_F(FileSearch, TakesAFileWhoseNameIsAPattern) {
  for (const char* file : {"a[1].yaml", "a1.yaml"}) add(file);
  const auto found = find("a[1].yaml");
  EXPECT_THAT(names(found), ElementsAre("a[1].yaml"));
  EXPECT_TRUE(found.files[0].is_named);
}

TEST_F(FileSearch, SaysWhatHasNoFile) {
  add("README.md");
  EXPECT_THAT(find("").failures,
              ElementsAre(root_.string() + "/: has no .yaml, .yml or .json file"));
  EXPECT_THAT(find("*.yaml").failures,
              ElementsAre((root_ / "*.yaml").string() + ": matches no file"));
}

TEST_F(FileSearch, NamesEachFileOnce) {
  add("a.yaml");
  const auto file = (root_ / "a.yaml").string();
  const auto found =
      find_files({file, root_.string(), (root_ / "./a.yaml").string()}, Searched::directories);
  EXPECT_THAT(found.files, ElementsAre(FoundFile{file, true}));
}

TEST_F(FileSearch, LeavesDirectoriesToTheReaderWhereTheyMeanNothing) {
  add("a.yaml");
  const auto found = find_files({root_.string(), "-"}, Searched::patterns);
  EXPECT_THAT(found.files, ElementsAre(FoundFile{root_.string(), true}, FoundFile{"-", true}));
  EXPECT_THAT(found.failures, IsEmpty());
}

}  // namespace
}  // namespace tempo_admission::app
