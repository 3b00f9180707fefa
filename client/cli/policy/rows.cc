#include "client/cli/policy/rows.h"

#include <algorithm>
#include <utility>

#include "client/api/requests.h"
#include "client/support/pages.h"
#include "client/support/visible.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {

Result<ListedRows> load_rows(client::LedgerClient& ledger, const std::string& table,
                             const std::string& key) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::ListRuleRows(table).key(key).get(patient(ledger)));
    ListedRows rows;
    for (const auto& item : answer.rows()) {
        ListedRow& listed = rows.emplace_back();
        SANQUAN_TRY(from_json(item.row().json(), listed.row));
        listed.item = item;
    }
    if (rows.empty()) {
        return fail(Code::kBadAnswer, "the answer has no rows");
    }
    return rows;
}

std::vector<std::string> answer_forms(const ListedRows& forms, const std::string& form,
                                      bool closing) {
    std::vector<std::string> names;
    for (const ListedRow& one : forms) {
        if (one.item.status() == api::RuleRowEntryStatus::kInForce &&
            std::ranges::count(one.row.form().answers(), form) > 0 &&
            (!closing || one.row.form().effect() == wire::ANSWER_CLOSES)) {
            names.push_back(one.row.key());
        }
    }
    return names;
}

std::string local_text(const Context& context, const wire::Text& text) {
    return visible((context.chinese && !text.zh().empty()) || text.en().empty() ? text.zh()
                                                                                : text.en());
}

}  // namespace sanquan::cli
