// The fields of a Kubernetes Secret that provisioning manages. The same type is used for a token's
// Secret, for the gateway's password file, and for the record of the admin API's tokens.
#pragma once

#include <map>
#include <string>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

struct Secret {
  std::string namespace_name;
  std::string name;
  // The UID and resourceVersion when the Secret was read, or empty if it does not exist. A write
  // fails if they have changed since.
  std::string uid = {};
  std::string version = {};

  std::string username = {};
  std::string password = {};
  std::string next_password = {};  // A rotation's new password, until the password file has it.
  std::string password_file = {};
  // The gateway's extra files for tokens that have lost a tenant or scope, by their key in the
  // Secret. See password_file.hpp.
  std::map<std::string, std::string> narrowing_files = {};
  std::string revocation_log = {};  // The password file's log of recent revocations, one per line.

  // For the gateway: the version of the password file to which the newest password may be added.
  std::string issued_for_version = {};
  // The hashes of the most recently replaced passwords, one per line.
  std::string former_hashes = {};

  // The names of up to three tokens in the admin API. `stored_token` has its value in `password`.
  // `pending_token` may have been created, but its value is not stored yet. `abandoned_token` will
  // never have its value stored, and must be deactivated.
  std::string stored_token = {};
  std::string pending_token = {};
  std::string abandoned_token = {};

  std::string token_record = {};  // See token_record.hpp.

  [[nodiscard]] bool exists() const { return !version.empty(); }
  [[nodiscard]] Resource subject() const { return {"Secret", namespace_name + '/' + name}; }
};

// Maps each token's name to its Secret, or to a Problem if the Secret is unreadable or not ours.
using TokenSecrets = std::map<std::string, Result<Secret, Problem>>;

}  // namespace tempo_admission::provision
