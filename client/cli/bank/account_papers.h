// How account files travel through a portal: the member sends one and hears of its fate, and the bank collects them.
#pragma once

#include <string>

#include "client/cli/bank/counter.h"
#include "client/portal/local/paper_client.h"

namespace sanquan::cli {

// --papers, for every command that sends or reads papers.
OptionRow papers_option(std::string& portal);

// Takes in the account files that the bank's folder lacks, and tells each sender the result. Returns those that it kept.
Result<std::vector<api::ClerkAccount>> collect_account_papers(const bank::Clerk& clerk,
                                                              const portal::PaperClient& papers);

// Whether the bank has the file of the member's account in force. `account_file` is "taken", "waiting", "refused" or "unknown".
// It is empty for an organisation without an account.
Remark account_file_remark(Context& context, const bank::Clerk& member, const BankFlags& flags);

}  // namespace sanquan::cli
