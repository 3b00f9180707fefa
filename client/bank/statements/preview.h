// Shows how a statement was read, for `sanquan bank import --dry-run` and the console. Any thread.
#pragma once

#include <boost/json/fwd.hpp>
#include <string>
#include <vector>

#include "client/bank/statements/statement.h"

namespace sanquan::bank {

// SECURITY: the texts are strangers'. Pass them through `visible` on the way to a terminal.
struct StatementPreview {
    std::vector<std::string> summary;  // sentences: columns, period, balances and notes
    std::vector<std::string> headings;
    std::vector<std::vector<std::string>>
        rows;  // one for each line, then one for each skipped line
};

StatementPreview preview_statement(const Statement& statement, unsigned exponent,
                                   const Language& language);

// The members of Statement by their names. Amounts are texts of minor units, and marks and causes are words such as "return".
boost::json::object statement_json(const Statement& statement);

}  // namespace sanquan::bank
