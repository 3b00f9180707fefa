// A ledger in memory with one seller and one buyer. It knows only the states of orders and meters, and tests script the rest.
#pragma once

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/support/time_source.h"
#include "client/trade/buy/order.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/json_format.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"

namespace sanquan::trade {

// Sleeping only moves its hands.
struct SkippedTime final : TimeSource {
    std::chrono::steady_clock::duration passed{};

    [[nodiscard]] std::chrono::steady_clock::time_point steady() const override {
        return std::chrono::steady_clock::time_point(passed);
    }
    [[nodiscard]] TimeMs wall() const override {
        return {1'800'000'000'000 +
                static_cast<std::uint64_t>(passed / std::chrono::milliseconds(1))};
    }
    void let_pass(std::chrono::steady_clock::duration pause) override {
        passed += std::max(pause, {});
    }
};

struct ScriptedMeter {
    std::uint64_t calls = 0;
    std::uint64_t until_ms = 0;
    std::uint64_t claimed = 0;  // at one fen each
    std::string status = "OPEN";
};

class ScriptedLedger final : public Ledger {
  public:
    SkippedTime clock;
    std::uint64_t buyer_clock_ahead_ms = 0;
    Bytes content;
    wire::CreateListing terms;  // of every listing
    boost::json::object listing{{"seller", "X-SELLER"}, {"effective_status", "LISTED"}};
    boost::json::object about{{"download", "OK"}, {"sealed", "OK"}};
    boost::json::object own{{"already_bought", false}, {"reference", "first"}};
    std::map<std::string, boost::json::object> answers;  // to other targets
    // It comes before everything else, for answers that a test calculates.
    std::function<std::optional<boost::json::object>(const std::string& target)> view;
    // Required members that a test leaves out are filled in. This comes afterwards.
    std::function<void(boost::json::object&)> spoil = [](auto&) {};
    std::size_t reads = 0;
    std::map<std::string, Order> orders;
    std::map<std::string, boost::json::object> places;  // of orders, in their holding
    Code renewing = Code::kOk;                          // what a dry run says to a renewal
    std::map<std::string, wire::NegotiationRecord> negotiations;
    boost::json::object deposit;  // of every order
    std::map<std::string, ScriptedMeter> meters;
    std::map<std::string, Code> refusals;  // by the operation's name
    std::function<void(const wire::Operation&)> after = [](const auto&) {};
    bool loses_next_receipt = false;
    std::string done;  // the names of the accepted operations

    wire::NegotiationRecord& conclude(const std::string& id, const wire::Money& price) {
        wire::NegotiationRecord& record = negotiations[id];
        record.set_id(id);
        record.set_listing("L-1");
        record.set_consumer(member_.id);
        record.set_state(wire::FINALIZED);
        *record.mutable_price() = price;
        return record;
    }

    Order& order() { return orders.at("O-" + std::to_string(orders.size())); }
    [[nodiscard]] const Member& member() const override { return member_; }
    TimeMs time() override { return {clock.wall().value + buyer_clock_ahead_ms}; }

    // The answer goes through its text, so that its numbers have the types that a client sees.
    Result<boost::json::object> get(const std::string& target) override {
        ++reads;
        SANQUAN_TRY_ASSIGN(auto answer, look_up(target));
        answer = api::completed(shape_of(target), answer);
        spoil(answer);
        return boost::json::parse(boost::json::serialize(answer)).as_object();
    }

    Result<boost::json::object> post(const std::string& /*target*/,
                                     const boost::json::object& body) override {
        const bool renews =
            boost::json::serialize(body).find(R"("renews":"O-)") != std::string::npos;
        boost::json::object answer;
        answer["receipt"].emplace_object()["code"] = text(renews ? renewing : Code::kOk);
        return api::completed(api::DryRun::kShape, answer);
    }

    Result<Sent> send(const Submission& submission) override {
        Sent sent;
        for (const wire::Operation& operation : submission.operations) {
            const std::string name = to_json(operation).begin()->key();
            sent.refusal =
                refusals.contains(name) ? refusals[name] : apply(operation, sent.subject);
            if (sent.refusal != Code::kOk) {
                break;
            }
            done += (done.empty() ? "" : " ") + name;
            after(operation);
        }
        return std::exchange(loses_next_receipt, false) ? fail(Code::kTimeout) : Result<Sent>(sent);
    }

    Result<ProvenTrade> prove_trade(const std::string& id) override {
        REQUIRE(orders.at(id).status() == wire::SETTLED);
        return ProvenTrade{"voucher of " + id, {}};
    }

  private:
    static const api::Shape& shape_of(const std::string& target) {
        static const std::vector<std::pair<const char*, const api::Shape*>> shapes{
            {"/records", &api::RecordPage::kShape},      {"/purchase", &api::OwnPurchase::kShape},
            {"/listings/", &api::ListingAnswer::kShape}, {"/listings?", &api::ListingPage::kShape},
            {"/editions/", &api::EditionAnswer::kShape}, {"/editions?", &api::EditionPage::kShape},
            {"/orders/", &api::OrderAnswer::kShape},     {"/meters/", &api::MeterAnswer::kShape},
            {"/services/", &api::ServiceAnswer::kShape}, {"/holdings", &api::HoldingPage::kShape},
            {"/rights", &api::RightsPage::kShape},       {"/access", &api::AccessAnswer::kShape}};
        const auto found = std::ranges::find_if(
            shapes, [&](const auto& one) { return target.find(one.first) != std::string::npos; });
        REQUIRE(found != shapes.end());
        return *found->second;
    }

    Result<boost::json::object> look_up(const std::string& target) {
        using Object = boost::json::object;
        const std::string last = target.substr(target.rfind('/') + 1);
        if (const auto viewed = view ? view(target) : std::nullopt) {
            return *viewed;
        }
        if (answers.contains(target)) {
            return answers.at(target);
        }
        if (target.starts_with("/v1/market/listings/")) {
            listing["terms"] = to_json(terms);
            about["content"] = to_hex(content);
            return last == "purchase" ? own : Object{{"listing", listing}, {"about", about}};
        }
        if (target.find("negotiation/&limit=") != std::string::npos) {
            boost::json::array records;
            for (const auto& entry : negotiations) {
                records.emplace_back(Object{{"record", to_json(entry.second)}});
            }
            return Object{{"records", records}};
        }
        if (target.starts_with("/v1/services/")) {
            return Object{
                {"service", Object{{"address", "127.0.0.1:1"}, {"tls_key", std::string(64, 'a')}}}};
        }
        if (orders.contains(last)) {
            return Object{{"order", to_json(orders[last].record)},
                          {"sealed", to_json(orders[last].seal)},
                          {"deposit", deposit},
                          {"holding", places[last]},
                          {"ordered_content", to_hex(content)},
                          {"stamp", Object{{"time_ms", std::to_string(clock.wall().value)}}}};
        }
        if (meters.contains(last)) {
            const ScriptedMeter& meter = meters[last];
            return Object{
                {"meter", Object{{"id", last},
                                 {"order", "O-1"},
                                 {"listing", "L-1"},
                                 {"effective_status", meter.status},
                                 {"calls", std::to_string(meter.calls)},
                                 {"claimed", std::to_string(meter.claimed)},
                                 {"paid", Object{{"amount", std::to_string(meter.claimed)}}},
                                 {"until_ms", std::to_string(meter.until_ms)},
                                 {"claim_until_ms", std::to_string(meter.until_ms)}}}};
        }
        if (subjects_.contains(last)) {
            return Object{
                {"records",
                 boost::json::array(1, Object{{"record", Object{{"subject", subjects_[last]}}}})}};
        }
        return fail(Code::kNotFound, target);
    }

    Code place(const wire::PlaceOrder& placed, std::string& id) {
        id = "O-" + std::to_string(orders.size() + 1);
        if (!subjects_.emplace(placed.client_reference(), id).second) {
            return Code::kReferenceUsed;
        }
        if (!placed.negotiation().empty()) {
            negotiations.at(placed.negotiation()).set_used(true);
        }
        wire::OrderRecord& record = orders[id].record;
        record.set_id(id);
        record.set_listing(placed.listing());
        record.set_asset(terms.asset());
        record.set_seller("X-SELLER");
        record.set_buyer(member_.id);
        *record.mutable_price() = placed.price();
        record.set_purpose(placed.purpose());
        record.set_status(wire::FUNDED);
        record.set_delivery_deadline_ms(placed.delivery_deadline_ms());
        record.set_acceptance_deadline_ms(placed.acceptance_deadline_ms());
        orders[id].seal.set_content(placed.sealed_content());
        return Code::kOk;
    }

    Code step(wire::OrderStatus from, wire::OrderStatus to) {
        if (order().status() != from) {
            return Code::kOrderStatus;
        }
        order().record.set_status(to);
        return Code::kOk;
    }

    Code apply(const wire::Operation& operation, std::string& subject) {
        if (operation.has_place_order()) {
            return place(operation.place_order(), subject);
        }
        if (operation.has_cancel_order()) {
            const auto deadline_ms = order().is_confirmed() ? order().seal.release_deadline_ms()
                                                            : order().record.delivery_deadline_ms();
            return clock.wall().value > deadline_ms ? step(wire::FUNDED, wire::REFUNDED)
                                                    : Code::kOrderTooEarly;
        }
        if (operation.has_settle_deposit() || (operation.has_complain() && !deposit.empty())) {
            deposit.clear();
            deposit["status"] = operation.has_complain() ? "DEPOSIT_DISPUTED" : "DEPOSIT_RETURNED";
            return Code::kOk;
        }
        if (operation.has_accept_delivery() || operation.has_complain()) {
            return step(wire::DELIVERED,
                        operation.has_complain() ? wire::COMPLAINED : wire::DELIVERY_ACCEPTED);
        }
        if (operation.has_settle_order()) {
            return step(wire::DELIVERY_ACCEPTED, wire::SETTLED);
        }
        if (operation.has_confirm_copy()) {
            order().seal.set_root(operation.confirm_copy().root());
            order().seal.set_length(operation.confirm_copy().length());
            order().seal.set_release_deadline_ms(clock.wall().value + 5'000);
        } else if (operation.has_prove_bad_chunk()) {
            order().seal.set_proven_bad(true);
            order().record.set_status(wire::REFUNDED);
        } else if (operation.has_open_meter()) {
            const std::string id = "M-" + std::to_string(meters.size() + 1);
            subjects_[operation.open_meter().reference()] = id;
            meters[id] = {operation.open_meter().calls(), operation.open_meter().until_ms()};
        } else if (operation.has_close_meter()) {
            meters.at(operation.close_meter().meter()).status = "CLOSED";
        }
        return Code::kOk;
    }

    Member member_{{}, "X-BUYER"};
    std::map<std::string, std::string> subjects_;  // by reference
};

}  // namespace sanquan::trade
