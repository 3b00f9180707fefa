// Says in one line how a statement was read, so that a test can compare it as a whole.
#pragma once

#include <fmt/core.h>

#include <catch2/catch.hpp>
#include <string>

#include "client/bank/statements/statement.h"

namespace sanquan::bank {

inline Statement statement_in(const std::string& file, const StatementOptions& options = {}) {
    auto statement = read_statement(file, options, {});
    INFO(file << (statement ? "" : statement.error().context));
    REQUIRE(statement);
    return *statement;
}

// "10000 +500 -20 = 10480" in minor units, or the refusal.
inline std::string moves_in(const std::string& file, const StatementOptions& options = {}) {
    const auto statement = read_statement(file, options, {});
    if (!statement) {
        return statement.error().context;
    }
    std::string text = statement->opening ? std::to_string(*statement->opening) : "?";
    for (const StatementLine& line : statement->lines) {
        text += fmt::format(" {:+}", line.amount);
    }
    return statement->closing ? fmt::format("{} = {}", text, *statement->closing) : text;
}

}  // namespace sanquan::bank
