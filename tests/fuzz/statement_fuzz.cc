// Goal: whatever a bank exports becomes lines that add up, or a refusal that can be shown.
// Method: any bytes are read as a statement, and the result must keep the promises of statement.h.
#include <string>

#include "client/bank/statements/statement.h"
#include "ledger/base/text.h"
#include "tests/fuzz/fuzz.h"

namespace {

void require_chained(const sanquan::bank::Statement& statement) {
    std::int64_t balance = statement.opening.value_or(0);
    std::string day = statement.first_day;
    for (std::size_t i = 0; i < statement.lines.size(); ++i) {
        const auto& line = statement.lines[i];
        balance += line.amount;
        REQUIRE_THAT(line.amount != 0 && line.balance == balance);
        REQUIRE_THAT(line.day.size() == 10 && line.day >= day && line.day <= statement.last_day);
        day = line.day;
        REQUIRE_THAT(line.second_of_day.value_or(0) >= 0 &&
                     line.second_of_day.value_or(0) <= 86'400);
        REQUIRE_THAT(!line.reverses || (*line.reverses < i &&
                                        statement.lines[*line.reverses].amount == -line.amount));
        for (const std::string& text :
             {line.name, line.account, line.partial_account, line.bank, line.serial, line.remark}) {
            REQUIRE_THAT(sanquan::check_utf8(text).has_value());
        }
    }
    REQUIRE_THAT(statement.opening ? statement.closing == balance : !statement.closing);
}

}  // namespace

int fuzz_statement(const std::uint8_t* data, std::size_t size) {
    using namespace sanquan;
    bank::StatementOptions options;
    if (size % 2 == 1) {  // as with a ledger
        options.account = "88001234";
        options.currency = "CNY";
        options.load_opening = [](const std::string& /*day*/) -> Result<std::int64_t> {
            return 1'000;
        };
    }
    const auto statement = bank::read_statement(fuzz::input(data, size), options, {});
    if (!statement) {
        const Error& error = statement.error();
        REQUIRE_THAT(error.code == Code::kBalanceJumps || error.code == Code::kBadRequest ||
                     error.code == Code::kBadEncoding || error.code == Code::kTooLong);
        REQUIRE_THAT(!error.context.empty() && check_utf8(error.context).has_value());
        return 0;
    }
    require_chained(*statement);
    for (const std::string& note : statement->notes) {
        REQUIRE_THAT(check_utf8(note).has_value());
    }
    return 0;
}
