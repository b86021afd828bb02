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
constexpr std::string_view pending_mark = "# pending ";

// What is known of a value stands in comments: MARK NAME TEXT. The chart's _rotations.tpl reads the
// last two.
struct LoginNote {
  std::string_view mark;
  std::string Login::* text;
};
constexpr std::array login_notes = {
    LoginNote{"# until ", &Login::until}, LoginNote{"# namespace ", &Login::place},
    LoginNote{"# planned ", &Login::planned}, LoginNote{"# declared ", &Login::declared}};

std::string scope_word(const Grant& grant) {
  if (!grant.scopes.contains("traces:write")) return "read";
  return grant.scopes.contains("traces:read") ? "read-write" : "write";
}

std::string name_in_user(const TokenValue& value) {
  if (value.generation <= 1 && value.move <= 0) return value.token;
  return value.token + "-v" + std::to_string(value.generation) + '-' +
         (value.move > 0 ? 'm' + std::to_string(value.move) + '-' : "");
}

TokenValue value_named(const std::string& name) {
  const auto mark = name.rfind("-v");
  TokenValue value{name.substr(0, mark)};
  if (mark == std::string::npos) return value;
  const char* const end = name.data() + name.size();
  std::from_chars(name.data() + mark + 2, end, value.generation);
  if (const auto move = name.find("-m", mark); move != std::string::npos)
    std::from_chars(name.data() + move + 2, end, value.move);
  return name_in_user(value) == name ? value : TokenValue{name};
}

Passwords parse_passwords(std::string_view text) {
  Passwords passwords;
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    if (line.starts_with(pending_mark)) {
      const std::string_view note = line.substr(pending_mark.size());
      passwords.pending.emplace(note.substr(0, note.find(' ')), note.substr(note.find(' ') + 1));
    }
    const auto colon = line.find(':');
    if (colon == std::string_view::npos || line.starts_with('#')) continue;
    const std::string user(line.substr(0, colon));
    Login& login = passwords.logins[value_named(user.substr(user.rfind('.') + 1))];
    if (login.users.empty()) login.hash = line.substr(colon + 1);
    login.users.push_back(user);
  }
  return passwords;
}

void read_notes(std::string_view text, Logins& logins) {
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    for (const auto& [mark, field] : login_notes) {
      if (!line.starts_with(mark)) continue;
      const std::string_view note = line.substr(mark.size());
      const auto login = logins.find(value_named(std::string(note.substr(0, note.find(' ')))));
      if (login != logins.end()) login->second.*field = note.substr(note.find(' ') + 1);
    }
  }
}

}  // namespace

Passwords read_passwords(const Secret& file) {
  Passwords passwords = parse_passwords(file.password_file);
  const auto found = file.narrowing_files.find(narrowed_key);
  Logins narrowed;
  if (found != file.narrowing_files.end()) narrowed = parse_passwords(found->second).logins;
  for (auto& [value, login] : passwords.logins) {
    // The names in .htpasswd are those of a grant that has only grown.
    std::ranges::stable_sort(login.users, {}, &std::string::size);
    if (narrowed.contains(value) && narrowed.at(value).hash == login.hash)
      login = narrowed.at(value);
  }
  read_notes(file.password_file, passwords.logins);
  return passwords;
}

// The comment keeps the file from being empty, so that its key is always in the Secret.
Secret render_password_files(Secret file, const Passwords& passwords, const Grants& grants) {
  file.password_file = "# Written by tempo-admission provision; other lines are removed.\n";
  file.narrowing_files.clear();
  for (const auto& [token, version] : passwords.pending)
    file.password_file.append(pending_mark).append(token).append(" ").append(version) += '\n';
  for (const auto& [value, login] : passwords.logins) {
    const Grant& grant = grants.at(value.token);
    for (const auto& [mark, field] : login_notes)
      if (!(login.*field).empty())
        file.password_file.append(mark).append(name_in_user(value) + ' ' + login.*field) += '\n';
    std::set<std::string> within;
    for (const std::string& user : login.users)
      if (is_within_grant(user, grant)) within.insert(user);
    for (const std::string& user : within) file.password_file += user + ':' + login.hash + '\n';
    if (within.size() == login.users.size()) continue;
    for (const std::string& user : login.users)
      file.narrowing_files[narrowed_key] += user + ':' + login.hash + '\n';
    for (const std::string& scope : grant.scopes)
      for (const std::string& tenant : grant.tenants)
        file.narrowing_files[name_in_user(value) + '.' + scope.substr(scope.find(':') + 1) + '.' +
                             tenant] = "1";
  }
  return file;
}

bool is_narrowing_file(std::string_view key) {
  const auto parts = names_in_path(key);
  return key == narrowed_key || (parts.size() == 3 && (parts[1] == "read" || parts[1] == "write"));
}

std::string user_name(const TokenValue& value, const Grant& grant) {
  return joined(grant.tenants, "|") + '.' + scope_word(grant) + '.' + name_in_user(value);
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
  const Grant named = grant_from_user_name(user);
  return named.is_usable() && std::ranges::includes(grant.tenants, named.tenants) &&
         std::ranges::includes(grant.scopes, named.scopes);
}

}  // namespace tempo_admission::provision
