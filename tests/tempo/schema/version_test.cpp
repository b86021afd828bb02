#include "tempo_admission/tempo/version.hpp"

#include <gtest/gtest.h>

#include "table.hpp"

namespace tempo_admission::tempo::version_test {
namespace {

struct Written {
  const char* text;
  Version version;
  Fit fit;
};

using GoodVersion = TableTest<Written>;

TEST_EACH_ROW(GoodVersion, IsReadWithItsPatch) {
  const auto parsed = parse_version(GetParam().text);
  ASSERT_TRUE(parsed) << GetParam().text;
  EXPECT_EQ(parsed->version, GetParam().version) << GetParam().text;
  EXPECT_EQ(parsed->fit, GetParam().fit) << GetParam().text;
}

ROWS(Table, GoodVersion,
     {Written{"3.0", Version::v3_0, Fit::exact}, Written{"v2.10.5", Version::v2_10_5, Fit::exact},
      Written{"2.9.0-rc.1", Version::v2_9_0, Fit::exact},
      Written{"2.10.0+security-01", Version::v2_10_0, Fit::exact},
      Written{"2.9.77", Version::v2_9_5, Fit::later_patch},
      Written{"2.3.1", Version::v2_4, Fit::older}, Written{"1.5", Version::v2_4, Fit::older},
      Written{"2.11.0", newest_patch_of(Version::v2_10), Fit::later_minor},
      Written{"3.0.3 or later", Version::v3_0_3, Fit::perhaps_later},
      Written{"3.99", newest_release, Fit::later_minor},
      Written{"99.1.0", newest_release, Fit::later_major},
      Written{"100.0", newest_release, Fit::later_major}});

using BadVersion = TableTest<const char*>;

TEST_EACH_ROW(BadVersion, IsAnError) {
  EXPECT_FALSE(parse_version(GetParam())) << GetParam();
}

ROWS(Table, BadVersion,
     {"", "latest", "main-abc", "3", "3.", "3.x", "3.0.", "3.0x", "v", "-1.0", "99999999999.0",
      " 3.0", "3.0.1.2"});

using enum Version;
using Holds = VersionSet::Holds;

TEST(KnownVersions, ReadBackFromTheirText) {
  for (int number = 0; number <= static_cast<int>(newest_release); ++number) {
    const auto version = static_cast<Version>(number);
    EXPECT_EQ(parse_version(exact_name(version))->version, version);
    EXPECT_EQ(parse_version(to_string(version))->version, minor_of(version));
  }
}

constexpr auto some_patches = VersionSet::between(v2_9_3, v2_10) | VersionSet::since(v2_10_6);

TEST(SetOfVersions, HasAMinorIfItHasItsNewestPatch) {
  for (const auto set :
       {some_patches, ~some_patches, VersionSet::of(v2_9_5), VersionSet::of(v2_9_0),
        VersionSet::of(v2_9), VersionSet::of(v3_0_3), VersionSet::all()})
    for (const auto minor : known_versions)
      EXPECT_EQ(set.contains(minor), set.contains(newest_patch_of(minor))) << list_of(set);
}

TEST(SetOfVersions, HoldsForAPatchOrForSomePatchesOfAMinor) {
  EXPECT_EQ(some_patches.holds_for(v2_8), Holds::never);
  EXPECT_EQ(some_patches.holds_for(v2_9), Holds::for_some_patches);
  EXPECT_EQ((~some_patches).holds_for(v2_9), Holds::for_some_patches);
  EXPECT_EQ(some_patches.holds_for(v2_9_2), Holds::never);
  EXPECT_EQ(some_patches.holds_for(v2_9_3), Holds::always);
  EXPECT_EQ(some_patches.holds_for(v2_10_5), Holds::never);
  EXPECT_EQ(some_patches.holds_for(v3_0), Holds::always);
}

TEST(SetOfVersions, KnowsWhereItStartsAndEnds) {
  EXPECT_EQ(some_patches.first(), v2_9_3);
  EXPECT_EQ(VersionSet::since(v2_8).first(), v2_8);
  EXPECT_EQ(VersionSet::before(v2_8).end(), v2_8);
  EXPECT_EQ(VersionSet::before(v2_9_3).end(), v2_9_3);
}

TEST(ListOfVersions, ReadsAsASentence) {
  EXPECT_EQ(list_of(VersionSet()), "");
  EXPECT_EQ(list_of(std::array{v3_0}), "3.0");
  EXPECT_EQ(list_of(VersionSet::between(v2_9, v3_1)), "2.9, 2.10 and 3.0");
  EXPECT_EQ(list_of(known_versions), "2.4 to " + std::string(to_string(default_version)));
  EXPECT_EQ(list_of(some_patches & (VersionSet::before(v3_1) | VersionSet::of(v3_1))),
            "2.9.3 to 2.9.5, 2.10.6 to 2.10.11, 3.0 and 3.1");
}

}  // namespace
}  // namespace tempo_admission::tempo::version_test
