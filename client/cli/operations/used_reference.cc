#include "client/cli/operations/used_reference.h"

#include "client/support/answer.h"
#include "client/support/patience.h"
#include "client/support/quota_trial.h"

namespace sanquan::cli {

Result<std::string> load_reference_use(client::LedgerClient& ledger, const std::string& sender,
                                       const wire::Operation& operation) {
    Trial trial;
    trial.add(operation);
    SANQUAN_TRY_ASSIGN(const auto answer, ask_patiently([&] {
                           return ledger.post(kDryRunTarget, trial.request(sender));
                       }));
    for (const auto& result : member_objects(answer, "receipt.results")) {
        for (const auto& fact : member_objects(result, "facts")) {
            if (member_text(result, "code") == text(Code::kReferenceUsed) &&
                member_text(fact, "name") == "used_by") {
                return member_text(fact, "value");
            }
        }
    }
    return std::string();
}

}  // namespace sanquan::cli
