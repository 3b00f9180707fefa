// The report `plan`.
#include <map>
#include <string>

#include "node/reports/reports.h"
#include "node/reports/statement_rows.h"

namespace sanquan::reports {
namespace {

struct TaskCount {
    std::uint64_t tasks = 0;
    std::uint64_t done = 0;
    std::uint64_t overdue = 0;
};

}  // namespace

Result<Tables> plan(const Source& source, const Options& options) {
    const auto is_wanted = [&](const Statement& one) {
        return options.sector.empty() || one.record.sector() == options.sector;
    };
    std::map<std::string, TaskCount> counts;  // by plan
    FirstRows tasks(options);
    SANQUAN_TRY(each_statement(source, {"task"}, [&](const Statement& task) {
        if (task.is_withdrawn() || !is_wanted(task)) {
            return;
        }
        const wire::MakeStatement& terms = task.record.terms();
        TaskCount& count = counts[terms.answers()];
        ++count.tasks;
        count.done += task.status == contracts::StatementStatus::kAnswered ? 1U : 0U;
        count.overdue += task.status == contracts::StatementStatus::kOverdue ? 1U : 0U;
        for (const std::string& owner : terms.addressees()) {
            tasks.add(task,
                      {task.value("summary"), owner, TimeMs{terms.due_ms()}, task.status_cell(),
                       TimeMs{task.record.answered_ms()}, answer_values(source, task, "cites"),
                       task.record.id(), terms.answers()});
        }
    }));
    FirstRows plans(options);
    SANQUAN_TRY(each_statement(source, {"yearly-plan"}, [&](const Statement& one) {
        const TaskCount& count = counts[one.record.id()];
        if (is_wanted(one) && (count.tasks > 0 || !one.is_withdrawn())) {
            plans.add(one,
                      {one.value("year"), one.record.sector(), one.value("summary"), count.tasks,
                       count.done, count.overdue, one.status_cell(), one.record.id()});
        }
    }));
    Tables tables;
    plans.append({"plans",
                  "年度计划",
                  {{"year", "年度"},
                   {"sector", "行业"},
                   {"summary", "摘要"},
                   {"tasks", "任务数", kNumber},
                   {"done", "已完成", kNumber},
                   {"overdue", "已逾期", kNumber},
                   {"status", "状态"},
                   {"statement", "声明编号"}}},
                 tables);
    tasks.append({"tasks",
                  "任务分工",
                  {{"summary", "任务"},
                   {"party", "责任单位", kParty},
                   {"deadline", "期限", kTime},
                   {"status", "状态"},
                   {"completed", "完成时间", kTime},
                   {"cites", "完成依据", kList},
                   {"statement", "声明编号"},
                   {"plan", "所属计划"}}},
                 tables);
    return tables;
}

}  // namespace sanquan::reports
