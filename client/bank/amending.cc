#include "client/bank/amending.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <list>
#include <tuple>
#include <utility>

#include "client/bank/lines.h"
#include "client/bank/values.h"
#include "ledger/base/limits.h"
#include "ledger/crypto/random.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/weight.h"

namespace sanquan::bank {
namespace {

// Equal sums of one day are told apart by account, and then by name. What is left pairs up where a side has no account.
enum class Likeness : std::uint8_t { kAccount, kName, kSum };

void pair_alike(Likeness likeness, const Statement& statement, const AccountHistory& history,
                PrivateFolder& folder, StatementDifference& found) {
    using Key = std::tuple<std::uint32_t, std::int64_t, std::string>;
    const auto side = [&](const auto& line) {
        return likeness == Likeness::kAccount ? plain_account(line.account)
               : likeness == Likeness::kName  ? name_key(line.name)
                                              : "any";
    };
    std::map<Key, std::list<std::pair<std::size_t, bool>>> open;
    for (const std::size_t index : std::exchange(found.struck, {})) {
        const wire::BookLine& entry = history.lines[index].entry();
        const LineNote note = folder.note_or_blank(history.as_booked(index));
        open[{entry.day(), entry.change(), side(note)}].emplace_back(index, note.account.empty());
    }
    for (std::size_t i = found.before; i < statement.lines.size(); ++i) {
        const StatementLine& line = statement.lines[i];
        if (found.known.contains(i) || side(line).empty()) {
            continue;
        }
        auto& alike = open[{day_from_text(line.day), line.amount, side(line)}];
        const auto fitting = std::ranges::find_if(alike, [&](const auto& booked) {
            return likeness != Likeness::kSum || booked.second || line.account.empty();
        });
        if (fitting != alike.end()) {
            found.known[i] = fitting->first;
            alike.erase(fitting);
        }
    }
    for (const auto& [key, alike] : open) {
        for (const auto& booked : alike) {
            found.struck.push_back(booked.first);
        }
    }
    std::ranges::sort(found.struck);
}

// Returns the note that the parts inherit.
Result<LineNote> offset_split_lines(const Clerk& clerk, const std::string& currency,
                                    const std::set<std::uint64_t>& numbers, PrivateFolder& folder,
                                    LineWriter& writer) {
    SANQUAN_TRY_ASSIGN(const auto cautions, load_cautions(clerk, currency));
    LineNote shared;
    std::string cause = "part";
    for (const std::uint64_t number : numbers) {
        SANQUAN_TRY_ASSIGN(const auto record, load_line(clerk, currency, number));
        SANQUAN_TRY_ASSIGN(const auto meaning, load_offsetting_meaning(clerk, record));
        if (meaning.reverses() == 0 || record.entry().meaning().kind() == wire::LINE_DEPOSIT) {
            return fail(Code::kLineResolved,
                        clerk.session.say(
                            "line {0} is credited, reversed or sent back. `sanquan bank correct "
                            "{0}` takes back a credit, and `sanquan bank fail` stops a return",
                            "第 {0} 笔流水已入账、已冲正或已退回。撤回入账请用 `sanquan bank "
                            "correct {0}`，终止退回请用 `sanquan bank fail`",
                            number));
        }
        const LineNote note = folder.note_or_blank(record.entry());
        // SECURITY: the money of two payers must not be sent back to one of them.
        shared = number == *numbers.begin() || note.account == shared.account ? note : LineNote();
        cause = cautions.contains(number) ? cautions.at(number) : cause;
        wire::BookLine& offset = writer.add(-record.open(), note);
        *offset.mutable_meaning() = meaning;
        writer.mark(offset, wire::AMEND_REGROUPED);
    }
    shared.cause = cause;
    return shared;
}

}  // namespace

wire::BookLine AccountHistory::as_booked(std::size_t index) const {
    wire::BookLine entry = lines[index].entry();
    if (booked_days.contains(entry.line())) {
        entry.set_day(booked_days.at(entry.line()));
    }
    return entry;
}

Result<AccountHistory> load_account_history(const Clerk& clerk, const wire::CustodyRecord& head,
                                            std::uint32_t day) {
    SANQUAN_TRY_ASSIGN(BookedLines booked, load_lines_from(clerk, head, day));
    SANQUAN_TRY(attach_amendments(clerk, booked));
    AccountHistory history;
    history.is_whole = booked.size() == head.lines();
    history.opening = head.balance();
    const std::uint64_t first = head.lines() + 1 - booked.size();
    std::map<std::uint32_t, std::vector<std::uint64_t>> days;
    for (wire::BankLineRecord& record : booked) {
        wire::BookLine& entry = *record.mutable_entry();
        const wire::LineAmendment& amendment = entry.amendment();
        if (!entry.has_amendment()) {
            days[entry.day()].push_back(entry.line());
        } else if (amendment.kind() == wire::AMEND_MISSED) {
            history.booked_days[entry.line()] = entry.day();
            entry.set_day(amendment.day());
            auto& numbers = days[entry.day()];
            const auto place = std::min<std::ptrdiff_t>(amendment.place(), std::ssize(numbers));
            numbers.insert(numbers.begin() + place, entry.line());
        } else if (amendment.kind() == wire::AMEND_OPENING) {
            history.has_amended_opening = true;
        } else if (amendment.strikes() >= first && amendment.strikes() - first < booked.size()) {
            std::erase(days[booked[amendment.strikes() - first].entry().day()],
                       amendment.strikes());
            history.struck_sums.insert(-entry.change());
        }
    }
    for (const auto& [real_day, numbers] : days) {
        for (const std::uint64_t number : numbers) {
            if (real_day >= day) {
                history.lines.push_back(std::move(booked.at(number - first)));
            } else {
                history.is_whole = false;
            }
        }
    }
    for (std::size_t i = history.lines.size(); i-- > 0;) {
        history.lines[i].mutable_entry()->set_balance(history.opening);
        history.opening -= history.lines[i].entry().change();
    }
    return history;
}

Result<StatementDifference> compare_whole_days(const Statement& statement,
                                               const wire::CustodyRecord& head,
                                               const AccountHistory& history, PrivateFolder& folder,
                                               const Session& session) {
    const auto& lines = statement.lines;
    auto first = std::ranges::find_if(
        lines, [&](const auto& line) { return day_from_text(line.day) >= head.terms().day(); });
    if (history.is_whole && !history.lines.empty()) {
        // The account may have been opened in the middle of this statement.
        const auto opened = std::find_if(first, lines.end(), [&](const auto& line) {
            return line.balance - line.amount == history.opening &&
                   day_from_text(line.day) <= history.lines.front().entry().day();
        });
        first = opened == lines.end() ? first : opened;
    }
    StatementDifference found;
    found.before = static_cast<std::size_t>(first - lines.begin());
    const std::uint32_t last_day = day_from_text(statement.last_day);
    if (last_day == 0 || last_day < head.terms().day()) {
        return found;
    }
    const std::int64_t opening = first == lines.end() ? statement.closing.value_or(history.opening)
                                                      : first->balance - first->amount;
    found.opening = opening - history.opening;
    if (found.opening != 0 && !history.is_whole) {
        const std::string& currency = head.terms().currency();
        return fail(Code::kBalanceJumps,
                    session.say("the statement begins {0} with {1}, and the ledger with {2}, so "
                                "they differ earlier. Give --amend a statement that begins earlier",
                                "{0} 的期初余额在对账单中为 {1}，在账本中为 {2}，差异发生在此之前。"
                                "请导出起始日期更早的对账单，再用 --amend 导入",
                                statement.first_day, sum_text(session, opening, currency),
                                sum_text(session, history.opening, currency)));
    }
    for (std::size_t i = 0; i < history.lines.size(); ++i) {
        if (history.lines[i].entry().day() <= last_day) {
            found.struck.push_back(i);
        }
    }
    for (const Likeness likeness : {Likeness::kAccount, Likeness::kName, Likeness::kSum}) {
        pair_alike(likeness, statement, history, folder, found);
    }
    return found;
}

LineWriter::LineWriter(const wire::CustodyRecord& head, PrivateFolder& folder, Plan& plan,
                       std::string reason)
    : folder_(folder), plan_(plan), reason_(std::move(reason)) {
    last_.set_currency(head.terms().currency());
    last_.set_line(head.lines());
    last_.set_day(head.day());
    last_.set_balance(head.balance());
    last_.mutable_meaning()->set_kind(wire::LINE_WAITING);
}

wire::BookLine& LineWriter::add(std::int64_t change, LineNote note, std::uint32_t day) {
    note.salt = to_hex(random_bytes(kSaltBytes));
    last_.set_line(last_.line() + 1);
    last_.set_day(std::max(last_.day(), day));
    last_.set_change(change);
    last_.set_balance(last_.balance() + change);
    last_.set_payer(folder_.digest_of(note));
    folder_.add_note(last_, note);
    return *plan_.operations.emplace_back().mutable_book_line() = last_;
}

wire::LineAmendment& LineWriter::mark(wire::BookLine& line, wire::AmendmentKind kind) const {
    line.mutable_amendment()->set_kind(kind);
    line.mutable_amendment()->set_reason(reason_);
    return *line.mutable_amendment();
}

Result<wire::LineMeaning> load_offsetting_meaning(const Clerk& clerk,
                                                  const wire::BankLineRecord& line) {
    const wire::LineMeaning& former = line.entry().meaning();
    wire::LineMeaning meaning;
    meaning.set_kind(wire::LINE_WAITING);
    if ((former.reverses() != 0 && former.kind() != wire::LINE_WAITING) ||
        (!former.payouts().empty() && former.kind() != wire::LINE_PAYOUT)) {
        return meaning;
    }
    for (const std::string& id : former.payouts()) {
        SANQUAN_TRY_ASSIGN(const auto payout, load_payout(clerk, line.entry().currency(), id));
        if (!payout || payout->line() != line.entry().line()) {
            return meaning;
        }
    }
    meaning.set_kind(wire::LINE_REVERSAL);
    meaning.set_reverses(line.entry().line());
    *meaning.mutable_payouts() = former.payouts();
    return meaning;
}

Result<Plan> plan_split(const Clerk& clerk, const std::set<std::uint64_t>& numbers,
                        std::vector<std::int64_t> parts, const std::string& reason) {
    const auto too_many = fail(
        Code::kTooLong, clerk.session.say("that does not fit one signature; do it in several steps",
                                          "一次签名容纳不下，请分几次办理"));
    if (numbers.size() + parts.size() >= limits::kOperationsPerTransactionMax) {
        return too_many;
    }
    if (numbers.empty() ||
        std::ranges::any_of(parts, [](auto part) { return part <= 0 || part > kBankSumMax; })) {
        return fail(Code::kBadRequest,
                    clerk.session.say("name a line, and give each part as a sum above zero",
                                      "请指定流水，且各部分的金额须大于零"));
    }
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    SANQUAN_TRY_ASSIGN(auto folder, PrivateFolder::open(clerk.folder, clerk.suite));
    const std::string& currency = head.terms().currency();
    Plan plan{{}, {{"currency", currency}}};
    LineWriter writer(head, folder, plan, reason);
    SANQUAN_TRY_ASSIGN(const auto note,
                       offset_split_lines(clerk, currency, numbers, folder, writer));
    const int direction = head.balance() < writer.balance() ? -1 : 1;
    boost::json::array& rows = plan.report["lines"].emplace_array();
    parts.push_back(0);  // stands for the rest
    for (const std::int64_t part : parts) {
        if (const auto sum = part == 0 ? head.balance() - writer.balance() : direction * part) {
            wire::BookLine& line = writer.add(sum, note);
            writer.mark(line, wire::AMEND_REGROUPED);
            rows.push_back(line_report(line, note, clerk.session));
        }
    }
    // Half of a split would leave a balance that the account never had.
    std::size_t weight = 0;
    for (const wire::Operation& operation : plan.operations) {
        weight += weight_of(operation);
    }
    if (weight > limits::kWeightPerTransactionMax) {
        return too_many;
    }
    SANQUAN_TRY(folder.save_notes());
    return plan;
}

}  // namespace sanquan::bank
