#include "client/cli/operations/used_reference.h"

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/support/patience.h"
#include "client/support/quota_dry_run.h"

namespace sanquan::cli {

Result<std::string> load_reference_use(client::LedgerClient& ledger, const std::string& sender,
                                       const wire::Operation& operation) {
    DryRun dry_run;
    dry_run.add(operation);
    SANQUAN_TRY_ASSIGN(const auto answer, api::DryRun::read(ask_patiently([&] {
                           return ledger.post(api::DryRunTransaction::kPath,
                                              dry_run.request(sender));
                       })));
    for (const auto& result : answer.receipt().results()) {
        for (const auto& fact : result.facts()) {
            if (result.code() == text(Code::kReferenceUsed) && fact.name() == "used_by") {
                return fact.value();
            }
        }
    }
    return std::string();
}

}  // namespace sanquan::cli
