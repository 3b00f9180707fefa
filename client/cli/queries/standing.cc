#include "client/cli/queries/standing.h"

#include <algorithm>

#include "client/support/pages.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/model/state_keys.h"

namespace sanquan::cli {

bool ApplicantStanding::holds(wire::Role role, TimeMs now) const {
    return std::ranges::any_of(entry.roles(), [&](const auto& held) {
        const std::uint64_t until_ms = held.valid_until_ms();
        return held.role() == keys::word(role) && (until_ms == 0 || now.value < until_ms);
    });
}

Result<ApplicantStanding> load_standing(client::LedgerClient& ledger, const std::string& id,
                                        TimeMs now) {
    ApplicantStanding standing;
    const auto entry = get_page(ledger, "/v1/organisations/" + client::percent_encode(id));
    if (!entry && entry.error().code == Code::kNotFound) {
        return standing;
    }
    SANQUAN_TRY_ASSIGN(standing.entry, api::Organisation::read(entry));
    const auto unconfirmed =
        get_page(ledger, "/v1/records?key=" + client::percent_encode(keys::unconfirmed(id)));
    if (!unconfirmed && unconfirmed.error().code != Code::kNotFound) {
        return tl::unexpected(unconfirmed.error());
    }
    standing.is_unconfirmed = unconfirmed.has_value();
    standing.is_member = standing.holds(wire::EXCHANGE_MEMBER, now);
    return standing;
}

std::string joining_steps_text(const Context& context, const ApplicantStanding& standing,
                               const std::string& id, const std::string& file) {
    const std::string typed = visible(shell_word(file));
    std::string text;
    if (!standing.is_registered() || standing.is_unconfirmed) {
        text += context.say(
            "Send the file to the informatisation authority, which registers the applicant:\n"
            "  sanquan approve {0} --as informatisation-authority\n",
            "将申请文件交给信息化主管部门登记：\n"
            "  sanquan approve {0} --as informatisation-authority\n",
            typed);
    }
    if (!standing.is_member) {
        text += context.say(
            "Send the file to the exchange, which admits the applicant as a member:\n"
            "  sanquan approve {0} --as data-exchange\n",
            "将申请文件交给交易中心，由其吸收为会员：\n  sanquan approve {0} --as data-exchange\n",
            typed);
    }
    return text +
           context.say(
               "A buyer then pays a deposit to the settlement bank, which credits it:\n"
               "  sanquan org issue-money --to {0} --money AMOUNT:CNY --reference "
               "PAYMENT --as settlement-bank\n"
               "If the bank has a custody account, use instead: sanquan bank deposit --as {0}\n",
               "买方还须向结算银行存入资金，由其记入账本：\n"
               "  sanquan org issue-money --to {0} --money 金额:CNY --reference "
               "流水号 --as settlement-bank\n"
               "如银行已登记存管账户，请改用：sanquan bank deposit --as {0}\n",
               id);
}

}  // namespace sanquan::cli
