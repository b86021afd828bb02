// Says what each member of a Diagnostic may contain. All code that hides or redacts a finding goes
// by this table, and by the one for a whole finding in policy/disclosure.hpp. A member that is not
// in its table does not compile.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission {

enum class Content : std::uint8_t {
  fact,      // It quotes no file of Tempo, so anyone may see it.
  identity,  // It may be a credential, so it is compared and never printed as it is.
  snippet,   // The user pastes it. Its author leaves out what the reader may not see.
  message,   // It is printed, and may quote the file.
  path,      // The same, but it is also compared.
  hint,      // The same, but its own URLs are examples.
  reason,    // It quotes the policy, but tells which tenants or values the finding is about.
  verbatim,  // It belongs to the exact text of the file or of the finding, and is never redacted.
  members    // It has a table of its own.
};

// Returns whether the member stays in a finding whose reader may not see the file.
[[nodiscard]] constexpr bool survives_hiding(Content content) {
  return content == Content::fact || content == Content::identity || content == Content::snippet;
}

// Returns whether credentials are removed from the member before any reader sees it.
[[nodiscard]] constexpr bool needs_redaction(Content content) {
  return content != Content::fact && content != Content::identity && content != Content::verbatim;
}

template <class Value, class Owner>
struct Member {
  Value Owner::* pointer;
  Content content;
};
template <class Value, class Owner>
Member(Value Owner::*, Content) -> Member<Value, Owner>;

// A specialization is a tuple with one Member for each member of `Owner`.
template <class Owner>
inline constexpr std::tuple<> members_of;

template <>
inline constexpr auto members_of<Diagnostic> = std::tuple{
    Member{&Diagnostic::code, Content::fact},
    Member{&Diagnostic::severity, Content::fact},
    Member{&Diagnostic::message, Content::message},
    Member{&Diagnostic::path, Content::path},
    Member{&Diagnostic::position, Content::fact},
    Member{&Diagnostic::hint, Content::hint},
    Member{&Diagnostic::tempo_rejects, Content::fact},
    Member{&Diagnostic::tempo_fatal, Content::fact},
    Member{&Diagnostic::cause, Content::fact},
    Member{&Diagnostic::from_policy, Content::fact},
    Member{&Diagnostic::edits, Content::verbatim},
    Member{&Diagnostic::no_edits_because, Content::hint},
    Member{&Diagnostic::tenant, Content::fact},
    Member{&Diagnostic::tenant_name, Content::identity},
    Member{&Diagnostic::offending_value, Content::identity},
    Member{&Diagnostic::part, Content::fact},
    Member{&Diagnostic::hint_paths, Content::verbatim},
    Member{&Diagnostic::is_old, Content::fact},
    Member{&Diagnostic::is_tolerated, Content::fact},
    Member{&Diagnostic::detail, Content::fact},
    Member{&Diagnostic::is_of_some_versions, Content::fact},
    Member{&Diagnostic::reasons, Content::reason},
    Member{&Diagnostic::impact, Content::fact},
    Member{&Diagnostic::lift, Content::fact},
    Member{&Diagnostic::states_consequence, Content::verbatim},
    Member{&Diagnostic::advises_scan, Content::verbatim},
    Member{&Diagnostic::names_tenant, Content::verbatim},
    Member{&Diagnostic::quoted_values, Content::message},
    Member{&Diagnostic::correction, Content::verbatim},
};

template <class Owner>
inline constexpr std::size_t listed_member_count = std::tuple_size_v<decltype(members_of<Owner>)>;

// It converts to any type, so it can initialize any member of an aggregate.
template <std::size_t Index>
struct AnyInitializer {
  template <class Value>
  operator Value() const;
};

template <class Owner, std::size_t... Index>
consteval bool accepts_initializers(std::index_sequence<Index...> /*count*/) {
  return requires { Owner{AnyInitializer<Index>()...}; };
}

template <class Owner, class Visit>
void for_each_member(const Visit& visit) {
  constexpr std::size_t count = listed_member_count<Owner>;
  static_assert(accepts_initializers<Owner>(std::make_index_sequence<count>()) &&
                    !accepts_initializers<Owner>(std::make_index_sequence<count + 1>()),
                "Add the new member to members_of, with what it may contain.");
  std::apply([&](auto... member) { (visit(member), ...); }, members_of<Owner>);
}

// Calls `visit(text, content)` for each string and each item of a list of strings.
template <class Owner, class Visit>
void for_each_text(Owner& owner, const Visit& visit) {
  for_each_member<Owner>([&]<class Value>(Member<Value, Owner> member) {
    if constexpr (std::same_as<Value, std::string>)
      visit(owner.*member.pointer, member.content);
    else if constexpr (std::same_as<Value, std::vector<std::string>>)
      for (std::string& text : owner.*member.pointer) visit(text, member.content);
    else if constexpr (listed_member_count<Value> > 0)
      for_each_text(owner.*member.pointer, visit);
  });
}

// Returns a copy in which only the members that survive hiding are set.
template <class Owner>
[[nodiscard]] Owner copy_allowed_members(const Owner& owner) {
  Owner copy;
  for_each_member<Owner>([&]<class Value>(Member<Value, Owner> member) {
    if constexpr (listed_member_count<Value> > 0)
      copy.*member.pointer = copy_allowed_members(owner.*member.pointer);
    else if (survives_hiding(member.content))
      copy.*member.pointer = owner.*member.pointer;
  });
  return copy;
}

}  // namespace tempo_admission
