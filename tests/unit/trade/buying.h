// A buyer between a scripted ledger and a scripted seller, and a user who notes what it hears.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "client/support/read_file.h"
#include "client/trade/buy/fetch.h"
#include "client/trade/buy/purchase.h"
#include "client/trade/call/meter_supply.h"
#include "tests/support/sealed_copies.h"
#include "tests/unit/client/temporary_folder.h"
#include "tests/unit/trade/scripted_seller.h"

namespace sanquan::trade {

struct ScriptedUser final : PurchaseListener, FetchListener, CallListener, Adviser {
    std::string heard;  // events and questions, in order
    std::function<bool()> agrees = [] { return true; };
    bool complains = false;
    mutable std::optional<BuyObstacle> buy_obstacle;  // the latest
    mutable std::optional<CallObstacle> call_obstacle;

    void hear(const std::string& what) { heard += (heard.empty() ? "" : " ") + what; }
    Status ask(const std::string& question) {
        hear(question);
        return agrees() ? Status() : fail(Code::kNotConfirmed);
    }

    void on_terms(const Offer&, bool is_sealed) override {
        hear(is_sealed ? "sealed_terms" : "terms");
    }
    void on_terms(const Offer&) override { hear("terms"); }
    void on_ordered(const std::string&) override { hear("ordered"); }
    void on_continued(const Order&) override { hear("continued"); }
    void on_other_listing(const Order&) override { hear("other_listing"); }
    void on_not_sealed(const Order&) override { hear("not_sealed"); }
    void on_copy_confirmed(const Order&) override { hear("copy_confirmed"); }
    void on_meter_opened(const std::string&, std::uint64_t) override { hear("meter_opened"); }
    void on_bad_chunk(std::uint64_t index) override { hear("bad_chunk_" + std::to_string(index)); }
    Status confirm_order(const Offer&) override { return ask("order?"); }
    Status confirm_acceptance(const Order&) override { return ask("accept?"); }
    Status confirm_use(const wire::RecordUse&) override { return ask("use?"); }
    Status confirm_calls(const Offer&, const TypedMoney&) override { return ask("calls?"); }
    bool wants_complaint(const Order&, const Error&) override {
        hear("complain?");
        return complains;
    }
    std::string advise(BuyObstacle obstacle, const ObstacleFacts& facts) const override {
        buy_obstacle = obstacle;
        return facts.subject;
    }
    std::string advise(CallObstacle obstacle, const ObstacleFacts& facts) const override {
        call_obstacle = obstacle;
        return facts.subject;
    }
    std::string explain(const Sent&) const override { return "refused"; }
};

struct Buying {
    TemporaryFolder folder;
    Session session;
    ScriptedLedger ledger;
    ScriptedSeller seller{ledger};
    ScriptedUser user;
    Buyer buyer{session, ledger, seller, ledger.clock, user, std::chrono::seconds(2)};
    const Bytes data = testing::seeded_message(1, 50'000);
    PurchaseOptions options;
    PurchaseReport report;

    Buying() {
        session.profile_dir = folder.path;
        seller.bytes = data;
        ledger.content = testing::content_of(data).bytes();
        ledger.terms.set_asset("A");
        *ledger.terms.mutable_price() = fen(500);
        options.listing = "L-1";
        options.out = folder.path / "rain";
    }

    static wire::Money fen(std::uint64_t amount) {
        wire::Money money;
        money.set_currency("CNY");
        money.set_amount(Amount(amount).encode());
        return money;
    }

    static std::string code_of(const Status& status) {
        return std::string(text(status ? Code::kOk : status.error().code));
    }

    // One run. Afterwards `user.heard` and `ledger.done` tell only of this run.
    std::string buy() {
        user.heard.clear();
        ledger.done.clear();
        report = purchase(buyer, options, user);
        return code_of(report.outcome);
    }

    [[nodiscard]] Bytes stored(const std::string& name) const {
        return read_whole_file(folder.path / name, 1U << 20U).value_or("");
    }
    [[nodiscard]] bool has_file() const { return stored("rain") == data; }

    [[nodiscard]] std::string files() const {
        const std::filesystem::directory_iterator entries(folder.path);
        std::string names;
        for (const auto& path : std::set<std::filesystem::path>(begin(entries), end(entries))) {
            names += (names.empty() ? "" : " ") + path.filename().string();
        }
        return names;
    }
};

}  // namespace sanquan::trade
