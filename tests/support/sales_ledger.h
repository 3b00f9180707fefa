// A ledger of unsigned sales, one block a second, for tests and benchmarks of the journal. It has blocks and no records.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "ledger/base/amount.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/block.h"
#include "node/ledger_service.h"

namespace sanquan::node {

class SalesLedger final : public LedgerService {
  public:
    static constexpr std::uint64_t kStartMs = 1'796'140'790'000;  // 2026-12-01T23:59:50+08:00
    static constexpr const char* kBroker = "X-DATA-EXCHANGE";

    static std::string party(std::uint64_t number) {
        return "X-TRADING-COMPANY-" + std::to_string(number);
    }
    static std::string asset(std::uint64_t number) {
        return format(AssetCode{"530000", number % 2 == 0 ? "S01" : "S02",
                                static_cast<std::uint32_t>(number + 1)});
    }

    // Adds a block. Every fiftieth sale is refused.
    void add_block(std::uint64_t sales, std::uint64_t parties, std::uint64_t assets) {
        wire::TransactionBody body;
        wire::Receipt receipt;
        body.set_sender(kBroker);
        for (std::uint64_t i = 0; i < sales; ++i) {
            const std::uint64_t mixed = ++sales_ * 0x9E3779B97F4A7C15ULL >> 20U;
            auto& sale = *body.add_operations()->mutable_trade_ownership();
            sale.set_asset(asset(mixed % assets));
            sale.set_seller(party(mixed / assets % parties));
            sale.set_buyer(party((mixed / assets + 1) % parties));
            sale.mutable_price()->set_currency("CNY");
            sale.mutable_price()->set_amount(Amount(mixed % 999'983 + 1).encode());
            sale.set_client_reference("sale-" + std::to_string(sales_));
            receipt.add_results()->set_code(static_cast<std::uint32_t>(
                sales_ % 50 == 0 ? Code::kInsufficientFunds : Code::kOk));
        }
        wire::SignedTransaction envelope;
        envelope.set_body(encode(body));
        receipt.set_transaction_id(hash(HashAlgorithm::kSha256, {envelope.body()}).bytes());
        BlockHeader header;
        header.height = Height{blocks_.size() + 1};
        header.time = snapshot(header.height).time;
        blocks_.push_back({header.height,
                           encode_block(encode_header(header), {encode(envelope)}),
                           {},
                           {encode(receipt)}});
    }

    [[nodiscard]] const Chain& chain() const override { return chain_; }
    [[nodiscard]] StateSnapshot state() const override { return snapshot(Height{blocks_.size()}); }
    [[nodiscard]] Result<PastState> state_at(Height at) const override {
        return PastState{snapshot(at), [] { return Status(); }};
    }
    [[nodiscard]] StateReplay replay() const override {
        return [this](Height) { return view_; };
    }
    [[nodiscard]] Result<StoredBlock> block(Height height) const override {
        if (height.value == 0 || height.value > blocks_.size()) {
            return fail(Code::kNotFound);
        }
        return blocks_[height.value - 1];
    }

    // The journal uses none of the rest.
    [[nodiscard]] Bytes genesis() const override { return {}; }
    [[nodiscard]] NodeStatus status() const override { return {}; }
    void submit(Bytes, WaitFor, std::chrono::milliseconds,
                std::function<void(Result<TransactionOutcome>)> done) override {
        done(fail(Code::kUnsupported));
    }
    [[nodiscard]] Result<TransactionOutcome> find_transaction(const TransactionId&) const override {
        return fail(Code::kUnsupported);
    }
    [[nodiscard]] Result<Bytes> prove_receipt(const TransactionId&) const override { return {}; }
    [[nodiscard]] Result<Bytes> prove_state(ByteView, std::optional<Height>) const override {
        return {};
    }
    [[nodiscard]] Result<Bytes> trust_file() const override { return {}; }
    [[nodiscard]] Result<Bytes> checkpoint(std::optional<Height>) const override { return {}; }
    [[nodiscard]] Result<Bytes> prove_consistency(Height, Height) const override { return {}; }
    std::uint64_t subscribe(std::function<void(Height)>) override { return 0; }
    void unsubscribe(std::uint64_t) override {}
    [[nodiscard]] std::string metrics() const override { return {}; }

  private:
    struct NoRecords final : ReadView {
        [[nodiscard]] std::optional<Bytes> get(ByteView) const override { return std::nullopt; }
    };

    [[nodiscard]] StateSnapshot snapshot(Height at) const {
        return {at, TimeMs{kStartMs + at.value * 1'000}, {}, view_, {}};
    }

    Chain chain_;
    std::shared_ptr<const ReadView> view_ = std::make_shared<NoRecords>();
    std::vector<StoredBlock> blocks_;
    std::uint64_t sales_ = 0;
};

}  // namespace sanquan::node
