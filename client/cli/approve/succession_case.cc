// `sanquan approve` also does the task that an office gets when its platform has a successor.
#include <algorithm>
#include <string>

#include "client/api/requests.h"
#include "client/cli/approve/answers.h"
#include "client/cli/approve/case_session.h"
#include "client/cli/provide/commands.h"

namespace sanquan::cli {
namespace {

// An older node knows no such way, and so has no such task.
bool has_successor(client::LedgerClient& ledger, const std::string& platform) {
    for (std::string cursor;;) {
        const auto page = api::ListProvisions()
                              .way("entrusted")
                              .limit(100)
                              .cursor(cursor)
                              .get(ledger)
                              .value_or(api::ProvisionPage());
        const bool is_found =
            std::ranges::any_of(page.provisions(), [&](const api::Provision& one) {
                return one.has_renewal() &&
                       one.entrusting().status() == api::EntrustingStatus::kLapsed &&
                       (platform.empty() || one.entrusting().successor() == platform);
            });
        if (is_found || page.next_cursor().empty()) {
            return is_found;
        }
        cursor = page.next_cursor();
    }
}

}  // namespace

Result<bool> offer_entrusting_again(Context& context, client::LedgerClient& ledger,
                                    const ApproveFlags& flags) {
    // A program that asks for its cases must get their list.
    if ((context.json && !flags.all) || !has_successor(ledger, flags.from)) {
        return false;
    }
    ProvideFlags renewal;
    renewal.as = flags.as;
    renewal.successor = flags.from;
    renewal.entrusts = renewal.again = true;
    // Unlike `provide`, this command takes silence for no.
    renewal.ask = [&] {
        return flags.yes || ask_officer_yes(context, context.say("Entrust this data again?",
                                                                 "是否重新授权运营以上数据？"))
                                .value_or(std::nullopt)
                                .value_or(false);
    };
    SANQUAN_TRY(run_provide(context, renewal));
    return true;
}

}  // namespace sanquan::cli
