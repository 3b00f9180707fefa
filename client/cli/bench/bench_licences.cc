// The licence trades of `sanquan bench`. An owner's partner operates and lists the asset, and parties of other pairs buy
// licences. Each settlement splits the price between the exchange, the operator and the owner. Runs in the command's thread.
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "client/cli/bench/bench_world.h"
#include "client/cli/shell/command.h"
#include "client/support/signing_keys.h"
#include "ledger/base/amount.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kLicenceDayMs = 24ULL * 3'600 * 1'000;

// The policy asks for liability cover when it cannot compare a price with its threshold in yuan.
wire::Money licence_price() {
    wire::Money price;
    price.set_currency("CNY");
    price.set_amount(Amount(1'000).encode());
    return price;
}

void add_share(wire::CreateListing& listing, wire::SplitPart part, const std::string& payee,
               std::uint32_t basis_points) {
    auto& share = *listing.add_split();
    share.set_part(part);
    share.set_organisation(payee);
    share.set_basis_points(basis_points);
}

}  // namespace

Result<client::SignedTransaction> BenchWorld::sign_step(const Step& step,
                                                        std::size_t number) const {
    wire::Operation operation;
    const Sender sender = step(number, operation);
    return sign_as(sender, {operation});
}

Result<client::SignedTransaction> BenchWorld::sign_as(
    const Sender& sender, std::vector<wire::Operation> operations) const {
    client::TransactionBuilder builder(profile_.chain, sender.id);
    for (wire::Operation& operation : operations) {
        builder.add(std::move(operation));
    }
    return sign(builder, sender.keys);
}

Result<std::vector<std::string>> BenchWorld::repeat(std::size_t count, const Step& step) {
    std::vector<std::string> subjects;
    SANQUAN_TRY(send_all(
        count, kStepsInFlight, [&](std::size_t i) { return sign_step(step, i); }, &subjects));
    if (subjects.size() != count) {
        return fail(Code::kBadAnswer, "a receipt does not have one result");
    }
    return subjects;
}

Result<std::vector<std::string>> BenchWorld::appoint_operators(const Sender& secrecy_authority) {
    const Step appoint = [&](std::size_t i, wire::Operation& operation) {
        auto& grant = *operation.mutable_grant_right();
        grant.set_asset(listed_[i].code);
        grant.set_holder(party(listed_[i].owner ^ 1U));
        grant.set_right(wire::OPERATION_MANAGEMENT);
        for (const auto action :
             {wire::AGGREGATE, wire::PROCESS, wire::LIST, wire::PRICE, wire::SUBLICENSE}) {
            grant.add_actions(action);
        }
        grant.set_valid_from_ms(ledger_time_.value);
        grant.set_valid_until_ms(ledger_time_.value + (365 * kLicenceDayMs));
        return as_party(listed_[i].owner);
    };
    SANQUAN_TRY_ASSIGN(auto grants, repeat(listed_.size(), appoint));
    const Step license = [&](std::size_t i, wire::Operation& operation) {
        operation.mutable_license_asset()->set_asset(listed_[i].code);
        operation.mutable_license_asset()->set_grant(grants[i]);
        return as_party(listed_[i].owner ^ 1U);
    };
    const auto skip = [this](wire::Stage stage) -> Step {
        return [this, stage](std::size_t i, wire::Operation& operation) {
            auto& declaration = *operation.mutable_declare_stage_not_needed();
            declaration.set_asset(listed_[i].code);
            declaration.set_stage(stage);
            declaration.set_reason("ready as it is");
            return as_party(listed_[i].owner ^ 1U);
        };
    };
    const Step clear = [&](std::size_t i, wire::Operation& operation) {
        auto& review = *operation.mutable_record_review();
        review.set_asset(listed_[i].code);
        review.set_kind(wire::SECRECY);
        review.set_passed(true);
        review.set_evidence(content_of("review-", i));
        review.set_valid_until_ms(ledger_time_.value + (365 * kLicenceDayMs));
        return secrecy_authority;
    };
    for (const Step& step : {license, skip(wire::AGGREGATED), skip(wire::PROCESSED), clear}) {
        SANQUAN_TRY(repeat(listed_.size(), step));
    }
    return grants;
}

Status BenchWorld::create_listings(Context& context) {
    announce(context.say("listings", "挂牌"));
    const std::string secrecy_authority = profile_.organisation_id("secrecy-authority");
    SANQUAN_TRY_ASSIGN(const auto secrecy_keys, signing_keys(context)(secrecy_authority));
    SANQUAN_TRY_ASSIGN(const auto grants, appoint_operators({secrecy_authority, secrecy_keys}));
    const Step list = [&](std::size_t i, wire::Operation& operation) {
        const std::size_t owner = listed_[i].owner;
        auto& listing = *operation.mutable_create_listing();
        listing.set_reference("bench-" + std::to_string(i));
        listing.set_asset(listed_[i].code);
        listing.set_grant(grants[i]);
        listing.set_mode(wire::TRADE_MODE);
        *listing.mutable_price() = licence_price();
        listing.set_exchange(as_exchange().id);
        add_share(listing, wire::EXCHANGE_FEE, listing.exchange(), 200);
        add_share(listing, wire::OPERATOR, party(owner ^ 1U), 3'800);
        add_share(listing, wire::OWNER, party(owner), 6'000);
        listing.add_actions(wire::USE);
        listing.set_licence_term_ms(30 * kLicenceDayMs);
        listing.set_valid_until_ms(ledger_time_.value + (30 * kLicenceDayMs));
        return as_party(owner ^ 1U);
    };
    SANQUAN_TRY_ASSIGN(listings_, repeat(listed_.size(), list));
    const Step approve = [&](std::size_t i, wire::Operation& operation) {
        operation.mutable_change_listing()->set_listing(listings_[i]);
        operation.mutable_change_listing()->set_change(wire::APPROVE);
        return as_exchange();
    };
    SANQUAN_TRY(repeat(listed_.size(), approve));
    return {};
}

// Each round over the listings takes its buyers from the next pair, and never from the owner's own.
BenchWorld::Sender BenchWorld::buyer_of(std::size_t licence) const {
    const std::size_t pairs_away = 1 + (licence / listed_.size() % (sizes_.pairs - 1));
    return as_party((listed_[licence % listed_.size()].owner + (2 * pairs_away)) % parties_.size());
}

BenchWorld::Sender BenchWorld::place_order(std::size_t licence, wire::Operation& operation) const {
    auto& order = *operation.mutable_place_order();
    order.set_client_reference("bench-" + std::to_string(licence));
    order.set_listing(listings_[licence % listings_.size()]);
    *order.mutable_price() = licence_price();
    order.set_purpose("research");
    order.set_delivery_deadline_ms(ledger_time_.value + kLicenceDayMs);
    order.set_acceptance_deadline_ms(ledger_time_.value + (2 * kLicenceDayMs));
    return buyer_of(licence);
}

BenchWorld::Sender BenchWorld::deliver(std::size_t licence, const std::string& order,
                                       wire::Operation& operation) const {
    operation.mutable_deliver()->set_order(order);
    operation.mutable_deliver()->set_delivered(content_of(kListedPrefix, licence % listed_.size()));
    return as_party(listed_[licence % listed_.size()].owner ^ 1U);
}

BenchWorld::Sender BenchWorld::accept(std::size_t licence, const std::string& order,
                                      wire::Operation& operation) const {
    auto& acceptance = *operation.mutable_accept_delivery();
    acceptance.set_order(order);
    acceptance.set_received(content_of(kListedPrefix, licence % listed_.size()));
    return buyer_of(licence);
}

Result<LoadResult> BenchWorld::trade_licences(const std::vector<client::NodeAddress>& all_nodes,
                                              std::size_t connections) {
    const std::size_t first = std::exchange(next_licence_, next_licence_ + sizes_.licences);
    std::vector<std::string> orders;
    const Step place = [&](std::size_t i, wire::Operation& operation) {
        return place_order(first + i, operation);
    };
    const Step delivery = [&](std::size_t i, wire::Operation& operation) {
        return deliver(first + i, orders.at(i), operation);
    };
    const Step acceptance = [&](std::size_t i, wire::Operation& operation) {
        return accept(first + i, orders.at(i), operation);
    };
    const Step settle = [&](std::size_t i, wire::Operation& operation) {
        operation.mutable_settle_order()->set_order(orders.at(i));
        return as_exchange();
    };
    LoadResult trades;
    trades.began = client::now_ms();
    for (const Step& step : {place, delivery, acceptance, settle}) {
        std::size_t next = 0;
        const LoadShape shape{sizes_.licences, connections, sizes_.licences, orders.empty()};
        SANQUAN_TRY_ASSIGN(
            const auto wave,
            run_load(nodes_, all_nodes, [&] { return sign_step(step, next++); }, shape));
        if (wave.failed > 0) {
            return fail(Code::kRefusedByLedger, wave.failure);
        }
        for (const auto& answer : wave.answers) {
            SANQUAN_TRY(collect_subjects(answer, orders));
        }
        trades.accepted = wave.accepted;
        trades.seconds += wave.seconds;
        trades.processor_seconds += wave.processor_seconds;
    }
    return trades;
}

}  // namespace sanquan::cli
