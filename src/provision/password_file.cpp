#include "provision/password_file.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>
#include <string>
#include <string_view>

#include "provision/grant.hpp"
#include "provision/secret.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::provision {
namespace {

constexpr const char* narrowed_key = "narrowed.htpasswd";
constexpr std::string_view pending_prefix = "# pending ";

// The metadata of a password is stored in comment lines of .htpasswd, such as "# until TOKEN TIME".
// The chart's _rotations.tpl reads the lines "# planned" and "# declared".
struct LoginComment {
  std::string_view prefix;
  std::string Login::* text;
};
constexpr std::array login_comments = {LoginComment{"# until ", &Login::valid_until},
                                       LoginComment{"# namespace ", &Login::secret_namespace},
                                       LoginComment{"# planned ", &Login::planned_overlap_end},
                                       LoginComment{"# declared ", &Login::rolled_back_generation}};

std::string format_scopes(const Grant& grant) {
  if (!grant.scopes.contains("traces:write")) return "read";
  return grant.scopes.contains("traces:read") ? "read-write" : "write";
}

std::string format_password_id(const PasswordId& password_id) {
  if (password_id.generation <= 1 && password_id.move <= 0) return password_id.token;
  return password_id.token + "-v" + std::to_string(password_id.generation) + '-' +
         (password_id.move > 0 ? 'm' + std::to_string(password_id.move) + '-' : "");
}

PasswordId parse_password_id(const std::string& name) {
  const auto version_start = name.rfind("-v");
  PasswordId password_id{name.substr(0, version_start)};
  if (version_start == std::string::npos) return password_id;
  const char* const end = name.data() + name.size();
  std::from_chars(name.data() + version_start + 2, end, password_id.generation);
  if (const auto move = name.find("-m", version_start); move != std::string::npos)
    std::from_chars(name.data() + move + 2, end, password_id.move);
  return format_password_id(password_id) == name ? password_id : PasswordId{name};
}

Passwords parse_passwords(std::string_view text) {
  Passwords passwords;
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    if (line.starts_with(pending_prefix)) {
      const std::string_view payload = line.substr(pending_prefix.size());
      passwords.pending.emplace(payload.substr(0, payload.find(' ')),
                                payload.substr(payload.find(' ') + 1));
    }
    const auto colon = line.find(':');
    if (colon == std::string_view::npos || line.starts_with('#')) continue;
    const std::string user(line.substr(0, colon));
    Login& login = passwords.logins[parse_password_id(user.substr(user.rfind('.') + 1))];
    if (login.users.empty()) login.hash = line.substr(colon + 1);
    login.users.push_back(user);
  }
  return passwords;
}

void read_login_comments(std::string_view text, Logins& logins) {
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    for (const auto& [prefix, field] : login_comments) {
      if (!line.starts_with(prefix)) continue;
      const std::string_view payload = line.substr(prefix.size());
      const auto login =
          logins.find(parse_password_id(std::string(payload.substr(0, payload.find(' ')))));
      if (login != logins.end()) login->second.*field = payload.substr(payload.find(' ') + 1);
    }
  }
}

}  // namespace

Passwords read_passwords(const Secret& file) {
  Passwords passwords = parse_passwords(file.password_file);
  const auto found = file.narrowing_files.find(narrowed_key);
  Logins narrowed;
  if (found != file.narrowing_files.end()) narrowed = parse_passwords(found->second).logins;
  for (auto& [password_id, login] : passwords.logins) {
    // Restores the order of the user names, oldest first. A name lists the token's tenants and
    // scopes, and .htpasswd has only names to which access was added later, so older names are
    // shorter.
    std::ranges::stable_sort(login.users, {}, &std::string::size);
    if (narrowed.contains(password_id) && narrowed.at(password_id).hash == login.hash)
      login = narrowed.at(password_id);
  }
  read_login_comments(file.password_file, passwords.logins);
  return passwords;
}

// The header line keeps the file from being empty, so that its key is always in the Secret.
Secret render_password_files(Secret file, const Passwords& passwords, const Grants& grants) {
  file.password_file = "# Written by tempo-admission provision; other lines are removed.\n";
  file.narrowing_files.clear();
  for (const auto& [token, version] : passwords.pending)
    file.password_file.append(pending_prefix).append(token).append(" ").append(version) += '\n';
  for (const auto& [password_id, login] : passwords.logins) {
    const Grant& grant = grants.at(password_id.token);
    for (const auto& [prefix, field] : login_comments)
      if (!(login.*field).empty())
        file.password_file.append(prefix).append(format_password_id(password_id) + ' ' +
                                                 login.*field) += '\n';
    std::set<std::string> allowed_users;
    for (const std::string& user : login.users)
      if (is_within_grant(user, grant)) allowed_users.insert(user);
    for (const std::string& user : allowed_users)
      file.password_file += user + ':' + login.hash + '\n';
    if (allowed_users.size() == login.users.size()) continue;
    for (const std::string& user : login.users)
      file.narrowing_files[narrowed_key] += user + ':' + login.hash + '\n';
    for (const std::string& scope : grant.scopes)
      for (const std::string& tenant : grant.tenants)
        file.narrowing_files[format_password_id(password_id) + '.' +
                             scope.substr(scope.find(':') + 1) + '.' + tenant] = "1";
  }
  return file;
}

bool is_access_narrowing_file(std::string_view key) {
  const auto parts = names_in_path(key);
  return key == narrowed_key || (parts.size() == 3 && (parts[1] == "read" || parts[1] == "write"));
}

std::string format_user_name(const PasswordId& password_id, const Grant& grant) {
  return joined(grant.tenants, "|") + '.' + format_scopes(grant) + '.' +
         format_password_id(password_id);
}

Grant grant_from_user_name(std::string_view user) {
  Grant grant;
  const auto parts = names_in_path(user);
  if (parts.size() != 3) return grant;
  if (parts[1] == "read" || parts[1] == "read-write") grant.scopes.insert("traces:read");
  if (parts[1] == "write" || parts[1] == "read-write") grant.scopes.insert("traces:write");
  if (grant.scopes.empty()) return grant;
  std::string tenants(parts[0]);
  std::ranges::replace(tenants, '|', '.');
  for (const std::string_view tenant : names_in_path(tenants)) grant.tenants.emplace(tenant);
  return grant;
}

bool is_within_grant(std::string_view user, const Grant& grant) {
  const Grant user_grant = grant_from_user_name(user);
  return user_grant.is_usable() && std::ranges::includes(grant.tenants, user_grant.tenants) &&
         std::ranges::includes(grant.scopes, user_grant.scopes);
}

}  // namespace tempo_admission::provision
