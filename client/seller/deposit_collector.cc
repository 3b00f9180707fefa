#include "client/seller/deposit_collector.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <tuple>
#include <utility>

#include "client/api/requests.h"

namespace sanquan::seller {
namespace {

// The node looks through all open escrows for each round.
constexpr std::chrono::minutes kDepositRoundPause{1};
// A refusal stays on the ledger, and its cause, such as a freeze, lasts a while.
constexpr std::chrono::hours kRefusedDepositPause{1};

}  // namespace

DepositCollector::DepositCollector(LedgerLink& ledger, ServiceLog& log)
    : ledger_(ledger), log_(log), thread_([this](const std::stop_token& stop) { run(stop); }) {}

void DepositCollector::run(const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any stopping;
    while (!stop.stop_requested()) {
        // An older node knows no deposits, and a ledger that is away shows in /readyz.
        std::ignore = collect(stop);
        stopping.wait_for(lock, stop, kDepositRoundPause, [] { return false; });
    }
}

Status DepositCollector::collect(const std::stop_token& stop) {
    std::erase_if(refused_, [](const auto& refusal) {
        return std::chrono::steady_clock::now() > refusal.second + kRefusedDepositPause;
    });
    std::string cursor;
    do {
        SANQUAN_TRY_ASSIGN(const auto page,
                           ledger_.get_current(api::ListDeposits().ripe(true).cursor(cursor)));
        for (const auto& deposit : page.deposits()) {
            // The seller may still want to contest a refund, so its service never carries one out.
            const bool is_ripe = deposit.ripe();
            const bool is_owed = is_ripe
                                     ? deposit.refund_basis_points() == 0
                                     : deposit.due().has_amount() && deposit.due().amount() != "0";
            if (is_owed && !stop.stop_requested()) {
                SANQUAN_TRY(settle(deposit.order(), is_ripe ? OrderEvent::kDepositSettled
                                                            : OrderEvent::kMonthsReleased));
            }
        }
        cursor = page.next_cursor();
    } while (!cursor.empty() && !stop.stop_requested());
    return {};
}

Status DepositCollector::settle(const std::string& order, OrderEvent event) {
    if (refused_.contains(order)) {
        return {};
    }
    wire::Operation operation;
    operation.mutable_settle_deposit()->set_order(order);
    SANQUAN_TRY_ASSIGN(const auto transaction, ledger_.sign(std::move(operation)));
    SANQUAN_TRY_ASSIGN(const auto answer, ledger_.submit(transaction));
    if (answer.accepted) {
        log_.record_order(event, order);
    } else {
        refused_[order] = std::chrono::steady_clock::now();
        log_.warn("",
                  {Code::kRefusedByLedger, "cannot settle the deposit of " + order +
                                               "; see `sanquan explain " + answer.id.hex() + "`"});
    }
    return {};
}

}  // namespace sanquan::seller
