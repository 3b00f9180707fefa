// Which fields, operations and enum values a rules version knows (wire_versions.def, operations.def).
//
// The generated code knows all of them, so a ledger of an earlier version needs this list to answer as its release did. Pure.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/generated_enum_reflection.h>

#include <utility>
#include <vector>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/model/rules_version.h"

namespace sanquan::contracts {

// What was added after version 1, each with its first version.
struct WireVersions {
    std::vector<std::pair<const google::protobuf::FieldDescriptor*, RulesVersion>> fields;
    std::vector<std::pair<const google::protobuf::EnumValueDescriptor*, RulesVersion>> values;

    [[nodiscard]] RulesVersion since(const google::protobuf::FieldDescriptor* field) const;
    // kUnknownField when the canonical message holds, at any depth, a field that begins after `rules`.
    [[nodiscard]] Status check_fields(RulesVersion rules, ByteView message,
                                      const google::protobuf::Descriptor& type) const;
    // Whether the enum has that number under `rules`.
    [[nodiscard]] bool has_value(RulesVersion rules, const google::protobuf::EnumDescriptor& type,
                                 int number) const;
};

const WireVersions& wire_versions();

// Rules call this instead of the generated Enum_IsValid. Admission lets any number through, so an old block may hold one
// that was given a name later.
template <typename Enum>
bool is_known(RulesVersion rules, Enum value) {
    return wire_versions().has_value(rules, *google::protobuf::GetEnumDescriptor<Enum>(), value);
}

}  // namespace sanquan::contracts
