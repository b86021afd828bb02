// The parts of a Secret that provisioning owns. Knows nothing of how it is stored.
#pragma once

#include <map>
#include <string>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

struct Secret {
  std::string namespace_name;
  std::string name;
  // As it was read; both are empty if it does not exist. A write fails unless they still hold.
  std::string uid = {};
  std::string version = {};

  std::string username = {};
  std::string password = {};
  std::string next_password = {};  // of a rotation, until the password file has it
  std::string password_file = {};
  std::map<std::string, std::string> narrowing_files = {};  // beside the password file, by key
  std::string revoked = {};  // a line for each of the password file's last revocations

  // Gateway: the version of the password file that the newest password may be added to.
  std::string issued_for = {};
  std::string former_hashes = {};  // a line for each of the last passwords that it has replaced

  // Admin API: its names for the token in `password`, for one that may have been created and is
  // not stored yet, and for one that will never be stored.
  std::string stored_token = {};
  std::string pending_token = {};
  std::string abandoned_token = {};

  [[nodiscard]] bool exists() const { return !version.empty(); }
  [[nodiscard]] Resource subject() const { return {"Secret", namespace_name + '/' + name}; }
};

// The Secret of each token, by the token's name. One that is not ours is a problem.
using TokenSecrets = std::map<std::string, Result<Secret, Problem>>;

}  // namespace tempo_admission::provision
