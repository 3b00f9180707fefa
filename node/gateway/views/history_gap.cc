#include "node/gateway/views/history_gap.h"

#include <string>
#include <utility>

#include "node/gateway/http/problem.h"

namespace sanquan::node {

void add_history_gap(const LedgerService& ledger, boost::json::object& body) {
    if (const Height first = ledger.history().first; first.value > 1) {
        body["history_from"] = std::to_string(first.value);
    }
}

Answer read_problem(const LedgerService& ledger, const Call& call, Error error) {
    const bool names_transaction = call.path.starts_with("/v1/transactions/") ||
                                   call.path.starts_with("/v1/proofs/receipt") ||
                                   (call.path == "/v1/proofs/trade" &&
                                    call.parameter("id").value_or("").size() == 2 * kDigestBytes);
    boost::json::object gap;
    if (error.code == Code::kNotFound && names_transaction) {
        add_history_gap(ledger, gap);
    }
    if (gap.empty()) {
        return problem(error, call.language);
    }
    error.context = "it is not in this node's blocks, which begin at " +
                    std::string(gap["history_from"].as_string()) +
                    "; an archive node knows the earlier ones";
    return problem(error, call.language, std::move(gap));
}

boost::json::object history_json(const HistoryStatus& history) {
    return {{"first_height", std::to_string(history.first.value)},
            {"keep_hours", history.keep_hours},
            {"archive", history.is_archive},
            {"confirmed_by", history.archive},
            {"unconfirmed_blocks", std::to_string(history.unconfirmed)},
            {"problem", history.problem}};
}

}  // namespace sanquan::node
