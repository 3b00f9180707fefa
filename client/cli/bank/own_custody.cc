#include "client/cli/bank/own_custody.h"

#include <algorithm>

#include "client/bank/ledger_reads.h"
#include "client/lib/ledger_client.h"
#include "client/support/answer.h"

namespace sanquan::cli {

Result<std::string> OwnCustody::only_currency(const Language& language) const {
    std::string first = member_text(accounts.front(), "currency");
    if (std::ranges::any_of(
            accounts, [&](const auto& row) { return member_text(row, "currency") != first; })) {
        return fail(Code::kBadRequest, language.say("choose a currency, as with --currency {0}",
                                                    "请指定币种，如 --currency {0}", first));
    }
    return first;
}

Result<OwnCustody> load_own_custody(const bank::Clerk& member) {
    SANQUAN_TRY_ASSIGN(
        const auto answer,
        member.ask("/v1/reports/custody?top=0&party=" + client::percent_encode(member.bank) +
                   (member.currency.empty()
                        ? ""
                        : "&currency=" + client::percent_encode(member.currency))));
    OwnCustody own{bank::report_rows(answer, "accounts"),
                   {},
                   member_object(member_object(answer, "names"), member.bank)};
    if (own.accounts.empty()) {
        return fail(
            Code::kCustodyUnknown,
            member.session.say("no bank has published such a custody account; ask the settlement "
                               "bank, which books by hand until then",
                               "尚无银行登记该存管账户；请联系结算银行，登记之前由其手工记账"));
    }
    for (const auto& row : bank::report_rows(answer, "members")) {
        if (member_text(row, "currency") == member_text(own.accounts.front(), "currency")) {
            own.registered = row;
        }
    }
    return own;
}

}  // namespace sanquan::cli
