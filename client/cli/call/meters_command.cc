// `sanquan meters`: shows an organisation's meters, and takes back what they have not spent.
#include <algorithm>
#include <cstdint>
#include <iostream>
#include <memory>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/buy/command_adviser.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/call/call_dialogue.h"
#include "client/cli/call/commands.h"
#include "client/cli/queries/answer_text.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/trade/buy/offer.h"
#include "client/trade/call/deposits.h"
#include "client/trade/call/meters.h"

namespace sanquan::cli::call {
namespace {

struct MetersFlags : buy::BuyerFlags {
    std::string what;  // a meter or a listing; empty for all
};

Result<std::vector<trade::Meter>> load_meters(Context& context, const std::string& as) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    std::vector<trade::Meter> meters;
    PageWalk walk{api::ListMeters().target(), SIZE_MAX};
    SANQUAN_TRY(walk_pages(context, ledger, walk, &api::MeterPage::meters,
                           [&](const auto& shown) { meters.push_back({shown}); }));
    return meters;
}

// An older node knows no deposits.
Result<std::vector<api::Deposit>> load_deposits(Context& context, const std::string& as) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    std::vector<api::Deposit> deposits;
    PageWalk walk{api::ListDeposits().target(), SIZE_MAX};
    const Status walked = walk_pages(context, ledger, walk, &api::DepositPage::deposits,
                                     [&](const auto& shown) { deposits.push_back(shown); });
    SANQUAN_TRY(walked || walked.error().code == Code::kNoSuchResource ? Status() : walked);
    return deposits;
}

Status list_deposits(Context& context, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto deposits, load_deposits(context, as));
    if (!deposits.empty()) {
        std::vector<boost::json::object> shown(deposits.size());
        std::ranges::transform(deposits, shown.begin(), &api::Deposit::json);
        std::cout << context.say("\nPackages and entry fees in escrow:\n",
                                 "\n托管中的套餐和开通费预付款：\n")
                  << list_text(context, "deposits", shown) << std::flush;
    }
    return {};
}

// `call` follows a replaced listing to its successor, so the id that the buyer knows must close that meter too.
bool is_same_offer(trade::Buyer& buyer, const std::string& listing, const std::string& named) {
    const auto latest_id = [&buyer](const std::string& id) {
        const auto offer = trade::load_offer(buyer, id);
        return offer ? offer->latest_id() : id;
    };
    return listing == named || latest_id(listing) == latest_id(named);
}

Status take_back_deposits(Context& context, const MetersFlags& flags, trade::Buyer& buyer,
                          const std::string& listing) {
    SANQUAN_TRY_ASSIGN(const auto deposits, load_deposits(context, flags.as));
    for (const api::Deposit& before : deposits) {
        if (before.buyer() != buyer.id() ||
            (!listing.empty() && !is_same_offer(buyer, before.listing(), listing))) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const trade::Order order,
                           trade::take_back_deposit(buyer, before.order()));
        const api::Money refunded = order.shown.deposit().refunded();
        if (refunded.json() != before.refunded().json()) {
            buy::tell(context, context.say("Of the price of order {0}, {1} has come back in all.",
                                           "订单 {0} 的预付款累计已退回 {1}。", visible(order.id()),
                                           value_text(context, "refunded", refunded.json())));
        }
        if (const std::string advice = deposit_advice(context, order, flags.as); !advice.empty()) {
            buy::tell(context, advice);
        }
    }
    return {};
}

std::string meter_money(const Context& context, const trade::Meter& meter, Amount amount) {
    return meter.deposit().currency().empty()
               ? ""
               : context.directory().money(amount.to_string(), meter.deposit().currency());
}

Status list_meters(Context& context, const MetersFlags& flags) {
    if (flags.as.empty()) {
        return fail(Code::kAuthenticationRequired,
                    context.say("say with --as whose meters to show",
                                "请用 --as 指明要查看哪个机构的计量账户"));
    }
    SANQUAN_TRY_ASSIGN(const auto meters, load_meters(context, flags.as));
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    std::vector<std::vector<std::string>> rows{
        {context.say("meter", "计量账户"), context.say("listing", "挂牌编号"),
         context.say("with", "对方"), context.say("status", "状态"),
         context.say("calls paid", "已结算次数"), context.say("paid", "已付"),
         context.say("deposit left", "预存款余额")}};
    bool can_close = false;
    for (const trade::Meter& meter : meters) {
        const bool is_buyer = meter.buyer() == profile->organisation_id(flags.as);
        can_close = can_close || is_buyer;
        if (context.json) {
            show(context, meter.json(), "");
            continue;
        }
        rows.push_back(
            {visible(meter.id()), visible(meter.listing()),
             context.directory().organisation(is_buyer ? meter.seller() : meter.buyer()),
             meter.is_open() ? context.say("open", "使用中") : context.say("ended", "已终止"),
             fmt::format("{0} / {1}", meter.claimed(), meter.calls()),
             meter_money(context, meter, meter.cost()), meter_money(context, meter, meter.rest())});
    }
    if (!context.json) {
        std::cout << (meters.empty()
                          ? context.say("No meter is open.\n", "没有未关闭的计量账户。\n")
                          : table(context, rows))
                  << std::flush;
        SANQUAN_TRY(list_deposits(context, flags.as));
    }
    if (can_close) {
        buy::tell(
            context,
            context.say("The seller claims every few seconds. To take back a deposit:{0}",
                        "卖方每隔数秒结算一次。取回预存款：{0}",
                        buy::close_command(context, meters.size() == 1 ? meters[0].id() : "METER",
                                           flags.as)));
    }
    return {};
}

Result<std::vector<trade::Meter>> find_meters_to_close(Context& context, trade::Buyer& buyer,
                                                       const std::string& what) {
    std::vector<trade::Meter> meters;
    if (what.empty() || what.starts_with("L-")) {
        SANQUAN_TRY_ASSIGN(meters, load_meters(context, buyer.id()));
        std::erase_if(meters, [&](const trade::Meter& meter) {
            return meter.buyer() != buyer.id() ||
                   (!what.empty() && !is_same_offer(buyer, meter.listing(), what));
        });
    } else {
        SANQUAN_TRY_ASSIGN(meters.emplace_back(), trade::load_meter(buyer, what));
    }
    return meters;
}

void show_closed(const Context& context, const trade::Meter& meter) {
    boost::json::object shown = meter.json();
    std::string text =
        context.say("Meter {0} is closed after {1} calls.", "计量账户 {0} 已关闭，共调用 {1} 次。",
                    visible(meter.id()), meter.claimed());
    if (!meter.deposit().currency().empty()) {
        shown["refund"] = {{"currency", meter.deposit().currency()},
                           {"amount", meter.rest().to_string()}};
        text += context.say(" You paid {0}, and {1} came back.", "已付 {0}，退回 {1}。",
                            meter_money(context, meter, meter.cost()),
                            meter_money(context, meter, meter.rest()));
    }
    show(context, shown, text);
}

Status close_meters(Context& context, const MetersFlags& flags, trade::Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(auto meters, find_meters_to_close(context, buyer, flags.what));
    if (meters.empty()) {
        buy::tell(context, context.say("No meter is open.", "没有未关闭的计量账户。"));
    }
    // All end first, so that their sellers answer at the same time.
    for (trade::Meter& meter : meters) {
        SANQUAN_TRY_ASSIGN(meter, trade::end_meter(buyer, meter));
    }
    for (const trade::Meter& meter : meters) {
        if (const auto closed = trade::await_closing(buyer, meter)) {
            show_closed(context, *closed);
        } else {
            report(context, closed.error());
        }
    }
    const bool names_meter = !flags.what.empty() && !meters.empty();
    const std::string named = names_meter ? meters[0].listing() : flags.what;
    // Closing is how the user accepts the loss of calls that were paid and never answered.
    SANQUAN_TRY_ASSIGN(const auto losses, trade::write_off_calls(buyer, named));
    for (const auto& [listing, calls] : losses) {
        buy::tell(
            context,
            context.say("Listing {0}: {1} paid calls brought no answer. They are written off.",
                        "挂牌 {0}：有 {1} 次已付费的调用未收到应答，现记为损失。", visible(listing),
                        calls));
    }
    return take_back_deposits(context, flags, buyer, named);
}

}  // namespace

void add_meters_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<MetersFlags>();
    const char* about_as = context.say("Your organisation (alias or id)", "本方机构（别名或编号）");
    auto* list =
        app.add_command("meters", "Show the calls and money of your meters, or close them",
                        "查看计量账户的调用次数与金额，或将其关闭",
                        "sanquan meters --as lake-ferry\n  sanquan meters close --as lake-ferry");
    list->add_option("--as", flags->as, about_as);
    auto* close = list->add_command("close", "Stop calling, and take back the unused deposit",
                                    "停止调用，并取回未用的预存款",
                                    "sanquan meters close LISTING --as lake-ferry");
    close->add_options(
        {{"what", &flags->what, "A meter's or a listing's id (default: all your meters)",
          "计量账户或挂牌的编号（默认为本方全部计量账户）"}});
    close->add_option("--as", flags->as, about_as)->required();
    buy::add_duration_flag(
        *close, "--patience",
        context.say("How long to wait for the seller's last claim (default: 30s)",
                    "等待卖方最后一次结算的时间（默认 30s）"),
        flags->patience);
    const auto has_closed = std::make_shared<bool>(false);
    on_call(close, context, [&context, flags, has_closed] {
        *has_closed = true;
        return buy::run_as_buyer(context, *flags, [&](trade::Buyer& buyer) {
            return close_meters(context, *flags, buyer);
        });
    });
    // CLI11 calls the parent after its subcommand.
    on_call(list, context, [&context, flags, has_closed] {
        return *has_closed ? Status() : list_meters(context, *flags);
    });
}

}  // namespace sanquan::cli::call
