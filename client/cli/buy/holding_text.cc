#include "client/cli/buy/holding_text.h"

#include <fmt/core.h>

#include <string_view>
#include <vector>

#include "client/cli/buy/offer_text.h"
#include "client/cli/queries/edition_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/repeated_command.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/quote.h"
#include "client/trade/buy/renewal.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

std::string price_and_term(const Context& context, const trade::Offer& offer) {
    return context.say(
        "{0} for {1}", "{0}，期限 {1}",
        offer.calls ? calls_price_words(context, offer) : trade::price_words(context, offer.price),
        duration_text(offer.terms.licence_term_ms(), context.chinese));
}

std::string plan_lines(const Context& context, const std::vector<trade::Offer>& plans,
                       const std::string& as) {
    std::string text;
    for (const trade::Offer& plan : plans) {
        text += context.say("\n  To renew at {0}:\n    {1}", "\n  按此条件续订（{0}）：\n    {1}",
                            price_and_term(context, plan),
                            renew_command(context, as, plan, /*names_plan=*/true,
                                          /*names_price=*/true));
    }
    return text;
}

std::string overlap_reason(const Context& context, Code renewing) {
    if (renewing == Code::kNotRenewable) {
        return context.say(
            "it has other rights or another purpose, or another renewal is under way",
            "其权利或用途不同，或已有续订正在办理");
    }
    return renewing == Code::kUnknownField
               ? context.say("this network's rules do not know renewals yet",
                             "本网络的现行规则尚不支持续订")
               : context.say("the ledger would refuse the longer licence with {0}",
                             "账本将以 {0} 拒绝期限更长的许可", text(renewing));
}

}  // namespace

std::string changed_terms_text(const Context& context, const trade::Offer& offer) {
    if (!offer.earlier) {
        return {};
    }
    const trade::Offer& earlier = *offer.earlier;
    std::string changes;
    const auto compare = [&](std::string_view field, const auto& words_of) {
        const std::string before = words_of(earlier);
        if (const std::string after = words_of(offer); after != before) {
            changes += fmt::format(
                "  {0}: {1} → {2}\n",
                field == "plan" ? context.say("plan", "套餐") : field_label(context, field),
                before.empty() ? "-" : before, after.empty() ? "-" : after);
        }
    };
    compare("price", [&](const trade::Offer& one) {
        return one.calls ? calls_price_words(context, one) : trade::price_words(context, one.price);
    });
    for (const char* field : kLicenceFields) {
        compare(field, [&](const trade::Offer& one) { return term_text(context, one, field); });
    }
    compare("plan", [&](const trade::Offer& one) { return plan_text(context, one.plan); });
    const std::string replaced =
        earlier.about.successor() == offer.id
            ? context.say("Listing {0} has been replaced by {1}.\n", "挂牌 {0} 已由 {1} 接替。\n",
                          visible(earlier.id), visible(offer.id))
            : "";
    return replaced + (changes.empty()
                           ? ""
                           : context.say("What has changed:\n{0}", "变更内容：\n{0}", changes));
}

std::string running_licence_text(const Context& context, const trade::Offer& offer) {
    if (!offer.held_until) {
        return {};
    }
    const std::string until = time_text(*offer.held_until, context.zone);
    if (!offer.renews.empty()) {
        return context.say(
            "You already hold a licence until {0}. This one is usable at once, and adds {1} to "
            "it.\n",
            "本方已持有许可，有效期至 {0}。本次购买即时可用，并在此基础上延长 {1}。\n", until,
            duration_text(offer.terms.licence_term_ms(), context.chinese));
    }
    std::string notice = context.say(
        "You already hold a licence until {0}. This one begins now, so the two overlap.\n",
        "本方已持有许可，有效期至 {0}。新许可自现在起算，两者期限重叠。\n", until);
    if (offer.renewing != Code::kOk) {
        notice += context.say("It cannot follow yours, because {0}.\n", "无法续接的原因：{0}。\n",
                              overlap_reason(context, offer.renewing));
    }
    return paint(context, 'y', notice);
}

std::string holding_sentence(const Context& context, const trade::Holding& holding) {
    if (holding.has_blocked_by()) {
        return context.say("Your licence is barred now: {0}.\n", "本方的许可当前不可用：{0}。\n",
                           visible(holding.blocked_by()));
    }
    const std::string until = time_text(holding.until(), context.zone);
    constexpr std::uint64_t kNotableGapMs = 3'600'000;
    if (holding.has_editions_until_ms() &&
        holding.editions_until_ms() + kNotableGapMs < holding.until_ms()) {
        return context.say(
            "Your licence runs until {0}, and includes the editions that appear until {1}.\n",
            "本方的许可有效期至 {0}，包含 {1} 前发布的版次。\n", until,
            time_text({holding.editions_until_ms()}, context.zone));
    }
    return holding.has_uses_left()
               ? context.say("Your licence runs until {0}. Uses left: {1}.\n",
                             "本方的许可有效期至 {0}，剩余 {1} 次。\n", until, holding.uses_left())
               : context.say("Your licence runs until {0}.\n", "本方的许可有效期至 {0}。\n", until);
}

std::string renew_command(const Context& context, const std::string& as, const trade::Offer& offer,
                          bool names_plan, bool names_price) {
    const std::string& plan = offer.plan.name().empty() ? offer.id : offer.plan.name();
    return visible(
        repeated_command({"renew", offer.terms.asset()},
                         {{"plan", names_plan ? plan : ""},
                          {"max-price", names_price ? money_flag_text(context, offer.price) : ""},
                          {"as", as}},
                         context.profile_dir));
}

std::string renewal_advice(const Context& context, trade::Buyer& buyer, const BuyerFlags& flags,
                           const std::string& asset) {
    const auto holding = trade::load_holding(buyer, asset);
    if (!holding || holding->renews().empty()) {
        return {};
    }
    // Rules before version 4 know neither refunds nor the renewal of a licence that still runs.
    const auto latest = trade::load_order(buyer, holding->renews());
    if (!latest || (holding->has_time_left() && !latest->shown.has_refundable())) {
        return {};
    }
    const auto renewal = trade::plan_renewal(buyer, *holding, {});
    if (!renewal) {
        return renewal.error().code == Code::kNoPlanOnSale ? renewal.error().context : "";
    }
    if (renewal->order == holding->renews()) {
        return {};
    }
    const trade::Offer& offer = renewal->offer;
    const auto& earlier = renewal->purchase.earlier;
    return context.say("To renew at {0}:\n    {1}", "按此条件续订（{0}）：\n    {1}",
                       price_and_term(context, offer),
                       renew_command(context, flags.as, offer, offer.id != holding->listing(),
                                     earlier && trade::is_dearer(offer, *earlier)));
}

Status with_renewal_advice(const Context& context, trade::Buyer& buyer, const BuyerFlags& flags,
                           const std::string& asset, const Error& error) {
    const std::string advice = renewal_advice(context, buyer, flags, asset);
    return advice.empty() ? tl::unexpected(error) : trade::with_advice(error, advice);
}

std::string after_trial_advice(const Context& context, trade::Buyer& buyer,
                               const PurchaseFlags& flags, const std::string& asset) {
    std::string text = renewal_advice(context, buyer, flags, asset);
    if (!text.empty()) {
        return text;
    }
    return context.say("To see what you hold:\n    {0} holdings{1}",
                       "查看本方持有的许可：\n    {0} holdings{1}", visible(program_words(context)),
                       flag_with("as", flags.as));
}

std::string holding_advice(const Context& context, trade::BuyObstacle obstacle,
                           const trade::ObstacleFacts& facts, const std::string& as) {
    if (obstacle == trade::BuyObstacle::kFolderDamaged) {
        return context.say(
            "{0} is damaged, or a later release wrote it; remove it, and the files are checked "
            "again",
            "{0} 已损坏，或由更高版本写入；删除后将重新核对各文件", facts.subject);
    }
    if (obstacle == trade::BuyObstacle::kFolderTaken) {
        return context.say("{0} holds the editions of another asset; choose another -o",
                           "{0} 中是另一资产的版次；请用 -o 指定其他目录", facts.subject);
    }
    if (obstacle == trade::BuyObstacle::kDearer) {
        return context.say("the terms are now {0}, where you knew {1}. Nothing was ordered.",
                           "现行条件为：{0}；原为：{1}。尚未下单。",
                           price_and_term(context, *facts.offer),
                           price_and_term(context, *facts.offer->earlier));
    }
    if (obstacle == trade::BuyObstacle::kWouldOverlap) {
        return context.say(
            "listing {0} cannot follow your licence, because {1}. Nothing was ordered. You can "
            "renew without loss once your licence has ended, on {2}",
            "挂牌 {0} 无法续接本方的许可，原因是{1}。尚未下单。许可于 {2} "
            "届满后再续订，期限不受损失",
            facts.offer->id, overlap_reason(context, facts.offer->renewing),
            time_text(facts.offer->held_until.value_or(TimeMs()), context.zone));
    }
    if (obstacle == trade::BuyObstacle::kSeriesOverdue) {
        return context.say(
            "the next edition was due on {3}. Ask the seller, or see `{0} waiting{2}` to complain. "
            "To renew all the same:\n    {0} renew {1}{2}",
            "下一版次应于 {3} 前发布。请联系卖方；如需投诉，见 `{0} waiting{2}`。"
            "如仍需续订：\n    {0} renew {1}{2}",
            program_words(context), facts.subject, flag_with("as", as),
            time_text(facts.time, context.zone));
    }
    if (obstacle == trade::BuyObstacle::kSeriesChanged) {
        return context.say(
            "see `{0} edition list {1}{2}`, or ask the seller. To renew all the same:\n    {0} "
            "renew {1}{2}",
            "请查看 `{0} edition list {1}{2}`，或联系卖方。如仍需续订：\n    {0} renew {1}{2}",
            program_words(context), facts.subject, flag_with("as", as));
    }
    if (obstacle == trade::BuyObstacle::kChoosePlan) {
        return facts.plans->empty()
                   ? context.say("the seller has no paid plan of {0} on sale now",
                                 "卖方目前没有 {0} 的在售正式套餐", facts.subject)
                   : context.say("These plans are on sale:{0}", "在售套餐如下：{0}",
                                 plan_lines(context, *facts.plans, as));
    }
    return context.say(
        "your licence is disputed or revoked, so it is not renewed unasked. To renew it:\n    {0} "
        "renew {1}{2}",
        "本方的许可正处于争议中或已被撤销，不再自动续订。如需续订：\n    {0} renew {1}{2}",
        program_words(context), facts.subject, flag_with("as", as));
}

}  // namespace sanquan::cli::buy
