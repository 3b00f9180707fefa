#include "client/cli/call/account.h"

#include <algorithm>
#include <utility>

#include "client/cli/buy/call_offer.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/visible.h"
#include "ledger/model/meter_messages.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli::call {
namespace {

constexpr std::uint64_t kMeterLifeMs = 86'400'000;
// The seller's clock may be ahead.
constexpr std::uint64_t kRenewEarlyMs = 60'000;
constexpr std::uint64_t kCallsOfMeterMax = 1'000'000'000;

Amount amount_of(const wire::Money& money) {
    return Amount::decode(money.amount()).value_or(Amount());
}

}  // namespace

Account::Account(buy::Buyer& buyer, const CallFlags& flags, const CallListing& listing,
                 Tally& tally, std::filesystem::path folder)
    : buyer_(buyer),
      context_(buyer.context()),
      flags_(flags),
      listing_(listing),
      tally_(tally),
      folder_(std::move(folder)) {}

Result<OpenFile> Account::take_turn() {
    auto lock = lock_file(folder_ / kBooksLockName, /*wait=*/true);
    if (lock) {
        SANQUAN_TRY_ASSIGN(books_, load_books(folder_));
    }
    return lock;
}

std::string Account::limit_words() const {
    return context_.directory().money(books_.limit.to_string(), books_.currency);
}

Error Account::limit_error() const {
    return {
        Code::kCallLimitReached,
        context_.say("your limit for this listing is {0} in all. To go on, give a higher "
                     "--limit to `sanquan call` or `sanquan proxy`",
                     "本方在该挂牌上的累计上限为 {0}。如需继续，请在 `sanquan call` 或 `sanquan "
                     "proxy` 中指定更高的 --limit",
                     limit_words())};
}

Error Account::window_error() const {
    return {
        Code::kCallWindowFull,
        context_.say("the window is {0} calls. Repeat the calls that were cut, or accept "
                     "their loss:{1}",
                     "预付窗口为 {0} 次。请重试被中断的调用，或用以下命令接受损失：{1}",
                     listing_.calls.window(), close_command(context_, flags_.listing, flags_.as))};
}

// The most calls that cost no more than `money`.
std::uint64_t Account::calls_for(Amount money) const {
    std::uint64_t least = 0;
    for (std::uint64_t most = kCallsOfMeterMax; least < most;) {
        const std::uint64_t middle = most - (most - least) / 2;
        if (const auto cost = cost_of_calls(listing_.calls, middle); cost && *cost <= money) {
            least = middle;
        } else {
            most = middle - 1;
        }
    }
    return least;
}

Status Account::take_limit() {
    if (!flags_.limit.empty()) {
        SANQUAN_TRY_ASSIGN(const TypedMoney limit, context_.directory().parse_money(flags_.limit));
        books_.limit = limit.amount;
        books_.currency = limit.currency;
    }
    for (const wire::Money& price : {listing_.offer.terms.price(), listing_.calls.price()}) {
        if (!amount_of(price).is_zero() && price.currency() != books_.currency) {
            return fail(Code::kCallLimitNeeded,
                        context_.say("the price is {0}. Add the most that you will spend in all, "
                                     "such as --limit 10.00:{1}",
                                     "价格为：{0}。请指定累计支出上限，如 --limit 10.00:{1}",
                                     buy::calls_price_words(context_, listing_.offer.listing),
                                     price.currency()));
        }
    }
    return {};
}

// A licence is of no use unless the limit also leaves room for one call.
Status Account::check_limit_covers(const std::string& reference, Amount paid) const {
    Books after = books_;
    after.licences[reference] = amount_of(listing_.offer.terms.price());
    SANQUAN_TRY_ASSIGN(after.spent, after.spent.plus(paid));
    SANQUAN_TRY_ASSIGN(const Amount committed, after.committed());
    return committed <= after.limit && calls_for(after.left_after({})) > 0
               ? Status()
               : tl::unexpected(limit_error());
}

// ORDER: the price is in the books before the order is placed, so that a kill cannot hide it from the limit.
Status Account::agree(const std::string& reference, bool is_ordered) {
    tell(context_, listing_text(context_, listing_));
    SANQUAN_TRY(is_ordered ? Status() : check_order(buyer_, flags_, listing_, reference));
    if (listing_.calls.has_price()) {
        tell(context_, context_.say("The rest of your limit of {0} is held as a deposit. What you "
                                    "do not use comes back.",
                                    "支出上限 {0} 的剩余部分将作为预存款托管，未用部分予以退还。",
                                    limit_words()));
    }
    if (listing_.offer.terms.has_price()) {
        tell(context_, context_.say("The licence is accepted and paid before the first call, "
                                    "which ends your right to complain.",
                                    "首次调用前即验收许可并付款，此后不能再投诉。"));
    }
    buy::ReceiveFlags asking;
    asking.yes = flags_.yes;
    SANQUAN_TRY(
        buy::confirm(context_, asking,
                     context_.say("Buy these calls ({0})?", "是否购买（{0}）？",
                                  buy::calls_price_words(context_, listing_.offer.listing))));
    books_.reference = reference;
    books_.licences[reference] = amount_of(listing_.offer.terms.price());
    return save_books(folder_, books_);
}

Result<buy::Order> Account::obtain_order(const std::string& reference) {
    SANQUAN_TRY_ASSIGN(std::string id, buyer_.find_order(reference));
    if (!id.empty()) {
        SANQUAN_TRY_ASSIGN(const buy::Order order, buyer_.load_order(id));
        if (order.record.listing() != flags_.listing) {
            return fail(
                Code::kReferenceUsed,
                context_.say("order {0} of another listing has it; choose another --reference",
                             "另一挂牌的订单 {0} 已使用该编号；请更换 --reference", id));
        }
    }
    if (id.empty() || !books_.licences.contains(reference)) {
        SANQUAN_TRY(agree(reference, !id.empty()));
    }
    const auto placed = id.empty() ? place_order(buyer_, flags_, listing_, reference) : id;
    auto order = placed ? obtain_delivery(buyer_, *placed) : tl::unexpected(placed.error());
    const bool is_unpaid = placed ? !order && order.error().code == Code::kOrderRefunded
                                  : info(placed.error().code).group != CodeGroup::kOperating;
    if (is_unpaid) {
        books_.licences.erase(reference);
        books_.reference = books_.meter_order_reference;
        SANQUAN_TRY(save_books(folder_, books_));
    }
    return order;
}

// Only a closed meter tells what it has cost, and what it paid for in vain.
Result<std::optional<Meter>> Account::close_latest() {
    if (books_.number == 0) {
        return std::optional<Meter>();
    }
    SANQUAN_TRY_ASSIGN(Meter meter, load_meter(buyer_, books_.meter));
    SANQUAN_TRY_ASSIGN(meter, end_meter(buyer_, meter));
    SANQUAN_TRY_ASSIGN(meter, await_closing(buyer_, meter));
    return std::optional(std::move(meter));
}

Result<std::uint64_t> Account::load_uses_left(const buy::Order& order) {
    const auto counted = buy::counted_calls(listing_.offer.listing);
    if (order.record.status() != wire::SETTLED) {
        return counted.value_or(kCallsOfMeterMax);
    }
    const std::string& id = order.record.id();
    SANQUAN_TRY_ASSIGN(const auto access,
                       buyer_.get("/v1/access?calls=1&order=" + client::percent_encode(id)));
    const bool is_counted = access.contains("uses_left");
    const std::uint64_t left = is_counted ? member_number(access, "uses_left") : kCallsOfMeterMax;
    const bool has_expired = member_text(access, "code") == text(Code::kGrantExpired);
    if (left > 0 && !has_expired) {
        return left;
    }
    return fail(has_expired ? Code::kGrantExpired : Code::kUseCountExceeded,
                context_.say("the licence of order {0} allows no more calls. To buy another, add "
                             "--reference after-{0} and a --limit that covers it",
                             "订单 {0} 的许可已不能继续调用。如需再次购买，请加上 --reference "
                             "after-{0}，并指定足够的 --limit",
                             id));
}

// All or nothing, so that a licence under which no meter can open is neither accepted nor paid.
Result<std::string> Account::open_meter(const buy::Order& order, Amount money) {
    SANQUAN_TRY_ASSIGN(const std::uint64_t uses_left, load_uses_left(order));
    SANQUAN_TRY_ASSIGN(const SigningKey key,
                       books_.key_of_meter(buyer_.chain(), books_.number + 1));
    std::vector<wire::Operation> operations = settling_operations(order);
    wire::OpenMeter& meter = *operations.emplace_back().mutable_open_meter();
    meter.set_reference(books_.reference_of_meter(books_.number + 1));
    meter.set_order(order.record.id());
    meter.set_calls(std::min(uses_left, calls_for(money)));
    *meter.mutable_key() = to_wire(key.public_key());
    meter.set_until_ms(std::max(client::now_ms(), context_.ledger_time()).value + kMeterLifeMs);
    meter.set_purpose(flags_.purpose);
    meter.set_recipient(flags_.recipient);
    meter.set_spatial(flags_.spatial);
    if (listing_.calls.has_price()) {
        SANQUAN_TRY_ASSIGN(const Amount deposit, cost_of_calls(listing_.calls, meter.calls()));
        meter.mutable_deposit()->set_currency(listing_.calls.price().currency());
        meter.mutable_deposit()->set_amount(deposit.encode());
    }
    SANQUAN_TRY_ASSIGN(const buy::Sent sent, buyer_.send(operations, wire::ATOMIC));
    // The transaction of a command that was killed may have come first.
    SANQUAN_TRY_ASSIGN(std::string id, buyer_.find_by_reference("meter", meter.reference()));
    if (id.empty()) {
        const Error refusal = buyer_.refusal_of(sent);
        return sent.refusal != Code::kInsufficientFunds
                   ? tl::unexpected(refusal)
                   : buy::with_advice(
                         refusal, context_.say("The deposit is what the limit leaves; give a lower "
                                               "--limit.",
                                               "预存款为支出上限的剩余部分；请调低 --limit。"));
    }
    tell(context_, context_.say("Opened meter {0} for {1} calls.",
                                "已开立计量账户 {0}，可调用 {1} 次。", visible(id), meter.calls()));
    return id;
}

Status Account::open_next(const std::string& reference) {
    SANQUAN_TRY_ASSIGN(const std::optional<Meter> last, close_latest());
    const Meter latest = last.value_or(Meter());
    SANQUAN_TRY_ASSIGN(std::string id, buyer_.find_by_reference(
                                           "meter", books_.reference_of_meter(books_.number + 1)));
    if (id.empty()) {
        if (tally_.unanswered(latest.claimed) >= listing_.calls.window()) {
            return tl::unexpected(window_error());
        }
        SANQUAN_TRY(check_limit_covers(reference, latest.paid));
        SANQUAN_TRY_ASSIGN(const buy::Order order, obtain_order(reference));
        SANQUAN_TRY_ASSIGN(id, open_meter(order, books_.left_after(latest.paid)));
        books_.reference = reference;
    }
    SANQUAN_TRY_ASSIGN(books_.spent, books_.spent.plus(latest.paid));
    books_.previous_claimed = latest.claimed;
    books_.meter = id;
    books_.meter_order_reference = books_.reference;
    ++books_.number;
    return save_books(folder_, books_);
}

Account::Current Account::describe() {
    SANQUAN_TRY_ASSIGN(const Meter meter, load_meter(buyer_, books_.meter));
    const TimeMs renew_at{meter.until.value - std::min(meter.until.value, kRenewEarlyMs)};
    const bool is_running = meter.is_open && client::now_ms() < renew_at;
    // A limit that was lowered holds for a running meter too.
    const std::uint64_t calls = std::min(meter.calls, calls_for(books_.left_after({})));
    tally_.use_meter(
        {books_.number, is_running ? calls : 0, listing_.calls.window(), books_.previous_claimed});
    client::Download what;
    what.seller = listing_.offer.seller;
    SANQUAN_TRY_ASSIGN(const buy::DownloadPlan plan, buyer_.plan_download(what));
    SANQUAN_TRY_ASSIGN(SigningKey key, books_.key_of_meter(buyer_.chain(), books_.number));
    Bytes pass = key.sign(pass_message(plan.chain, meter.id, plan.service.tls_key));
    return std::make_shared<const CallMeter>(
        CallMeter{books_.number, meter.id, member_text(meter.shown, "order"),
                  is_running ? renew_at : TimeMs(), plan.service, plan.chain, std::move(key),
                  std::move(pass)});
}

Account::Current Account::start() {
    SANQUAN_TRY_ASSIGN(const OpenFile lock, take_turn());
    const Amount earlier_limit = books_.limit;
    SANQUAN_TRY(take_limit());
    if (!books_.licences.empty() && books_.limit != earlier_limit) {
        SANQUAN_TRY(save_books(folder_, books_));
    }
    std::string reference = flags_.reference.empty() ? books_.reference : flags_.reference;
    if (reference.empty()) {
        SANQUAN_TRY_ASSIGN(reference, choose_reference(buyer_, flags_.listing));
    }
    if (reference != books_.meter_order_reference) {
        SANQUAN_TRY(open_next(reference));
    }
    return describe();
}

Account::Current Account::reload() {
    SANQUAN_TRY_ASSIGN(const OpenFile lock, take_turn());
    return describe();
}

Account::Current Account::replace(std::uint64_t number) {
    SANQUAN_TRY_ASSIGN(const OpenFile lock, take_turn());
    if (books_.number == number) {
        // The answers so far have used up the limit, so there is no need to wait for the seller's claim.
        if (calls_for(books_.left_after({})) <= tally_.received()) {
            return tl::unexpected(limit_error());
        }
        SANQUAN_TRY(open_next(books_.reference));
    }
    return describe();
}

}  // namespace sanquan::cli::call
