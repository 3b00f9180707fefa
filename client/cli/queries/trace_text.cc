#include "client/cli/queries/trace_text.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "client/cli/shell/record_text.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

using TraceRows = std::vector<std::vector<std::string>>;

struct TraceScreen {
    const Context& context;
    std::size_t rows_max = SIZE_MAX;

    [[nodiscard]] std::string field(const char* name, const std::string& value) const {
        return value_text(context, name, boost::json::string(value));
    }
    [[nodiscard]] std::string party(const std::string& id) const {
        return id.empty() ? context.say("hidden", "不可见") : field("organisation", id);
    }
    [[nodiscard]] std::string money(const api::Money& sum) const {
        return value_text(context, "money", sum.json());
    }
    [[nodiscard]] std::string named(const api::Text& title, const std::string& code) const {
        return value_text(context, "title", title.json()) + " (" + visible(code) + ")";
    }
    [[nodiscard]] std::string heading(const char* english, const char* chinese) const {
        return "\n" + paint(context, 'b', context.say(english, chinese)) + "\n";
    }

    [[nodiscard]] std::string owners(const api::ListOfOwnershipShare& shares) const {
        std::string text;
        for (const auto& share : shares) {
            text += context.say("  owner: {0}  {1}%\n", "  所有权人：{0}  {1}%\n",
                                party(share.organisation()),
                                decimal_text(std::to_string(share.basis_points()), 2));
        }
        return text;
    }

    [[nodiscard]] std::string first_rows(TraceRows rows) const {
        const std::size_t count = rows.size() - 1;
        if (count <= rows_max) {
            return count == 0 ? "" : table(context, rows);
        }
        rows.resize(rows_max + 1);
        return table(context, rows) + context.say("Add --all to see {0} more.\n",
                                                  "另有 {0} 条，加上 --all 可查看。\n",
                                                  count - rows_max);
    }

    [[nodiscard]] std::string match(const api::ContentMatch& one) const {
        const std::string name = named(one.title(), one.asset());
        const std::string standing = one.standing();
        if (standing == "original") {
            const std::string text =
                one.has_edition()
                    ? context.say("These bytes are edition {1} of {0}.\n",
                                  "该数据是 {0} 的第 {1} 版。\n", name, one.edition())
                    : context.say("These bytes belong to {0}.\n", "该数据属于 {0}。\n", name);
            const bool is_usual = !one.has_edition() || one.edition_status() == "EDITION_PUBLISHED";
            return text + owners(one.owners()) +
                   (is_usual ? ""
                             : context.say("  status: {0}\n", "  状态：{0}\n",
                                           field("status", one.edition_status())));
        }
        const std::string who = one.owners().empty() ? "" : party(one.owners()[0].organisation());
        if (standing == "copy") {
            return context.say("{1} has registered a copy as {0}, and has no title to it.\n",
                               "{1} 将其副本登记为 {0}，但没有权属依据。\n", name, who);
        }
        if (standing == "permitted") {
            return context.say("{1} has a permitted copy, {0}.\n", "{1} 持有经许可的副本 {0}。\n",
                               name, who);
        }
        return standing == "ended"
                   ? context.say("{1} had registered these bytes as {0}, which has ended.\n",
                                 "{1} 曾将该数据登记为 {0}，该资产已终止。\n", name, who)
                   : context.say(
                         "{1} has registered these bytes as {0}, which has no certificate yet.\n",
                         "{1} 已将该数据登记为 {0}，尚未取得证书。\n", name, who);
    }

    [[nodiscard]] std::string basis(const api::TracedHolder& holder) const {
        if (holder.has_owners_basis_points()) {
            return context.say("operator, owes {0}%", "运营方，应分成 {0}%",
                               decimal_text(std::to_string(holder.owners_basis_points()), 2));
        }
        return basis_word(holder.basis());
    }

    [[nodiscard]] std::string price(const api::TracedDeal& deal) const {
        const std::string kind = deal.kind();
        if (kind == "free" || kind == "cancelled" || kind == "exchange" ||
            (kind == "per-use" && !deal.has_price())) {
            return basis_word(kind);
        }
        return deal.has_price() ? money(deal.price()) : context.say("hidden", "不可见");
    }

    [[nodiscard]] std::string basis_word(const std::string& word) const {
        return word == "paid"        ? context.say("paid", "付费")
               : word == "free"      ? context.say("free", "无偿")
               : word == "per-use"   ? context.say("pays per use", "按次付费")
               : word == "refunded"  ? context.say("refunded in full", "已全额退款")
               : word == "exchange"  ? context.say("in exchange", "交换取得")
               : word == "cancelled" ? context.say("cancelled", "已取消")
               : word == "operator"  ? context.say("operator", "运营方")
                                     : visible(word);
    }

    [[nodiscard]] std::string fetched(const api::TracedHolder& one, std::uint64_t editions) const {
        const auto numbers = one.fetched_editions();
        std::string text =
            one.entrusted()
                ? context.say("  It is entrusted to {0}, which can fetch every edition.\n",
                              "  已授权 {0} 运营，该方可获取全部版次。\n", party(one.holder()))
                : "";
        if (!numbers.empty()) {
            text += context.say("  {0} has fetched {1} of {2} editions, up to edition {3}.\n",
                                "  {0} 已获取 {2} 个版次中的 {1} 个，最新为第 {3} 版。\n",
                                party(one.holder()), numbers.size(), editions, numbers.back());
        }
        return text;
    }

    [[nodiscard]] std::string holders(const api::TracedAsset& asset) const {
        TraceRows rows{{context.say("holder", "持有方"), context.say("how", "取得方式"),
                        context.say("newest edition", "最新版次"),
                        context.say("until", "有效期至")}};
        for (const auto& one : asset.holders()) {
            std::string until = one.until_ms() == UINT64_MAX
                                    ? context.say("awaits a decision", "待裁定")
                                    : field("until_ms", std::to_string(one.until_ms()));
            if (one.has_blocked_by()) {
                until = context.say("{0}, not usable now: {1}", "{0}，当前不可用：{1}", until,
                                    visible(one.blocked_by()));
            }
            rows.push_back({party(one.holder()), basis(one),
                            one.has_newest_edition() ? std::to_string(one.newest_edition()) : "",
                            until});
        }
        std::string text = named(asset.title(), asset.code()) + "\n" + first_rows(std::move(rows));
        for (const auto& one : asset.holders()) {
            text += fetched(one, asset.editions());
        }
        if (asset.holders_hidden()) {
            text += context.say("  Whether others hold it is hidden from you.\n",
                                "  其他持有方的情况对贵方不可见。\n");
        } else if (asset.holders_left_off()) {
            text +=
                context.say("  Older rights are left out: sanquan right list {0}\n",
                            "  更早的授权未列出：sanquan right list {0}\n", visible(asset.code()));
        } else if (asset.holders().empty()) {
            text += context.say("  Only its owners hold a right to it.\n",
                                "  除所有权人外，无人持有其权利。\n");
        }
        if (asset.open()) {
            text += context.say("  It is open data, so others can fetch it without a licence.\n",
                                "  该资产为开放数据，他人无需许可即可获取。\n");
        }
        return asset.deletions().empty() ? text : text + deletions(asset);
    }

    [[nodiscard]] std::string deletions(const api::TracedAsset& asset) const {
        TraceRows rows{{context.say("holder", "持有方"), context.say("delete by", "删除期限"),
                        context.say("confirmed", "确认时间")}};
        for (const auto& one : asset.deletions()) {
            rows.push_back({party(one.holder()), field("due_ms", std::to_string(one.due_ms())),
                            one.has_confirmed_ms()
                                ? field("confirmed_ms", std::to_string(one.confirmed_ms()))
                                : context.say("not yet", "尚未确认")});
        }
        return context.say(
            "  Consent was withdrawn, so these holders must delete their copies:\n{0}",
            "  有个人撤回了同意，以下持有方须删除副本：\n{0}", first_rows(std::move(rows)));
    }

    [[nodiscard]] std::string deals(const api::Trace& trace) const {
        if (trace.has_deals_unknown()) {
            return context.say("This node cannot list them ({0}). Choose another with --node.\n",
                               "该节点无法列出交易（{0}），请用 --node 另选节点。\n",
                               visible(trace.deals_unknown()));
        }
        TraceRows rows{{context.say("day", "日期"), context.say("asset", "资产"),
                        context.say("customer", "客户"), context.say("price", "成交价"),
                        context.say("promised", "约定应得"), context.say("received", "实得"),
                        context.say("held", "托管中"), context.say("returned", "已退回")}};
        for (const auto& deal : trace.deals()) {
            const std::string time = field("time_ms", std::to_string(deal.time_ms()));
            rows.push_back({time.substr(0, time.find(' ')), visible(deal.asset()),
                            party(deal.buyer()), price(deal)});
            const auto income = deal.income();
            // A reader who sees all deals finds no income only where there was none.
            const bool is_unpaid =
                !trace.deals_hidden() || deal.kind() == "free" || deal.kind() == "exchange";
            const std::string absent = is_unpaid && std::ranges::count(deal.hidden(), "income") == 0
                                           ? ""
                                           : context.say("(hidden)", "（不可见）");
            for (const auto& sum :
                 {income.promised(), income.received(), income.held(), income.returned()}) {
                rows.back().push_back(deal.has_income() ? money(sum) : absent);
            }
        }
        std::string text = first_rows(std::move(rows));
        std::string payees;
        for (const std::string& payee : trace.payees()) {
            payees.append(payees.empty() ? "" : context.say(", ", "、")).append(party(payee));
        }
        for (const auto& sum : trace.totals()) {
            text += context.say(
                "In all, for {0}:\n  {1} promised, {2} received, {3} still held, {4} returned\n",
                "{0} 合计：\n  约定应得 {1}，实得 {2}，托管中 {3}，已退回 {4}\n", payees,
                money(sum.promised()), money(sum.received()), money(sum.held()),
                money(sum.returned()));
        }
        if (trace.totals_hidden()) {
            text += context.say("No total includes the income that is hidden from you.\n",
                                "合计不含对贵方不可见的收入。\n");
        }
        if (trace.deals_left_off()) {
            text += context.say("The totals include older deals that are not listed.\n",
                                "合计中含未列出的更早交易。\n");
        }
        if (trace.deals_hidden()) {
            text += context.say("Any deals of others are hidden from you.\n",
                                "其他各方的交易对贵方不可见。\n");
        }
        return text.empty() ? context.say("There has been no deal yet.\n", "尚无交易。\n") : text;
    }
};

}  // namespace

std::string matches_text(const Context& context, const api::ContentMatches& found) {
    std::string text;
    for (const auto& one : found.matches()) {
        text += TraceScreen{context}.match(one);
    }
    if (found.left_off()) {
        text += context.say("More registrations of these bytes may exist.\n",
                            "该数据可能还有其他登记。\n");
    }
    return text.empty() ? text : text + "\n";
}

std::string trace_holders_text(const Context& context, const api::Trace& trace,
                               std::size_t rows_max) {
    const TraceScreen screen{context, rows_max};
    std::string text =
        screen.heading("Who holds it today", "当前持有方") + screen.holders(trace.asset());
    for (const auto& product : trace.products()) {
        text.append("\n").append(screen.holders(product));
    }
    return text;
}

std::string trace_text(const Context& context, const api::Trace& trace, std::size_t rows_max) {
    const TraceScreen screen{context, rows_max};
    const auto asset = trace.asset();
    std::string text = paint(context, 'b', screen.named(asset.title(), asset.code())) + "\n" +
                       screen.owners(asset.owners()) +
                       context.say("  editions: {0}\n", "  版次数：{0}\n", asset.editions());
    for (const std::string& source : trace.sources()) {
        text +=
            context.say("  made from: {0}\n", "  数据来源：{0}\n", screen.field("asset", source));
    }
    text += screen.heading("Products made from it", "衍生产品");
    for (const auto& product : trace.products()) {
        text.append(screen.named(product.title(), product.code()))
            .append("\n")
            .append(screen.owners(product.owners()));
    }
    if (trace.products_left_off()) {
        text += context.say(
            "Some products may be missing; run: sanquan report descendants --asset {0}\n",
            "衍生产品可能不全，请运行：sanquan report descendants --asset {0}\n",
            visible(asset.code()));
    } else if (trace.payees().empty()) {
        text += context.say("Products that are not public are hidden. Add --as ORG.\n",
                            "未公开的产品不可见，请加上 --as 机构。\n");
    } else if (trace.products().empty()) {
        text += context.say("It has gone into no product.\n", "尚未用于任何产品。\n");
    }
    return text + trace_holders_text(context, trace, rows_max) +
           screen.heading("Deals", "交易与收益") + screen.deals(trace);
}

}  // namespace sanquan::cli
