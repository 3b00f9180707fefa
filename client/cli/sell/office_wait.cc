#include "client/cli/sell/office_wait.h"

#include <algorithm>

#include "client/cli/processes/practice.h"
#include "client/cli/queries/steps_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

bool is_office_step(const api::SaleStep& step) {
    return step.command().starts_with("sanquan approve");
}

bool has_office_step(const trade::Sale& sale) {
    return !sale.is_stuck() && std::ranges::any_of(open_steps(sale.way.answer), is_office_step);
}

// The delivery does not hold the listing up, and the last report names it.
bool needs_a_person(const trade::Sale& sale) {
    return sale.is_stuck() || !sale.draft.empty() ||
           std::ranges::any_of(open_steps(sale.way.answer), [](const api::SaleStep& step) {
               return step.state() != api::SaleStepState::kLater && !is_office_step(step) &&
                      step.step() != "serve";
           });
}

}  // namespace

bool rests_with_practice_offices(const Context& context, const std::vector<trade::Sale>& sales) {
    return practice_service(context.profile_dir, "offices").pid() &&
           std::ranges::none_of(sales, needs_a_person);
}

std::string wait_advice(const Context& context, const std::vector<trade::Sale>& sales) {
    if (std::ranges::none_of(sales, has_office_step)) {
        return {};
    }
    return rests_with_practice_offices(context, sales)
               ? context.say(
                     "The practice offices approve by themselves. Add --wait to go on until it is "
                     "on sale.\n",
                     "练习网络的各部门会自动批准。加上 --wait 即可持续办理，直至挂牌生效。\n")
               : context.say(
                     "Add --wait, and this command waits for the offices and goes on by itself.\n",
                     "加上 --wait，本命令即会等候各部门审批，并自动继续办理。\n");
}

std::string OfficeProgress::news(const Context& context, const trade::Sale& sale) {
    std::string lines;
    for (const auto& step : sale.way.answer.steps()) {
        const std::string title = context.chinese ? step.title().zh() : step.title().en();
        if (step.state() != api::SaleStepState::kDone && is_office_step(step)) {
            open_.insert(step.step());
        } else if (sale.way.is_done(step.step()) && open_.erase(step.step()) == 1) {
            lines += context.say("  passed: {0}\n", "  已通过：{0}\n", visible(title));
        }
    }
    return lines;
}

}  // namespace sanquan::cli
