#include "node/reports/statement_rows.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>

#include "ledger/model/policy_keys.h"

namespace sanquan::reports {

Cell Statement::status_cell() const {
    static constexpr const char* kChinese[] = {"有效",   "待答复",     "已逾期",   "已答复",
                                               "已过期", "内容已变更", "已被替代", "已终止"};
    static_assert(std::size(kChinese) ==
                  static_cast<std::size_t>(contracts::StatementStatus::kEnded) + 1);
    return {std::string(name_of(status)), kChinese[static_cast<std::size_t>(status)]};
}

std::string Statement::subject_id() const {
    const std::string& key = record.terms().subject();
    return key.substr(key.find('/') + 1);
}

void FirstRows::add(const Statement& statement, std::vector<Cell> row) {
    const std::uint64_t due_ms = is_live(statement.status) ? statement.record.terms().due_ms() : 0;
    rows_.emplace(due_ms != 0 ? due_ms : UINT64_MAX - statement.record.made_ms(), std::move(row));
    if (++added_ > rows_max_) {
        rows_.erase(std::prev(rows_.end()));
    }
}

void FirstRows::append(Table table, Tables& tables) const {
    for (const auto& entry : rows_) {
        table.rows.push_back(entry.second);
    }
    const Cell kind(table.name, table.zh);
    tables.push_back(std::move(table));
    if (added_ > rows_max_) {
        auto counts = std::ranges::find(tables, "counts", &Table::name);
        if (counts == tables.end()) {
            counts = tables.insert(counts, Table{"counts",
                                                 "分类统计",
                                                 {{"kind", "类别"},
                                                  {"items", "事项数", kNumber},
                                                  {"shown", "已列出", kNumber}}});
        }
        counts->rows.push_back({kind, added_, rows_max_});
    }
}

bool may_read(const Source& source, const Bytes& key) {
    return source.reader.sees_everything || source.reader.may_read(key);
}

Status each_statement(const Source& source, std::initializer_list<std::string_view> forms,
                      const std::function<void(const Statement&)>& visit) {
    return source.each<wire::StatementRecord>(
        "statement/", [&](const std::string& id, const wire::StatementRecord& record) {
            if (std::ranges::count(forms, record.terms().form()) > 0 &&
                may_read(source, keys::statement(id))) {
                visit({record,
                       contracts::statement_status(source.state, source.context.time, record)});
            }
        });
}

std::string answer_values(const Source& source, const Statement& question, std::string_view field) {
    const std::string& id = question.record.answer();
    const auto answer = id.empty() ? std::nullopt : contracts::find_statement(source.state, id);
    std::string values;
    if (answer && may_read(source, keys::statement(id))) {
        for (const wire::Fact& value : answer->terms().values()) {
            if (value.name() == field) {
                values.append(values.empty() ? "" : " ").append(value.value());
            }
        }
    }
    return values;
}

}  // namespace sanquan::reports
