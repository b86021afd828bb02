// Reads a list of users and groups from a policy.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include "policy/load/rule_readers.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

// Kubernetes and kubeadm give these names only to groups.
constexpr auto group_names = std::to_array<std::string_view>(
    {"system:authenticated", "system:bootstrappers", "system:masters", "system:monitoring",
     "system:nodes", "system:serviceaccounts", "system:unauthenticated", "kubeadm:cluster-admins"});

void warn_if_user_name_is_a_group(const Location& location, const std::string& user) {
  const auto is_prefix_of_user = [&](std::string_view group) { return user.starts_with(group); };
  if (std::ranges::none_of(group_names, is_prefix_of_user)) return;
  location.warning(code::policy_bad_value,
                   in_quotes(user) + " is a group, so it matches no user's name",
                   "write {group: " + in_quotes(user, '"') + "}");
}

}  // namespace

// Reads a list such as [alice, {group: admins}]. A group is written as a mapping, because any plain
// string could be the name of a user.
Users read_users(const Location& location) {
  Users users;
  for (const Location& item : read_list(location)) {
    if (item.is(yaml::NodeKind::mapping)) {
      const Section section(item, {"group"});
      if (const auto* group = section.require("group")) users.groups.push_back(read_glob(*group));
    } else {
      warn_if_user_name_is_a_group(item, users.names.emplace_back(read_glob(item)));
    }
  }
  return users;
}

}  // namespace tempo_admission::policy
