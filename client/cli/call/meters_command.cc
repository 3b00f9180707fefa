// `sanquan meters`: shows an organisation's meters, and takes back what they have not spent.
#include <cstdint>
#include <iostream>
#include <memory>
#include <system_error>
#include <vector>

#include "client/cli/buy/receive.h"
#include "client/cli/call/books.h"
#include "client/cli/call/call_flags.h"
#include "client/cli/call/commands.h"
#include "client/cli/call/meters.h"
#include "client/cli/call/tally.h"
#include "client/cli/shell/command.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/visible.h"

namespace sanquan::cli::call {
namespace {

struct MetersFlags {
    std::string as;
    std::string what;  // a meter or a listing; empty for all
    std::chrono::milliseconds patience{30'000};
};

Result<std::vector<Meter>> load_meters(buy::Buyer& buyer) {
    std::vector<Meter> meters;
    PageWalk walk{"/v1/meters?", "meters", SIZE_MAX};
    SANQUAN_TRY(walk_pages(buyer.context(), buyer.ledger(), walk,
                           [&](const auto& shown) { meters.push_back(read_meter(shown)); }));
    return meters;
}

std::string meter_money(const Context& context, const Meter& meter, Amount amount) {
    return meter.currency.empty() ? ""
                                  : context.directory().money(amount.to_string(), meter.currency);
}

Status list_meters(Context& context, const MetersFlags& flags) {
    if (flags.as.empty()) {
        return fail(Code::kAuthenticationRequired);
    }
    SANQUAN_TRY_ASSIGN(buy::Buyer buyer, buy::Buyer::open(context, flags.as, flags.patience));
    SANQUAN_TRY_ASSIGN(const auto meters, load_meters(buyer));
    std::vector<std::vector<std::string>> rows{
        {context.say("meter", "计量账户"), context.say("listing", "挂牌编号"),
         context.say("with", "对方"), context.say("status", "状态"),
         context.say("calls paid", "已结算次数"), context.say("paid", "已付"),
         context.say("deposit left", "预存款余额")}};
    bool can_close = false;
    for (const Meter& meter : meters) {
        const bool is_buyer = member_text(meter.shown, "buyer") == buyer.id();
        can_close = can_close || is_buyer;
        if (context.json) {
            show(context, meter.shown, "");
            continue;
        }
        rows.push_back(
            {visible(meter.id), visible(member_text(meter.shown, "listing")),
             context.directory().organisation(
                 member_text(meter.shown, is_buyer ? "seller" : "buyer")),
             meter.is_open ? context.say("open", "使用中") : context.say("ended", "已终止"),
             fmt::format("{0} / {1}", meter.claimed, meter.calls),
             meter_money(context, meter, meter.paid), meter_money(context, meter, meter.rest)});
    }
    if (!context.json) {
        std::cout << (meters.empty()
                          ? context.say("No meter is open.\n", "没有未关闭的计量账户。\n")
                          : table(context, rows))
                  << std::flush;
    }
    if (can_close) {
        tell(context,
             context.say(
                 "The seller claims every few seconds. To take back a deposit:{0}",
                 "卖方每隔数秒结算一次。取回预存款：{0}",
                 close_command(context, meters.size() == 1 ? meters[0].id : "METER", flags.as)));
    }
    return {};
}

Result<std::vector<Meter>> find_meters_to_close(buy::Buyer& buyer, const std::string& what) {
    std::vector<Meter> meters;
    if (what.empty() || what.starts_with("L-")) {
        SANQUAN_TRY_ASSIGN(meters, load_meters(buyer));
        std::erase_if(meters, [&](const Meter& meter) {
            return member_text(meter.shown, "buyer") != buyer.id() ||
                   (!what.empty() && member_text(meter.shown, "listing") != what);
        });
    } else {
        SANQUAN_TRY_ASSIGN(meters.emplace_back(), load_meter(buyer, what));
    }
    return meters;
}

// Closing is how the user accepts the loss of calls that were paid and never answered.
Status write_off(buy::Buyer& buyer, const std::filesystem::path& folder) {
    if (std::error_code ignored; !std::filesystem::exists(folder / kTallyName, ignored)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const OpenFile lock, lock_file(folder / kBooksLockName, /*wait=*/true));
    SANQUAN_TRY_ASSIGN(const Books books, load_books(folder));
    if (books.number == 0) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Meter meter, load_meter(buyer, books.meter));
    if (!meter.is_closed) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto tally, Tally::open(folder / kTallyName));
    tally->use_meter({books.number, 0, 0, books.previous_claimed});
    if (const std::uint64_t lost = tally->unanswered(meter.claimed); lost > 0) {
        tell(buyer.context(),
             buyer.context().say(
                 "Listing {0}: {1} paid calls brought no answer. They are written off.",
                 "挂牌 {0}：有 {1} 次已付费的调用未收到应答，现记为损失。",
                 visible(member_text(meter.shown, "listing")), lost));
    }
    tally->write_off();
    return {};
}

Status write_off_all(buy::Buyer& buyer, const std::string& listing) {
    if (!listing.empty()) {
        SANQUAN_TRY_ASSIGN(const auto folder, books_folder(buyer.context(), buyer.id(), listing));
        return write_off(buyer, folder);
    }
    std::error_code ignored;
    for (const auto& entry :
         std::filesystem::directory_iterator(calls_folder(buyer.context(), buyer.id()), ignored)) {
        SANQUAN_TRY(write_off(buyer, entry.path()));
    }
    return {};
}

void show_closed(const Context& context, const Meter& meter) {
    boost::json::object shown = meter.shown;
    std::string text =
        context.say("Meter {0} is closed after {1} calls.", "计量账户 {0} 已关闭，共调用 {1} 次。",
                    visible(meter.id), meter.claimed);
    if (!meter.currency.empty()) {
        shown["refund"] = {{"currency", meter.currency}, {"amount", meter.rest.to_string()}};
        text += context.say(" You paid {0}, and {1} came back.", "已付 {0}，退回 {1}。",
                            meter_money(context, meter, meter.paid),
                            meter_money(context, meter, meter.rest));
    }
    show(context, shown, text);
}

Status close_meters(Context& context, const MetersFlags& flags) {
    SANQUAN_TRY_ASSIGN(buy::Buyer buyer, buy::Buyer::open(context, flags.as, flags.patience));
    SANQUAN_TRY_ASSIGN(auto meters, find_meters_to_close(buyer, flags.what));
    if (meters.empty()) {
        tell(context, context.say("No meter is open.", "没有未关闭的计量账户。"));
    }
    // All end first, so that their sellers answer at the same time.
    for (Meter& meter : meters) {
        SANQUAN_TRY_ASSIGN(meter, end_meter(buyer, meter));
    }
    for (const Meter& meter : meters) {
        if (const auto closed = await_closing(buyer, meter)) {
            show_closed(context, *closed);
        } else {
            report(context, closed.error());
        }
    }
    const bool names_meter = !flags.what.empty() && !meters.empty();
    return write_off_all(buyer, names_meter ? member_text(meters[0].shown, "listing") : flags.what);
}

}  // namespace

void add_meters_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<MetersFlags>();
    const char* about_as = context.say("Your organisation (alias or id)", "本方机构（别名或编号）");
    auto* list = app.add_subcommand(
        "meters", context.say("Show the calls and money of your meters, or close them",
                              "查看计量账户的调用次数与金额，或将其关闭"));
    list->add_option("--as", flags->as, about_as);
    list->footer(example_footer(
        context, "sanquan meters --as lake-ferry\n  sanquan meters close --as lake-ferry"));
    auto* close =
        list->add_subcommand("close", context.say("Stop calling, and take back the unused deposit",
                                                  "停止调用，并取回未用的预存款"));
    close->add_option("what", flags->what,
                      context.say("A meter's or a listing's id (default: all your meters)",
                                  "计量账户或挂牌的编号（默认为本方全部计量账户）"));
    close->add_option("--as", flags->as, about_as)->required();
    buy::add_duration_flag(
        *close, "--patience",
        context.say("How long to wait for the seller's last claim (default: 30s)",
                    "等待卖方最后一次结算的时间（默认 30s）"),
        flags->patience);
    close->footer(example_footer(context, "sanquan meters close LISTING --as lake-ferry"));
    const auto has_closed = std::make_shared<bool>(false);
    on_call(close, context, [&context, flags, has_closed] {
        *has_closed = true;
        return close_meters(context, *flags);
    });
    // CLI11 calls the parent after its subcommand.
    on_call(list, context, [&context, flags, has_closed] {
        return *has_closed ? Status() : list_meters(context, *flags);
    });
}

}  // namespace sanquan::cli::call
