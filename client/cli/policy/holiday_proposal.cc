// `sanquan govern holidays`: one proposal for a year's holidays, and for the weekend days that are worked.
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/cli/operations/proposal_flags.h"
#include "client/cli/policy/commands.h"
#include "client/support/visible.h"
#include "ledger/model/day_span.h"

namespace sanquan::cli {
namespace {

struct HolidayFlags : ProposalOptions {
    std::vector<std::string> holidays;
    std::vector<std::string> workdays;
};

// The ledger's refusal would not say which of the entries is wrong.
Status check_day_spans(const Context& context, const std::vector<std::string>& spans) {
    for (const std::string& span : spans) {
        if (!parse_day_span(span)) {
            return fail(
                Code::kBadRequest,
                context.say(
                    "'{0}': write 2028-01-01, or up to 31 days as 2028-10-01..2028-10-07",
                    "'{0}'：请写作 2028-01-01，或不超过 31 天的区间，如 2028-10-01..2028-10-07",
                    visible(span)));
        }
    }
    return {};
}

Status propose_holidays(Context& context, const HolidayFlags& flags) {
    SANQUAN_TRY(check_day_spans(context, flags.holidays));
    SANQUAN_TRY(check_day_spans(context, flags.workdays));
    if (flags.height != 0) {
        return fail(
            Code::kBadRequest,
            context.say("leave out --at-height: the deciding vote changes the calendar at once",
                        "请去掉 --at-height：表决通过后日历立即生效"));
    }
    wire::Operation operation;
    wire::SetHolidays& change = *operation.mutable_submit_proposal()->mutable_set_holidays();
    change.mutable_holidays()->Add(flags.holidays.begin(), flags.holidays.end());
    change.mutable_workdays()->Add(flags.workdays.begin(), flags.workdays.end());
    return propose_action(context, flags,
                          context.say("Adopt the public holidays", "采用节假日安排"),
                          std::move(operation));
}

}  // namespace

void add_holiday_proposal(Subcommand& govern, Context& context) {
    const auto flags = std::make_shared<HolidayFlags>();
    auto* command =
        govern.add_command("holidays", "Propose a year's public holidays at once (rules version 5)",
                           "一次提议全年的节假日安排（第 5 版规则）",
                           "sanquan govern holidays 2039-01-01 2039-10-01..2039-10-07 --workday "
                           "2039-10-08 --as leading-group-1");
    command->add_options({
        {"days", &flags->holidays, "Days or spans of days, all after the day of the deciding vote",
         "放假的日期或区间，须晚于表决通过之日", mandatory()},
        {"--workday", &flags->workdays, "A weekend day that is worked", "调休上班的周末日期",
         one_value_each()},
    });
    add_proposal_flags(command, context, *flags);
    on_call(command, context, [&context, flags] { return propose_holidays(context, *flags); });
}

}  // namespace sanquan::cli
