#include "client/cli/bank/own_custody.h"

#include <algorithm>

#include "client/api/requests.h"
#include "client/books/report_tables.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

Result<std::string> OwnCustody::only_currency(const Language& language) const {
    std::string first = accounts.front().currency();
    if (std::ranges::any_of(accounts, [&](const auto& row) { return row.currency() != first; })) {
        return fail(Code::kBadRequest, language.say("choose a currency, as with --currency {0}",
                                                    "请指定币种，如 --currency {0}", first));
    }
    return first;
}

Result<OwnCustody> load_own_custody(const bank::Clerk& member) {
    const std::string target =
        api::GetCustodyReport().top(0).party(member.bank).currency(member.currency).target();
    SANQUAN_TRY_ASSIGN(const auto answer, api::Tables::read(member.ask(target)));
    SANQUAN_TRY_ASSIGN(const auto accounts, books::read_table<api::PayInRow>(answer, "accounts"));
    SANQUAN_TRY_ASSIGN(const auto members, books::read_table<api::CustomerRow>(answer, "members"));
    OwnCustody own{accounts, {}, answer.names().of(member.bank)};
    if (own.accounts.empty()) {
        return fail(
            Code::kCustodyUnknown,
            member.session.say("no bank has published such a custody account; ask the settlement "
                               "bank, which books by hand until then",
                               "尚无银行登记该存管账户；请联系结算银行，登记之前由其手工记账"));
    }
    for (const auto& row : members) {
        if (row.currency() == own.accounts.front().currency()) {
            own.registered = row;
        }
    }
    return own;
}

}  // namespace sanquan::cli
