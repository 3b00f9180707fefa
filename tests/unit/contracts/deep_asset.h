// An asset that rests on as many sources, grants and owners as the rules allow. Operations on it cost the most.
#pragma once

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <set>
#include <string>

#include "contracts/core/records.h"
#include "contracts/core/weights.h"
#include "contracts/registry.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/sources.h"
#include "ledger/base/assert.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {

constexpr std::uint64_t kUntil = kStart + 1'000'000'000;
constexpr std::uint32_t kDepth = limits::kDelegationDepthMax + 1;

// It hands out bytes alone, so every record is parsed anew.
class CountingView final : public ReadView {
  public:
    explicit CountingView(const ReadView& parent) : parent_(parent) {}
    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        auto value = parent_.get(key);
        ++reads_;
        bytes_ += value ? value->size() : 0;
        return value;
    }
    [[nodiscard]] std::size_t reads() const { return reads_; }
    [[nodiscard]] std::size_t bytes() const { return bytes_; }

  private:
    const ReadView& parent_;
    mutable std::size_t reads_ = 0;
    mutable std::size_t bytes_ = 0;
};

struct Measured {
    std::string text;  // of the operation
    std::string code;
    std::size_t reads = 0;
    std::size_t bytes = 0;
    std::size_t weight = 0;
};

// The asset of number 0, OW1's, is made from all others, each under a chain of `depth` grants.
class Deep {
  public:
    Deep(std::uint64_t sources, std::uint32_t depth) {
        wire::DerivationRecord derivation;
        for (std::uint64_t number = 1; number <= sources; ++number) {
            asset(number);
            auto& input = *derivation.add_inputs();
            input.set_asset(code(number));
            input.set_grant(chain(number, depth, wire::OPERATION_MANAGEMENT, "PC"));
        }
        asset(0);
        store(state(), keys::derivation(code(0)), derivation);
        auto product = load_asset(state(), code(0));
        product.set_derived(true);
        product.set_responsible_officer("OW1");
        for (const auto kind : {wire::SECRECY, wire::ETHICS}) {
            auto& mark = *product.add_reviews();
            mark.set_kind(kind);
            mark.set_passed(true);
            mark.set_valid_until_ms(kUntil);
        }
        std::sort(product.mutable_reviews()->begin(), product.mutable_reviews()->end(),
                  [](const auto& a, const auto& b) { return a.kind() < b.kind(); });
        store(state(), keys::asset(code(0)), product);
        for (const char* party : {"OW1", "OW2", "US", "PC"}) {
            world_.balance(party, "CNY", 1'000'000);
        }
    }

    static std::string code(std::uint64_t number) { return format({"530000", "S01", number + 1}); }

    // A chain of `depth` grants on an asset; answers the id of the last, which `holder` holds.
    std::string chain(std::uint64_t number, std::uint32_t depth, wire::Right right,
                      const std::string& holder, bool revoked = false) {
        std::string parent;
        for (std::uint32_t link = 0; link < depth; ++link) {
            wire::GrantRecord grant;
            grant.set_asset(code(number));
            grant.set_grantor("OW1");
            grant.set_holder(link + 1 == depth ? holder : "SP");
            grant.set_right(right);
            for (const auto action : {wire::AGGREGATE, wire::PROCESS, wire::LIST, wire::PRICE,
                                      wire::SUBLICENSE, wire::USE}) {
                grant.add_actions(action);
            }
            grant.set_valid_until_ms(kUntil);
            grant.set_parent(parent);
            grant.set_delegation_depth(8 - std::min(link, 8U));
            grant.set_revoked_ms(revoked && link == 0 ? 1 : 0);
            parent = "G-" + std::to_string(++grants_);
            store(state(), keys::grant(parent), grant);
        }
        return parent;
    }

    // `holder` was granted as much as it can be, all of it dead at the root.
    void dead_grants(const std::string& holder) {
        wire::HolderRecord held;
        for (std::size_t i = 0; i < limits::kHolderGrantsMax; ++i) {
            held.add_grants(chain(0, 9, wire::OPERATION_MANAGEMENT, holder, /*revoked=*/true));
        }
        store(state(), keys::right(code(0), holder), held);
    }

    // Gives the record constraints as large as they can be; answers it.
    template <typename Record>
    Record bar_purposes(const Bytes& key) {
        auto record = load_existing<Record>(state(), key);
        for (int i = 0; i < 4; ++i) {
            auto& barred = *record.add_constraints();
            barred.set_left_operand("purpose");
            barred.set_operator_("isNoneOf");
            for (int number = 10; number < 42; ++number) {
                barred.add_right_operand(std::string(126, 'a') + std::to_string(number));
            }
        }
        store(state(), key, record);
        return record;
    }

    // The product is an asset of its own.
    void underived() {
        auto product = load_asset(state(), code(0));
        product.set_derived(false);
        store(state(), keys::asset(code(0)), product);
    }

    // OW1 owns the product with others; answers them all.
    std::set<std::string> owners(std::size_t count) {
        std::set<std::string> all{"OW1"};
        auto product = load_asset(state(), code(0));
        product.clear_owners();
        for (std::size_t i = 1; i < count; ++i) {
            const std::string id = "OW0" + std::to_string(100 + i);
            world_.organisation(id, "530000", 1);
            auto& owner = *product.add_owners();
            owner.set_organisation(id);
            owner.set_basis_points(100);
            all.insert(id);
        }
        auto& rest = *product.add_owners();
        rest.set_organisation("OW1");
        rest.set_basis_points(static_cast<std::uint32_t>(10'000 - 100 * (count - 1)));
        store(state(), keys::asset(code(0)), product);
        return all;
    }

    // As many as there can be own each of the first `sources` sources.
    void co_own_sources(std::uint64_t sources) {
        for (std::uint64_t number = 1; number <= sources; ++number) {
            auto source = load_asset(state(), code(number));
            source.clear_owners();
            for (std::size_t i = 0; i < limits::kOwnersMax; ++i) {
                auto& owner = *source.add_owners();
                owner.set_organisation("X-" + std::string(59, 'O') + std::to_string(100 + i));
                owner.set_basis_points(i == 0 ? 172U : 156U);
            }
            store(state(), keys::asset(code(number)), source);
        }
    }

    // 64 mandates for EX with as many assets as they may name together, of which the last covers.
    void mandates(const std::string& party, bool sells) {
        wire::MandateIndexRecord index;
        for (int i = 0; i < 64; ++i) {
            wire::MandateRecord mandate;
            auto& terms = *mandate.mutable_terms();
            terms.set_may_sell(sells);
            terms.set_may_buy(!sells);
            terms.mutable_price_max()->set_currency("CNY");
            terms.mutable_price_max()->set_amount(Amount(i == 63 ? 100 : 1).encode());
            terms.set_valid_until_ms(kUntil);
            for (int n = 0; n < 4 && i < 63; ++n) {
                terms.add_assets(std::to_string(n) + std::string(63, 'a'));
            }
            const std::string id = "M-" + party + std::to_string(i);
            store(state(), keys::mandate(id), mandate);
            index.add_mandates(id);
        }
        store(state(), keys::mandates(party, "EX"), index);
    }

    // Runs the operation as the block would and keeps its writes.
    Measured run(const std::string& sender, const std::string& text,
                 const std::set<std::string>& cosigners = {}) {
        wire::Operation operation;
        SANQUAN_ASSERT(google::protobuf::TextFormat::ParseFromString(text, &operation));
        std::set<std::string> signers = cosigners;
        signers.insert(sender);
        TransactionId id;
        id.octets[0] = ++transactions_;
        const Context context{world_.chain(), Height{1}, world_.time(), id, 0,
                              sender,         signers,   kNewestRules};
        const CountingView counting(state());
        Overlay overlay(counting);
        const Execution execution = execute(operation, context, overlay);
        Measured measured{text, "OK", counting.reads(), counting.bytes(),
                          weight_under(kNewestRules, operation)};
        if (const auto* refusal = std::get_if<Refusal>(&execution.result)) {
            measured.code = std::string(sanquan::text(refusal->code));
            return measured;
        }
        subject_ = std::get<Outcome>(execution.result).subject;
        for (const auto& [key, value] : overlay.writes()) {
            value ? state().put(key, *value) : state().erase(key);
        }
        return measured;
    }

    [[nodiscard]] const std::string& subject() const { return subject_; }
    World& world() { return world_; }
    Overlay& state() { return world_.state(); }

  private:
    void asset(std::uint64_t number) {
        wire::AssetRecord record;
        record.set_status(wire::ASSET_CERTIFIED);
        record.set_stage(wire::PROCESSED);
        record.set_level(wire::GENERAL);
        record.set_level_reviewed(true);
        if (number > 0) {  // a source with content costs the reads of its verdicts
            record.set_content(Bytes(32, static_cast<char>(number)));
        }
        record.set_source_class(wire::ENTERPRISE_DATA);
        record.set_access(wire::PUBLIC);
        record.set_certificate_until_ms(kUntil);
        auto& owner = *record.add_owners();
        owner.set_organisation("OW1");
        owner.set_basis_points(10'000);
        store(state(), keys::asset(code(number)), record);
    }

    World world_;
    std::size_t grants_ = 0;
    std::uint8_t transactions_ = 0;
    std::string subject_;
};

}  // namespace sanquan::contracts::testing
