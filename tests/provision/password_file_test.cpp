#include "provision/password_file.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::provision {
namespace {

TEST(PasswordFile, ReadsWhatItWrites) {
  const Logins logins = {{"one", {"{SSHA}a", {"a.read.one", "a|b.read.one"}}},
                         {"two", {"{SSHA}b", {"b.write.two"}}}};
  const std::string text = password_file_text(logins);
  EXPECT_EQ(password_file_text(parse_password_file(text)), text);
  EXPECT_EQ(parse_password_file(text).at("one").users, logins.at("one").users);
}

TEST(PasswordFile, AUserNameIsWithinAGrantThatAllowsAllOfIt) {
  Grant grant;
  grant.tenants = {"a", "b"};
  grant.scopes = {"traces:read"};
  for (const char* user : {"a.read.t", "a|b.read.t"}) EXPECT_TRUE(is_within(user, grant)) << user;
  for (const char* user :
       {"c.read.t", "a|c.read.t", "a.write.t", "a.read-write.t", "t", "a.read.x.t"})
    EXPECT_FALSE(is_within(user, grant)) << user;
  grant.scopes.insert("traces:write");
  EXPECT_TRUE(is_within("a.write.t", grant));
}

}  // namespace
}  // namespace tempo_admission::provision
