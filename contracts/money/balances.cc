#include "contracts/money/balances.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

void set_balance(Overlay& overlay, ByteView organisation, ByteView currency, Amount amount) {
    const Bytes key = keys::balance(organisation, currency);
    if (amount.is_zero()) {
        overlay.erase(key);
        return;
    }
    wire::BalanceRecord record;
    record.set_amount(amount.encode());
    store_shared(overlay, key, std::move(record));
}

}  // namespace

Amount balance_in(const SharedValue& value) {
    return value ? *Amount::decode(value->as<wire::BalanceRecord>()->amount()) : Amount();
}

std::vector<BalanceChange> balance_changes(const Changes& written) {
    constexpr ByteView kPrefix = prefix_of(StateTable::kBalance);
    std::vector<BalanceChange> changes;
    for (const auto& [key, was, is, table] : written) {
        if (table != StateTable::kBalance) {
            continue;
        }
        const Amount before = balance_in(was);
        const Amount after = balance_in(is);
        if (before != after) {
            changes.push_back({Bytes(key.substr(kPrefix.size(), key.rfind('/') - kPrefix.size())),
                               *std::max(before, after).minus(std::min(before, after)),
                               after < before});
        }
    }
    return changes;
}

Amount balance_of(const ReadView& view, ByteView organisation, ByteView currency) {
    const auto record = peek<tables::Balance>(view, organisation, currency);
    if (!record) {
        return Amount();
    }
    const auto amount = Amount::decode(record->amount());
    SANQUAN_ASSERT(amount.has_value());
    return *amount;
}

Verdict require_funds(const ReadView& view, ByteView payer, const wire::Money& price) {
    const Amount have = balance_of(view, payer, price.currency());
    const Amount need = amount_of(price);
    if (have >= need) {
        return kPass;
    }
    return refuse(Code::kInsufficientFunds,
                  {fact("payer", payer), fact("currency", price.currency()), fact("balance", have)},
                  {fact("balance at least", need)});
}

void credit(Overlay& overlay, ByteView organisation, ByteView currency, Amount amount) {
    const auto sum = balance_of(overlay, organisation, currency).plus(amount);
    SANQUAN_ASSERT(sum.has_value());
    set_balance(overlay, organisation, currency, *sum);
}

void debit(Overlay& overlay, ByteView organisation, const wire::Money& price) {
    const auto rest = balance_of(overlay, organisation, price.currency()).minus(amount_of(price));
    SANQUAN_ASSERT(rest.has_value());
    set_balance(overlay, organisation, price.currency(), *rest);
}

void credit_owners(Overlay& overlay,
                   const google::protobuf::RepeatedPtrField<wire::OwnershipShare>& owners,
                   const wire::Money& money) {
    if (owners.size() == 1) {
        credit(overlay, owners[0].organisation(), money.currency(), amount_of(money));
        return;
    }
    std::vector<std::uint32_t> shares;
    for (const wire::OwnershipShare& owner : owners) {
        shares.push_back(owner.basis_points());
    }
    const auto parts = split_by_basis_points(amount_of(money), shares);
    SANQUAN_ASSERT(parts.has_value());  // invariant shares_sum
    for (std::size_t i = 0; i < shares.size(); ++i) {
        credit(overlay, owners[static_cast<int>(i)].organisation(), money.currency(), (*parts)[i]);
    }
}

}  // namespace sanquan::contracts
