#include "client/cli/proofs/case_file.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <map>
#include <set>
#include <utility>

#include "client/api/reports.h"
#include "client/books/workbook_writer.h"
#include "client/cli/proofs/case_paper.h"
#include "client/cli/proofs/cover_sheet.h"
#include "client/support/base64.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/case_reason.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::cli {
namespace {

using CaseLines = std::vector<std::vector<std::string>>;

constexpr std::string_view kCaseMark = "<div hidden data-case-";

std::string case_part(std::string_view name, ByteView bytes) {
    return fmt::format("{}{}=\"{}\"></div>\n", kCaseMark, name, to_base64(bytes));
}

Result<std::vector<Bytes>> case_parts(ByteView page, std::string_view name) {
    const std::string mark = fmt::format("{}{}=\"", kCaseMark, name);
    std::vector<Bytes> parts;
    for (auto at = page.find(mark); at != ByteView::npos; at = page.find(mark)) {
        page.remove_prefix(at + mark.size());
        SANQUAN_TRY_ASSIGN(parts.emplace_back(), from_base64(page.substr(0, page.find('"'))));
    }
    return parts;
}

Result<CaseContent> read_case_content(ByteView page) {
    SANQUAN_TRY_ASSIGN(const auto tables, case_parts(page, "tables"));
    SANQUAN_TRY_ASSIGN(const auto signers, case_parts(page, "signer"));
    auto parsed = tables.size() == 1 ? parse_strict_json(tables[0], kVoucherBytesMax)
                                     : fail(Code::kBadEncoding);
    if (!parsed || !parsed->is_object() || signers.size() != 1) {
        return fail(Code::kBadEncoding);
    }
    CaseContent content;
    content.signer = signers[0];
    SANQUAN_TRY_ASSIGN(content.answer, api::Tables::read(std::move(parsed->get_object())));
    SANQUAN_TRY_ASSIGN(content.receipts, case_parts(page, "receipt"));
    SANQUAN_TRY_ASSIGN(content.trades, case_parts(page, "trade"));
    return content;
}

struct DatedReceipt {
    wire::Receipt receipt;
    TimeMs time;
};

bool receipt_shows_row(const DatedReceipt& proven, const api::CitedRow& row) {
    const wire::Receipt& receipt = proven.receipt;
    const std::string id = row.id();
    const std::string prefix = fmt::format("{}.{}.", receipt.height(), receipt.index());
    if (!id.starts_with(prefix) || row.time() != proven.time.value) {
        return false;
    }
    const auto operation =
        parse_whole<std::uint16_t>(id.substr(prefix.size(), id.rfind('.') - prefix.size()));
    return row.code() != "OK" || (operation && *operation < receipt.results_size() &&
                                  receipt.code() == 0 && receipt.results(*operation).code() == 0);
}

// Returns for each row whether a trade's voucher shows it too. Each row needs its receipt, and each proof a row.
Result<std::vector<bool>> verify_case_rows(const Context& context, const CaseContent& content,
                                           const VoucherCheck& check) {
    std::map<std::string, DatedReceipt> receipts;
    for (const Bytes& voucher : content.receipts) {
        SANQUAN_TRY_ASSIGN(const auto fact, check(voucher));
        if (fact.kind == FactKind::kReceipt) {
            SANQUAN_TRY_ASSIGN(const auto receipt,
                               decode<wire::Receipt>(fact.receipt, kVoucherBytesMax));
            receipts[to_hex(receipt.transaction_id())] = {receipt, fact.time};
        }
    }
    std::map<std::string, VerifiedTrade> trades;
    for (const Bytes& voucher : content.trades) {
        SANQUAN_TRY_ASSIGN(const auto trade, verify_trade_voucher(voucher, check));
        trades[trade.id] = trade;
    }
    std::set<std::string> ids;
    std::set<std::string> used;
    std::vector<bool> is_trade;
    for (const auto& row : api::ListOfCitedRow(case_rows(content.answer, "journal"))) {
        const std::string id = row.id();
        const auto receipt = receipts.find(row.transaction());
        const auto trade = trades.find(trades.contains(id) ? id : row.subject());
        is_trade.push_back(trade != trades.end() && shows_row(trade->second, row));
        if (!ids.insert(id).second || receipt == receipts.end() ||
            !receipt_shows_row(receipt->second, row) || (trades.contains(id) && !is_trade.back())) {
            return fail(Code::kProofInvalid, context.say("row {0} differs from its proof",
                                                         "流水 {0} 与其证明不符", visible(id)));
        }
        used.insert({receipt->first, is_trade.back() ? trade->first : receipt->first});
    }
    if (used.size() != content.receipts.size() + content.trades.size()) {
        return fail(Code::kProofInvalid,
                    context.say("a proof belongs to none of the rows", "有证明与任何流水均不对应"));
    }
    return is_trade;
}

// The heading and the rows of one sheet, with the columns that a reader needs.
CaseLines case_lines(const books::ReportSheet& sheet, const std::vector<std::string>& names) {
    CaseLines lines(sheet.rows.size() + 1);
    for (const std::string& name : names) {
        const auto column = std::ranges::find(sheet.columns, name, &books::Column::name);
        const auto at = static_cast<std::size_t>(column - sheet.columns.begin());
        if (column != sheet.columns.end() && std::ranges::any_of(sheet.rows, [&](const auto& row) {
                return !row.cells[at].text.empty();
            })) {
            lines[0].push_back(visible(column->heading));
            for (std::size_t i = 0; i < sheet.rows.size(); ++i) {
                lines[i + 1].push_back(visible(sheet.rows[i].cells[at].text));
            }
        }
    }
    return lines;
}

CaseLines cited_lines(const Context& context, const std::vector<books::ReportSheet>& sheets,
                      const std::vector<bool>& is_trade) {
    const auto sheet = std::ranges::find(sheets, "journal", &books::ReportSheet::name);
    if (sheet == sheets.end() || sheet->rows.size() != is_trade.size()) {
        return {};
    }
    CaseLines lines = case_lines(
        *sheet, {"id", "time", "kind", "asset", "sender", "seller", "buyer", "currency", "amount"});
    lines[0].emplace_back(context.say("Proof", "证明"));
    for (std::size_t i = 0; i < is_trade.size(); ++i) {
        lines[i + 1].emplace_back(is_trade[i] ? context.say("trade", "交易凭证")
                                              : context.say("receipt", "回执"));
    }
    return lines;
}

CaseLines case_sheet_lines(const Context& context, const api::Tables& answer,
                           const std::string& name, const std::vector<std::string>& columns) {
    const auto sheets = books::make_sheets(answer, context, context.zone);
    const auto sheet = std::ranges::find(sheets, name, &books::ReportSheet::name);
    return sheet == sheets.end() || sheet->rows.empty() ? CaseLines() : case_lines(*sheet, columns);
}

void add_case_totals(const Context& context, const api::Tables& answer,
                     std::vector<std::string>& account) {
    if (!case_rows(answer, "journal").empty() &&
        std::ranges::none_of(answer.tables(),
                             [](const auto& one) { return one.name() == "totals"; })) {
        account.emplace_back(context.say("Refunds of these trades are not included.",
                                         "以下内容未计入这些交易的退款。"));
    }
    const std::vector<std::string> columns{"currency", "paid", "returned", "held", "net"};
    const CaseLines lines = case_sheet_lines(context, answer, "totals", columns);
    for (std::size_t i = 1; i < lines.size() && lines[i].size() == columns.size(); ++i) {
        const auto& sums = lines[i];
        account.push_back(context.say(
            "In these deals, buyers paid {0} {1} and got {0} {2} back. Escrow holds {0} {3}, and "
            "the payees keep {0} {4}.",
            "涉案交易中，买方共支付 {0} {1}，已退回 {0} {2}，托管中 {0} {3}，收款方净得 {0} {4}。",
            sums[0], sums[1], sums[2], sums[3], sums[4]));
    }
}

const char* case_limits(const Context& context) {
    return context.say(
        "A receipt proves a row's transaction and time, and that an accepted operation was "
        "accepted. A trade's voucher also proves "
        "its asset, the ids of seller and buyer, and its price. "
        "All else is the signer's word, including the refunds, the totals and the choice of rows.",
        "回执证明流水所属的提交、时间，以及标为成功的操作确已成功。交易凭证另证明资产、买卖双方编号"
        "和价格。退款、合计等其余内容及流水的取舍，均为签署方的陈述。");
}

}  // namespace

api::ListOfView case_rows(const api::Tables& answer, const std::string& table) {
    for (const auto& one : answer.tables()) {
        if (one.name() == table) {
            return one.rows();
        }
    }
    return {};
}

std::vector<std::string> case_account(const Context& context, const api::Tables& answer) {
    std::vector<std::string> lines;
    const auto name_of = [&](const std::string& id) {
        return books::party_name(answer, id, context);
    };
    for (const auto& found : api::ListOfCaseRow(case_rows(answer, "cases"))) {
        lines.push_back(context.say(
            "Case {0} ({1}): {2}", "案件 {0}（{1}）：{2}", found.id(),
            context.chinese && found.has_status_zh() ? found.status_zh() : found.status(),
            context.chinese && found.has_sentence_zh() ? found.sentence_zh() : found.sentence()));
        add_case_totals(context, answer, lines);
        const auto cited = found.rows().size();
        const auto shown =
            std::max(case_rows(answer, "journal").size(), case_rows(answer, "trades").size());
        if (shown < cited) {
            lines.push_back(context.say("Only the newest {0} of its {1} rows follow.",
                                        "共 {1} 条流水，以下仅为最近 {0} 条。", shown, cited));
        }
    }
    for (const bool is_opening : {true, false}) {
        for (const auto& step :
             api::ListOfCaseStepRow(case_rows(answer, is_opening ? "opening" : "steps"))) {
            const std::string time = time_text({step.time()}, context.zone);
            const std::string signer = name_of(step.signer());
            const std::string value = step.reason();
            const std::string reason =
                is_salted_reason(value)
                    ? context.say("(the reason is kept by that office)", "（理由由该单位保管）")
                    : value;
            const auto receivers = step.addressees();
            if (is_opening) {
                lines.push_back(context.say("{0}  {1} opened it: {2}", "{0}  {1}立案：{2}", time,
                                            signer, reason));
            } else if (receivers.empty()) {
                lines.push_back(context.say("{0}  {1} closed it: {2}", "{0}  {1}结案：{2}", time,
                                            signer, reason));
            }
            for (const std::string& receiver : receivers) {
                lines.push_back(context.say("{0}  {1} handed it to {2}: {3}",
                                            "{0}  {1}移交给{2}：{3}", time, signer,
                                            name_of(receiver), reason));
            }
        }
    }
    for (std::string& line : lines) {
        line = visible(line);
    }
    return lines;
}

bool shows_row(const VerifiedTrade& trade, const api::CitedRow& row) {
    // An order and its full refund have the same parties and sum as the trade, but the voucher proves neither.
    const std::string kind = row.kind();
    return (kind == "sale" || kind == "settlement" || kind == "paid-use") && trade.terms &&
           trade.asset == row.asset() && trade.terms->seller.id == row.seller() &&
           trade.terms->buyer.id == row.buyer() && trade.currency == row.currency() &&
           trade.terms->price.to_string() == (row.has_amount() ? row.amount() : "0");
}

Result<std::string> make_case_page(Context& context, const CaseContent& content,
                                   const VoucherCheck& check) {
    SANQUAN_TRY_ASSIGN(const auto is_trade, verify_case_rows(context, content, check));
    SANQUAN_TRY_ASSIGN(const auto signer, check(content.signer));
    auto sheets = books::make_sheets(content.answer, context, context.zone);
    std::erase_if(sheets, [](const auto& sheet) {
        return sheet.name != "journal" && sheet.name != "movements" && sheet.name != "deals" &&
               sheet.name != "totals";
    });
    SANQUAN_TRY_ASSIGN(const Bytes workbook, books::make_workbook(sheets));
    SANQUAN_TRY_ASSIGN(const auto office,
                       decode<wire::OrganisationRecord>(signer.value, kVoucherBytesMax));
    const wire::Text& name = office.name();
    Paper paper = case_paper(context, content.answer, is_trade);
    paper.issuer =
        (context.chinese && !name.zh().empty()) || name.en().empty() ? name.zh() : name.en();
    paper.date = date_text(context.ledger_time(), context.zone);
    paper.body += html_element("p", case_limits(context));
    paper.body += fmt::format(
        "<p><a download=\"case.xlsx\" "
        "href=\"data:application/octet-stream;base64,{}\">{}</a></p>\n",
        to_base64(workbook),
        context.say("Save the rows, with all columns, as a workbook",
                    "下载含全部栏目的流水工作簿"));
    std::string page = voucher_paper(context, paper, signer) +
                       case_part("tables", boost::json::serialize(content.answer.json())) +
                       case_part("signer", content.signer);
    for (const Bytes& voucher : content.receipts) {
        page += case_part("receipt", voucher);
    }
    for (const Bytes& voucher : content.trades) {
        page += case_part("trade", voucher);
    }
    // The last line needs room too.
    if (page.size() + 2 * content.signer.size() > kCaseFileBytesMax) {
        return fail(Code::kTooLong,
                    context.say("the file would exceed 128 MiB; open cases with fewer rows",
                                "案卷将超过 128 MiB，请拆分为多个案件"));
    }
    return page;
}

Bytes case_digest(const Chain& chain, ByteView page) {
    return hash(chain.content_hash(), {page}).bytes();
}

std::string case_seal_line(ByteView voucher) { return case_part("seal", voucher); }

bool is_case_file(ByteView file) {
    return is_cover_sheet(file) && file.find(kCaseMark) != ByteView::npos;
}

Result<VerifiedCase> verify_case_file(const Context& context, ByteView file,
                                      const VoucherCheck& check) {
    const auto altered = [&] {
        return fail(Code::kProofInvalid,
                    context.say("this is not the case file that was signed: something was changed, "
                                "added or removed",
                                "案卷与签署时不一致：内容已被改动、增加或删除"));
    };
    const ByteView page = file.substr(0, file.rfind(kCaseMark));
    SANQUAN_TRY_ASSIGN(const auto seals, case_parts(file, "seal"));
    if (seals.size() != 1 || file.substr(page.size()) != case_seal_line(seals[0])) {
        return altered();
    }
    SANQUAN_TRY_ASSIGN(const auto basis, check(seals[0]));
    const auto seal = decode<wire::StatementRecord>(basis.value, kVoucherBytesMax);
    if (!seal || basis.kind != FactKind::kHeld || basis.key != keys::statement(seal->id()) ||
        seal->terms().form() != kCaseFileForm ||
        seal->terms().evidence() != case_digest(basis.chain, page)) {
        return altered();
    }
    SANQUAN_TRY_ASSIGN(const auto content, read_case_content(page));
    SANQUAN_TRY_ASSIGN(const auto is_trade, verify_case_rows(context, content, check));
    SANQUAN_TRY_ASSIGN(const auto named, check(content.signer));
    const auto signer = decode<wire::OrganisationRecord>(named.value, kVoucherBytesMax);
    const auto& values = seal->terms().values();
    const auto cases = case_rows(content.answer, "cases");
    if (!signer || named.kind != FactKind::kHeld ||
        named.key != keys::organisation(seal->signer()) || cases.size() != 1 ||
        api::CaseRow(cases[0]).id() != seal->key() ||
        std::none_of(values.begin(), values.end(), [&](const wire::Fact& value) {
            return value.name() == "rows" && value.value() == std::to_string(is_trade.size());
        })) {
        return altered();
    }
    const wire::Text& name = signer->name();
    std::string text =
        paint(context, 'g', context.say("VERIFIED", "验证通过")) +
        context.say(
            "  {0} ({1}) signed this case file at {2}, and nothing in it has changed.\n",
            "：{0}（{1}）于 {2} 签署本案卷，此后内容未被改动。\n",
            visible((context.chinese && !name.zh().empty()) || name.en().empty() ? name.zh()
                                                                                 : name.en()),
            seal->signer(), time_text({seal->made_ms()}, context.zone));
    for (const std::string& line : case_account(context, content.answer)) {
        text.append(line) += '\n';
    }
    const CaseLines deals = case_sheet_lines(
        context, content.answer, "deals",
        {"time", "title", "seller", "buyer", "currency", "paid", "returned", "held", "net"});
    text += deals.empty() ? "" : table(context, deals) + '\n';
    text += table(context,
                  cited_lines(context, books::make_sheets(content.answer, context, context.zone),
                              is_trade)) +
            case_limits(context) + '\n';
    return VerifiedCase{{{"id", seal->key()},
                         {"signer", seal->signer()},
                         {"statement", seal->id()},
                         {"signed_ms", std::to_string(seal->made_ms())},
                         {"rows", is_trade.size()},
                         {"proven_trades", std::count(is_trade.begin(), is_trade.end(), true)},
                         {"tables", content.answer.tables().json()}},
                        text,
                        basis};
}

}  // namespace sanquan::cli
