// Why a sale cannot go on as the user asked, and the commands that mend it.
#include <algorithm>
#include <map>

#include "client/cli/sell/plan_text.h"
#include "client/cli/sell/sale_text.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/trade/sell/files/series_sale.h"

namespace sanquan::cli {
namespace {

// Whatever is made from other people's data names its sources, or their owners would get nothing.
std::string new_product_command(const std::string& as, const trade::Sale& sale,
                                const std::string& sources) {
    return sale_command(sale,
                        {{"from", sources},
                         {"identifier", "NEW-NAME"},
                         {"price", sale.options.price.is_set ? sale.options.price.text : "PRICE"},
                         {"term", sale.options.term.is_set ? sale.options.term.text : "TERM"},
                         {"as", as}});
}

// Empty if the asset is the party's own dataset.
std::string sources_to_name(const trade::SellingParty& party, const trade::Sale& sale) {
    if (!sale.way.owners.contains(party.id)) {
        return sale.file.asset;
    }
    if (!sale.way.asset.derived()) {
        return {};
    }
    return sale.options.from.is_set ? sale.options.from.text : "SOURCE";
}

std::string declaration_remedy(const Context& context, const trade::SellingParty& party,
                               const std::string& as, const trade::Sale& sale,
                               const std::string& option) {
    const auto revise = [&](const std::string& flag) {
        return "sanquan asset revise --asset " + sale.file.asset + " --" + flag + " --reason TEXT" +
               flag_with("as", as);
    };
    const std::map<std::string, std::string> remedies{
        {"title", revise("title-en TEXT --title-zh TEXT")},
        {"description", revise("description-en TEXT --description-zh TEXT")},
        {"source", revise("source-class " + sale.options.source.text)},
        {"access", revise("access " + sale.options.access.text)},
        {"level", "sanquan asset grade --asset " + sale.file.asset +
                      " --level IMPORTANT --evidence DIGEST --as " +
                      context.say("AUTHORITY", "主管部门")},
        {"updates", repeated_command({"sell"}, {{"asset", sale.file.asset},
                                                {"updates", sale.options.updates.text},
                                                {"as", "OWNER"}})},
        {"date", repeated_command({"publish", sale.file.asset, "FILE"},
                                  {{"date", sale.options.date.text}, {"as", as}})},
        {"rows", repeated_command({"publish", sale.file.asset, "FILE"},
                                  {{"rows", sale.options.rows.text}, {"as", as}})},
        {"owner", "sanquan trade shares --help"}};
    return remedies.contains(option) ? remedies.at(option)
                                     : sale_command(sale, {{"from", sources_to_name(party, sale)},
                                                           {"identifier", "NEW-NAME"},
                                                           {"as", as}});
}

std::string other_content_text(const Context& context, const trade::SellingParty& party,
                               const std::string& as, const trade::Sale& sale) {
    const std::string& asset = sale.file.asset;
    std::string text =
        context.say("the file is not the one that was registered as {0}, so it is not delivered.\n",
                    "该文件与登记为 {0} 的文件不同，不会交付。\n", asset);
    if (sale.is_provided) {
        return text +
               (sale.way.is_done("process")
                    ? context.say("  To publish it: {0}", "  如需发布该文件：{0}",
                                  repeated_command({"publish", asset, sale.name}, {{"as", as}}))
                    : context.say("  Restore it for now. Once it is provided, `sanquan publish` "
                                  "corrects it.",
                                  "  请先恢复原文件；提供后可用 `sanquan publish` 更正。"));
    }
    // Until it is certified, an asset has no buyers and takes no correction.
    const bool sells_it = sale.way.owners.contains(party.id) || !sale.way.last_listing.empty();
    if (sells_it && party.has_rules_4 && (sale.way.is_done("license") || sale.series.is_live)) {
        text += changed_file_advice(context, flag_with("as", as), sale) + '\n';
    } else if (sells_it && sale.way.is_done("license")) {
        text += context.say("  Earlier buyers need the old file, so keep it.\n",
                            "  此前的买方仍需原文件，请予保留。\n");
    }
    const std::string sources = sources_to_name(party, sale);
    text += !sources.empty() ? context.say(
                                   "  To sell it as a new product, which pays the sources' owners "
                                   "their share:\n    {0}\n",
                                   "  如需作为新产品出售，并向来源的所有权人支付分成：\n    {0}\n",
                                   new_product_command(as, sale, sources))
                             : context.say(
                                   "  Otherwise restore it, or sell it as a new dataset, which "
                                   "earlier buyers do not get: add "
                                   "--identifier NEW-NAME.\n",
                                   "  也可恢复原文件；或加 --identifier "
                                   "新标识，作为新数据集出售（此前的买方不会获得）。\n");
    return text +
           (sale.options.asset.is_stated
                ? context.say("  For a salted file, add --salt HEX.",
                              "  文件加过盐的，请加 --salt 盐值。")
                : context.say("  For a processed or salted file, add --asset {0} or --salt HEX.",
                              "  文件经过处理或加盐的，请加 --asset {0} 或 --salt 盐值。", asset));
}

std::string long_term_text(const Context& context, const trade::Sale& sale) {
    return context.say(
        "every licence of {0} must end before {1}; give a shorter --term or an earlier --until",
        "{0} 的各份许可均须在 {1} 之前届满；请缩短 --term 或提前 --until",
        sale.file.asset.empty() ? sale.name : sale.file.asset,
        time_text({std::max(sale.way.grant_until_ms, sale.latest_grant_end_ms)}, context.zone));
}

std::string plan_conflict_text(const Context& context, const std::string& as,
                               const trade::Sale& sale, const trade::SaleConflict& conflict) {
    using enum trade::SaleConflict::Kind;
    if (conflict.kind == kChangeEnded) {
        return context.say(
            "these terms were refused or withdrawn as {0}, so the old ones stay; see `sanquan "
            "asset "
            "history {1} --as {2}`. To ask once more, add --again.",
            "这些条件（{0}）已被拒绝或撤回，原条件继续有效；见 `sanquan asset history {1} --as "
            "{2}`。如需再次申请，请加 --again。",
            conflict.subject, sale.file.asset, shell_word(as));
    }
    if (conflict.kind == kWhichPlan) {
        return context.say("you have several listings of {0}. Name the one to change:{1}",
                           "贵方对 {0} 有多个挂牌，请指明要变更哪一个：{1}", sale.file.asset,
                           conflict.subject);
    }
    if (conflict.kind == kIsSubscription) {
        return context.say(
            "a subscription cannot have --{0}. To sell single editions so, add a plan: give "
            "--plan NEW-NAME, --price and --term too",
            "订阅不能使用 --{0}。如需按此方式出售单个版次，请新增套餐：同时指定 --plan "
            "新名称、--price 与 --term",
            conflict.subject);
    }
    return trade::is_series(sale)
               ? context.say("--{0} needs a subscription, and this plan counts uses or is sealed",
                             "--{0} 只适用于订阅，而此套餐限定了次数或采用密封交付",
                             conflict.subject)
               : context.say("--{0} needs a series; add --updates daily, or another frequency",
                             "--{0} 只适用于连续更新的系列；请加 --updates 每日（或其他频率）",
                             conflict.subject);
}

std::string ended_listing_text(const Context& context, const std::string& as,
                               const trade::Sale& sale, const std::string& listing) {
    std::string text =
        context.say("listing {0} has ended; see `sanquan asset history {1} --as {2}`",
                    "挂牌 {0} 已终止；见 `sanquan asset history {1} --as {2}`", listing,
                    sale.file.asset, shell_word(as));
    if (sale.options.listing.is_set) {
        text +=
            sale.chosen.is_side_plan
                ? context.say(
                      "\n  --again cannot bring this plan back; see `sanquan market offer --help`",
                      "\n  --again 无法恢复该挂牌；见 `sanquan market offer --help`")
                : context.say("\n  To list it anew, give --again in place of --listing.",
                              "\n  如需重新挂牌，请去掉 --listing，改用 --again。");
    }
    if (sale.options.plan.is_stated && !sale.options.listing.is_set) {
        text += context.say("\n  To list the plan anew, add --again, --price and --term.",
                            "\n  如需重新挂牌该套餐，请加 --again、--price 与 --term。");
    }
    if (!sale.chosen.other.empty()) {
        text += context.say("\n  To change another plan, name it: --listing {0}",
                            "\n  如需变更其他挂牌，请指明：--listing {0}", sale.chosen.other);
    }
    return text;
}

std::string short_grant_text(const Context& context, const trade::Sale& sale) {
    if (sale.options.extend.is_stated) {
        return context.say("only the owners can extend your grant. Ask them to run:\n  {0}",
                           "只有所有权人才能延长贵方的授权。请其执行：\n  {0}",
                           repeated_command({"sell"}, {{"asset", sale.file.asset},
                                                       {"operator", sale.terms.seller},
                                                       {"extend", true},
                                                       {"as", "OWNER"}}));
    }
    return context.say(
        "your grant ends too early for this --term. Choose a shorter one, or "
        "ask the owners to run:\n  {0}",
        "贵方所持授权不足以覆盖该 --term。请缩短期限，或请所有权人执行：\n  {0}",
        repeated_command({"sell", "FILE"},
                         {{"operator", sale.terms.seller}, {"term", sale.options.term.text}}));
}

std::string quota_remedy(const Context& context, trade::SaleConflict::Kind kind) {
    if (kind == trade::SaleConflict::Kind::kTooManyUncertified) {
        return context.say(
            "Each asset that the sector's authority certifies frees a place. Then run this again. "
            "Files that belong together need only one place: sell their folder with --zip.",
            "行业主管部门每确权一项资产，即空出一个名额，届时请重新执行本命令。"
            "同属一个数据集的文件可加 --zip 按目录出售，只占一个名额。");
    }
    return kind == trade::SaleConflict::Kind::kTooManyDrafts
               ? context.say(
                     "Each draft that the other owners sign frees a place. Then run this again.",
                     "其他所有权人每签署一份待签文件，即空出一个名额，届时请重新执行本命令。")
               : context.say("The same command continues after 00:00 UTC.",
                             "北京时间 8:00 额度重置后，再次执行同一命令即可继续。");
}

std::string withdrawal_remedy(const Context& context, const std::string& party) {
    return party.empty()
               ? context.say("it was withdrawn. To provide it anew, add --again.",
                             "该数据集已撤回。如需重新提供，请加 --again。")
               : context.say(
                     "the access of {0} was withdrawn. Leave that party out, or add --again.",
                     "{0} 的访问权已撤回。请去掉该机构，或加 --again 恢复。",
                     context.directory().organisation(party));
}

std::string sold_asset_text(const Context& context, const std::string& asset,
                            const std::string& owner) {
    return context.say(
        "{0} now belongs to {1}. Leave this file out, or add --asset {0} if "
        "the new owners let you operate it.",
        "{0} 现归 {1} 所有。请不再出售该文件；新所有权人授权贵方经营的，请加 "
        "--asset {0}。",
        asset, context.directory().organisation(owner));
}

std::string unsigned_plan_text(const Context& context) {
    return context.say(
        "those owners must sign this plan. To send it to their inboxes, run this "
        "again with --ask-owners",
        "此套餐须经这些所有权人签署。请加 --ask-owners 重新执行，将其送交对方签署");
}

std::string conflict_text(const Context& context, const trade::SellingParty& party,
                          const std::string& as, const trade::Sale& sale,
                          const trade::SaleConflict& conflict) {
    using enum trade::SaleConflict::Kind;
    const std::string& asset = sale.file.asset;
    const std::string& subject = conflict.subject;
    const std::string reason = " --reason TEXT" + flag_with("as", as);
    switch (conflict.kind) {
        case kAssetEnded:
            return context.say("asset {0} has ended; see `sanquan asset history {0} --as {1}`",
                               "资产 {0} 已终止；见 `sanquan asset history {0} --as {1}`", asset,
                               shell_word(as));
        case kAssetSold:
            return sold_asset_text(context, asset, subject);
        case kOtherContent:
            return other_content_text(context, party, as, sale);
        case kOtherDeclaration:
            return context.say(
                "{0} is registered with another --{1}. Leave the option out, "
                "or change it:\n  {2}",
                "{0} 登记的 --{1} 与此不同。请去掉该选项，或先行变更：\n  {2}", asset, subject,
                declaration_remedy(context, party, as, sale, subject));
        case kTooManyUncertified:
        case kTooManyDrafts:
        case kDailyQuotaSpent:
            return quota_remedy(context, conflict.kind);
        case kProvisionEnded:
        case kConsentEnded:
            return withdrawal_remedy(context, subject);
        case kTermTooLong:
            return long_term_text(context, sale);
        case kChangeEnded:
        case kWhichPlan:
        case kNoSubscription:
        case kIsSubscription:
            return plan_conflict_text(context, as, sale, conflict);
        case kGrantTooShort:
            return short_grant_text(context, sale);
        case kOperatorsGrant:
            return context.say(
                "the operator's grant has another --price, --call-price or --owners-share. Revoke "
                "it, "
                "which also ends what was derived from it, and run this again:\n  {0}",
                "经营方所持授权的 --price、--call-price 或 --owners-share 与此不同。"
                "请先撤销该授权（其派生的授权随之终止），再重新执行：\n  {0}",
                "sanquan right revoke" + flag_with("grant", subject) + reason);
        case kOperatorsListing:
            return context.say("only the operator can change its listing, with:\n  {0}",
                               "挂牌条件只能由经营方变更，命令为：\n  {0}",
                               operators_command(sale) + flag_with("as", sale.terms.seller));
        case kOtherDraft:
            return context.say(
                "the other owners are asked to sign other terms. Cancel that draft, "
                "and run this again with --again:\n  {0}",
                "其他所有权人待签的条件与此不同。请先撤回该待签文件，再加 --again "
                "重新执行：\n  {0}",
                "sanquan draft cancel" + flag_with("draft", subject) + reason);
        case kPlanUnsigned:
            return unsigned_plan_text(context);
        case kDraftLapsed:
            return context.say("the other owners did not sign; see `sanquan draft show {0}`",
                               "其他所有权人未签署；见 `sanquan draft show {0}`", subject);
        case kListingEnded:
            return ended_listing_text(context, as, sale, subject);
        case kListingNotShown:
            return context.say("listing {0} has appeared meanwhile; run this again to see it",
                               "其间出现了挂牌 {0}；请重新执行本命令以查看", subject);
    }
    return {};
}

}  // namespace

std::string sale_command(const trade::Sale& sale, std::vector<RepeatedOption> further) {
    const trade::SaleOptions& options = sale.options;
    const bool names_plan = sale.chosen.is_side_plan && !options.listing.is_set;
    further.insert(further.begin(),
                   {{sale.is_api() ? "api" : "asset", sale.has_file() ? "" : sale.name},
                    {"zip", !sale.packed_from.empty()},
                    {"listing", options.listing.text},
                    {"plan", names_plan ? options.plan.text : ""}});
    return repeated_command(
        {sale.is_provided ? "provide" : "sell", sale.has_file() ? sale.name : ""}, further);
}

std::string operators_command(const trade::Sale& sale) {
    const trade::SaleOptions& options = sale.options;
    std::vector<RepeatedOption> terms;
    for (const auto* option :
         {&options.price, &options.term, &options.purpose, &options.uses, &options.fee,
          &options.tax, &options.exchange, &options.until, &options.salt, &options.call_price,
          &options.window, &options.plan, &options.history, &options.vat}) {
        terms.emplace_back(option->name, option->text);
    }
    // Before rules version 5, the operator cannot read the explanations from the ledger.
    if (!sale.inside.known.is_supported) {
        for (const auto& [column, reason] : sale.inside.explanations) {
            terms.emplace_back(options.not_personal.name, fmt::format("{}={}", column, reason));
        }
    }
    // Only the operator knows where its own server reaches the service.
    terms.insert(terms.end(), {{"url", sale.is_api() ? "URL" : ""},
                               {"route", sale.is_api() ? "GET /PATH" : ""},
                               {"asset", sale.has_file() || sale.is_api() ? sale.file.asset : ""},
                               {"trial", options.trial.is_set},
                               {"public", options.in_shop.is_set},
                               {"sealed", options.sealed.is_set},
                               {"sealed-only", options.sealed_only.text == "yes"}});
    return sale_command(sale, std::move(terms));
}

std::vector<trade::Sale> with_remedies(const Context& context, const trade::SellingParty& party,
                                       const std::string& as, std::vector<trade::Sale> sales) {
    for (trade::Sale& sale : sales) {
        if (sale.failure && sale.conflict) {
            sale.failure->context = conflict_text(context, party, as, sale, *sale.conflict);
        }
    }
    return sales;
}

}  // namespace sanquan::cli
