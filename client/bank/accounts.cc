// Takes members' account files into the bank's folder.
#include <algorithm>

#include "client/bank/clerk.h"
#include "client/bank/ledger_reads.h"
#include "client/bank/values.h"

namespace sanquan::bank {

std::filesystem::path default_folder(const Session& session, const std::string& organisation) {
    return session.profile_dir / "bank" / organisation;
}

Result<boost::json::object> take_account_file(const Clerk& clerk, std::string_view content) {
    SANQUAN_TRY_ASSIGN(const AccountFile file, parse_account_file(content, clerk.session));
    Clerk chosen = clerk;
    chosen.currency = file.currency.empty() ? clerk.currency : file.currency;
    SANQUAN_TRY_ASSIGN(const auto head, load_custody(chosen));
    SANQUAN_TRY_ASSIGN(auto customers, load_customers(clerk, head.terms().currency(), file.member));
    const Customer& customer = customers[file.member];
    const Bytes digest = account_digest(file, clerk.suite);
    const char* state = digest == customer.account ? "in_force" : "waiting";
    if (digest != customer.account && digest != customer.next_account) {
        SANQUAN_TRY_ASSIGN(const auto payouts, load_open_payouts(clerk, head.terms().currency()));
        if (std::ranges::none_of(payouts, [&](const auto& one) {
                return one.second.account() == digest && one.second.member() == file.member;
            })) {
            return fail(
                Code::kAccountUnregistered,
                clerk.session.say(
                    "{0} has not signed this account, so the file is outdated or was changed. Ask "
                    "the member for the file from `sanquan bank account -o FILE`",
                    "{0} 未签署该账户，文件已过时或被改动。请该机构用 `sanquan bank account -o "
                    "文件` 重新提供",
                    file.member));
        }
        state = "replaced";
    }
    // SECURITY: a first account counts at once, so this is what stops a thief with a key from naming its own.
    if (!is_named(customer.names, file.holder)) {
        return fail(
            Code::kAccountUnregistered,
            clerk.session.say("the holder {0} is not the registered name of {1}, and payouts go "
                              "only to a member's own account",
                              "户名 {0} 与 {1} 的登记名称不符；出金只能转入成员机构的同名账户",
                              file.holder, file.member));
    }
    SANQUAN_TRY_ASSIGN(const auto folder, PrivateFolder::open(clerk.folder, clerk.suite));
    SANQUAN_TRY(folder.save_account(file));
    return boost::json::object{{"member", file.member},
                               {"holder", file.holder},
                               {"account", file.account},
                               {"state", state}};
}

}  // namespace sanquan::bank
