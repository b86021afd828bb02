#include "app/files/replace_file.hpp"
#include "app/signals.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>

namespace tempo_admission::app {
namespace {

tl::unexpected<Error> not_written(const std::string& file, const std::string& why) {
  return failure(file + ": not written: " + why);
}

std::string reason(int error) {
  return std::generic_category().message(error);
}

// Removed when it goes out of scope, unless it was renamed.
class NewFile {
 public:
  explicit NewFile(const std::filesystem::path& beside)
      : name_((beside.parent_path() / ("." + beside.filename().string() + ".XXXXXX")).string()),
        descriptor_(::mkstemp(name_.data())) {}
  NewFile(const NewFile&) = delete;
  NewFile& operator=(const NewFile&) = delete;
  ~NewFile() {
    if (descriptor_ < 0) return;
    ::close(descriptor_);
    if (!is_renamed_) ::unlink(name_.c_str());
  }

  [[nodiscard]] bool is_open() const { return descriptor_ >= 0; }

  bool write(std::string_view bytes) const {
    while (!bytes.empty()) {
      const ssize_t written = ::write(descriptor_, bytes.data(), bytes.size());
      if (written < 0 && errno != EINTR) return false;
      if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
    }
    return ::fsync(descriptor_) == 0;
  }

  // Only root may give a file away; everybody else owns it already, or gets a file of their own.
  [[nodiscard]] bool resemble(const struct stat& old) const {
    [[maybe_unused]] const int owned = ::fchown(descriptor_, old.st_uid, old.st_gid);
    return ::fchmod(descriptor_, old.st_mode & 07777U) == 0;
  }

  bool rename_to(const std::string& file) {
    is_renamed_ = ::rename(name_.c_str(), file.c_str()) == 0;
    return is_renamed_;
  }

 private:
  std::string name_;
  int descriptor_;
  bool is_renamed_ = false;
};

}  // namespace

Result<struct stat> status_if_replaceable(const std::string& file) {
  struct stat old{};
  if (::lstat(file.c_str(), &old) != 0) return not_written(file, reason(errno));
  if (S_ISLNK(old.st_mode))
    return not_written(file, "a symbolic link; specify the file that it points to");
  if (!S_ISREG(old.st_mode)) return not_written(file, "not a regular file");
  if (old.st_nlink > 1) return not_written(file, "it has other names (hard links)");
  return old;
}

Result<void> replace_file(const NamedText& before, const std::string& text) {
  const std::string& file = before.file;
  const auto old = status_if_replaceable(file);
  if (!old) return tl::unexpected(old.error());
  const DeferredEnd deferred_end;  // until the new file is renamed or removed
  NewFile replacement(file);
  if (!replacement.is_open() || !replacement.write(text) || !replacement.resemble(*old))
    return not_written(file, reason(errno));
  const auto now = read_input(file, input_limit_bytes, FileKind::regular);
  if (!now || *now != before.bytes()) return not_written(file, "it was changed in the meantime");
  if (!replacement.rename_to(file)) return not_written(file, reason(errno));
  return {};
}

}  // namespace tempo_admission::app
