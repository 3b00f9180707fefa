// The reader's statements and the roles that it granted, as far as `waiting` asks it to extend them.
#pragma once

#include <string>
#include <vector>

#include "client/cli/policy/form_text.h"
#include "client/lib/ledger_client.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

struct TermExtension {
    std::string subject;    // a statement's id, or a role's key
    wire::Operation terms;  // without their end and evidence
    wire::RuleRow form;     // of a statement
    TimeMs ends;
    TimeMs latest;  // the end of the form's longest term; 0: any

    [[nodiscard]] wire::Operation operation_until(TimeMs until) const;
};

Result<std::vector<TermExtension>> load_term_extensions(const Context& context,
                                                        client::LedgerClient& ledger);

std::string extension_title(const Context& context, const TermExtension& extension);
std::string extension_lines(const Context& context, const TermExtension& extension, TimeMs until);

}  // namespace sanquan::cli
