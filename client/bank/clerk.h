// The work of a settlement bank's clerk. Each job turns the ledger's answers and the bank's private folder into a plan.
//
// The caller signs and sends the plan, because in the console only the browser holds the key. A function locks the
// folder while it writes there. In reports, amounts are texts of minor units, and days read "2026-11-02".
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "client/bank/statements/payout_file.h"
#include "client/bank/statements/statement.h"
#include "client/support/session.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/chain.h"

namespace sanquan::bank {

// Answers a GET request, read as the bank.
using Ask = std::function<Result<boost::json::object>(const std::string& target)>;

struct Clerk {
    const Session& session;
    Ask ask;
    Suite suite = Suite::kStandard;
    std::string bank;
    std::string currency;  // empty: that of the bank's only account
    std::filesystem::path folder;
};

struct Plan {
    // Send them in order, in atomic transactions, and stop at the first refusal. Planning again continues from there.
    std::vector<wire::Operation> operations;
    boost::json::object report;
};

// Where an organisation keeps account numbers, unless it names another folder.
std::filesystem::path default_folder(const Session& session, const std::string& organisation);

// The clerk's account. kCustodyUnknown, or kBadRequest if several fit.
Result<wire::CustodyRecord> load_custody(const Clerk& clerk);

// Adds what the ledger knows about the account. The result refers to `clerk`.
StatementOptions options_for_account(const Clerk& clerk, const wire::CustodyRecord& head,
                                     StatementOptions options = {});

struct ImportChoice {
    bool dry_run = false;    // writes nothing to the folder
    std::string amend = {};  // a reason: the ledger is made to agree with the statement's days
};

// Books the lines that the ledger lacks. kBalanceJumps names a gap, and kLineMismatch a contradiction.
Result<Plan> plan_import(const Clerk& clerk, const Statement& statement,
                         const ImportChoice& choice = {});

// The lines that wait for a person, with what the folder knows about them.
Result<boost::json::object> load_waiting(const Clerk& clerk);

// Sends a waiting receipt back with the next payout file. kAccountUnregistered if the payer's account is not known.
Result<Plan> plan_return(const Clerk& clerk, std::uint64_t line);

// Checks a member's account file against the ledger, and keeps it. kBadEncoding, kAccountUnregistered.
Result<boost::json::object> take_account_file(const Clerk& clerk, std::string_view content);

// Files the requested payouts whose accounts are known. The report's `file` is 0 if there are none.
// A file that this folder has filed but not handed out comes first, without operations.
Result<Plan> plan_payouts(const Clerk& clerk, const PayoutFileOptions& options = {});

struct PayoutFile {
    std::string content;
    boost::json::object report;
};

// The payouts of a file that are still open; file 0 has only headings. Unless `again`, kPayoutStatus refuses a file that
// was handed out, or filed from another folder. The options' currency, exponent and payer are filled in here.
Result<PayoutFile> finish_payouts(const Clerk& clerk, std::uint64_t file, bool again,
                                  const PayoutFileOptions& options = {});

// Call it once the content is saved.
Status mark_handed_out(const Clerk& clerk, std::uint64_t file);

// Signs the result of `day`. Without one it takes the last imported day, and kLineOutOfTurn refuses an unfinished import.
Result<Plan> plan_reconciliation(const Clerk& clerk, const std::string& day);

}  // namespace sanquan::bank
