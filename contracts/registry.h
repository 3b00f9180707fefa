// Finds the contract of an operation and runs it through its gates.
//
// The table comes from operations.def. Called by apply_block; pure.
#pragma once

#include <span>
#include <variant>

#include "contracts/core/gate.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

struct Execution {
    Rule rule;
    std::variant<Outcome, Refusal> result;
};

struct Registration {
    wire::Operation::KindCase kind;
    Rule rule;
    std::uint32_t since;  // the first rules version that knows the operation
    Verdict (*preflight)(const wire::Operation&, const Context&);
    std::variant<Outcome, Refusal> (*run)(const wire::Operation&, const Context&, Overlay&);
};

std::span<const Registration> all_contracts();

// The contract of `kind`, or nullptr.
const Registration* find_contract(wire::Operation::KindCase kind);

// The first gate of the operation's contract alone: kUnsupported, and what it refuses without a look into the state.
Verdict preflight(const wire::Operation& operation, const Context& context);

// Runs the operation's contract on `overlay`. An accepted operation's writes stay; after a refusal
// the caller rolls back. Before the contract: kUnsupported, kPartyUnknown, kPartyUnclaimed,
// kPartyFrozen of the sender, who may complain all the same.
Execution execute(const wire::Operation& operation, const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
