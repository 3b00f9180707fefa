// A seeded market of 10,000 honest deals in 100 days, among which tests plant abuses.
// It was written without knowledge of the detector. Do not adapt it to a rule.
#pragma once

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "contracts/money/balances.h"
#include "contracts/registry.h"
#include "node/reports/alerts/custody_watch.h"
#include "node/reports/alerts/detector.h"
#include "node/reports/deals/alert_facts.h"
#include "node/reports/journal/describe.h"
#include "node/reports/journal/running_totals.h"
#include "node/reports/reports.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/restarted_detector.h"
#include "tests/unit/contracts/script.h"

namespace sanquan::contracts::testing::planted {

constexpr std::uint64_t kDay = 86'400'000;
constexpr std::uint64_t kDays = 100;
constexpr std::uint64_t kDeals = 10'000;
constexpr std::uint64_t kMembers = 200;
constexpr std::int64_t kFunds = 1'000'000'000;

struct Product {
    std::string owner;
    std::string seller;
    std::uint64_t yuan = 0;
    bool is_series = false;
    std::string content = {};
    std::string asset = {};
    std::string grant = {};
    std::string listing = {};
    std::string trial = {};
};

inline std::string in_yuan(std::uint64_t yuan) {
    return "{ currency: 'CNY' amount: '" + escaped(Amount(yuan * 100).encode()) + "' }";
}

// A ledger with a timetable, whose every operation must pass and is shown to the detector.
class WatchedMarket {
  public:
    WatchedMarket() {
        world_.parameter("subscription.month_ms", 30 * kDay);
        run("BANK", "open_custody { currency: 'CNY' account_name: 'n' account_number: '1' }", {});
    }

    [[nodiscard]] const std::vector<alerts::Alert>& raised() const { return raised_; }

    // The twenty pairs that a regulator sees, each as its cells by column.
    std::vector<std::map<std::string, std::string>> top_pairs() {
        const journal::RowList rows(rows_);
        const auto made = reports::pairs(
            {world_.state(), {}, world_.context(), rows, Height{1}, {"AU", true, true, {}, {}}},
            {});
        REQUIRE(made);
        std::vector<std::map<std::string, std::string>> pairs;
        for (const auto& row : made->front().rows) {
            auto& pair = pairs.emplace_back();
            for (std::size_t i = 0; i < row.size(); ++i) {
                pair[made->front().columns[i].name] = row[i].text;
            }
        }
        return pairs;
    }

    void after(std::uint64_t wait_ms, std::function<void()> step) {
        timetable_.emplace(world_.time().value + wait_ms, std::move(step));
    }

    void play() {
        while (!timetable_.empty()) {
            const auto next = timetable_.extract(timetable_.begin());
            world_.tick(next.key() - std::min(next.key(), world_.time().value));
            next.mapped()();
        }
    }

    std::string member(const std::string& id) {
        world_.organisation(id, "530000", 1);
        world_.role(id, wire::EXCHANGE_MEMBER);
        book(kFunds, "kind: LINE_DEPOSIT member: '" + id + "'");
        return id;
    }

    void book(std::int64_t fen, const std::string& meaning) {
        at_bank_ += fen;
        run("BANK",
            "book_line { currency: 'CNY' line: % day: % change: % balance: % payer: '%' meaning { "
            "% } }",
            {std::to_string(++lines_), today(), std::to_string(fen), std::to_string(at_bank_),
             fresh(), meaning});
    }

    void close_bank_day() {
        run("BANK", "close_bank_day { currency: 'CNY' day: % lines: % balance: % }",
            {today(), std::to_string(lines_), std::to_string(at_bank_)});
    }

    void own_most_of(const std::string& parent, const std::string& company) {
        run(company,
            "transfer_shares { company: '%' seller: '%' buyer: '%' basis_points: 6000 "
            "client_reference: 's' price { currency: 'CNY' } }",
            {company, company, parent}, {parent});
    }

    Product& offer(Product terms) {
        Product& made = products_[fresh()] = std::move(terms);
        certify(made);
        entrust(made, "owners_basis_points: 6000");
        run(made.seller, "license_asset { asset: '%' grant: '%' }", {made.asset, made.grant});
        for (const char* stage : {"AGGREGATED", "PROCESSED"}) {
            run(made.owner, "declare_stage_not_needed { asset: '%' stage: % reason: 'r' }",
                {made.asset, stage});
        }
        run("KA",
            "record_review { asset: '%' kind: SECRECY passed: true evidence: '%' valid_until_ms: % "
            "}",
            {made.asset, fresh(), in_days(400)});
        if (made.is_series) {
            publish(made, true);
            made.trial = approved(
                made, "mode: AUTHORISE_MODE plan { name: 'trial' subscription: true trial: true }",
                7);
        }
        list(made, 6000);
        return made;
    }

    void entrust(Product& product, const std::string& terms) {
        product.grant = run(
            product.owner,
            "grant_right { asset: '%' holder: '%' right: OPERATION_MANAGEMENT delegation_depth: 1 "
            "actions: [PROCESS, LIST, PRICE, SUBLICENSE] valid_from_ms: % valid_until_ms: % % }",
            {product.asset, product.seller, in_days(0), in_days(360), terms});
    }

    void list(Product& product, int owners_points) {
        product.listing = approved(
            product,
            filled("mode: TRADE_MODE price % split { part: OPERATOR organisation: '%' "
                   "basis_points: % } "
                   "split { part: OWNER organisation: '%' basis_points: % } %",
                   {in_yuan(product.yuan), product.seller, std::to_string(10'000 - owners_points),
                    product.owner, std::to_string(owners_points),
                    product.is_series ? "plan { subscription: true }" : ""}),
            30);
    }

    void publish(Product& series, bool repeats) {
        if (!repeats) {
            series.content = fresh();
        }
        run(series.owner, "record_collection { asset: '%' content: '%' edition { size: 2 } }",
            {series.asset, series.content});
    }

    std::string buy(const Product& product, const std::string& buyer, std::uint64_t yuan) {
        const std::string agreed =
            yuan == product.yuan
                ? ""
                : run(product.seller,
                      "make_private_offer { reference: '%' listing: '%' buyer: '%' price % "
                      "valid_until_ms: % }",
                      {fresh(), product.listing, buyer, in_yuan(yuan), in_days(1)});
        std::string order = take(product, buyer,
                                 filled("listing: '%' negotiation: '%' price %",
                                        {product.listing, agreed, in_yuan(yuan)}));
        if (product.is_series) {
            after(32 * kDay, [this, &product, order] {
                run(product.seller, "settle_deposit { order: '%' }", {order});
            });
        }
        return order;
    }

    void try_out(const Product& series, const std::string& buyer) {
        take(series, buyer, "listing: '" + series.trial + "'");
    }

    void refund(const Product& product, const std::string& order, std::uint64_t yuan,
                std::uint64_t wait_ms) {
        after(wait_ms, [this, &product, order, yuan] {
            run(product.seller, "refund_order { reference: '%' order: '%' money % }",
                {fresh(), order, in_yuan(yuan)});
        });
    }

  private:
    // Each % takes the next value.
    static std::string filled(std::string form, const std::vector<std::string>& values) {
        std::size_t at = 0;
        for (const std::string& value : values) {
            at = form.find('%', at);
            form.replace(at, 1, value);
            at += value.size();
        }
        return form;
    }

    // Serves as a reference and as a fingerprint.
    std::string fresh() {
        const std::string number = std::to_string(++serial_);
        return std::string(32 - number.size(), '0') + number;
    }
    [[nodiscard]] std::string today() const { return std::to_string(world_.time().value / kDay); }
    [[nodiscard]] std::string in_days(std::uint64_t days) const {
        return std::to_string(world_.time().value + (days * kDay));
    }

    void certify(Product& product) {
        product.content = fresh();
        product.asset =
            run(product.owner,
                "register_asset { dataset { identifier: '%' catalogue: 'c' title { en: 'T' } "
                "publisher: 'P' media_type: 'text/csv' access: PUBLIC % } sector: 'S01' "
                "owners { organisation: '%' basis_points: 10000 } region: '530000' level: GENERAL "
                "source_class: ENTERPRISE_DATA content: '%' responsible_officer: '%' }",
                {fresh(), product.is_series ? "real_time: true accrual_periodicity: 'R/P1D'" : "",
                 product.owner, product.content, product.owner});
        world_.tick(10'000);
        run("SA1", "certify_asset { asset: '%' }", {product.asset});
        run("SA1", "review_grading { asset: '%' level: GENERAL evidence: '%' }",
            {product.asset, fresh()});
    }

    std::string approved(const Product& product, const std::string& terms, std::uint64_t days) {
        std::string listing = run(
            product.seller,
            "create_listing { reference: '%' asset: '%' grant: '%' actions: [USE] exchange: 'EX' "
            "licence_term_ms: % valid_until_ms: % % }",
            {fresh(), product.asset, product.grant, std::to_string(days * kDay), in_days(150),
             terms});
        run("EX", "change_listing { listing: '%' change: APPROVE }", {listing});
        return listing;
    }

    std::string take(const Product& product, const std::string& buyer, const std::string& terms) {
        std::string order = run(buyer,
                                "place_order { client_reference: '%' delivery_deadline_ms: % "
                                "acceptance_deadline_ms: % % }",
                                {fresh(), in_days(1), in_days(5), terms});
        run(product.seller, "deliver { order: '%' delivered: '%' }", {order, product.content});
        run(buyer, "accept_delivery { order: '%' received: '%' }", {order, product.content});
        run(buyer, "settle_order { order: '%' }", {order});
        return order;
    }

    // World::run would execute each operation three times, to check the journal.
    std::string run(const std::string& sender, const std::string& form,
                    const std::vector<std::string>& values, std::set<std::string> signers = {}) {
        wire::Operation operation;
        REQUIRE(google::protobuf::TextFormat::ParseFromString(filled(form, values), &operation));
        world_.tick(200);
        world_.set_height(++height_);
        signers.insert(sender);
        const Context context{
            world_.chain(), Height{height_}, world_.time(), numbered_transaction(height_), 0,
            sender,         signers,         world_.rules()};
        const journal::RunningTotals totals(operation, world_.state());
        world_.state().begin();
        const Execution execution = execute(operation, context, world_.state());
        const auto moved = balance_changes(world_.state().changes());
        world_.state().commit();
        if (const auto* refusal = std::get_if<Refusal>(&execution.result)) {
            FAIL(sender << ": " << filled(form, values) << " = " << text(refusal->code));
        }
        journal::Row row;
        row.place.height = context.height;
        row.time = context.time;
        row.transaction = context.transaction;
        row.sender = sender;
        row.subject = std::get<Outcome>(execution.result).subject;
        std::string subject = row.subject;
        for (const BalanceChange& change : moved) {
            row.movements.push_back({change.party, change.amount, change.is_debit});
        }
        std::ranges::sort(row.movements, {}, &journal::Movement::party);
        journal::describe(operation, world_.state(), row);
        totals.count(world_.state(), row);
        for (const auto& found :
             {detector_.inspect(row, limits_,
                                deals::alert_facts(world_.state(), world_.context(), row)),
              custody_.inspect(row)}) {
            raised_.insert(raised_.end(), found.begin(), found.end());
        }
        rows_.push_back(std::move(row));
        return subject;
    }

    World world_;
    alerts::RestartedDetector detector_{500};
    alerts::CustodyWatch custody_;
    alerts::Thresholds limits_ = alerts::default_thresholds(ChainProfile::kProduction);
    std::vector<alerts::Alert> raised_;
    std::vector<journal::Row> rows_;
    std::multimap<std::uint64_t, std::function<void()>> timetable_;
    std::map<std::string, Product> products_;
    std::uint64_t height_ = 1;
    std::uint64_t serial_ = 0;
    std::uint64_t lines_ = 0;
    std::int64_t at_bank_ = 0;
};

// Sixty of the members own 100 files and 20 daily series, a third of which five platforms sell. All of them buy.
class HonestMembers {
  public:
    HonestMembers(WatchedMarket& market, std::uint64_t seed) : market_(market), dice_(seed) {
        for (std::uint64_t i = 0; i < kMembers; ++i) {
            members_.push_back(market.member("M" + std::to_string(i)));
        }
        for (std::size_t i = 0; i < 120; ++i) {
            const std::string& owner = members_[i / 2];
            const std::string& seller = below(3) == 0 ? members_[60 + below(5)] : owner;
            const std::uint64_t base = 100 + (10 * below(10));
            Product& product = market.offer({owner, seller, base << below(6), i % 6 == 5});
            products_.push_back(&product);
            for (std::uint64_t day = 1; product.is_series && day < kDays + 32; ++day) {
                // Now and then a day is missed, or its data have not changed.
                if (below(50) != 0) {
                    market.after(day * kDay,
                                 [this, &product] { market_.publish(product, below(50) == 0); });
                }
            }
        }
        for (std::uint64_t i = 0; i < kDeals; ++i) {
            market.after(below(kDays * kDay), [this] { deal(); });
        }
    }

    [[nodiscard]] const Product& product(std::size_t number) const { return *products_[number]; }

  private:
    std::uint64_t below(std::uint64_t bound) { return dice_() % bound; }

    // Some products sell far better than others. Of the paid deals, 15% get up to half off.
    // Of the files, 2% are refunded in full and 3% in part.
    void deal() {
        const Product& product = *products_[below(20 + below(products_.size() - 19))];
        std::string buyer = product.owner;
        while (buyer == product.owner || buyer == product.seller) {
            buyer = members_[below(kMembers)];
        }
        if (product.is_series && customers_.insert(product.asset + buyer).second && below(3) == 0) {
            market_.try_out(product, buyer);
            return;
        }
        const std::uint64_t yuan =
            product.yuan * (below(100) < 15 ? 50 + (5 * below(10)) : 100) / 100;
        const std::string order = market_.buy(product, buyer, yuan);
        if (const std::uint64_t luck = below(100); luck < 5 && !product.is_series) {
            market_.refund(product, order, luck < 2 ? yuan : yuan / 4, below(5 * kDay));
        }
    }

    WatchedMarket& market_;
    std::mt19937_64 dice_;
    std::vector<std::string> members_;
    std::vector<const Product*> products_;
    std::set<std::string> customers_;
};

inline Product& own_file(WatchedMarket& market, const std::string& firm, std::uint64_t yuan) {
    return market.offer({market.member(firm), firm, yuan});
}

inline Product& own_series(WatchedMarket& market, const std::string& firm, std::uint64_t yuan,
                           bool is_stuck = false) {
    Product& series = market.offer({market.member(firm), firm, yuan, true});
    for (std::uint64_t day = 1; day <= 30; ++day) {
        market.after(day * kDay,
                     [&market, &series, is_stuck] { market.publish(series, is_stuck); });
    }
    return series;
}

}  // namespace sanquan::contracts::testing::planted
