// What a person typed for an operation command, as the JSON of its operation.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <string>
#include <vector>

#include "client/cli/operations/operation_table.h"
#include "client/cli/shell/command.h"
#include "ledger/base/result.h"
#include "ledger/codec/operations_party.pb.h"

namespace sanquan::cli {

struct TypedFields {
    const OperationCommand* command = nullptr;
    std::vector<std::vector<std::string>> values;  // per field
    std::vector<char> flags;                       // per field of kind kFlag
};

// Nothing typed yet.
TypedFields no_fields(const OperationCommand& command);

// The KeyRegistrations of an organisation, as JSON.
using RegistrationsOf = std::function<Result<boost::json::array>(const std::string& organisation)>;

// The operation's fields; kBadAmount, kBadShares, kBadRequest (a time) and what `registrations`
// refuses.
Result<boost::json::object> build_fields(Context& context, const RegistrationsOf& registrations,
                                         const TypedFields& typed);

// Milliseconds since the epoch, as parse_time reads them. Relative times count from ledger time; kBadRequest.
Result<std::uint64_t> parse_time_ms(Context& context, const std::string& text,
                                    DayEdge edge = DayEdge::kEnd);

// A date means the start of its day where a period begins, and the end of its day everywhere else.
DayEdge day_edge_of(const FieldFlag& field);

// True for kinds that take several values.
bool is_list(FieldKind kind);

// Asks for the limits that the flags of `org grant-mandate` left out. It asks only on a terminal, and never with --json.
void ask_mandate_limits(Context& context, TypedFields& typed);

// One sentence for each missing limit.
std::vector<std::string> mandate_warnings(const Context& context, const wire::GrantMandate& terms);

}  // namespace sanquan::cli
