#include "client/cli/proofs/cover_sheet.h"

#include <algorithm>
#include <iostream>
#include <set>
#include <sstream>

#include "client/api/answers.h"
#include "client/cli/proofs/trade_proof.h"
#include "client/cli/shell/record_text.h"
#include "client/support/base64.h"
#include "client/support/visible.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/state_keys.h"

namespace sanquan::cli {
namespace {

constexpr std::string_view kVoucherAttribute = "data-voucher=\"";
constexpr std::string_view kSheetHead = R"(<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
body { font: 16px/1.6 system-ui, sans-serif; color: #1c2430; max-width: 50rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere }
aside { border: 2px solid #8a5a00; border-radius: 8px; background: #fff8e6; padding: 1rem 1.25rem 0 }
h2 { font-size: 1.15rem; margin-top: 2rem }
dl { display: grid; grid-template-columns: minmax(6rem, 1fr) 3fr }
dt, dd { margin: 0; padding: .4rem .5rem .4rem 0; border-top: 1px solid #d5dae1 }
dt { color: #525c6b }
pre { font-size: 14px; white-space: pre-wrap; background: #f4f6f8; border-radius: 8px; padding: 1rem }
</style>
)";

// The receipt or record of a fact; null for an absence.
boost::json::value fact_content(const VerifiedFact& fact) {
    if (fact.kind == FactKind::kReceipt) {
        return decoded_receipt(fact.receipt);
    }
    const bool held = fact.kind == FactKind::kHeld || fact.kind == FactKind::kHeldAt;
    return held ? decoded_record(fact.key, fact.value) : boost::json::value();
}

// Adds the keys of the records that give a name to the ids in `value`.
void add_name_keys(const boost::json::value& value, std::set<Bytes>& found) {
    if (value.is_object()) {
        for (const auto& member : value.get_object()) {
            add_name_keys(member.value(), found);
        }
    } else if (value.is_array()) {
        for (const auto& item : value.get_array()) {
            add_name_keys(item, found);
        }
    } else if (value.is_string()) {
        std::istringstream parts{std::string(value.get_string())};
        for (std::string id; std::getline(parts, id, '/');) {
            if (parse_asset_code(id)) {
                found.insert(keys::dataset(id));
            }
            if (check_organisation_id(id)) {
                found.insert(keys::organisation(id));
            }
        }
    }
}

std::set<Bytes> referenced_keys(const VerifiedFact& fact) {
    std::set<Bytes> found;
    const auto content = fact_content(fact);
    add_name_keys(content, found);
    add_name_keys(boost::json::string(fact.key), found);
    // A holder's list has only ids. The grants' own records show their terms and revocations.
    if (wire::HolderRecord list;
        fact.key.starts_with("right/") && list.ParseFromString(fact.value)) {
        for (const std::string& grant : list.grants()) {
            found.insert(keys::grant(grant));
        }
    }
    // A trade's receipt names neither buyer nor seller. The record that it wrote does.
    if (fact.kind == FactKind::kReceipt && content.is_object()) {
        const api::Receipt receipt(api::Part::unchecked(content.get_object()));
        for (const auto& result : receipt.results()) {
            const std::string subject = result.subject();
            if (subject.starts_with("O-")) {
                found.insert(keys::order(subject));
            } else if (subject.starts_with("V-")) {
                found.insert(keys::voucher(subject));
            }
        }
    }
    return found;
}

std::string checking_notice(const Context& context) {
    std::ostringstream html;
    html << "<aside>\n"
         << html_element("strong", context.say("This page proves nothing until you check it.",
                                               "本页未经验证，不能单独作为证明。"))
         << "<ol>\n"
         << html_element(
                "li", context.say("Get the verifier, verify.html, and the genesis digest from a "
                                  "source that you trust, such as the authority's "
                                  "site or a node (/console/verify.html). Do not use a verifier "
                                  "that came with this file.",
                                  "请从可信渠道获取验证工具 verify.html "
                                  "和创世摘要，如主管部门网站或任一节点（/console/verify.html）。"
                                  "不要使用随本文件发来的验证工具。"))
         << html_element(
                "li", context.say("Open the verifier and drop this file on it. It works offline.",
                                  "打开验证工具，将本文件拖入即可，无需联网。"))
         << html_element("li",
                         context.say("Rely only on what the verifier shows. Anybody could have "
                                     "edited the text of this page.",
                                     "一切以验证工具显示的内容为准，本页文字可能被他人改动。"))
         << "</ol>\n</aside>\n";
    return html.str();
}

std::string origin_list(const Context& context, const VerifiedFact& fact) {
    std::ostringstream html;
    html << "<dl>\n"
         << html_element("dt", context.say("Network", "网络"))
         << html_element("dd", visible(fact.network))
         << html_element("dt", context.say("Claimed genesis digest", "所称创世摘要"))
         << html_element("dd", fact.chain.id.hex())
         << html_element("dt", context.say("Block time", "区块时间"))
         << html_element("dd", time_text(fact.time, context.zone)) << "</dl>\n";
    if (fact.chain.profile == ChainProfile::kDemo) {
        html << html_element(
            "p", context.say("This is a demo chain: its periods are seconds, not working days.",
                             "演示链：期限以秒计，而非工作日。"));
    }
    return html.str();
}

// The fact's heading, in the element `tag`, and its content.
std::string claim_html(const Context& context, const VerifiedFact& fact, std::string_view tag) {
    if (fact.kind == FactKind::kCheckpoint) {
        return html_element(
            tag, context.say("Height {0} was reached on {1}", "账本序号 {0} 的时间为 {1}",
                             fact.height.value, time_text(fact.time, context.zone)));
    }
    const bool past = fact.kind == FactKind::kHeldAt || fact.kind == FactKind::kAbsentAt;
    const std::string heading =
        context.say("{0} at height {1}", "{0}，账本序号 {1}",
                    fact.key.empty() ? context.say("Receipt", "回执") : visible(fact.key),
                    (past ? fact.at : fact.height).value);
    const auto content = fact_content(fact);
    return html_element(tag, heading)
        .append(html_element(
            "pre", content.is_null()
                       ? context.say("The ledger had no such record.", "账本中没有此记录。")
                       : record_text(context, content, 0)))
        .append(html_element("p", voucher_limits(context, fact)));
}

std::string sheet_top(const Context& context, const VerifiedFact& subject) {
    return page_opening(context, context.say("Sanquan ledger voucher", "三权账本凭证")) +
           voucher_notice(context, subject);
}

}  // namespace

std::string voucher_paper(const Context& context, Paper paper, const VerifiedFact& fact) {
    const auto word = [&](std::string_view name) { return paper_word(name, context.chinese); };
    paper.checks = {word("file"), word("verifier"), word("drop")};
    paper.facts.emplace_back(word("network"), fact.network);
    paper.facts.emplace_back(word("genesis"), fact.chain.id.hex());
    if (fact.chain.profile == ChainProfile::kDemo) {
        paper.facts.emplace_back(word("note"), word("demo"));
    }
    return paper_html(paper, context.chinese);
}

std::string page_opening(const Context& context, std::string_view title, std::string_view styles) {
    std::ostringstream html;
    html << "<!doctype html>\n<html lang=\"" << context.say("en", "zh-CN") << "\">\n"
         << kSheetHead << styles << html_element("title", title) << html_element("h1", title);
    return html.str();
}

std::string voucher_notice(const Context& context, const VerifiedFact& fact) {
    return checking_notice(context) + origin_list(context, fact);
}

std::string enclosure_html(ByteView voucher) {
    return "<div hidden " + std::string(kVoucherAttribute) + to_base64(voucher) + "\"></div>\n";
}

std::vector<Enclosure> gather_enclosures(
    const Context& context, Enclosure subject,
    const std::function<Result<Enclosure>(const std::string& key)>& fetch) {
    std::set<Bytes> asked{subject.fact.key};
    std::size_t bytes = subject.voucher.size();
    std::vector<Enclosure> enclosures;
    enclosures.push_back(std::move(subject));
    for (std::size_t next = 0; next < enclosures.size(); ++next) {
        const Bytes source = enclosures[next].fact.key;
        if (next > 0 && (source.starts_with("organisation/") || source.starts_with("dataset/"))) {
            continue;  // it is enclosed only for its name
        }
        for (const Bytes& key : referenced_keys(enclosures[next].fact)) {
            if (!asked.insert(key).second) {
                continue;
            }
            // BOUND: the page must stay within what a verifier reads, even after Base64.
            if (asked.size() > kEnclosuresMax || bytes > kVoucherBytesMax / 4) {
                std::cerr << context.say(
                    "The cover sheet is full, so some names and titles remain unproven.\n",
                    "随附凭证已达上限，部分名称和标题未附证明。\n");
                return enclosures;
            }
            auto fetched = fetch(key);
            if (!fetched) {
                std::cerr << context.say("Left out: {0}  {1}\n", "未附上：{0}  {1}\n", visible(key),
                                         info(fetched.error().code).text);
            } else if (fetched->fact.kind == FactKind::kHeld ||
                       fetched->fact.kind == FactKind::kHeldAt) {
                std::cerr << context.say("Enclosed: {0}\n", "已附上：{0}\n", visible(key));
                bytes += fetched->voucher.size();
                enclosures.push_back(*std::move(fetched));
            }
        }
    }
    return enclosures;
}

std::string make_cover_sheet(const Context& context, const std::vector<Enclosure>& enclosures) {
    const VerifiedFact& subject = enclosures.front().fact;
    std::ostringstream html;
    html << sheet_top(context, subject) << claim_html(context, subject, "h2");
    if (enclosures.size() > 1) {
        html << html_element("h2", context.say("Supporting vouchers", "随附凭证"));
    }
    for (std::size_t index = 1; index < enclosures.size(); ++index) {
        html << "<details>\n"
             << claim_html(context, enclosures[index].fact, "summary") << "</details>\n";
    }
    for (const auto& enclosure : enclosures) {
        html << enclosure_html(enclosure.voucher);
    }
    html << "</html>\n";
    return html.str();
}

std::string make_cover_sheet(const Context& context, const VerifiedTrade& trade, ByteView voucher) {
    return sheet_top(context, trade.basis) + html_element("h2", trade_sentence(context, trade)) +
           html_element("pre", trade_details(context, trade)) + enclosure_html(voucher) +
           "</html>\n";
}

std::string voucher_limits(const Context& context, const VerifiedFact& fact) {
    const bool is_held = fact.kind == FactKind::kHeld || fact.kind == FactKind::kHeldAt;
    if (fact.key.starts_with("right/")) {
        return is_held ? context.say(
                             "  This does not prove a right: the list includes grants that have "
                             "ended or were revoked.\n"
                             "  For that, ask for: sanquan trace ASSET --holder PARTY --at DAY -o "
                             "proof.html\n",
                             "  本凭证不证明权利有效：所列授权可能已到期或被撤销。\n"
                             "  如需证明，请索取：sanquan trace 资产 --holder 机构 --at 日期 -o "
                             "proof.html\n")
                       : context.say("  This says nothing about ownership or open data.\n",
                                     "  本凭证不涉及所有权和开放数据。\n");
    }
    if (is_held && fact.key.starts_with("grant/")) {
        return context.say(
            "  This does not prove that the grant could be used, or which editions it includes.\n",
            "  本凭证不证明该授权可以行使，也不证明其包含哪些版次。\n");
    }
    if (is_held && (fact.key.starts_with("order/") || fact.key.starts_with("voucher/"))) {
        return trade_limits(context);
    }
    return fact.kind != FactKind::kReceipt ? ""
                                           : context.say(
                                                 "  This does not show what happened later, such "
                                                 "as a refund or a revocation.\n",
                                                 "  本凭证不反映此后的变化，如退款或撤销。\n");
}

bool is_cover_sheet(ByteView file) {
    return file.starts_with("<!doctype") || file.starts_with("<!DOCTYPE");
}

Result<std::vector<Bytes>> enclosed_vouchers(ByteView page) {
    std::vector<Bytes> vouchers;
    for (auto at = page.find(kVoucherAttribute); at != ByteView::npos;
         at = page.find(kVoucherAttribute)) {
        if (vouchers.size() == kEnclosuresMax) {
            return fail(Code::kTooLong, "a cover sheet holds at most 32 vouchers");
        }
        page.remove_prefix(at + kVoucherAttribute.size());
        SANQUAN_TRY_ASSIGN(Bytes voucher, from_base64(page.substr(0, page.find('"'))));
        vouchers.push_back(std::move(voucher));
    }
    return vouchers;
}

}  // namespace sanquan::cli
