// Fetches rule rows from a node.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "ledger/codec/operations_policy.pb.h"

namespace sanquan::cli {

struct ListedRow {
    wire::RuleRow row;
    api::RuleRowEntry item;
};
using ListedRows = std::vector<ListedRow>;

// A table's rows. With a key, at least one version of that row, the present one first; kNotFound.
Result<ListedRows> load_rows(client::LedgerClient& ledger, const std::string& table,
                             const std::string& key = {});

// The names of the forms in force that answer `form`; with `closing`, only those that give the answer due.
std::vector<std::string> answer_forms(const ListedRows& forms, const std::string& form,
                                      bool closing);

// The text in the reader's language if it has one, safe for a terminal.
std::string local_text(const Context& context, const wire::Text& text);

// "a, b, c"
template <typename Words>
std::string comma_list(const Words& words) {
    std::string text;
    for (const std::string& word : words) {
        text.append(text.empty() ? "" : ", ").append(word);
    }
    return text;
}

}  // namespace sanquan::cli
