#include "client/cli/sell/plan_text.h"

#include <string>

#include "client/cli/sell/sale_text.h"
#include "client/support/directory.h"
#include "client/support/repeated_command.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/edition_rows.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/listing/grant_plan.h"
#include "client/trade/sell/listing/listing_plan.h"
#include "ledger/display/time_text.h"
#include "ledger/model/day_span.h"

namespace sanquan::cli {
namespace {

std::string customers_sentence(const Context& context, const trade::Customers& customers) {
    if (!customers.is_known) {
        return context.say("Earlier buyers may hold a licence for {0}.",
                           "此前的买方可能仍持有 {0} 的许可。", visible(customers.asset));
    }
    if (customers.count == 0) {
        return context.say("Nobody holds a running licence for {0}.", "{0} 目前没有有效的许可。",
                           visible(customers.asset));
    }
    const std::string until = date_text({customers.until_ms}, context.zone);
    return customers.count == 1
               ? context.say("1 customer holds a licence for {0}, until {1}.",
                             "1 家客户持有 {0} 的许可，至 {1} 届满。", visible(customers.asset),
                             until)
               : context.say("{2} customers hold a licence for {0}, the last until {1}.",
                             "{2} 家客户持有 {0} 的许可，最晚至 {1} 届满。",
                             visible(customers.asset), until, customers.count);
}

// Only a local file can be named in a command.
std::string publish_command(const std::string& asset, const trade::Sale& sale) {
    const bool is_local = !sale.file.path.empty();
    const std::string file = sale.packed_from.empty() ? sale.name : sale.file.path.string();
    return "sanquan publish " + visible(asset) + ' ' +
           (is_local ? visible(shell_word(file)) : "FILE");
}

std::string included_editions_text(const Context& context, const wire::Plan& plan) {
    if (!plan.subscription()) {
        return context.say("only the newest at the order; this plan is not a subscription",
                           "仅含下单时的最新版次；此套餐不是订阅");
    }
    if (plan.history_ms() == trade::kAllHistory) {
        return context.say("all earlier ones, and each new one during the term",
                           "此前的全部版次，以及期限内发布的各版次");
    }
    if (plan.history_ms() != 0) {
        return context.say("those of the last {0}, and each new one during the term",
                           "最近 {0}内的版次，以及期限内发布的各版次",
                           duration_text(plan.history_ms(), context.chinese));
    }
    return context.say("the newest at the order, and each new one during the term (see --history)",
                       "下单时的最新版次，以及期限内发布的各版次（另见 --history）");
}

void add_earlier_asset_lines(const Context& context, const trade::SellingParty& party,
                             const trade::Sale& sale, PreviewLines& lines) {
    lines.emplace_back(context.say("earlier buyers", "此前的买方"),
                       paint(context, 'y', customers_sentence(context, sale.customers)));
    lines.emplace_back(
        "",
        context.say(
            "They keep that dataset and get nothing of this one, and its listing stays on sale.",
            "他们保有原数据集，得不到这个新数据集；原挂牌继续在售。"));
    lines.emplace_back(
        "", context.say("Keep the old file for them, unless `serve` has its own copy in {0}.",
                        "除非 `serve` 已在 {0} 中留有副本，否则请为他们保留原文件。",
                        visible((party.folder / "editions").string())));
    if (party.has_rules_4) {
        lines.emplace_back(
            "", context.say("To give them this file instead: {0}", "如需改为向他们提供此文件：{0}",
                            publish_command(sale.earlier_asset, sale)));
    }
}

std::string extension_advice(const Context& context, const trade::SellingParty& party,
                             const trade::Sale& sale) {
    const std::string command = visible(repeated_command({"sell"}, {{"asset", sale.file.asset},
                                                                    {"listing", sale.way.listing},
                                                                    {"extend", true},
                                                                    {"as", sale.terms.seller}}));
    if (sale.terms.seller != party.id) {
        return sale.options.extend.is_stated && sale.listed
                   ? context.say("  The operator then extends its listing:\n    {0}\n",
                                 "  随后由经营方延长其挂牌：\n    {0}\n", command)
                   : "";
    }
    if (!sale.way.on_sale || !trade::is_running_out(sale) || sale.options.extend.is_stated) {
        return {};
    }
    return context.say(
        "  The offer or your right ends soon, and renewals end with it. To extend both:\n    {0}\n",
        "  挂牌或贵方的经营权即将到期，届时客户将无法续订。如需一并延长：\n    {0}\n", command);
}

std::string publishing_advice(const Context& context, const trade::SellingParty& party,
                              const trade::Sale& sale) {
    if (!sale.series.is_live) {
        return {};
    }
    const std::string as = flag_with("as", party.id);
    if (sale.is_changed) {
        return context.say("  The file has changed, so the sale goes on with the registered one.\n",
                           "  文件已变更，本次出售仍以登记的文件为准。\n") +
               changed_file_advice(context, as, sale) + '\n';
    }
    if (!sale.listed && sale.terms.seller == party.id) {
        return {};
    }
    const std::string command = "sanquan publish " + visible(sale.file.asset) + " FILE";
    if (sale.way.owners.contains(party.id)) {
        return sale.series.is_approved
                   ? context.say("  Publish each further edition with:\n    {0}\n",
                                 "  此后每个版次用以下命令发布：\n    {0}\n", command + as)
                   : "";
    }
    return context.say("  The owners publish each edition with:\n    {0}\n",
                       "  各版次由所有权人用以下命令发布：\n    {0}\n", command + " --as OWNER");
}

}  // namespace

void add_series_lines(const Context& context, const trade::Sale& sale, PreviewLines& lines) {
    const bool is_new = sale.file.asset.empty() && trade::is_series(sale);
    if (is_new || trade::will_revise_frequency(sale)) {
        lines.emplace_back(
            context.say("updates", "更新频率"),
            sale.terms.frequency.starts_with("R/") || sale.terms.frequency == kWorkingDaysFrequency
                ? context.say("{0} ({1}); its users see whether editions come on time",
                              "{0}（{1}）；使用方可看到各版次是否按时发布",
                              visible(sale.options.updates.text), sale.terms.frequency)
                : context.say("at no promised times", "不定期，不承诺发布时间"));
    }
    if (trade::will_revise_frequency(sale)) {
        lines.emplace_back(context.say("approval", "审批"),
                           context.say("the offices must grade and review it again, as a series",
                                       "须由主管部门按连续更新的系列重新定级和审查"));
    }
    if ((is_new || trade::lacks_first_edition(sale)) && sale.options.first_date.is_set) {
        lines.emplace_back(context.say("edition 1", "第 1 版"),
                           context.say("{0}, {1} bytes, dated {2} (--date)",
                                       "{0}，{1} 字节，数据日期 {2}（--date）",
                                       visible(sale.options.first_name.text),
                                       visible(sale.options.first_size.text),
                                       visible(sale.options.first_date.text)));
        if (sale.options.rows.is_set) {
            lines.emplace_back(
                context.say("each edition", "各版次"),
                trade::parse_rows_word(sale.options.rows.text) == trade::EditionRows::kReplace
                    ? context.say("replaces the table (--rows)", "全量数据（--rows）")
                    : context.say("adds rows (--rows)", "增量数据（--rows）"));
        }
    }
}

void add_plan_lines(const Context& context, const trade::Sale& sale,
                    const wire::CreateListing& listing, PreviewLines& lines) {
    const wire::Plan& plan = listing.plan();
    lines.emplace_back(context.say("plan", "套餐"),
                       sale.chosen.is_side_plan && !sale.listed
                           ? context.say("{0}, a new plan beside your others", "{0}（新增套餐）",
                                         visible(plan.name()))
                           : visible(plan.name()));
    if (plan.trial()) {
        lines.emplace_back(
            context.say("trial", "试用"),
            trade::is_series(sale) || listing.has_calls()
                ? context.say("each buyer gets it once", "每个买方限试用一次")
                : paint(
                      context, 'y',
                      context.say("each buyer gets the whole file once; --sample shows only a part",
                                  "每个买方可获取一次完整文件；如只想展示一部分，请用 --sample")));
    }
    if (trade::is_series(sale) && !listing.has_calls()) {
        lines.emplace_back(context.say("editions", "所含版次"),
                           included_editions_text(context, plan));
    }
    if (plan.subscription() && listing.has_price()) {
        lines.emplace_back(
            context.say("paid when", "付款时间"),
            context.say("month by month, from the buyer's deposit", "从买方的预付款中按月支付"));
    }
}

void add_customer_lines(const Context& context, const trade::SellingParty& party,
                        const trade::Sale& sale, PreviewLines& lines) {
    if (!sale.earlier_asset.empty()) {
        add_earlier_asset_lines(context, party, sale, lines);
        return;
    }
    const bool replaces = trade::will_replace_listing(context, sale);
    const bool becomes_series = trade::will_revise_frequency(sale) && !sale.series.is_live;
    if (sale.customers.asset.empty() || (!replaces && !trade::will_revise_frequency(sale))) {
        return;
    }
    lines.emplace_back(context.say("customers", "现有客户"),
                       customers_sentence(context, sale.customers));
    if (sale.customers.count > 0 || !sale.customers.is_known) {
        if (becomes_series) {
            lines.emplace_back(
                "",
                paint(
                    context, 'y',
                    context.say(
                        "Their downloads pause until the new reviews, and include no new editions.",
                        "重新审查通过前，他们暂时无法下载；其许可不含新版次。")));
        }
        lines.emplace_back(
            "",
            context.say("Their licences keep their terms and ends; a renewal gets the new terms.",
                        "现有许可的条件和期限不变；续订时适用新条件。"));
    }
    if (sale.chosen.agreed_prices > 0) {
        lines.emplace_back(
            context.say("agreed prices", "议定价格"),
            paint(context, 'y',
                  context.say(
                      "open private offers and negotiated prices end with the old listing: {0}",
                      "{0} 项尚未使用的专属报价或议定价格将随原挂牌失效",
                      sale.chosen.agreed_prices)));
    }
}

std::string changed_file_advice(const Context& context, const std::string& as,
                                const trade::Sale& sale) {
    const std::string holders = "  " + customers_sentence(context, sale.customers) + '\n';
    const std::string command = publish_command(sale.file.asset, sale) + as;
    if (!sale.series.is_live) {
        return holders +
               context.say(
                   "  To correct the dataset, so that its buyers get this file too:\n    {0}",
                   "  如需更正该数据集，使其买方也能获得此文件：\n    {0}", command);
    }
    return holders +
           (sale.series.is_approved
                ? context.say("  Publish it as the next edition, or as a correction with "
                              "--replaces N:\n    {0}",
                              "  请将其发布为下一版次；如属更正，请加 --replaces 版次号：\n    {0}",
                              command)
                : context.say("  Once the offices have approved the series, publish it:\n    {0}",
                              "  主管部门批准该系列后，请发布此文件：\n    {0}", command));
}

std::string plan_advice(const Context& context, const trade::SellingParty& party,
                        const trade::Sale& sale) {
    std::string text;
    if (sale.chosen.old_terms_sell) {
        text +=
            context.say("  Until then, {0} stays on sale with the old terms.\n",
                        "  审核通过前，{0} 按原条件继续在售。\n", visible(sale.chosen.replaces));
    }
    if (const auto& ended = sale.chosen.ended_change) {
        text += context.say("  Your new terms {0} were not approved, so the old ones stay.\n",
                            "  新条件 {0} 未获批准，原条件继续有效。\n", visible(ended->listing));
    }
    if (sale.draft.empty() && sale.listed && trade::awaits_series_approval(sale) &&
        trade::will_replace_listing(context, sale)) {
        text += context.say("  After the offices, run this to list the subscription:\n    {0}\n",
                            "  主管部门批准后，请执行以下命令挂牌订阅：\n    {0}\n",
                            visible(sale_command(sale, {{"as", party.id}})));
    }
    return text + extension_advice(context, party, sale) + publishing_advice(context, party, sale);
}

}  // namespace sanquan::cli
