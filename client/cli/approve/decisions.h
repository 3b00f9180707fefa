// Turns what an office decided into operations, sends them in batches, and says what came of each decision.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/cli/approve/answers.h"
#include "client/cli/approve/office_case.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

// kBadRequest when the answer lacks a reason that it needs, or does not fit the case.
Status check_answer_fits(const Context& context, const OfficeCase& one,
                         const OfficerAnswer& answer);

// For kApprove or kRefuse, without their evidence. With `names_seen`, the ledger refuses them if the asset has changed.
std::vector<wire::Operation> decision_operations(const Chain& chain, const OfficeCase& one,
                                                 const OfficerAnswer& answer, TimeMs until,
                                                 bool names_seen);

// The operation's field for evidence; nullptr if it has none.
std::string* evidence_field(wire::Operation& operation);

struct Decision {
    std::string subject;
    std::string heading;  // safe for a terminal
    std::string word;     // for programs: "approved", "refused", "registered" …
    std::string done;     // the same for people
    std::vector<wire::Operation> operations = {};
    std::string evidence = {};  // hexadecimal
    bool is_atomic = false;     // its operations get a transaction of their own
    // What came of it.
    std::string transaction = {};
    boost::json::object refusal = {};  // the result of the first refused operation
    std::size_t accepted = 0;          // operations

    [[nodiscard]] bool is_done() const { return refusal.empty() && accepted == operations.size(); }
    // Notes a refusal that needed no transaction.
    void fail_with(Code code);
};

// Signs as `office` and fills in the outcomes. After a failure, the decisions that were sent keep theirs.
Status send_decisions(Context& context, client::LedgerClient& ledger, const std::string& office,
                      std::vector<Decision>& decisions);

// One line for a decision that took effect, and the reason for one that did not.
std::string decision_text(const Context& context, const Decision& decision);
boost::json::array decisions_json(const std::vector<Decision>& decisions);

}  // namespace sanquan::cli
