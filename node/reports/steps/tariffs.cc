#include "node/reports/steps/tariffs.h"

#include "contracts/policy/forms.h"
#include "contracts/policy/statements.h"

namespace sanquan::steps {

std::map<std::string, Tariff> tariffs_in_force(const Question& question) {
    std::map<std::string, Tariff> tariffs;
    for (const wire::StatementMark& mark : contracts::live_statements(
             question.state, question.block.time, {"exchange-tariff", "network"})) {
        const auto statement = contracts::find_statement(question.state, mark.id());
        const auto fee = [&](const char* field) {
            return contracts::field_number(contracts::statement_value(statement->terms(), field))
                .value_or(0);
        };
        tariffs[mark.signer()] = {fee("files"), fee("calls")};
    }
    return tariffs;
}

}  // namespace sanquan::steps
