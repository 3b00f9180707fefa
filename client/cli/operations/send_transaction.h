// The end of every command that changes the ledger: signing with the keys that are here, sending, showing the receipt;
// or writing the transaction to a file for those whose keys are on other machines.
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/lib/transaction_builder.h"

namespace sanquan::cli {

// How long a transaction stays valid that others sign as well: the ledger admits ten minutes from a block's time on
// (admission.validity_window_ms). What takes longer is a draft on the ledger.
constexpr std::uint64_t kCosignedValidityMs = 540'000;
constexpr std::chrono::seconds kSendTimeout{30};

// What a command adds to the receipt of its accepted operation: members for programs, and lines for people.
struct Remark {
    boost::json::object members;
    std::string text;
};
using RemarkOn = std::function<Remark(const std::string& subject)>;

struct SendOptions {
    std::string as;                 // alias or id, as the others
    std::vector<std::string> also;  // sign too
    std::string wait = "sealed";
    std::filesystem::path out;  // write here instead of sending
    RemarkOn remark = nullptr;
};

// --as (required), --also, --wait and --out.
void add_send_flags(Subcommand* command, SendOptions& options);

// As sign_whole and send_transaction, or writes the file that the options name.
Status send_operation(Context& context, wire::Operation operation, const SendOptions& options);
// Several operations that take effect together or not at all.
Status send_operations(Context& context, std::vector<wire::Operation> operations,
                       const SendOptions& options);

// The indented command that puts a fully signed file into effect.
std::string command_for_signed(const Context& context, const wire::TransactionBody& body,
                               const std::string& file);

// Sends, waits and shows what came of it; the exit code says whether it was accepted.
Status send_transaction(Context& context, const client::SignedTransaction& transaction,
                        const std::string& wait, std::chrono::milliseconds timeout = kSendTimeout,
                        const RemarkOn& remark = nullptr);

// A transaction with the signatures of this machine.
struct PartlySigned {
    client::SignedTransaction transaction;
    std::vector<std::string> missing;  // organisations without a key here
};

// kNoSigningKey when there is no key of any signer.
Result<PartlySigned> sign_here(Context& context, const client::UnsignedTransaction& transaction,
                               const std::vector<std::string>& signers);

// kNoSigningKey also when some signer has none here; says which, and what to do.
Result<client::SignedTransaction> sign_whole(Context& context,
                                             const client::UnsignedTransaction& transaction,
                                             const std::vector<std::string>& signers);

// Writes the transaction for the other signers and says how they go on; kIo.
Status write_for_signers(Context& context, const PartlySigned& partly,
                         const std::filesystem::path& file);

// The ledger's rules version for TransactionBuilder::rules(). It asks a node at the first paid use, and only once.
client::RulesOf rules_of_ledger(Context& context);

// The command that sends the transaction's paid uses again and pays at most once. Empty if it has no paid use.
std::string repeat_command(const Context& context, const client::SignedTransaction& transaction);

// That command in a sentence.
std::string repeat_advice(const Context& context, const std::string& command);

}  // namespace sanquan::cli
