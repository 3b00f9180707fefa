#include "contracts/parties/team_keys.h"

#include <algorithm>
#include <set>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/wire_versions.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::size_t kKeyLabelBytesMax = 64;
constexpr std::size_t kDailySumsMax = 8;

}  // namespace

Shared<wire::TeamKeyRecord> find_team_key(const ReadView& view, ByteView key_id) {
    return peek<tables::TeamKey>(view, in_hex(key_id));
}

KeyWithPowers find_key(const ReadView& view, ByteView key_id) {
    if (auto ordinary = peek<tables::Key>(view, in_hex(key_id))) {
        return {std::move(ordinary), nullptr, power::kAll};
    }
    auto limited = find_limited_key(view, key_id);
    if (!limited) {
        return {};
    }
    auto team = find_team_key(view, key_id);
    const Powers powers = team ? powers_of(*team) : power::kDeliver;
    return {std::move(limited), std::move(team), powers};
}

Shared<wire::KeyRecord> find_key_with(const ReadView& view, ByteView key_id, Powers any_of,
                                      TimeMs time) {
    const KeyWithPowers key = find_key(view, key_id);
    return key.has(any_of) && is_live(*key.record, time) ? key.record : nullptr;
}

bool is_opener_removed(const ReadView& view, ByteView meter_id, TimeMs time) {
    const wire::DeliveryKeysRecord openers = load_key_list(view, keys::team_signers(meter_id));
    return std::ranges::any_of(openers.keys(), [&](const Bytes& id) {
        return !find_key_with(view, id, power::kSpend, time);
    });
}

Sums spent_today(const wire::TeamKeyRecord& key, TimeMs time) {
    return key.day() == calendar_day(time) ? key.spent() : Sums();
}

Verdict check_team_terms(const std::string& label,
                         const google::protobuf::RepeatedField<int>& powers, const Sums& daily,
                         const Context& context) {
    if (label.empty()) {
        return refuse(Code::kMissingField, {fact("field", "label")});
    }
    SANQUAN_TRY_PASS(check_optional_name("label", label, kKeyLabelBytesMax));
    std::set<int> named;
    const auto is_new = [&](int value) {
        return value != wire::POWER_UNSPECIFIED &&
               is_known(context.rules, static_cast<wire::Power>(value)) &&
               named.insert(value).second;
    };
    if (powers.empty() || !std::ranges::all_of(powers, is_new)) {
        return refuse(Code::kTeamKeyTerms, {fact("field", "powers")});
    }
    // A sum that an administrator could raise for itself would only look like a limit.
    const std::size_t at_most = named.contains(wire::POWER_ADMINISTER) ? 0 : kDailySumsMax;
    std::set<std::string> currencies;
    for (const wire::Money& sum : daily) {
        SANQUAN_TRY_PASS(check_money(sum));
        if (!currencies.insert(sum.currency()).second || currencies.size() > at_most) {
            return refuse(Code::kTeamKeyTerms, {fact("field", "daily")});
        }
    }
    return kPass;
}

Verdict require_currencies(const ReadView& view, const Sums& daily) {
    for (const wire::Money& sum : daily) {
        SANQUAN_TRY_PASS(require_currency(view, sum.currency()));
    }
    return kPass;
}

std::vector<Bytes> team_signers_of(ByteView id, const Context& context, const ReadView& view) {
    const wire::DeliveryKeysRecord earlier = load_key_list(view, keys::team_signers(id));
    std::vector<Bytes> ids(earlier.keys().begin(), earlier.keys().end());
    for (const Bytes& key_id : context.team_keys) {
        if (find_team_key(view, key_id)->organisation() == context.sender) {
            ids.push_back(key_id);
        }
    }
    return ids;
}

}  // namespace sanquan::contracts
