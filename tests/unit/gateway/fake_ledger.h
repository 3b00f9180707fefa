// A ledger of one block for tests of the gateway: whatever is submitted stands in it at once.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <vector>

#include "contracts/genesis_state.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/genesis.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/crypto/signing_key.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/transaction.h"
#include "ledger/model/wire_keys.h"
#include "ledger/state/read_meter.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// An encoded voucher of format 1 that claims nothing.
constexpr ByteView kBlankVoucher = "\x08\x01";

class MapView final : public ReadView {
  public:
    std::map<Bytes, Bytes> entries;
    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        const auto found = entries.find(Bytes(key));
        return found == entries.end() ? std::nullopt : std::optional(found->second);
    }
};

// The past, which is dear to read: each record is told once. Nothing is told with a code that says why.
class PastMap final : public ReadView {
  public:
    PastMap(std::shared_ptr<const ReadView> then, Code failure)
        : then_(std::move(then)), failure_(failure) {}
    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        if (failure_ == Code::kOk && !told_.emplace(key).second) {
            failure_ = Code::kTooLong;
        }
        return failure_ == Code::kOk ? then_->get(key) : std::nullopt;
    }
    [[nodiscard]] Status complete() const {
        return failure_ == Code::kOk ? Status() : fail(failure_);
    }

  private:
    std::shared_ptr<const ReadView> then_;
    mutable Code failure_;
    mutable std::set<Bytes> told_;
};

class FakeLedger final : public LedgerService {
  public:
    FakeLedger() {
        chain_.id.octets[0] = 7;
        chain_.profile = ChainProfile::kDemo;
    }

    // Registers the key for the organisation, and a role if there is one.
    void add_member(const std::string& organisation, const SigningKey& key,
                    wire::Role role = wire::ROLE_UNSPECIFIED) {
        wire::KeyRecord record;
        record.set_organisation(organisation);
        *record.mutable_key() = to_wire(key.public_key());
        view_->entries[keys::key(key.id().view())] = encode(record);
        if (role != wire::ROLE_UNSPECIFIED) {
            view_->entries[keys::role(organisation, role)] = encode(wire::RoleRecord());
        }
    }
    // The state that genesis makes, under its chain.
    void begin_with(const Genesis& genesis) {
        chain_ = genesis.chain;
        const StateWrites writes = contracts::genesis_state(genesis).value();
        for (const auto& [key, value] : writes) {
            view_->entries[key] = *value;
        }
    }
    MapView& view() { return *view_; }
    // Set it before anybody reads.
    void set_state_time(TimeMs time) { state_time_ = time; }
    // From now on a block changes the state after each look at it and after each range that is read. A state that lies
    // more than `held` blocks back can only be read key by key, as one that StateStore has folded.
    void change_while_read(std::uint64_t held, std::function<void(MapView&, Height)> change) {
        held_states_ = held;
        change_ = std::move(change);
    }
    // Bytes of the block's certificate, and so of what is read for it.
    void set_certificate_bytes(std::size_t bytes) { certificate_.assign(bytes, 'c'); }
    [[nodiscard]] std::size_t blocks_read() const { return blocks_read_; }
    void refuse_with(Code code) { refusal_ = code; }
    // The code of every operation's result from now on.
    void refuse_operations_with(Code code) { result_ = code; }
    // As ATOMIC transactions whose last operation is refused.
    void refuse_last_operation_with(Code code) { last_result_ = code; }
    // What every result says that a draft's last signature made.
    void make_by_draft(const std::string& id) { made_ = id; }
    // Empty blocks up to `height`, and a call for whoever listens.
    void grow_to(std::uint64_t height) {
        height_ = height;
        {
            const std::lock_guard lock(mutex_);
            state_height_ = height;
        }
        ring();
    }
    // Blocks up to `height`, each with what was submitted.
    void repeat_block(std::uint64_t height) {
        repeats_ = true;
        grow_to(height);
    }
    // As a node that began with a snapshot: the blocks below are not there.
    void begin_at(std::uint64_t height) { first_ = height; }
    void record_loss(std::uint64_t first_block) { lost_before_ = first_block; }
    [[nodiscard]] HistoryStatus history() const override {
        HistoryStatus history;
        history.lost_before = Height{lost_before_};
        if (lost_before_ > 0) {
            history.first = history.whole_from = Height{first_};
        }
        return history;
    }
    void fall_behind(std::uint64_t blocks) { behind_ = blocks; }
    [[nodiscard]] NodeHealth health() const override {
        NodeHealth health;
        health.blocks_behind = behind_;
        return health;
    }
    // What every proof of a receipt or of the state is.
    void prove_with(Bytes voucher) {
        const std::lock_guard lock(mutex_);
        voucher_ = std::move(voucher);
    }
    // As an audit node that found another result.
    void diverge(const std::string& where) {
        {
            const std::lock_guard lock(mutex_);
            divergence_ = where;
        }
        ring();
    }
    // As a node that saw two contradicting certificates.
    void halt(const std::string& why) {
        {
            const std::lock_guard lock(mutex_);
            halted_ = why;
        }
        ring();
    }
    // No record of the past can be read from now on.
    void lose_past(Code why) { past_failure_ = why; }
    // From now on nobody is answered before drop_held().
    void hold() { holds_ = true; }
    [[nodiscard]] std::size_t held() const {
        const std::lock_guard lock(mutex_);
        return held_.size();
    }
    [[nodiscard]] std::size_t listeners() const {
        const std::lock_guard lock(mutex_);
        return listeners_.size();
    }
    // As a node that stops: answers whoever waits, tells every listener it ever had, and forgets them.
    void drop_held() {
        std::vector<std::function<void(Result<TransactionOutcome>)>> held;
        std::vector<std::function<void(Height)>> listeners;
        {
            const std::lock_guard lock(mutex_);
            held.swap(held_);
            listeners.swap(listeners_);
        }
        for (const auto& done : held) {
            done(fail(Code::kStopping));
        }
        for (const auto& listener : listeners) {
            listener(Height{2});
        }
    }

    [[nodiscard]] const Chain& chain() const override { return chain_; }
    [[nodiscard]] Bytes genesis() const override {
        wire::Genesis genesis;
        genesis.set_network("fake");
        return encode(genesis);
    }
    [[nodiscard]] NodeStatus status() const override {
        NodeStatus status;
        status.height = Height{height_};
        const std::lock_guard lock(mutex_);
        status.diverged = !divergence_.empty();
        status.divergence = divergence_;
        status.halted = halted_;
        status.time = status_time_;
        status.role = "validator";
        status.name = "fake";
        status.build = "test";
        status.state_root.octets[0] = 9;
        return status;
    }
    void submit(Bytes raw, WaitFor wait, std::chrono::milliseconds /*timeout*/,
                std::function<void(Result<TransactionOutcome>)> done) override {
        auto transaction = decode_transaction(raw, chain_);
        if (!transaction || refusal_ != Code::kOk) {
            done(transaction ? fail(refusal_) : fail(transaction.error().code));
            return;
        }
        if (holds_) {
            const std::lock_guard lock(mutex_);
            held_.push_back(std::move(done));
            return;
        }
        TransactionOutcome outcome;
        outcome.id = transaction->id;
        if (wait != WaitFor::kAdmitted) {
            outcome.height = Height{1};
            outcome.receipt = std::make_shared<const Bytes>(receipt_of(*transaction));
            outcome.sealed = wait == WaitFor::kSealed;
            const std::lock_guard lock(mutex_);
            raw_ = raw;
            known_ = outcome;
        }
        done(outcome);
    }
    [[nodiscard]] Result<TransactionOutcome> find_transaction(
        const TransactionId& id) const override {
        const std::lock_guard lock(mutex_);
        if (known_.id != id) {
            return fail(Code::kNotFound);
        }
        return known_;
    }
    [[nodiscard]] StateSnapshot state() const override {
        const std::lock_guard lock(mutex_);
        StateSnapshot snapshot;
        snapshot.height = Height{state_height_};
        snapshot.time = state_time_;
        snapshot.root.octets[0] = static_cast<std::uint8_t>(8 + state_height_);
        snapshot.view = view_;
        snapshot.scan = [this, view = view_, at = state_height_](ByteView prefix, ByteView cursor,
                                                                 std::size_t limit) {
            return scan(*view, at, prefix, cursor, limit);
        };
        go_on();
        return snapshot;
    }
    // Called with every question about the past.
    void set_status_time(TimeMs time) { status_time_ = time; }
    void before_past(std::function<Status()> call) { before_past_ = std::move(call); }
    [[nodiscard]] Result<PastState> state_at(Height at) const override {
        if (before_past_) {
            SANQUAN_TRY(before_past_());
        }
        if (at > Height{1} && (!keeps_journal_ || at != state().height)) {
            return fail(Code::kNotFound);
        }
        StateSnapshot then = state();
        const auto view = std::make_shared<const PastMap>(then.view, past_failure_);
        then.height = at;
        then.view = view;
        return PastState{std::move(then), [view] { return view->complete(); }};
    }
    // The journal has rows from now on. It replays most operations, and the rules would refuse those of most tests.
    void keep_journal() { keeps_journal_ = true; }
    [[nodiscard]] StateReplay replay() const override {
        if (!keeps_journal_) {
            return LedgerService::replay();
        }
        return [this](Height) { return state().view; };
    }
    [[nodiscard]] Status walk_changes(Height from, const ChangesVisitor& visit) const override {
        SANQUAN_TRY(visit(std::max(from, Height{1}), {}));
        return {};
    }
    // Called with every block that is to be read, before it is.
    void before_reading(std::function<void(Height)> call) { before_reading_ = std::move(call); }
    [[nodiscard]] Result<StoredBlock> block(Height height) const override {
        if (before_reading_) {
            before_reading_(height);
        }
        if (height.value < first_) {
            return fail(Code::kHistoryPruned, "the history of this node begins later");
        }
        const std::lock_guard lock(mutex_);
        if (height.value == 0 || (height.value > height_ && !repeats_) ||
            (height_ == 1 && raw_.empty())) {
            return fail(Code::kNotFound, "no such block");
        }
        wire::BlockHeader header;
        header.set_chain_id(chain_.id.bytes());
        header.set_height(height.value);
        const std::string digest(kDigestBytes, '\1');
        for (auto* field : {header.mutable_parent(), header.mutable_transactions_root(),
                            header.mutable_validator_set(), header.mutable_next_validator_set(),
                            header.mutable_history_root(), header.mutable_state_root(),
                            header.mutable_receipts_root()}) {
            *field = digest;
        }
        wire::Block block;
        block.set_header(encode(header));
        if ((height.value > 1 && !repeats_) || raw_.empty()) {
            return StoredBlock{height, encode(block), "certificate", {}};
        }
        block.add_transactions(raw_);
        ++blocks_read_;
        count_read(certificate_.size());
        return StoredBlock{height, encode(block), certificate_, {*known_.receipt}};
    }
    [[nodiscard]] Result<Bytes> prove_receipt(const TransactionId&) const override {
        const std::lock_guard lock(mutex_);
        return voucher_.value_or("voucher");
    }
    [[nodiscard]] Result<Bytes> prove_state(ByteView, std::optional<Height>) const override {
        const std::lock_guard lock(mutex_);
        return voucher_.value_or(Bytes(kBlankVoucher));
    }
    [[nodiscard]] Result<Bytes> checkpoint(std::optional<Height>) const override {
        return Bytes("checkpoint");
    }
    [[nodiscard]] Result<Bytes> trust_file() const override { return Bytes("trust"); }
    [[nodiscard]] Result<Bytes> prove_consistency(Height, Height) const override {
        return Bytes("consistency");
    }
    std::uint64_t subscribe(std::function<void(Height)> on_block) override {
        const std::lock_guard lock(mutex_);
        listeners_.push_back(std::move(on_block));
        return 1;
    }
    void unsubscribe(std::uint64_t) override {}
    [[nodiscard]] std::string metrics() const override { return "sanquan_height 1\n"; }

  private:
    std::optional<StateRecords> scan(const MapView& view, std::uint64_t at, ByteView prefix,
                                     ByteView cursor, std::size_t limit) const {
        const std::lock_guard lock(mutex_);
        if (state_height_ > at + held_states_) {
            return std::nullopt;
        }
        StateRecords found;
        for (const auto& [key, value] : view.entries) {
            if (key.starts_with(prefix) && (cursor.empty() || key > cursor) &&
                found.size() < limit) {
                found.emplace_back(key, value);
            }
        }
        go_on();
        return found;
    }
    // The lock is held.
    void go_on() const {
        if (change_) {
            view_ = std::make_shared<MapView>(*view_);
            change_(*view_, Height{++state_height_});
        }
    }
    std::function<void(Height)> before_reading_;
    std::function<Status()> before_past_;
    std::atomic<TimeMs> status_time_{TimeMs{1'000}};
    void ring() {
        std::vector<std::function<void(Height)>> listeners;
        {
            const std::lock_guard lock(mutex_);
            listeners = listeners_;
        }
        for (const auto& listener : listeners) {
            listener(Height{height_});
        }
    }
    // Of issues of money to X-BUYER: the same result for each operation.
    [[nodiscard]] Bytes receipt_of(const Transaction& transaction) const {
        wire::Receipt receipt;
        receipt.set_transaction_id(transaction_id(chain_, transaction.body_bytes).bytes());
        receipt.set_height(1);
        for (int i = 0; i < transaction.body.operations_size(); ++i) {
            auto& result = *receipt.add_results();
            result.set_code(static_cast<std::uint32_t>(result_.load()));
            result.set_rule("money.issue");
            result.set_rule_version(1);
            result.set_subject("X-BUYER");
            auto& fact = *result.add_facts();
            fact.set_name("amount");
            fact.set_value("4242");
            if (!made_.empty()) {
                auto& made = *result.add_facts();
                made.set_name("made");
                made.set_value(made_);
            }
        }
        if (last_result_ != Code::kOk) {
            auto& last = *receipt.mutable_results(receipt.results_size() - 1);
            last.Clear();
            last.set_code(static_cast<std::uint32_t>(last_result_.load()));
            last.set_rule("money.issue");
            receipt.set_code(last.code());
        }
        return encode(receipt);
    }

    Chain chain_;
    mutable std::shared_ptr<MapView> view_ = std::make_shared<MapView>();
    mutable std::uint64_t state_height_ = 1;
    TimeMs state_time_{1'000};
    std::uint64_t held_states_ = 0;
    std::function<void(MapView&, Height)> change_;
    Code refusal_ = Code::kOk;
    bool keeps_journal_ = false;
    Code past_failure_ = Code::kOk;
    std::atomic<Code> result_ = Code::kOk;
    std::atomic<Code> last_result_ = Code::kOk;
    std::string made_;
    std::atomic<std::uint64_t> height_ = 1;
    std::atomic<bool> repeats_ = false;
    std::atomic<std::uint64_t> first_ = 0;
    std::atomic<std::uint64_t> lost_before_ = 0;
    std::atomic<std::uint64_t> behind_ = 0;
    std::optional<Bytes> voucher_;
    std::string divergence_;
    std::string halted_;
    std::atomic<bool> holds_ = false;
    Bytes certificate_ = "certificate";
    mutable std::atomic<std::size_t> blocks_read_ = 0;
    mutable std::mutex mutex_;
    Bytes raw_;
    TransactionOutcome known_;
    std::vector<std::function<void(Result<TransactionOutcome>)>> held_;
    std::vector<std::function<void(Height)>> listeners_;
};

}  // namespace sanquan::node
