// A transaction that goes from signer to signer as a file, until all who must sign it have: hexadecimal, as
// `sanquan sign` writes it, so that it passes through mails and copied texts.
//
// It comes from others: parsed as strictly as a node parses it, and shown in full before anybody signs.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/lib/transaction_builder.h"
#include "client/support/signing_keys.h"
#include "ledger/model/transaction.h"

namespace sanquan::cli {

// One operation for its signer: what it does, and its fields with titles, names, amounts and local times.
std::string operation_text(const Context& context, const wire::Operation& operation, int number);

// kBadHex, kWrongChain, and what decode_transaction refuses.
Result<Transaction> parse_transaction_text(std::string_view text, const Chain& chain);

// Whether a file holds a signed transaction rather than a JSON document of operations.
bool is_transaction_text(std::string_view text);

struct SignerState {
    std::string organisation;
    std::uint64_t signatures = 0;  // good ones of its keys
    std::uint64_t needed = 1;
    [[nodiscard]] bool complete() const { return signatures >= needed; }
};

// How far each organisation that must sign has signed, the sender first: by a node's register, or by the keys that are
// here and those of genesis when no node answers.
Result<std::vector<SignerState>> signer_states(Context& context, const Transaction& transaction);

// "X-BANK (0 of 1)", of those that have not signed enough; empty when the transaction is complete.
std::string missing_signers(const std::vector<SignerState>& states);

// {"id", "sender", "valid_until_ms", "operations", "signers", "complete"}.
boost::json::object transaction_json(const Transaction& transaction,
                                     const std::vector<SignerState>& states);
// What the transaction says, and who has signed it, for people.
std::string transaction_text(const Context& context, const Transaction& transaction);
std::string signatures_text(const Context& context, const std::vector<SignerState>& states);

// The transaction with the signatures of these keys besides those that it has; kMissingField (none at all).
Result<client::SignedTransaction> add_signatures(const client::UnsignedTransaction& transaction,
                                                 std::vector<wire::Signature> present,
                                                 const SigningKeys& keys);

}  // namespace sanquan::cli
