#include "provision/password_file.hpp"
#include <map>
#include "provision/grant.hpp"
#include "provision/secret.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::provision {
namespace {

TEST(PasswordFile, ReadsWhatItWrites) {
  const Passwords passwords = {{{{"one"}, {"{SSHA}a", {"a.read.one", "a|b.read.one"}}},
                                {{"one", 1, 2}, {"{SSHA}e", {"a.read.one-v1-m2-"}, "soon", "apps"}},
                                {{"one", 12}, {"{SSHA}c", {"a|b.read.one-v12-"}}},
                                {{"one-v12"}, {"{SSHA}d", {"a.read.one-v12"}}},
                                {{"two"}, {"{SSHA}b", {"a|b.read-write.two", "b.write.two"}}}},
                               {{"three", "17"}}};
  const Secret file = render_password_files({}, passwords,
                                            {{"one", grant_from_user_name("a|b.read.one")},
                                             {"one-v12", grant_from_user_name("a.read.one-v12")},
                                             {"two", grant_from_user_name("b.write.two")}});
  EXPECT_EQ(read_passwords(file).logins, passwords.logins);
  EXPECT_EQ(read_passwords(file).pending, passwords.pending);
  EXPECT_EQ(file.password_file.find("a|b.read-write.two"), std::string::npos);
  EXPECT_EQ(file.narrowing_files,
            (std::map<std::string, std::string>{
                {"narrowed.htpasswd", "a|b.read-write.two:{SSHA}b\nb.write.two:{SSHA}b\n"},
                {"two.write.b", "1"}}));
}

TEST(PasswordFile, AUserNameIsWithinAGrantThatAllowsAllOfIt) {
  Grant grant;
  grant.tenants = {"a", "b"};
  grant.scopes = {"traces:read"};
  for (const char* user : {"a.read.t", "a|b.read.t"})
    EXPECT_TRUE(is_within_grant(user, grant)) << user;
  for (const char* user :
       {"c.read.t", "a|c.read.t", "a.write.t", "a.read-write.t", "t", "a.read.x.t"})
    EXPECT_FALSE(is_within_grant(user, grant)) << user;
  grant.scopes.insert("traces:write");
  EXPECT_TRUE(is_within_grant("a.write.t", grant));
}

}  // namespace
}  // namespace tempo_admission::provision
