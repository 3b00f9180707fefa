#include "client/bank/day_signing.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <utility>

#include "client/bank/private_folder.h"
#include "client/bank/values.h"
#include "client/support/time_source.h"

namespace sanquan::bank {
namespace {

constexpr std::uint32_t kQuietDaysMax = 366;

// The balance has not moved since the last line, so the quiet days before `last` are signed with it.
void sign_through(Plan& plan, const wire::CustodyRecord& head, std::uint32_t last) {
    const std::uint32_t next = std::max(head.day(), head.closed_day() + 1);
    const std::uint32_t first = next + kQuietDaysMax < last ? last : std::min(next, last);
    for (std::uint32_t day = first; day <= last; ++day) {
        wire::CloseBankDay& close = *plan.operations.emplace_back().mutable_close_bank_day();
        close.set_currency(head.terms().currency());
        close.set_day(day);
        close.set_lines(head.lines());
        close.set_balance(head.balance());
    }
}

}  // namespace

std::string import_memo(const wire::CustodyRecord& head) {
    return "import-" + head.terms().currency();
}

void sign_passed_days(Plan& plan, boost::json::array& notes, wire::CustodyRecord head,
                      const Language& language) {
    const std::uint32_t signed_before = head.closed_day();
    if (signed_before == 0) {
        return;
    }
    const std::uint32_t today = day_at(machine_time().wall());
    for (wire::Operation& operation : std::exchange(plan.operations, {})) {
        const wire::BookLine& line = operation.book_line();
        const std::uint32_t passed = std::max(head.day(), std::min(line.day(), today) - 1);
        if (line.day() > head.day() && passed > head.closed_day()) {
            sign_through(plan, head, passed);
            head.set_closed_day(passed);
        }
        head.set_lines(line.line());
        head.set_day(line.day());
        head.set_balance(line.balance());
        plan.operations.push_back(std::move(operation));
    }
    if (head.closed_day() != signed_before) {
        notes.emplace_back(
            language.say("This import also signs the unsigned days up to {0}, because they cannot "
                         "be signed afterwards.",
                         "本次导入同时签署截至 {0} 尚未签署的各日对账结果，因为此后无法补签。",
                         text_of_day(head.closed_day())));
    }
}

Result<Plan> plan_reconciliation(const Clerk& clerk, const std::string& day) {
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(clerk));
    std::uint32_t last = day_from_text(day);
    if (day.empty()) {
        SANQUAN_TRY_ASSIGN(const auto folder,
                           PrivateFolder::open(clerk.folder, clerk.suite, /*is_written=*/false));
        const auto memo = folder.load_memo(import_memo(head));
        if (memo.lines() > head.lines()) {
            return fail(Code::kLineOutOfTurn,
                        clerk.session.say(
                            "the import of the statement up to {0} was not finished; run `sanquan "
                            "bank import` on it again, or sign what is booked with --day",
                            "截至 {0} 的对账单尚未导入完毕，请对其重新执行 `sanquan bank "
                            "import`，或用 --day 签署已入账的部分",
                            memo.day()));
        }
        const std::uint32_t today = day_at(machine_time().wall());
        last =
            std::max({head.day(), head.closed_day(), std::min(today, day_from_text(memo.day()))});
        last = last == 0 ? today : last;
    }
    Plan plan{{},
              {{"currency", head.terms().currency()},
               {"day", text_of_day(last)},
               {"lines", head.lines()},
               {"balance", std::to_string(head.balance())}}};
    sign_through(plan, head, last);
    plan.report["first_day"] = text_of_day(plan.operations.front().close_bank_day().day());
    return plan;
}

}  // namespace sanquan::bank
