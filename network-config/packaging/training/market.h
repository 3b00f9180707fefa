// Market: blocks of sales and licences under the policy, executed as a node does, on one thread and with the state in memory.
#pragma once

#include <google/protobuf/text_format.h>

#include <cstring>
#include <ctime>
#include <functional>
#include <string>
#include <vector>

#include "contracts/apply_block.h"
#include "contracts/block_trace.h"
#include "ledger/base/assert.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "network-config/packaging/training/first_state.h"

namespace sanquan::training {

constexpr std::size_t kAssets = 500;  // for sale, and as many listed
constexpr std::size_t kBatch = 10;
constexpr std::size_t kKeptMax = 65'536;
constexpr std::uint64_t kStartMs = 1'800'000'000'000;
constexpr std::uint64_t kDayMs = 86'400'000;

using Ids = std::vector<std::string>;

// Each % in `text` takes the next value.
inline std::string fill(std::string text, const Ids& values) {
    std::size_t at = 0;
    for (const std::string& value : values) {
        at = text.find('%', at);
        text.replace(at, 1, value);
    }
    return text;
}

inline std::string in_days(std::uint64_t days) {
    return std::to_string(kStartMs + (days * kDayMs));
}

inline std::string content_of(std::size_t asset) {
    const std::string number = std::to_string(asset);
    return std::string(32 - number.size(), '0') + number;
}

class Market {
  public:
    explicit Market(RulesVersion rules) : rules_(rules) {
        chain_.profile = ChainProfile::kDemo;
        write_first_state(state_, rules);
        for_sale_ = certified(0);
        list(certified(kAssets));
    }

    [[gnu::noinline]] void sell_all() {
        const std::string seller = is_back_ ? "OW2" : "OW1";
        const std::string buyer = is_back_ ? "OW1" : "OW2";
        is_back_ = !is_back_;
        run(buyer, seller, sale_seconds, [&](std::size_t at) {
            return fill(R"(trade_ownership { asset: "%" seller: "%" buyer: "%" client_reference: "%"
                           price { currency: "CNY" amount: "d" } })",
                        {for_sale_[at], seller, buyer, reference()});
        });
    }

    [[gnu::noinline]] void license_all() {
        const Ids orders = run("OW2", {}, order_seconds, [&](std::size_t at) {
            return fill(R"(place_order { client_reference: "%" listing: "%" delivery_deadline_ms: %
                           price { currency: "CNY" amount: "d" } acceptance_deadline_ms: % })",
                        {reference(), listings_[at], in_days(1), in_days(5)});
        });
        const auto step = [&](const char* sender, const char* text) {
            run(sender, {}, step_seconds,
                [&](std::size_t at) { return fill(text, {orders[at], content_of(kAssets + at)}); });
        };
        step("PC", R"(deliver { order: "%" delivered: "%" })");
        step("OW2", R"(accept_delivery { order: "%" received: "%" })");
        step("EX", R"(settle_order { order: "%" } # %)");
    }

    double sale_seconds = 0;
    double order_seconds = 0;
    double step_seconds = 0;  // of delivering, accepting and settling

  private:
    std::string reference() { return std::to_string(++references_); }

    Ids certified(std::size_t first) {
        const Ids assets = run("OW1", {}, setup_seconds_, [&](std::size_t at) {
            return fill(R"(register_asset { content: "%" responsible_officer: "OW1" sector: "S01"
                dataset { identifier: "%" catalogue: "c" title { en: "T" } publisher: "P" media_type: "m" access: PUBLIC }
                owners { organisation: "OW1" basis_points: 10000 } region: "530000" level: GENERAL
                source_class: ENTERPRISE_DATA })",
                        {content_of(first + at), reference()});
        });
        time_.value += 10'000;
        prepare("SA1", assets, R"(certify_asset { asset: "%" })");
        prepare("SA1", assets,
                R"(review_grading { asset: "%" level: GENERAL reason: "r" evidence: ")" +
                    content_of(0) + "\" }");
        return assets;
    }

    void list(const Ids& assets) {
        const Ids grants =
            prepare("OW1", assets,
                    R"(grant_right { asset: "%" holder: "PC" right: OPERATION_MANAGEMENT
               actions: [AGGREGATE, PROCESS, LIST, PRICE, SUBLICENSE] valid_from_ms: )" +
                        in_days(0) + " valid_until_ms: " + in_days(300) + " }");
        run("PC", {}, setup_seconds_, [&](std::size_t at) {
            return fill(R"(license_asset { asset: "%" grant: "%" })", {assets[at], grants[at]});
        });
        for (const std::string stage : {"AGGREGATED", "PROCESSED"}) {
            prepare("OW1", assets,
                    R"(declare_stage_not_needed { asset: "%" reason: "r" stage: )" + stage + " }");
        }
        prepare("KA", assets,
                R"(record_review { asset: "%" kind: SECRECY passed: true evidence: ")" +
                    content_of(0) + "\" valid_until_ms: " + in_days(300) + " }");
        listings_ = run("PC", {}, setup_seconds_, [&](std::size_t at) {
            return fill(R"(create_listing { reference: "%" asset: "%" grant: "%" mode: TRADE_MODE
                price { currency: "CNY" amount: "d" } actions: [USE] exchange: "EX" licence_term_ms: 2592000000
                split { part: OPERATOR organisation: "PC" basis_points: 5000 }
                split { part: OWNER organisation: "OW1" basis_points: 5000 } valid_until_ms: % })",
                        {reference(), assets[at], grants[at], in_days(100)});
        });
        prepare("EX", listings_, R"(change_listing { listing: "%" change: APPROVE })");
    }

    Ids prepare(const std::string& sender, const Ids& ids, const std::string& text) {
        return run(sender, {}, setup_seconds_,
                   [&](std::size_t at) { return fill(text, {ids[at]}); });
    }

    // One block with an operation for each asset. Only its execution counts towards `seconds`.
    Ids run(const std::string& sender, const std::string& cosigner, double& seconds,
            const std::function<std::string(std::size_t)>& operation) {
        std::vector<Transaction> block(kAssets / kBatch);
        std::vector<const Transaction*> pointers;
        for (Transaction& transaction : block) {
            ++references_;
            std::memcpy(transaction.id.octets.data(), &references_, sizeof references_);
            transaction.body.set_sender(sender);
            transaction.body.set_mode(wire::INDEPENDENT);
            if (!cosigner.empty()) {
                transaction.body.add_cosigners(cosigner);
            }
            for (std::size_t i = 0; i < kBatch; ++i) {
                SANQUAN_ASSERT(google::protobuf::TextFormat::ParseFromString(
                    operation((pointers.size() * kBatch) + i), transaction.body.add_operations()));
            }
            pointers.push_back(&transaction);
        }
        time_.value += 1;
        contracts::BlockTrace trace;
        const std::clock_t start = std::clock();
        const auto result = contracts::apply_block(
            {chain_, Height{++height_}, time_, rules_}, pointers, state_,
            {&kept_, contracts::is_worth_tracing(block.front()) ? &trace : nullptr});
        seconds += static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
        for (const auto& [key, value] : result.writes) {
            state_.write(key, value_from(value));
        }
        return subjects_of(result.receipts);
    }

    static Ids subjects_of(const std::vector<Bytes>& receipts) {
        Ids subjects;
        for (const Bytes& bytes : receipts) {
            wire::Receipt receipt;
            SANQUAN_ASSERT(receipt.ParseFromString(bytes));
            for (const auto& result : receipt.results()) {
                SANQUAN_ASSERT(result.code() == 0);
                subjects.push_back(result.subject());
            }
        }
        return subjects;
    }

    RulesVersion rules_;
    Chain chain_;
    TimeMs time_{kStartMs};
    NoRecords nothing_;
    Overlay state_{nothing_};
    KeptRecords kept_{kKeptMax};
    std::uint64_t height_ = 1;
    std::uint64_t references_ = 0;
    double setup_seconds_ = 0;
    bool is_back_ = false;
    Ids for_sale_;
    Ids listings_;
};

}  // namespace sanquan::training
