#include "client/cli/operations/operation_table.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>

#include "client/cli/operations/table/groups.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {
namespace {

constexpr std::string_view kPlaceholders[] = {
    "AGREEMENT-ID", "CONTENT",      "DRAFT",     "GRANT",  "KEY-ID",     "LISTING",
    "MANDATE",      "METER",        "SIGNATURE", "ORDER",  "POSSESSION", "PROPOSAL",
    "PUBLIC-KEY",   "SECOND-GRANT", "STATEMENT", "TENDER", "TLS-PIN",    "PAYOUT"};

// The field at the dotted path; nullptr when there is none.
const google::protobuf::FieldDescriptor* field_at(const OperationCommand& command,
                                                  std::string_view path) {
    const auto* field =
        wire::Operation::descriptor()->FindFieldByName(std::string(command.operation));
    while (field != nullptr && !path.empty()) {
        const auto dot = path.find('.');
        const auto* message = field->message_type();
        field = message == nullptr ? nullptr
                                   : message->FindFieldByName(std::string(path.substr(0, dot)));
        path = dot == std::string_view::npos ? std::string_view() : path.substr(dot + 1);
    }
    return field;
}

}  // namespace

const std::vector<OperationGroup>& operation_groups() {
    static const std::vector<OperationGroup> kAll = {
        groups::org(),    groups::govern(), groups::node(),      groups::draft(),
        groups::tender(), groups::asset(),  groups::edition(),   groups::right(),
        groups::market(), groups::trade(),  groups::agreement(), groups::statements(),
        groups::stops(),  groups::bank()};
    return kAll;
}

const std::vector<OperationCommand>& operation_commands() {
    static const auto kAll = [] {
        std::vector<OperationCommand> all;
        for (const auto& group : operation_groups()) {
            for (const auto& entry : group.entries) {
                if (!entry.command.empty()) {
                    all.push_back({group.name, entry.command, entry.sample.operation, entry.about,
                                   entry.about_zh, entry.fields});
                }
            }
        }
        return all;
    }();
    return kAll;
}

std::span<const OperationSample> operation_samples() {
    static const auto kAll = [] {
        std::vector<OperationSample> all;
        for (const auto& group : operation_groups()) {
            for (const auto& entry : group.entries) {
                all.push_back(entry.sample);
            }
        }
        return all;
    }();
    return kAll;
}

const OperationSample* find_sample(std::string_view operation) {
    const auto samples = operation_samples();
    const auto found = std::ranges::find(samples, operation, &OperationSample::operation);
    return found == samples.end() ? nullptr : &*found;
}

std::span<const std::string_view> placeholders() { return kPlaceholders; }

std::vector<std::string> choices_of(const OperationCommand& command, const FieldFlag& field) {
    const auto* descriptor = field_at(command, field.path);
    std::vector<std::string> names;
    if (descriptor == nullptr || descriptor->enum_type() == nullptr) {
        return names;
    }
    const auto* values = descriptor->enum_type();
    for (int i = 0; i < values->value_count(); ++i) {
        if (values->value(i)->number() != 0) {
            names.push_back(values->value(i)->name());
        }
    }
    return names;
}

}  // namespace sanquan::cli
