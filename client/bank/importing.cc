// Plans the import of a statement.
#include <algorithm>
#include <boost/json/array.hpp>
#include <map>
#include <set>
#include <span>

#include "client/bank/alignment.h"
#include "client/bank/amending.h"
#include "client/bank/causes.h"
#include "client/bank/clerk.h"
#include "client/bank/day_signing.h"
#include "client/bank/ledger_reads.h"
#include "client/bank/lines.h"
#include "client/bank/matcher.h"
#include "client/bank/values.h"
#include "client/support/progress.h"
#include "ledger/model/payment_reference.h"

namespace sanquan::bank {
namespace {

constexpr std::uint32_t kUndoingDays = 30;

bool seems_to_undo(const StatementLine& line) {
    return line.mark == LineMark::kReversal || line.mark == LineMark::kReturn;
}

LineNote note_about(const StatementLine& line) {
    return {"", line.name, plain_account(line.account), line.bank, line.remark, "", ""};
}

// The lines that must not take effect because the same statement reverses them: receipts, and payouts that it pays anew.
std::set<std::size_t> void_lines(const std::vector<StatementLine>& lines) {
    std::set<std::size_t> found;
    std::set<std::vector<std::string>> paid_later;
    for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
        if (line->reverses) {
            if (line->amount < 0 ||
                paid_later.contains(payout_ids_in(lines.at(*line->reverses).remark))) {
                found.insert(*line->reverses);
            }
        } else if (auto ids = payout_ids_in(line->remark);
                   line->amount < 0 && !ids.empty() && line->mark != LineMark::kCharge) {
            paid_later.insert(std::move(ids));
        }
    }
    return found;
}

boost::json::object count_kinds(const std::vector<std::string>& kinds) {
    std::map<std::string, std::uint64_t> counts;
    for (const std::string& kind : kinds) {
        ++counts[kind];
    }
    return boost::json::object(counts.begin(), counts.end());
}

// No statement shows the parts of a split, so they get their payer back from the lines that they replaced.
Status restore_notes_of_parts(const Clerk& clerk, const wire::CustodyRecord& head,
                              std::uint32_t day, PrivateFolder& folder) {
    SANQUAN_TRY_ASSIGN(BookedLines lines, load_lines_from(clerk, head, day));
    SANQUAN_TRY(attach_amendments(clerk, lines));
    std::int64_t open = 0;  // the offsets and parts of one split add up to zero
    std::uint64_t first = 0;
    LineNote shared;
    for (const wire::BankLineRecord& line : lines) {
        const wire::BookLine& entry = line.entry();
        if (entry.amendment().kind() != wire::AMEND_REGROUPED) {
            continue;
        }
        if (open == 0) {
            first = entry.line();
            shared = {};
        }
        open += entry.change();
        if (const auto number = entry.meaning().reverses(); number != 0 && number < first) {
            SANQUAN_TRY_ASSIGN(const auto replaced, load_line(clerk, entry.currency(), number));
            const LineNote note = folder.note_or_blank(replaced.entry());
            // SECURITY: the money of two payers must not be sent back to one of them.
            shared = entry.line() == first || note.account == shared.account ? note : LineNote();
        } else if (!shared.account.empty() && folder.note_or_blank(entry).account.empty()) {
            shared.salt.clear();
            shared.cause = "part";
            folder.add_note(entry, shared);
        }
    }
    return {};
}

class StatementImport {
  public:
    StatementImport(const Clerk& clerk, const Statement& statement, const wire::CustodyRecord& head,
                    PrivateFolder& folder, const std::string& reason)
        : clerk_(clerk),
          statement_(statement),
          head_(head),
          folder_(folder),
          is_amending_(!reason.empty() && head.lines() > 0),
          numbers_(statement.lines.size()),
          writer_(head, folder, plan_, reason),
          rows_(statement.lines.size()),
          kinds_(statement.lines.size()) {}

    Result<Plan> make_plan() {
        SANQUAN_TRY(is_amending_ ? find_differences() : find_place());
        SANQUAN_TRY(pass_earlier_lines());
        const auto offset = std::ranges::find_if(history_.lines, [](const auto& line) {
            return line.entry().meaning().reverses() > line.entry().line();
        });
        if (offset != history_.lines.end()) {
            SANQUAN_TRY(restore_notes_of_parts(clerk_, head_, offset->entry().day(), folder_));
        }
        SANQUAN_TRY(strike_lines());
        if (!new_.empty()) {
            SANQUAN_TRY(learn_members());
            SANQUAN_TRY(learn_payouts_and_lines());
            book_new_lines();
        }
        boost::json::array notes(statement_.notes.begin(), statement_.notes.end());
        if (place_.before > 0) {
            notes.emplace_back(clerk_.session.say(
                "Lines left out because they precede the account's opening balance: {0}.",
                "有 {0} 笔流水早于存管账户的期初余额，未予入账。", place_.before));
        }
        for (std::size_t i = 0; i < rows_.size(); ++i) {
            rows_[i].as_object()["kind"] = kinds_[i];
        }
        const std::size_t booked = plan_.operations.size();
        sign_passed_days(plan_, notes, head_, clerk_.session);
        plan_.report = {{"currency", currency()},
                        {"already_booked", place_.known.size()},
                        {"booked", booked},
                        {"skipped", statement_.skipped.size()},
                        {"balance", std::to_string(writer_.balance())},
                        {"amendments", std::move(amendments_)},
                        {"counts", count_kinds(kinds_)},
                        {"notes", std::move(notes)},
                        {"lines", std::move(rows_)}};
        return std::move(plan_);
    }

  private:
    [[nodiscard]] const std::string& currency() const { return head_.terms().currency(); }

    [[nodiscard]] tl::unexpected<Error> with_way_on(Error error) const {
        if (head_.lines() > 0) {
            error.context += clerk_.session.say(
                ". If the booked lines are wrong, import the true statement of their whole days "
                "with --amend REASON",
                "。如已入账的流水有误，请按整日导出正确的对账单，并加上 --amend 理由 导入");
        }
        return tl::unexpected(std::move(error));
    }

    Status find_place() {
        wire::CustodyRecord head = head_;
        if (!statement_.lines.empty()) {
            const std::uint32_t first = day_from_text(statement_.lines.front().day);
            const bool looks_back = std::ranges::any_of(statement_.lines, [](const auto& line) {
                return seems_to_undo(line) && !line.reverses && payout_ids_in(line.remark).empty();
            });
            SANQUAN_TRY_ASSIGN(
                history_,
                load_account_history(clerk_, head_,
                                     first - std::min(first, looks_back ? kUndoingDays : 0)));
        }
        if (history_.is_whole && !history_.lines.empty()) {
            head.set_lines(history_.lines.size());
            head.mutable_terms()->set_opening(history_.opening);
        }
        const auto found = align(statement_, head, history_.lines, clerk_.session);
        if (!found) {
            return with_way_on(found.error());
        }
        place_.before = found->before;
        is_reordered_ = found->is_reordered;
        for (std::size_t i = 0; i < found->known; ++i) {
            place_.known[found->before + i] = found->first_booked + i;
        }
        return {};
    }

    Status find_differences() {
        SANQUAN_TRY_ASSIGN(
            history_, load_account_history(clerk_, head_, day_from_text(statement_.first_day)));
        SANQUAN_TRY_ASSIGN(
            place_, compare_whole_days(statement_, head_, history_, folder_, clerk_.session));
        return {};
    }

    Status strike_lines() {
        if (place_.opening != 0) {
            LineNote note;
            note.cause = "opening";
            wire::BookLine& entry = writer_.add(place_.opening, note);
            writer_.mark(entry, wire::AMEND_OPENING);
            amendments_.push_back(line_report(entry, note, clerk_.session));
        }
        for (const std::size_t index : place_.struck) {
            const wire::BankLineRecord& struck = history_.lines[index];
            SANQUAN_TRY_ASSIGN(auto meaning, load_offsetting_meaning(clerk_, struck));
            LineNote note = folder_.note_or_blank(history_.as_booked(index));
            note.cause = note.suggested = "";
            if (meaning.reverses() == 0 || struck.open() != struck.entry().change()) {
                note.cause = "struck";
                meaning = waits_because("struck").meaning;
            } else if (struck.entry().meaning().kind() == wire::LINE_DEPOSIT) {
                note.cause = "reversed_deposit";
            }
            reopened_.insert(meaning.payouts().begin(), meaning.payouts().end());
            history_.struck_sums.insert(struck.entry().change());
            wire::BookLine& entry = writer_.add(-struck.entry().change(), note);
            *entry.mutable_meaning() = meaning;
            writer_.mark(entry, wire::AMEND_STRUCK).set_strikes(struck.entry().line());
            amendments_.push_back(line_report(entry, note, clerk_.session));
        }
        return {};
    }

    [[nodiscard]] wire::BookLine entry_at(std::size_t index) const {
        wire::BookLine entry;
        entry.set_currency(currency());
        entry.set_line(numbers_[index]);
        entry.set_day(day_from_text(statement_.lines[index].day));
        entry.set_change(statement_.lines[index].amount);
        entry.set_balance(statement_.lines[index].balance);
        return entry;
    }

    void add_row(std::size_t index, const wire::BookLine& entry, const LineNote& note) {
        boost::json::object row = line_report(entry, note, clerk_.session);
        row["row"] = statement_.lines[index].row;
        std::string& kind = kinds_[index];
        kind = word_of_line_kind(entry.meaning().kind());
        if (entry.line() <= head_.lines()) {
            kind = "earlier";
        } else if (!note.cause.empty()) {
            kind = "waiting";  // the ledger makes the reversal of a deposit wait
        } else if (entry.meaning().reverses() > head_.lines()) {
            const std::size_t earlier =
                new_.at(entry.meaning().reverses() - numbers_[new_.front()]);
            kinds_[earlier] = "reversal";
            auto& undone = rows_[earlier].as_object();
            undone["cause"] = "reversed";
            undone["why"] = waiting_reason("reversed", clerk_.session);
        }
        rows_[index] = std::move(row);
    }

    // Restores a lost note. A note with another payer shows that equal figures have misled the alignment.
    Status compare_with_note(const StatementLine& line, const wire::BookLine& entry) {
        LineNote seen = note_about(line);
        const LineNote* kept = folder_.load_note(entry);
        if (kept == nullptr) {
            folder_.add_note(entry, seen);
            return {};
        }
        const bool names_differ =
            !kept->name.empty() && name_key(kept->name) != name_key(seen.name);
        if (seen.account.empty() || seen.account == kept->account) {
            return {};
        }
        if (kept->account.empty() && !names_differ) {
            seen.cause = kept->cause;
            seen.suggested = kept->suggested;
            folder_.add_note(entry, seen);
        } else if (!kept->account.empty() && names_differ && line.is_balance_stated) {
            return fail(Code::kLineMismatch,
                        clerk_.session.say("{0} has the day, amount and balance of booked line "
                                           "{1}, but another payer. Export the whole of {2}",
                                           "{0}的日期、金额和余额与已入账的第 {1} "
                                           "笔流水相同，但对方不同。请导出 {2} 全天的对账单",
                                           place_of(line, clerk_.session), entry.line(), line.day));
        }
        return {};
    }

    Status pass_earlier_lines() {
        Progress progress(clerk_.session, clerk_.session.say("lines compared", "已比对流水"));
        for (std::size_t i = 0; i < statement_.lines.size(); ++i) {
            if (i >= place_.before && !place_.known.contains(i)) {
                new_.push_back(i);
                continue;
            }
            if (i >= place_.before && !is_reordered_) {
                const wire::BookLine entry = history_.as_booked(place_.known.at(i));
                numbers_[i] = entry.line();
                if (const Status same = compare_with_note(statement_.lines[i], entry); !same) {
                    return with_way_on(same.error());
                }
            }
            add_row(i, entry_at(i), note_about(statement_.lines[i]));
            progress.update(std::to_string(i));
        }
        return {};
    }

    Status learn_members() {
        SANQUAN_TRY_ASSIGN(const auto customers, load_customers(clerk_, currency()));
        for (const auto& [id, customer] : customers) {
            matcher_.add_member(id, customer.names);
            if (const auto file = folder_.load_account(customer.account);
                file && file->member == id) {
                matcher_.add_account(id, file->account);
            } else if (!customer.account.empty()) {
                matcher_.add_missing_account(id);
            }
        }
        SANQUAN_TRY_ASSIGN(const auto credits, load_hand_credits(clerk_));
        for (const auto& [reference, credit] : credits) {
            if (credit.money().currency() == currency()) {
                matcher_.add_hand_credit(reference, credit);
            }
        }
        return {};
    }

    Status learn_payouts_and_lines() {
        std::set<std::string> wanted = reopened_;
        for (const std::size_t index : new_) {
            const StatementLine& line = statement_.lines[index];
            const auto named = payout_ids_in(line.remark);
            wanted.insert(named.begin(), named.end());
            if (seems_to_undo(line)) {
                undone_sums_.insert(-line.amount);
            }
        }
        for (std::size_t i = 0; i < history_.lines.size(); ++i) {
            const wire::BookLine entry = history_.as_booked(i);
            const bool fits = undone_sums_.contains(entry.change()) &&
                              history_.lines[i].open() == entry.change() &&
                              !std::ranges::binary_search(place_.struck, i);
            if (const LineNote* note = fits ? folder_.load_note(entry) : nullptr) {
                matcher_.add_line(entry, note->name);
                wanted.insert(entry.meaning().payouts().begin(), entry.meaning().payouts().end());
            }
        }
        SANQUAN_TRY_ASSIGN(Payouts payouts, load_open_payouts(clerk_, currency()));
        std::erase_if(wanted, [&](const std::string& id) { return payouts.contains(id); });
        for (const std::string& id : wanted) {
            SANQUAN_TRY_ASSIGN(auto payout, load_payout(clerk_, currency(), id));
            if (payout) {
                payouts[id] = std::move(*payout);
            }
        }
        for (const auto& [id, payout] : payouts) {
            SANQUAN_TRY_ASSIGN(const PayoutRow payee, load_payee(clerk_, folder_, id, payout));
            // A regulator can find that a payout was made before any line shows it.
            const bool lacks_line = payout.status() == wire::PAYOUT_CONFIRMED &&
                                    (payout.line() == 0 || reopened_.contains(id));
            matcher_.add_payout(id, {lacks_line ? wire::PAYOUT_FILED : payout.status(),
                                     payee.amount, payout.file(), payee.name, payee.account});
        }
        return {};
    }

    void book_new_lines() {
        Progress progress(clerk_.session, clerk_.session.say("lines matched", "已匹配流水"));
        const std::set<std::size_t> voided = void_lines(statement_.lines);
        for (const std::size_t i : new_) {
            const StatementLine& line = statement_.lines[i];
            const std::uint32_t day = day_from_text(line.day);
            const bool is_missed =
                day < head_.day() || place_.known.upper_bound(i) != place_.known.end();
            Verdict verdict =
                voided.contains(i)
                    ? waits_because("reversed")
                    : matcher_.judge(line, line.reverses ? numbers_.at(*line.reverses) : 0);
            // SECURITY: a transfer that was booked under a wrong day or payer must not be credited again.
            if (verdict.meaning.kind() == wire::LINE_DEPOSIT &&
                (history_.struck_sums.contains(line.amount) ||
                 (is_missed && (place_.opening != 0 || history_.has_amended_opening)))) {
                verdict = waits_because("amended", verdict.meaning.member());
            }
            LineNote note = note_about(line);
            note.cause = verdict.cause;
            note.suggested = verdict.suggested;
            wire::BookLine& entry = writer_.add(line.amount, note, day);
            numbers_[i] = entry.line();
            *entry.mutable_meaning() = verdict.meaning;
            if (is_missed) {
                const auto lines = std::span(statement_.lines).first(i).subspan(place_.before);
                wire::LineAmendment& amendment = writer_.mark(entry, wire::AMEND_MISSED);
                amendment.set_day(day);
                amendment.set_place(static_cast<std::uint32_t>(
                    lines.end() -
                    std::ranges::lower_bound(lines, line.day, {}, &StatementLine::day)));
                amendments_.push_back(line_report(entry, note, clerk_.session));
            }
            if (undone_sums_.contains(line.amount)) {
                matcher_.add_line(entry, line.name);
            }
            add_row(i, entry, note);
            progress.update(std::to_string(i));
        }
    }

    const Clerk& clerk_;
    const Statement& statement_;
    const wire::CustodyRecord& head_;
    PrivateFolder& folder_;
    bool is_amending_;
    std::vector<std::uint64_t> numbers_;  // of the statement's lines in the chain; 0: not known
    AccountHistory history_;
    StatementDifference place_;
    bool is_reordered_ = false;
    std::vector<std::size_t> new_;    // the statement's lines that the ledger lacks
    std::set<std::string> reopened_;  // payouts whose confirmation is struck
    Matcher matcher_;
    std::set<std::int64_t> undone_sums_;
    Plan plan_;
    LineWriter writer_;
    boost::json::array amendments_;
    boost::json::array rows_;
    std::vector<std::string> kinds_;  // of the rows; a later line may change one
};

}  // namespace

Result<Plan> plan_import(const Clerk& clerk, const Statement& statement,
                         const ImportChoice& choice) {
    if (!statement.opening && !statement.lines.empty()) {
        return fail(Code::kBadRequest,
                    clerk.session.say(
                        "the statement has no balances, so a repeated line could not be noticed; "
                        "give the balance before its first line with --opening",
                        "对账单没有余额，无法识别重复流水；请用 --opening 指定首笔流水之前的余额"));
    }
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    SANQUAN_TRY_ASSIGN(auto folder,
                       PrivateFolder::open(clerk.folder, clerk.suite, !choice.dry_run));
    SANQUAN_TRY_ASSIGN(Plan plan,
                       StatementImport(clerk, statement, head, folder, choice.amend).make_plan());
    const std::uint64_t lines =
        head.lines() + static_cast<std::uint64_t>(
                           std::ranges::count_if(plan.operations, &wire::Operation::has_book_line));
    if (choice.dry_run) {
        return plan;
    }
    SANQUAN_TRY(folder.save_notes());
    if (day_from_text(statement.last_day) >= head.day()) {
        SANQUAN_TRY(
            folder.save_memo(import_memo(head), {{"day", statement.last_day}, {"lines", lines}}));
    }
    return plan;
}

}  // namespace sanquan::bank
