// A ledger that keeps every block and every state, and the API's routes over it without sockets.
#pragma once

#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <future>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "ledger/model/block.h"
#include "ledger/model/rules_version.h"
#include "node/gateway/routes/routes.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/gateway/fake_ledger.h"

namespace sanquan::node {

// Starts with the sample genesis under the newest rules. Thread-safe.
class KeptLedger final : public LedgerService {
  public:
    KeptLedger() {
        wire::Genesis message = testing::sample_genesis();
        auto& rules = *message.add_parameters();
        rules.set_name(std::string(kRulesParameter));
        rules.set_value(kNewestRules);
        const Genesis genesis = decode_genesis(encode(message)).value();
        chain_ = genesis.chain;
        start_ = genesis_header(genesis).time;
        commit(contracts::genesis_state(genesis).value());
    }

    [[nodiscard]] TimeMs time_of(Height height) const {
        const std::lock_guard lock(pause_mutex_);
        TimeMs time{start_.value + height.value * 1'000};
        for (const auto& [after, pause_ms] : pauses_) {
            time.value += after < height ? pause_ms : 0;
        }
        return time;
    }
    // Makes the next block so much later.
    void pause(std::uint64_t pause_ms) {
        const Height head = state().height;
        const std::lock_guard lock(pause_mutex_);
        pauses_.emplace_back(head, pause_ms);
    }
    // Adds a block that made these writes.
    void commit(const StateWrites& writes, const std::vector<Bytes>& transactions = {},
                std::vector<Bytes> receipts = {}) {
        const std::lock_guard lock(mutex_);
        auto view = steps_.empty() ? std::make_shared<MapView>()
                                   : std::make_shared<MapView>(*steps_.back().view);
        for (const auto& [key, value] : writes) {
            if (value) {
                view->entries[key] = *value;
            } else {
                view->entries.erase(key);
            }
        }
        BlockHeader header;
        header.chain = chain_.id;
        header.height = Height{steps_.size()};
        header.time = time_of(header.height);
        steps_.push_back({std::move(view),
                          writes,
                          {header.height,
                           encode_block(encode_header(header), transactions),
                           {},
                           std::move(receipts)}});
    }
    // Set it while no request runs.
    void prove_with(Bytes voucher) { voucher_ = std::move(voucher); }

    [[nodiscard]] const Chain& chain() const override { return chain_; }
    [[nodiscard]] StateSnapshot state() const override {
        const std::lock_guard lock(mutex_);
        const Height height{steps_.size() - 1};
        const auto view = steps_.back().view;
        return {height,
                time_of(height),
                {},
                view,
                [view](ByteView prefix, ByteView cursor, std::size_t limit) {
                    StateRecords found;
                    auto entry = cursor.empty() ? view->entries.lower_bound(Bytes(prefix))
                                                : view->entries.upper_bound(Bytes(cursor));
                    for (; entry != view->entries.end() && entry->first.starts_with(prefix) &&
                           found.size() < limit;
                         ++entry) {
                        found.emplace_back(*entry);
                    }
                    return std::optional(found);
                }};
    }
    [[nodiscard]] Result<PastState> state_at(Height at) const override {
        SANQUAN_TRY_ASSIGN(const Step step, step_at(at));
        return PastState{{at, time_of(at), {}, step.view, {}}, [] { return Status(); }};
    }
    [[nodiscard]] StateReplay replay() const override {
        return [this](Height at) -> Result<std::shared_ptr<const ReadView>> {
            SANQUAN_TRY_ASSIGN(const Step step, step_at(at));
            return std::shared_ptr<const ReadView>(step.view);
        };
    }
    [[nodiscard]] Status walk_changes(Height from, const ChangesVisitor& visit) const override {
        for (auto step = step_at(from); step; step = step_at(step->block.height.next())) {
            SANQUAN_TRY_ASSIGN(const bool goes_on, visit(step->block.height, step->writes));
            if (!goes_on) {
                break;
            }
        }
        return {};
    }
    [[nodiscard]] Result<StoredBlock> block(Height height) const override {
        SANQUAN_TRY_ASSIGN(const Step step, step_at(height));
        return step.block;
    }
    [[nodiscard]] Result<Bytes> prove_state(ByteView /*key*/,
                                            std::optional<Height> /*at*/) const override {
        return voucher_;
    }

    // No test needs the rest.
    [[nodiscard]] Bytes genesis() const override { return {}; }
    [[nodiscard]] NodeStatus status() const override { return {}; }
    void submit(Bytes /*raw*/, WaitFor /*wait*/, std::chrono::milliseconds /*timeout*/,
                std::function<void(Result<TransactionOutcome>)> done) override {
        done(fail(Code::kUnsupported));
    }
    [[nodiscard]] Result<TransactionOutcome> find_transaction(
        const TransactionId& /*id*/) const override {
        return fail(Code::kUnsupported);
    }
    [[nodiscard]] Result<Bytes> prove_receipt(const TransactionId& /*id*/) const override {
        return {};
    }
    [[nodiscard]] Result<Bytes> trust_file() const override { return {}; }
    [[nodiscard]] Result<Bytes> checkpoint(std::optional<Height> /*at*/) const override {
        return {};
    }
    [[nodiscard]] Result<Bytes> prove_consistency(Height /*older*/,
                                                  Height /*newer*/) const override {
        return {};
    }
    std::uint64_t subscribe(std::function<void(Height)> /*on_block*/) override { return 0; }
    void unsubscribe(std::uint64_t /*handle*/) override {}
    [[nodiscard]] std::string metrics() const override { return {}; }

  private:
    struct Step {
        std::shared_ptr<const MapView> view;
        StateWrites writes;
        StoredBlock block;
    };

    [[nodiscard]] Result<Step> step_at(Height at) const {
        const std::lock_guard lock(mutex_);
        return at.value < steps_.size() ? Result<Step>(steps_[at.value]) : fail(Code::kNotFound);
    }

    Chain chain_;
    TimeMs start_;
    Bytes voucher_;
    mutable std::mutex mutex_;
    std::vector<Step> steps_;
    mutable std::mutex pause_mutex_;
    std::vector<std::pair<Height, std::uint64_t>> pauses_;
};

inline Answer answer_of(const Router& router, Call call) {
    const Route* route = router.find(call).value();
    const auto answer = std::make_shared<std::promise<Answer>>();
    auto awaited = answer->get_future();
    route->handler(std::move(call),
                   [answer](Answer given) { answer->set_value(std::move(given)); });
    REQUIRE(awaited.wait_for(std::chrono::minutes(1)) == std::future_status::ready);
    return awaited.get();
}

class RoutedLedger {
  public:
    KeptLedger& ledger() { return ledger_; }
    Router& router() { return *router_; }

    // `who` is an organisation of the sample genesis, or empty for a stranger.
    Answer ask(const std::string& who, const std::string& target) {
        Call call;
        call.method = "GET";
        REQUIRE(parse_target(target, call));
        if (!who.empty()) {
            call.certificate_key = testing::key_of(who).public_key();
        }
        return answer_of(*router_, std::move(call));
    }
    // Asks again while an index is being built, and requires a success.
    std::string text(const std::string& who, const std::string& target) {
        const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
        Answer answer = ask(who, target);
        while (answer.status == 504 && std::chrono::steady_clock::now() < deadline) {
            answer = ask(who, target);
        }
        INFO(who << " asks " << target << ": " << answer.body.substr(0, 300));
        REQUIRE(answer.status == 200);
        return answer.body;
    }
    boost::json::object get(const std::string& who, const std::string& target) {
        return boost::json::parse(text(who, target)).as_object();
    }

  private:
    KeptLedger ledger_;
    AdmissionGate gate_{{10, 10, 10, 1e9, 1e9}};
    std::unique_ptr<Router> router_ = make_router(ledger_, gate_, GatewayConfig()).value();
};

}  // namespace sanquan::node
