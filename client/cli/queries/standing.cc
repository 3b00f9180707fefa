#include "client/cli/queries/standing.h"

#include <algorithm>

#include "client/api/requests.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/model/genesis.h"
#include "ledger/model/state_keys.h"

namespace sanquan::cli {
namespace {

// BOUND: each costs a request, and an office's profile has an alias for every applicant.
constexpr std::size_t kOfficeCandidatesMax = 32;

// The ledger has no index of roles. So it is asked about the founders that had the office, and failing those, about the profile's parties.
Result<std::vector<std::string>> load_office_holders(Context& context, wire::Role office) {
    std::vector<std::string> holders;
    if (!context.shows_names()) {
        return holders;
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    const auto& known = profile->organisations;
    const auto consider = [&](const std::string& id) -> Status {
        SANQUAN_TRY_ASSIGN(const auto standing, load_standing(ledger, id, context.ledger_time()));
        if (standing.holds(office, context.ledger_time())) {
            const auto named = std::ranges::find(known, id, &client::ProfileOrganisation::id);
            holders.push_back(named == known.end() ? id : named->alias);
        }
        return {};
    };
    SANQUAN_TRY_ASSIGN(const Bytes file,
                       ledger.get_file(api::GetGenesis().format("binary").target()));
    SANQUAN_TRY_ASSIGN(const auto genesis, decode_genesis(file));
    for (const auto& held : genesis.message.roles()) {
        SANQUAN_TRY(held.role() == office ? consider(held.organisation()) : Status());
    }
    for (std::size_t i = 0; holders.empty() && i < std::min(known.size(), kOfficeCandidatesMax);
         ++i) {
        SANQUAN_TRY(consider(known[i].id));
    }
    return holders;
}

}  // namespace

bool ApplicantStanding::holds(wire::Role role, TimeMs now) const {
    return std::ranges::any_of(entry.roles(), [&](const auto& held) {
        const std::uint64_t until_ms = held.valid_until_ms();
        return held.role() == keys::word(role) && (until_ms == 0 || now.value < until_ms);
    });
}

Result<ApplicantStanding> load_standing(client::LedgerClient& ledger, const std::string& id,
                                        TimeMs now) {
    ApplicantStanding standing;
    const auto entry = api::get_organisation(patient(ledger), id);
    if (!entry && entry.error().code == Code::kNotFound) {
        return standing;
    }
    SANQUAN_TRY_ASSIGN(standing.entry, entry);
    const auto unconfirmed = api::list_records(patient(ledger), keys::unconfirmed(id));
    if (!unconfirmed && unconfirmed.error().code != Code::kNotFound) {
        return tl::unexpected(unconfirmed.error());
    }
    standing.is_unconfirmed = unconfirmed.has_value();
    standing.is_member = standing.holds(wire::EXCHANGE_MEMBER, now);
    return standing;
}

std::string office_commands(Context& context, wire::Role office, const std::string& command) {
    std::string lines;
    for (const std::string& holder :
         load_office_holders(context, office).value_or(std::vector<std::string>())) {
        lines += fmt::format("  {}{}\n", command, visible(flag_with("as", holder)));
    }
    return lines.empty() ? fmt::format("  {} --as {}\n", command, wire::Role_Name(office)) : lines;
}

std::string joining_steps_text(Context& context, const ApplicantStanding& standing,
                               const std::string& id, const std::string& file) {
    const std::string approve = "sanquan approve " + visible(shell_word(file));
    std::string text;
    if (!standing.is_registered() || standing.is_unconfirmed) {
        text += context.say(
            "Send the file to the informatisation authority, which registers the applicant:\n{0}",
            "将申请文件交给信息化主管部门登记：\n{0}",
            office_commands(context, wire::INFORMATISATION_AUTHORITY, approve));
    }
    if (!standing.is_member) {
        text += context.say(
            "Send the file to the exchange, which admits the applicant as a member:\n{0}",
            "将申请文件交给交易中心，由其吸收为会员：\n{0}",
            office_commands(context, wire::EXCHANGE, approve));
    }
    const std::string issue =
        context.say("sanquan org issue-money --to {0} --money AMOUNT:CNY --reference PAYMENT",
                    "sanquan org issue-money --to {0} --money 金额:CNY --reference 流水号", id);
    return text +
           context.say(
               "A buyer then pays a deposit to the settlement bank, which credits it:\n{1}"
               "If the bank has a custody account, use instead: sanquan bank deposit --as {0}\n",
               "买方还须向结算银行存入资金，由其记入账本：\n{1}"
               "如银行已登记存管账户，请改用：sanquan bank deposit --as {0}\n",
               id, office_commands(context, wire::SETTLEMENT_BANK, issue));
}

}  // namespace sanquan::cli
