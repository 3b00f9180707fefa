#include "client/trade/call/meter_supply.h"

#include <algorithm>
#include <utility>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/trade/buy/agreed_price.h"
#include "client/trade/buy/holding.h"
#include "client/trade/buy/quote.h"
#include "client/trade/call/packages.h"
#include "ledger/model/meter_messages.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::trade {
namespace {

constexpr std::uint64_t kMeterLifeMs = 86'400'000;
// The seller's clock may be ahead.
constexpr std::uint64_t kRenewEarlyMs = 60'000;
constexpr std::uint64_t kCallsOfMeterMax = 1'000'000'000;

}  // namespace

MeterSupply::MeterSupply(Buyer& buyer, const CallOptions& options, const Offer& offer,
                         CallListener& listener, CallWindow& window, std::filesystem::path folder)
    : buyer_(buyer),
      options_(options),
      offer_(offer),
      calls_(*offer.calls),
      listener_(listener),
      window_(window),
      folder_(std::move(folder)) {}

Result<OpenFile> MeterSupply::take_turn() {
    auto lock = lock_file(folder_ / kBudgetLockName, /*wait=*/true);
    if (lock) {
        SANQUAN_TRY_ASSIGN(budget_, load_budget(buyer_, folder_));
    }
    return lock;
}

tl::unexpected<Error> MeterSupply::limit_reached() const {
    return buyer_.stop(
        Code::kCallLimitReached, CallObstacle::kLimitReached,
        {buyer_.session.directory().money(budget_.limit.to_string(), budget_.currency)});
}

// The most calls that cost no more than `money`.
std::uint64_t MeterSupply::calls_for(Amount money) const {
    std::uint64_t least = 0;
    for (std::uint64_t most = kCallsOfMeterMax; least < most;) {
        const std::uint64_t middle = most - (most - least) / 2;
        if (const auto cost = cost_of_calls(calls_, middle); cost && *cost <= money) {
            least = middle;
        } else {
            most = middle - 1;
        }
    }
    return least;
}

// A renewal has had its own limit, so its price does not count against this one.
Status MeterSupply::adopt_renewal(const std::string& reference) {
    if (!names_renewal(reference) || budget_.licences.contains(reference)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const std::string id, find_order(buyer_, reference));
    if (!id.empty()) {
        budget_.licences[reference] = Amount();
    }
    return {};
}

Status MeterSupply::take_limit(const std::string& reference) {
    if (options_.limit) {
        budget_.limit = options_.limit->amount;
        budget_.currency = options_.limit->currency;
    }
    const bool is_prepaid = names_renewal(reference) && budget_.licences.contains(reference);
    for (const wire::Money& price :
         {is_prepaid ? wire::Money() : offer_.terms.price(), calls_.price()}) {
        if (!amount_of(price).is_zero() && price.currency() != budget_.currency) {
            SANQUAN_TRY_ASSIGN(const Offer agreed, load_agreed_offer(buyer_, offer_));
            return buyer_.stop(Code::kCallLimitNeeded, CallObstacle::kLimitNeeded,
                               {price.currency(), &agreed});
        }
    }
    return {};
}

// An order uses its negotiation up, so afterwards only the order tells what counts against the limit.
Status MeterSupply::load_licence_offer(const std::string& reference) {
    SANQUAN_TRY_ASSIGN(const std::string id, find_order(buyer_, reference));
    is_ordered_ = !id.empty();
    if (!is_ordered_) {
        SANQUAN_TRY_ASSIGN(licence_offer_, load_agreed_offer(buyer_, offer_));
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Order order, load_order(buyer_, id));
    licence_offer_ = order.record.listing() == offer_.id ? offer_as_ordered(offer_, order) : offer_;
    return {};
}

// A licence is of no use unless the limit also leaves room for one call.
Status MeterSupply::check_limit_covers(const std::string& reference, Amount paid) const {
    CallBudget after = budget_;
    if (!is_ordered_ || !after.licences.contains(reference)) {
        after.licences[reference] = amount_of(licence_offer_.terms.price());
    }
    SANQUAN_TRY_ASSIGN(after.spent, after.spent.plus(paid));
    SANQUAN_TRY_ASSIGN(const Amount committed, after.committed());
    return committed <= after.limit && calls_for(after.left_after({})) > 0 ? Status()
                                                                           : limit_reached();
}

OrderOptions MeterSupply::order_options() const {
    OrderOptions options;
    options.purpose = options_.purpose;
    return options;
}

Result<std::string> MeterSupply::order_licence(const std::string& reference) {
    SANQUAN_TRY_ASSIGN(const auto order,
                       make_order(buyer_, order_options(), licence_offer_, reference));
    SANQUAN_TRY_ASSIGN(const PlacedOrder placed, place_order(buyer_, order));
    return placed.id;
}

// ORDER: the price is in the budget before the order is placed, so that a kill cannot hide it from the limit.
Status MeterSupply::agree(const std::string& reference, bool is_ordered) {
    const Status quoted =
        is_ordered ? Status() : complete_quote(buyer_, order_options(), reference, licence_offer_);
    listener_.on_terms(licence_offer_);
    SANQUAN_TRY(quoted);
    if (!is_ordered) {
        SANQUAN_TRY(check_call_service(buyer_, offer_));
    }
    SANQUAN_TRY(listener_.confirm_calls(licence_offer_, {budget_.limit, budget_.currency}));
    budget_.reference = reference;
    budget_.licences[reference] = amount_of(licence_offer_.terms.price());
    return save_budget(folder_, budget_);
}

Result<Order> MeterSupply::obtain_order(const std::string& reference) {
    SANQUAN_TRY_ASSIGN(std::string id, find_order(buyer_, reference));
    if (!id.empty()) {
        SANQUAN_TRY_ASSIGN(const Order order, load_order(buyer_, id));
        if (order.record.listing() != offer_.id) {
            return buyer_.stop(Code::kReferenceUsed, BuyObstacle::kReferenceTaken, {id});
        }
    }
    if (id.empty() || !budget_.licences.contains(reference)) {
        SANQUAN_TRY(agree(reference, !id.empty()));
    }
    const auto placed = id.empty() ? order_licence(reference) : id;
    auto order = placed ? obtain_delivery(buyer_, *placed) : tl::unexpected(placed.error());
    const bool is_unpaid = placed ? !order && order.error().code == Code::kOrderRefunded
                                  : info(placed.error().code).group != CodeGroup::kOperating;
    if (is_unpaid) {
        budget_.licences.erase(reference);
        budget_.reference = budget_.meter_order_reference;
        SANQUAN_TRY(save_budget(folder_, budget_));
    }
    return order;
}

// Only a closed meter tells what it has cost, and what it paid for in vain.
Result<std::optional<Meter>> MeterSupply::close_latest() {
    if (budget_.number == 0) {
        return std::optional<Meter>();
    }
    SANQUAN_TRY_ASSIGN(Meter meter, load_meter(buyer_, budget_.meter));
    SANQUAN_TRY_ASSIGN(meter, end_meter(buyer_, meter));
    SANQUAN_TRY_ASSIGN(meter, await_closing(buyer_, meter));
    return std::optional(std::move(meter));
}

Result<std::uint64_t> MeterSupply::load_uses_left(const Order& order) {
    const auto counted = counted_uses(offer_.terms);
    if (order.status() != wire::SETTLED) {
        return counted.value_or(kCallsOfMeterMax);
    }
    const std::string& id = order.id();
    SANQUAN_TRY_ASSIGN(const auto access,
                       api::GetAccess().calls(true).order(id).get(buyer_.ledger));
    const bool is_counted = access.has_uses_left();
    const std::uint64_t left = is_counted ? access.uses_left() : kCallsOfMeterMax;
    const Code code = find_code(access.code()).value_or(Code::kBadAnswer);
    const bool has_ended = code == Code::kGrantExpired || code == Code::kGrantRevoked;
    if (left > 0 && !has_ended) {
        return left;
    }
    return buyer_.stop(has_ended ? code : Code::kUseCountExceeded, CallObstacle::kLicenceUsedUp,
                       {id, &offer_});
}

// All or nothing, so that a licence under which no meter can open is neither accepted nor paid.
Result<std::string> MeterSupply::open_meter(const Order& order, Amount money) {
    SANQUAN_TRY_ASSIGN(const std::uint64_t uses_left, load_uses_left(order));
    SANQUAN_TRY_ASSIGN(const SigningKey key,
                       budget_.key_of_meter(buyer_.chain(), budget_.number + 1));
    std::vector<wire::Operation> operations = settling_operations(order);
    wire::OpenMeter& meter = *operations.emplace_back().mutable_open_meter();
    meter.set_reference(budget_.reference_of_meter(budget_.number + 1));
    meter.set_order(order.id());
    meter.set_calls(std::min(uses_left, calls_for(money)));
    *meter.mutable_key() = to_wire(key.public_key());
    meter.set_until_ms(buyer_.ledger.time().value + kMeterLifeMs);
    meter.set_purpose(options_.purpose);
    meter.set_recipient(options_.recipient);
    meter.set_spatial(options_.spatial);
    if (calls_.has_price()) {
        SANQUAN_TRY_ASSIGN(const Amount deposit, cost_of_calls(calls_, meter.calls()));
        meter.mutable_deposit()->set_currency(calls_.price().currency());
        meter.mutable_deposit()->set_amount(deposit.encode());
    }
    SANQUAN_TRY_ASSIGN(const Sent sent, buyer_.ledger.send({operations, wire::ATOMIC}));
    // The transaction of a command that was killed may have come first.
    SANQUAN_TRY_ASSIGN(std::string id, find_by_reference(buyer_, "meter", meter.reference()));
    if (id.empty()) {
        const Error refusal = buyer_.refusal_of(sent);
        return sent.refusal != Code::kInsufficientFunds
                   ? tl::unexpected(refusal)
                   : with_advice(refusal, buyer_.adviser.advise(CallObstacle::kDepositTooHigh, {}));
    }
    listener_.on_meter_opened(id, meter.calls());
    return id;
}

Status MeterSupply::open_next(std::string reference) {
    SANQUAN_TRY_ASSIGN(const std::optional<Meter> last, close_latest());
    const Meter latest = last.value_or(Meter());
    SANQUAN_TRY_ASSIGN(
        std::string id,
        find_by_reference(buyer_, "meter", budget_.reference_of_meter(budget_.number + 1)));
    if (id.empty()) {
        if (window_.unanswered(latest.claimed()) >= calls_.window()) {
            return buyer_.stop(Code::kCallWindowFull, CallObstacle::kWindowFull,
                               {.offer = &offer_});
        }
        if (options_.reference.empty()) {
            SANQUAN_TRY_ASSIGN(reference, choose_package(buyer_, offer_, budget_, reference));
            SANQUAN_TRY(adopt_renewal(reference));
        }
        SANQUAN_TRY(load_licence_offer(reference));
        SANQUAN_TRY(check_limit_covers(reference, latest.cost()));
        SANQUAN_TRY_ASSIGN(const Order order, obtain_order(reference));
        // ORDER: a run that finds the meter after a kill must know which licence it rests on.
        if (std::exchange(budget_.reference, reference) != reference) {
            SANQUAN_TRY(save_budget(folder_, budget_));
        }
        SANQUAN_TRY_ASSIGN(id, open_meter(order, budget_.left_after(latest.cost())));
    }
    SANQUAN_TRY_ASSIGN(budget_.spent, budget_.spent.plus(latest.cost()));
    budget_.previous_claimed = latest.claimed();
    budget_.meter = id;
    budget_.meter_order_reference = budget_.reference;
    ++budget_.number;
    return save_budget(folder_, budget_);
}

MeterSupply::Current MeterSupply::describe() {
    SANQUAN_TRY_ASSIGN(const Meter meter, load_meter(buyer_, budget_.meter));
    const TimeMs renew_at{meter.until_ms() - std::min(meter.until_ms(), kRenewEarlyMs)};
    const bool is_running = meter.is_open() && buyer_.time.wall() < renew_at;
    // A limit that was lowered holds for a running meter too.
    const std::uint64_t calls = std::min(meter.calls(), calls_for(budget_.left_after({})));
    window_.use_meter(
        {budget_.number, is_running ? calls : 0, calls_.window(), budget_.previous_claimed});
    SANQUAN_TRY_ASSIGN(const Service service, load_service(buyer_, offer_.seller));
    SANQUAN_TRY_ASSIGN(SigningKey key, budget_.key_of_meter(buyer_.chain(), budget_.number));
    Bytes pass = key.sign(pass_message(buyer_.chain().id, meter.id(), service.tls_key));
    return std::make_shared<const MeterAccess>(
        MeterAccess{budget_.number, meter.id(), meter.order(), is_running ? renew_at : TimeMs(),
                    service, buyer_.chain().id, std::move(key), std::move(pass)});
}

MeterSupply::Current MeterSupply::start() {
    SANQUAN_TRY_ASSIGN(const OpenFile lock, take_turn());
    std::string reference = options_.reference.empty() ? budget_.reference : options_.reference;
    if (reference.empty()) {
        SANQUAN_TRY_ASSIGN(reference, choose_reference(buyer_, offer_.id));
    }
    SANQUAN_TRY(adopt_renewal(reference));
    const Amount earlier_limit = budget_.limit;
    SANQUAN_TRY(take_limit(reference));
    if (!budget_.licences.empty() && budget_.limit != earlier_limit) {
        SANQUAN_TRY(save_budget(folder_, budget_));
    }
    if (reference != budget_.meter_order_reference) {
        SANQUAN_TRY(open_next(reference));
    }
    return describe();
}

MeterSupply::Current MeterSupply::reload() {
    SANQUAN_TRY_ASSIGN(const OpenFile lock, take_turn());
    return describe();
}

MeterSupply::Current MeterSupply::replace(std::uint64_t number) {
    SANQUAN_TRY_ASSIGN(const OpenFile lock, take_turn());
    if (budget_.number == number) {
        // The answers so far have used up the limit, so there is no need to wait for the seller's claim.
        if (calls_for(budget_.left_after({})) <= window_.received()) {
            return limit_reached();
        }
        SANQUAN_TRY(open_next(budget_.reference));
    }
    return describe();
}

}  // namespace sanquan::trade
