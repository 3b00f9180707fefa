#include "node/gateway/views/history_gap.h"

#include <boost/json/array.hpp>
#include <optional>
#include <string>
#include <utility>

#include "ledger/display/time_text.h"
#include "ledger/model/block.h"
#include "node/gateway/http/problem.h"
#include "node/index/lost_blocks.h"

namespace sanquan::node {
namespace {

struct NamedLoss {
    Height first_block;
    TimeMs time;  // of that block

    [[nodiscard]] boost::json::object json() const {
        return {{"first_block", std::to_string(first_block.value)},
                {"time_ms", std::to_string(time.value)}};
    }

    // It begins with the code's name, because released clients show only the older code.
    [[nodiscard]] std::string sentence(bool is_of_transaction) const {
        // A block's journal rows need the state before it, so periods begin one block later.
        const std::string advice =
            is_of_transaction ? "the transaction is in no later block so far"
                              : "ask from block " + std::to_string(first_block.value + 1) + " on";
        return "HISTORY_LOST: blocks 1 to " + std::to_string(first_block.value - 1) +
               ", made before " + rfc3339_text(time, Zone()) + ", are lost; " + advice;
    }
};

// Nothing on a node that has also pruned later blocks: an archive may well have the answer.
std::optional<NamedLoss> load_named_loss(const LedgerService& ledger) {
    const HistoryStatus history = ledger.history();
    if (!lacks_only_lost_blocks(history)) {
        return std::nullopt;
    }
    auto stored = ledger.bare_block(history.lost_before);
    if (!stored) {
        return std::nullopt;
    }
    const auto first = decode_block(std::move(stored->block), ledger.chain());
    return first ? std::optional(NamedLoss{history.lost_before, first->header.time}) : std::nullopt;
}

}  // namespace

void add_history_gap(const LedgerService& ledger, boost::json::object& body) {
    if (const Height first = ledger.history().first; first.value > 1) {
        body["history_from"] = std::to_string(first.value);
        if (const auto loss = load_named_loss(ledger)) {
            body["history_lost"] = loss->json();
        }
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
    if (gap.empty() && error.code != Code::kHistoryPruned) {
        return problem(error, call.language);
    }
    if (const auto loss = load_named_loss(ledger)) {
        gap["history_lost"] = loss->json();
        error.context = loss->sentence(error.code == Code::kNotFound);
        return problem(error, call.language, std::move(gap));
    }
    if (!gap.empty()) {
        error.context = "it is not in this node's blocks, which begin at " +
                        std::string(gap["history_from"].as_string()) +
                        "; an archive node knows the earlier ones";
    }
    // Released clients show the first refusal that they get, which is seldom an archive's.
    if (const Height first = ledger.history().lost_before; first.value > 1) {
        error.context += "; blocks before " + std::to_string(first.value) + " are recorded as lost";
    }
    return problem(error, call.language, std::move(gap));
}

boost::json::object history_json(const HistoryStatus& history) {
    boost::json::object shown{
        {"first_height", std::to_string(history.first.value)},
        {"keep_hours", history.keep_hours},
        {"archive", history.is_archive},
        {"confirmed_by", history.archive},
        {"unconfirmed_blocks", std::to_string(history.unconfirmed)},
        {"problem", history.problem},
        {"whole_from", std::to_string(history.whole_from.value)},
        {"lost_before", std::to_string(history.lost_before.value)},
        {"confirmations", history.confirmations},
        {"confirming", boost::json::array(history.confirming.begin(), history.confirming.end())}};
    if (history.last_backup) {
        shown["last_backup_ms"] = std::to_string(history.last_backup->value);
    }
    return shown;
}

}  // namespace sanquan::node
