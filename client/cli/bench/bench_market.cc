// The market of `sanquan bench`. Every party signs for itself and sends a request of its own, so nothing is batched or
// bundled. Each lane carries one trade at a time from its first step to its last. Runs in the command's thread.
#include <algorithm>
#include <deque>
#include <numeric>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/cli/bench/bench_world.h"

namespace sanquan::cli {

class BenchWorld::Market {
  public:
    Market(BenchWorld& world, std::size_t lanes) : world_(world), lanes_(lanes), idle_(lanes) {
        std::iota(idle_.begin(), idle_.end(), 0);
    }

    // Once `may_begin` is false, only trades that have begun go on.
    std::optional<client::SubmitTask> next(bool may_begin) {
        while (!idle_.empty() && status_) {
            const std::size_t lane = idle_.front();
            idle_.pop_front();
            if (lanes_[lane].sent == Sent::kNothing && !may_begin) {
                continue;
            }
            auto made = sign_next(lane);
            if (made) {
                return client::SubmitTask{lane, std::move(*made)};
            }
            status_ = tl::unexpected(made.error());
        }
        return std::nullopt;
    }

    void answered(const client::SubmitResult& result) {
        Lane& lane = lanes_[result.number];
        std::vector<std::string> subjects;
        if (status_ && (lane.sent == Sent::kOrder || !is_accepted(result))) {
            status_ = result.response ? collect_subjects(*result.response, subjects)
                                      : tl::unexpected(result.response.error());
        }
        if (!subjects.empty()) {
            lane.order = std::move(subjects.front());
        }
        if (lane.sent == Sent::kSettlement || lane.sent == Sent::kSale) {
            ++(lane.sent == Sent::kSale ? trades_.sales : trades_.licences);
            lane.sent = Sent::kNothing;
        }
        idle_.push_back(result.number);
    }

    // The first refusal is an error.
    [[nodiscard]] Result<MarketTrades> trades() const {
        SANQUAN_TRY(status_);
        return trades_;
    }

  private:
    enum class Sent : std::uint8_t { kNothing, kOrder, kDelivery, kSettlement, kSale };
    struct Lane {
        Sent sent = Sent::kNothing;
        std::size_t licence = 0;
        std::string order;
        std::size_t sales = 0;
    };

    Result<client::SignedTransaction> sign_next(std::size_t number) {
        Lane& lane = lanes_[number];
        wire::Operation operation;
        if (lane.sent == Sent::kOrder) {
            lane.sent = Sent::kDelivery;
            const Sender seller = world_.deliver(lane.licence, lane.order, operation);
            return world_.sign_as(seller, {operation});
        }
        if (lane.sent == Sent::kDelivery) {
            lane.sent = Sent::kSettlement;
            const Sender buyer = world_.accept(lane.licence, lane.order, operation);
            wire::Operation settlement;
            settlement.mutable_settle_order()->set_order(lane.order);
            return world_.sign_as(buyer, {operation, settlement});
        }
        if (++begun_ % kTradesPerSale == 0) {
            // Lanes share no asset, so two sales of one asset are never under way at once.
            const std::size_t own_assets = world_.singles_.size() / lanes_.size();
            lane.sent = Sent::kSale;
            return world_.sign_sales(
                &world_.singles_[number + (lane.sales++ % own_assets * lanes_.size())], 1);
        }
        lane.sent = Sent::kOrder;
        lane.licence = world_.next_licence_++;
        const Sender buyer = world_.place_order(lane.licence, operation);
        return world_.sign_as(buyer, {operation});
    }

    BenchWorld& world_;
    std::vector<Lane> lanes_;
    std::deque<std::size_t> idle_;
    std::size_t begun_ = 0;
    MarketTrades trades_;
    Status status_;
};

Result<MarketTrades> BenchWorld::trade_market(Stopwatch& watch, std::size_t connections,
                                              std::size_t seconds) {
    client::BulkOptions options;
    options.connections = std::min(connections, singles_.size());
    options.connected = [&] { watch.start(); };
    Market market(*this, options.connections);
    SANQUAN_TRY(client::submit_all(
        nodes_, options, [&] { return market.next(watch.has_time(seconds)); },
        [&](const client::SubmitResult& result) { market.answered(result); }));
    return market.trades();
}

}  // namespace sanquan::cli
