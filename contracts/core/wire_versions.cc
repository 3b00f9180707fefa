#include "contracts/core/wire_versions.h"

#include <string>
#include <vector>

#include "ledger/base/assert.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/codec/wire_form.h"

namespace sanquan::contracts {
namespace {

template <typename Item>
using VersionRows = std::vector<std::pair<const Item*, RulesVersion>>;

template <typename Item>
void add_row(VersionRows<Item>& rows, const Item* item, RulesVersion since) {
    SANQUAN_ASSERT(item != nullptr);  // the row names something that the .proto files lack
    if (since > kFirstRules) {
        rows.emplace_back(item, since);
    }
}

template <typename Item>
RulesVersion first_version(const VersionRows<Item>& rows, const Item* item) {
    for (const auto& [added, since] : rows) {
        if (added == item) {
            return since;
        }
    }
    return kFirstRules;
}

WireVersions make_wire_versions() {
    WireVersions all;
#define SANQUAN_FIELD(Message, field, since) \
    add_row(all.fields, wire::Message::descriptor()->FindFieldByName(#field), since);
#define SANQUAN_VALUE(Enum, value, since) \
    add_row(all.values, wire::Enum##_descriptor()->FindValueByName(#value), since);
#define SANQUAN_OPERATION(Message, field, rule, since, ...) SANQUAN_FIELD(Operation, field, since)
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION
#include "contracts/wire_versions.def"
#undef SANQUAN_VALUE
#undef SANQUAN_FIELD
    return all;
}

}  // namespace

RulesVersion WireVersions::since(const google::protobuf::FieldDescriptor* field) const {
    return first_version(fields, field);
}

Status WireVersions::check_fields(RulesVersion rules, ByteView message,
                                  const google::protobuf::Descriptor& type) const {
    std::vector<const google::protobuf::FieldDescriptor*> later;
    for (const auto& [field, first] : fields) {
        if (first > rules) {
            later.push_back(field);
        }
    }
    const auto* found = later.empty() ? nullptr : find_field(message, type, later);
    if (found == nullptr) {
        return {};
    }
    return fail(Code::kUnknownField,
                found->full_name() + " needs rules version " + std::to_string(since(found)) +
                    "; leave it out, or ask the leading group to run `sanquan govern upgrade`");
}

bool WireVersions::has_value(RulesVersion rules, const google::protobuf::EnumDescriptor& type,
                             int number) const {
    const auto* value = type.FindValueByNumber(number);
    return value != nullptr && first_version(values, value) <= rules;
}

const WireVersions& wire_versions() {
    static const WireVersions kAll = make_wire_versions();
    return kAll;
}

}  // namespace sanquan::contracts
