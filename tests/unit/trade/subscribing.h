// A buyer of a series. It adds editions, plans and holdings to the scripted ledger, as the API shows them.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/trade/buy/follow.h"
#include "ledger/base/number.h"
#include "tests/unit/trade/buying.h"

namespace sanquan::trade {

constexpr std::uint64_t kSubscriptionDayMs = 86'400'000;

struct Subscribing : Buying, FollowListener {
    struct Plan {
        std::uint64_t price = 500;
        std::uint64_t days = 30;
        std::string name = "month";
        bool is_trial = false;
        std::string successor = {};
    };

    std::map<std::string, Plan> plans{{"L-1", {}}};
    std::vector<Edition> editions;
    std::uint32_t revisions = 0;
    bool is_overdue = false;
    boost::json::array licences;
    std::uint64_t until_ms = 0;
    std::string access = "OK";  // of every licence that runs
    std::vector<wire::PlaceOrder> placed;
    FollowOptions following;
    std::string events;                                  // of the latest run
    std::function<bool()> waits = [] { return false; };  // whether a follower goes on

    Subscribing() {
        options.out = following.out = folder.path / "rain" / "";
        following.what = "A";
        ledger.view = [this](const std::string& target) { return view(target); };
        ledger.after = [this](const wire::Operation& done) { apply(done); };
        publish();
    }

    Edition& publish(std::uint32_t replaces = 0) {
        const auto number = static_cast<std::uint32_t>(editions.size() + 1);
        Edition edition;
        seller.editions[number] = "edition " + std::to_string(number);
        edition.record.set_number(number);
        edition.record.set_name("r.csv");
        edition.record.set_size(1);
        edition.record.set_content(testing::content_of(seller.editions[number]).bytes());
        edition.record.set_replaces(replaces);
        edition.record.set_original(replaces == 0 ? number : at(replaces).record.original());
        if (replaces != 0) {
            change(replaces).record.set_replaced_by(number);
        }
        return editions.emplace_back(edition);
    }

    Edition& at(std::uint32_t number) { return editions.at(number - 1); }
    Edition& change(std::uint32_t number) {
        ++revisions;
        return at(number);
    }

    // What a follower may have done meanwhile shows in `events`.
    std::string pass() {
        events.clear();
        return code_of(follow_series(buyer, following, *this));
    }

    [[nodiscard]] std::string tree() const {
        std::set<std::string> names;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(following.out)) {
            const std::string name = entry.path().lexically_relative(following.out).string();
            if (entry.is_regular_file() && !name.starts_with('.') && name != "datapackage.json") {
                names.insert(name);
            }
        }
        return fmt::format("{0}", fmt::join(names, " "));
    }

    void note(const std::string& event) { events += (events.empty() ? "" : " ") + event; }
    Status confirm_use(const wire::RecordUse& /*use*/) override { return {}; }
    void on_edition(EditionEvent event, const Edition& edition,
                    const std::filesystem::path& /*file*/) override {
        const std::vector<std::string> names{"got", "replaced", "stopped", "restored", "withdrawn"};
        note(names.at(static_cast<std::size_t>(event)) + ':' + std::to_string(edition.number()));
    }
    Status renew(const PurchaseOptions& renewal) override {
        SANQUAN_TRY(purchase(buyer, renewal, user).outcome);
        note("renewed");
        return {};
    }
    void on_trouble(const Error& error) override { note(std::string(text(error.code))); }
    void on_pass(const FolderReport& /*report*/) override {}
    bool goes_on() override { return waits(); }

  private:
    using View = std::optional<boost::json::object>;

    static std::uint32_t parameter(const std::string& target, const std::string& name,
                                   std::uint32_t otherwise = 0) {
        const std::size_t start = target.find(name + '=');
        const std::string rest =
            start == std::string::npos ? "" : target.substr(start + name.size() + 1);
        return parse_whole<std::uint32_t>(rest.substr(0, rest.find('&'))).value_or(otherwise);
    }

    void apply(const wire::Operation& done) {
        const std::uint64_t now_ms = ledger.clock.wall().value;
        if (done.has_place_order()) {
            placed.push_back(done.place_order());
            ledger.content = editions.back().record.content();
            seller.bytes = seller.editions.at(editions.back().number());
            ledger.places[ledger.order().id()] = {
                {"edition", editions.size()},
                {"renews", placed.back().renews()},
                {"begins_ms", std::to_string(placed.back().renews().empty() ? 0 : until_ms)}};
        }
        if (done.has_settle_order()) {
            wire::OrderRecord& order = ledger.order().record;
            const Plan& plan = plans.at(order.listing());
            order.set_usage_grant("G-" + std::to_string(licences.size() + 1));
            order.set_settled_ms(now_ms);
            until_ms = (placed.back().renews().empty() ? now_ms : until_ms) +
                       plan.days * kSubscriptionDayMs;
            licences.emplace_back(boost::json::object{{"grant", order.usage_grant()},
                                                      {"order", order.id()},
                                                      {"listing", order.listing()},
                                                      {"plan", plan_json(plan)},
                                                      {"from_ms", std::to_string(now_ms)},
                                                      {"until_ms", std::to_string(until_ms)}});
        }
    }

    static boost::json::object plan_json(const Plan& plan) {
        return {{"name", plan.name}, {"subscription", true}, {"trial", plan.is_trial}};
    }

    static boost::json::object edition_json(const Edition& edition) {
        boost::json::object shown = to_json(edition.record);
        shown["state"] = text(edition.state);
        shown["included"] = text(edition.included);
        return shown;
    }

    [[nodiscard]] boost::json::object series_json() const {
        return {{"live", true},
                {"on_sale", editions.size()},
                {"revisions", revisions},
                {"overdue", is_overdue}};
    }

    View listing_view(const std::string& id) {
        const Plan& plan = plans.at(id);
        wire::CreateListing terms = ledger.terms;
        *terms.mutable_price() = fen(plan.price);
        terms.set_licence_term_ms(plan.days * kSubscriptionDayMs);
        boost::json::object listing = ledger.listing;
        boost::json::object about = ledger.about;
        listing["terms"] = to_json(terms);
        listing["effective_status"] = plan.successor.empty() ? "LISTED" : "DELISTED";
        about["plan"] = plan_json(plan);
        about["series"] = series_json();
        about["successor"] = plan.successor;
        return boost::json::object{{"listing", listing}, {"about", about}};
    }

    View page_view(const std::string& target) {
        const auto count = static_cast<std::uint32_t>(editions.size());
        const std::uint32_t limit = parameter(target, "limit");
        const bool is_newest_first = target.find("newest") != std::string::npos;
        std::uint32_t after = std::min(parameter(target, "after"), count);
        std::uint32_t last = std::min(count, after + limit);
        boost::json::object page{{"count", count}, {"series", series_json()}};
        if (is_newest_first) {
            last = parameter(target, "before", count + 1) - 1;
            after = last - std::min(last, limit);
            page["next_before"] = after == 0 ? 0 : after + 1;
        } else if (last < count) {
            page["next_after"] = last;
        }
        auto& shown = page["editions"].emplace_array();
        for (std::uint32_t number = after + 1; number <= last; ++number) {
            shown.insert(is_newest_first ? shown.begin() : shown.end(), edition_json(at(number)));
        }
        return page;
    }

    View access_view(const std::string& target) {
        const Edition& edition = at(parameter(target, "edition", 1));
        const bool has_licence = target.find("grant=") != std::string::npos;
        std::string code(text(edition.state == Code::kOk ? edition.included : edition.state));
        code = access == "OK" ? code : access;
        code = ledger.clock.wall().value < until_ms ? code : "GRANT_EXPIRED";
        return boost::json::object{{"code", has_licence ? code : "ACCESS_NOT_OPEN"},
                                   {"asset", "A"},
                                   {"seller", "X-SELLER"},
                                   {"grant", has_licence ? "G-1" : ""},
                                   {"edition", edition.number()},
                                   {"fingerprint", to_hex(edition.record.content())}};
    }

    View holdings_view() {
        boost::json::object answer;
        auto& holdings = answer["holdings"].emplace_array();
        if (!licences.empty()) {
            const std::string bought(licences.back().at("listing").as_string());
            const std::string& successor = plans.at(bought).successor;
            holdings.emplace_back(
                boost::json::object{{"asset", "A"},
                                    {"until_ms", std::to_string(until_ms)},
                                    {"renews", licences.back().at("order")},
                                    {"listing", successor.empty() ? bought : successor},
                                    {"licences", licences}});
        }
        return answer;
    }

    View view(const std::string& target) {
        const std::string last = target.substr(target.rfind('/') + 1);
        if (plans.contains(last)) {
            return listing_view(last);
        }
        if (target.starts_with("/v1/market/listings?")) {
            boost::json::array listings;
            for (const auto& plan : plans) {
                listings.emplace_back(boost::json::object{{"id", plan.first}});
            }
            return boost::json::object{{"listings", listings}};
        }
        if (target.starts_with("/v1/assets/A/editions/")) {
            const auto number = parse_whole<std::uint32_t>(last.substr(0, last.find('?')));
            return boost::json::object{{"edition", edition_json(at(number.value_or(0)))}};
        }
        if (target.starts_with("/v1/rights")) {
            return boost::json::parse(
                       R"({"state": "OK", "grants": [{"id": "G-1", "grant": {"right": "USAGE"}}]})")
                .as_object();
        }
        if (target.starts_with("/v1/holdings")) {
            return holdings_view();
        }
        if (target.starts_with("/v1/access")) {
            return access_view(target);
        }
        return target.starts_with("/v1/assets/A/editions?") ? page_view(target) : std::nullopt;
    }
};

}  // namespace sanquan::trade
