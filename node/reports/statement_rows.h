// Statements as the reports read them. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/policy/statements.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"

namespace sanquan::reports {

struct Statement {
    const wire::StatementRecord& record;
    contracts::StatementStatus status;

    [[nodiscard]] bool is(std::string_view form) const { return record.terms().form() == form; }
    [[nodiscard]] bool holds() const { return is_live(status) && !record.terms().negative(); }
    // Ended early or replaced, as opposed to expired or answered.
    [[nodiscard]] bool is_withdrawn() const { return record.ended_ms() != 0; }
    [[nodiscard]] std::string_view value(std::string_view field) const {
        return contracts::statement_value(record.terms(), field);
    }
    [[nodiscard]] Cell status_cell() const;
    // The subject's key without its kind.
    [[nodiscard]] std::string subject_id() const;
};

// BOUND: keeps `top` rows. Open questions come first, by deadline, and then the newest statements.
class FirstRows {
  public:
    explicit FirstRows(const Options& options) : rows_max_(options.top.value_or(1'000)) {}
    void add(const Statement& statement, std::vector<Cell> row);
    // Appends the filled table. If rows were left out, the table `counts` says so.
    void append(Table table, Tables& tables) const;

  private:
    std::uint64_t rows_max_;
    std::uint64_t added_ = 0;
    std::multimap<std::uint64_t, std::vector<Cell>> rows_;
};

bool may_read(const Source& source, const Bytes& key);

// Visits the statements on these forms that the reader may see, by id.
Status each_statement(const Source& source, std::initializer_list<std::string_view> forms,
                      const std::function<void(const Statement&)>& visit);

// The values of a field in the answer to `question`, separated by spaces; empty if the reader may not see the answer.
std::string answer_values(const Source& source, const Statement& question, std::string_view field);

}  // namespace sanquan::reports
