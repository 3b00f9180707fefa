#include "client/cli/queries/trace_text.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "client/cli/queries/right_words.h"
#include "client/cli/shell/record_text.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {
namespace {

using TraceRows = std::vector<std::vector<std::string>>;

constexpr std::size_t kShortFingerprintDigits = 12;
constexpr std::size_t kPartyFileLines = 3;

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
        return table(context, rows) + more_rows(count);
    }

    [[nodiscard]] std::string more_rows(std::size_t count) const {
        return context.say("Add --all to see {0} more.\n", "另有 {0} 条，加上 --all 可查看。\n",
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

    [[nodiscard]] std::string price(const api::TracedDeal& deal) const {
        const std::string kind = deal.kind();
        if (kind == "free" || kind == "cancelled" || kind == "exchange" ||
            (kind == "per-use" && !deal.has_price())) {
            return basis_word(kind);
        }
        return deal.has_price() ? money(deal.price()) : context.say("hidden", "不可见");
    }

    [[nodiscard]] std::string basis_word(const std::string& word) const {
        const std::string known = right_words(context, "how_" + word);
        return known.empty() ? visible(word) : known;
    }

    [[nodiscard]] std::string how(const api::TracedAsset& asset,
                                  const api::TracedParty& one) const {
        std::string text;
        for (const std::string& word : one.how()) {
            text.append(text.empty() ? "" : context.say(", ", "，")).append(basis_word(word));
        }
        for (const auto& holder : asset.holders()) {
            if (holder.holder() == one.party() && holder.has_owners_basis_points()) {
                return context.say("{0}, owes {1}%", "{0}，应分成 {1}%", text,
                                   decimal_text(std::to_string(holder.owners_basis_points()), 2));
            }
        }
        return text;
    }

    [[nodiscard]] std::string right_now(const std::string& code, std::uint64_t until_ms) const {
        const std::string day = until_ms == UINT64_MAX ? right_words(context, "undecided")
                                                       : date_text({until_ms}, context.zone);
        const std::string known = right_words(context, "now_" + code, {day});
        return known.empty() ? context.say("not usable now: {0}", "当前不可用：{0}", visible(code))
                             : known;
    }

    // A line for each file: the delivered ones first, and of each kind the newest.
    [[nodiscard]] std::vector<std::string> files(const api::TracedParty& one) const {
        std::vector<std::string> lines;
        for (const bool is_delivered : {false, true}) {
            for (const auto& file : is_delivered ? one.delivered() : one.available()) {
                std::string name = visible(file.fingerprint().substr(
                    0, rows_max == SIZE_MAX ? SIZE_MAX : kShortFingerprintDigits));
                if (file.edition() != 0) {
                    name = right_words(context, "files_edition",
                                       {name, std::to_string(file.edition())});
                }
                lines.push_back(right_words(
                    context, is_delivered ? "files_delivered" : "files_available", {name}));
            }
        }
        std::ranges::reverse(lines);
        if (rows_max != SIZE_MAX && lines.size() > kPartyFileLines) {
            lines.resize(kPartyFileLines);
            lines.emplace_back(context.say("more with --all", "加 --all 查看更多"));
        } else if (one.files_left_off()) {
            lines.emplace_back(context.say("and older files", "另有更早的文件"));
        } else if (lines.empty()) {
            lines.push_back(right_words(context, "files_none"));
        }
        return lines;
    }

    [[nodiscard]] std::string parties(const api::TracedAsset& asset) const {
        TraceRows rows{{context.say("party", "机构"), context.say("how", "取得方式"),
                        context.say("files", "文件"), context.say("present right", "当前权利")}};
        std::string note;
        const auto all = asset.parties();
        for (std::size_t index = 0; index < std::min(all.size(), rows_max); ++index) {
            const auto one = all[index];
            std::string code = one.code() == "OK" && one.basis() == "OPEN" ? "OPEN" : one.code();
            if (asset.has_content() && code == "EDITION_NOT_INCLUDED") {
                code = "other_file";
            }
            const auto lines = files(one);
            rows.push_back({party(one.party()), how(asset, one), lines.front(),
                            right_now(code, one.until_ms())});
            for (std::size_t line = 1; line < lines.size(); ++line) {
                rows.push_back({"", "", lines[line], ""});
            }
            if (!one.available().empty()) {
                note = "  " + right_words(context, "files_note") + "\n";
            }
        }
        if (all.size() > rows_max) {
            note += more_rows(all.size());
        }
        // An older node lists only the rights that have not ended.
        if (!asset.has_parties_left_off()) {
            for (const auto& one : asset.holders()) {
                rows.push_back(
                    {party(one.holder()), basis_word(one.basis()),
                     context.say("unknown to this node", "该节点无法提供"),
                     right_now(one.has_blocked_by() ? one.blocked_by() : "OK", one.until_ms())});
            }
        }
        const std::string scope =
            asset.has_content()
                ? right_words(context, "files_exact",
                              {visible(asset.content().substr(0, kShortFingerprintDigits))}) +
                      "\n"
                : "";
        return rows.size() == 1 ? "" : scope + table(context, rows) + note;
    }

    [[nodiscard]] std::string holders(const api::TracedAsset& asset) const {
        std::string text = named(asset.title(), asset.code()) + "\n" + parties(asset);
        if (asset.holders_hidden()) {
            text += context.say("  Whether others hold it is hidden from you.\n",
                                "  其他持有方的情况对贵方不可见。\n");
        } else if (asset.holders_left_off() || asset.parties_left_off()) {
            text += context.say(
                "  Some parties may be missing. For all rights: sanquan right list {0}\n",
                "  所列机构可能不全。查看全部授权：sanquan right list {0}\n",
                visible(asset.code()));
        } else if (asset.holders().empty() && asset.parties().empty()) {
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
