#include "client/bank/lines.h"

#include <boost/json/array.hpp>
#include <map>

#include "client/api/requests.h"
#include "client/bank/causes.h"
#include "client/bank/ledger_reads.h"
#include "client/bank/values.h"
#include "client/books/report_tables.h"

namespace sanquan::bank {
namespace {

std::string amendment_text(const wire::LineAmendment& amendment, const Language& language) {
    if (amendment.kind() == wire::AMEND_MISSED) {
        return language.say("missed on {0}", "补记 {0} 的流水", text_of_day(amendment.day()));
    }
    if (amendment.kind() == wire::AMEND_STRUCK) {
        return language.say("strikes line {0}", "冲销第 {0} 笔", amendment.strikes());
    }
    if (amendment.kind() == wire::AMEND_OPENING) {
        return language.say("amends the opening balance", "调整期初余额");
    }
    return language.say("divided or joined", "拆分或合并");
}

Result<boost::json::object> lines_report(const Clerk& clerk, const std::string& currency,
                                         BookedLines booked) {
    SANQUAN_TRY(attach_amendments(clerk, booked));
    SANQUAN_TRY_ASSIGN(auto folder,
                       PrivateFolder::open(clerk.folder, clerk.suite, /*is_written=*/false));
    SANQUAN_TRY_ASSIGN(const auto cautions, load_cautions(clerk, currency));
    boost::json::array lines;
    for (const wire::BankLineRecord& record : booked) {
        const LineNote* found = folder.load_note(record.entry());
        LineNote note = found == nullptr ? LineNote() : *found;
        wire::BookLine line = record.entry();
        if (line.meaning().kind() != wire::LINE_WAITING) {
            note.cause = note.suggested = "";
        } else if (!record.credit().correction().empty()) {
            note.cause = "corrected";
            line.set_change(record.open());
        } else if (line.meaning().reverses() != 0 && line.change() < 0) {
            note.cause = "reversed_deposit";
        } else if (found == nullptr) {
            note.cause = "note_missing";
        }
        if (line.meaning().kind() == wire::LINE_WAITING && cautions.contains(line.line())) {
            note.cause = cautions.at(line.line());
        }
        lines.push_back(line_report(line, note, clerk.session));
    }
    return boost::json::object{{"currency", currency}, {"lines", std::move(lines)}};
}

}  // namespace

const char* word_of_line_kind(wire::LineKind kind) {
    static const std::map<wire::LineKind, const char*> kWords = {
        {wire::LINE_DEPOSIT, "deposit"},
        {wire::LINE_PAYOUT, "payout"},
        {wire::LINE_PAYOUT_RETURNED, "returned"},
        {wire::LINE_REVERSAL, "reversal"},
        {wire::LINE_OWN, "own"},
        {wire::LINE_BY_HAND, "by_hand"},
        {wire::LINE_SENT_BACK, "sent_back"}};
    return kWords.contains(kind) ? kWords.at(kind) : "waiting";
}

boost::json::object line_report(const wire::BookLine& line, const LineNote& note,
                                const Language& language) {
    const wire::LineMeaning& meaning = line.meaning();
    boost::json::object report{{"number", line.line()},
                               {"day", text_of_day(line.day())},
                               {"amount", std::to_string(line.change())},
                               {"balance", std::to_string(line.balance())},
                               {"name", note.name},
                               {"account", note.account},
                               {"text", note.remark},
                               {"kind", word_of_line_kind(meaning.kind())},
                               {"member", meaning.member()},
                               {"payout", meaning.payouts_size() == 1 ? meaning.payouts(0) : ""},
                               {"cause", note.cause},
                               {"why", waiting_reason(note.cause, language)},
                               {"suggested", note.suggested}};
    if (meaning.reverses() != 0) {
        report["reverses"] = meaning.reverses();
    }
    if (line.has_amendment()) {
        report["amendment"] = amendment_text(line.amendment(), language);
    }
    return report;
}

Result<std::map<std::uint64_t, std::string>> load_cautions(const Clerk& clerk,
                                                           const std::string& currency) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::GetCustodyReport().top(1000).currency(currency).get(clerk.ask));
    SANQUAN_TRY_ASSIGN(const auto payouts,
                       books::read_table<api::WithdrawalRow>(answer, "payouts"));
    SANQUAN_TRY_ASSIGN(const auto corrections,
                       books::read_table<api::CorrectionRow>(answer, "corrections"));
    std::map<std::uint64_t, std::string> cautions;
    for (const auto& row : payouts) {
        if (row.bank() == clerk.bank && (row.status() == api::WithdrawalRowStatus::kFailed ||
                                         row.status() == api::WithdrawalRowStatus::kReturned)) {
            cautions[row.sends_back()] = "sent_back_in_vain";
        }
    }
    for (const auto& row : corrections) {
        if (row.bank() == clerk.bank && (row.status() == api::CorrectionRowStatus::kAppealed ||
                                         row.appeal_before() > answer.time_ms())) {
            cautions[row.line()] = "open_to_appeal";
        }
    }
    cautions.erase(0);  // rows that concern no line
    return cautions;
}

Result<boost::json::object> load_booked(const Clerk& clerk, std::uint32_t day) {
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    SANQUAN_TRY_ASSIGN(const auto lines, load_lines_from(clerk, head, day == 0 ? head.day() : day));
    return lines_report(clerk, head.terms().currency(), lines);
}

Result<boost::json::object> load_waiting(const Clerk& clerk) {
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    SANQUAN_TRY_ASSIGN(const auto lines, load_waiting_lines(clerk, head.terms().currency()));
    return lines_report(clerk, head.terms().currency(), lines);
}

Result<Plan> plan_return(const Clerk& clerk, std::uint64_t line) {
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    SANQUAN_TRY_ASSIGN(const auto record, load_line(clerk, head.terms().currency(), line));
    if (record.open() < 0) {
        return fail(
            Code::kLineMismatch,
            clerk.session.say(
                "line {0} is a debit, which cannot be sent back; see `sanquan bank assign --help`",
                "第 {0} 笔流水是支出，无法退回；见 `sanquan bank assign --help`", line));
    }
    SANQUAN_TRY_ASSIGN(auto folder,
                       PrivateFolder::open(clerk.folder, clerk.suite, /*is_written=*/false));
    const LineNote* note = folder.load_note(record.entry());
    if (note == nullptr || note->account.empty() || note->name.empty()) {
        return fail(Code::kAccountUnregistered,
                    clerk.session.say(
                        "the folder lacks the payer's name or account for line {0}. Import a "
                        "statement of {1} that shows both. Or return the money by hand, and pair "
                        "that debit with `sanquan bank assign DEBIT --reverses {0} --as {2}`",
                        "本地目录缺少第 {0} 笔流水的付款户名或账号。请导入含有这两项的 {1} "
                        "对账单；或手工退款，再用 `sanquan bank assign 支出序号 --reverses {0} "
                        "--as {2}` 配对",
                        line, text_of_day(record.entry().day()), clerk.bank));
    }
    Plan plan{{}, line_report(record.entry(), *note, clerk.session)};
    wire::ResolveLine& resolve = *plan.operations.emplace_back().mutable_resolve_line();
    resolve.set_currency(head.terms().currency());
    resolve.set_line(line);
    resolve.mutable_meaning()->set_kind(wire::LINE_SENT_BACK);
    return plan;
}

}  // namespace sanquan::bank
