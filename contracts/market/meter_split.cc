#include "contracts/market/meter_split.h"

#include <algorithm>
#include <map>
#include <string>

#include "contracts/core/checks.h"

namespace sanquan::contracts {
namespace {

// At most one of the two is above zero.
struct PayeeAccount {
    Amount behind;
    Amount ahead;

    void owe(Amount more) { move(more, ahead, behind); }
    void pay(Amount more) { move(more, behind, ahead); }

  private:
    static void move(Amount amount, Amount& from, Amount& to) {
        const Amount offset = std::min(amount, from);
        from = *from.minus(offset);
        to = *to.plus(*amount.minus(offset));  // no more than the deposit
    }
};

Amount sum_of_parts(const PayoutParts& parts) {
    Amount sum;
    for (const auto& [payee, part] : parts) {
        sum = *sum.plus(part);
    }
    return sum;
}

}  // namespace

PayoutParts split_claim(wire::MeterRecord& meter, const PayoutParts& before,
                        const PayoutParts& after) {
    std::map<std::string, PayeeAccount> accounts;
    for (const wire::MeterRounding& rounding : meter.rounding()) {
        // BOUND: the list holds the payees of today. Whoever has left keeps or loses its few minor units.
        if (after.contains(rounding.payee())) {
            accounts[rounding.payee()] = {amount_of(rounding.behind()),
                                          amount_of(rounding.ahead())};
        }
    }
    for (const auto& [payee, part] : before) {
        accounts[payee].pay(part);
    }
    for (const auto& [payee, part] : after) {
        accounts[payee].owe(part);
    }
    PayoutParts paid;
    Amount left = *sum_of_parts(after).minus(sum_of_parts(before));
    // The seller chose the size of the claim, so it waits when there is not enough for all.
    for (const bool is_seller : {false, true}) {
        for (auto& [payee, account] : accounts) {
            const Amount part = std::min(left, account.behind);
            if ((payee == meter.seller()) == is_seller && !part.is_zero()) {
                account.pay(part);
                paid[payee] = part;
                left = *left.minus(part);
            }
        }
    }
    if (!left.is_zero()) {  // it was owed to a payee who has left
        Amount& part = paid[meter.seller()];
        part = *part.plus(left);
    }
    meter.clear_rounding();
    for (const auto& [payee, account] : accounts) {
        if (account.behind != account.ahead) {
            wire::MeterRounding& rounding = *meter.add_rounding();
            rounding.set_payee(payee);
            const bool is_behind = account.ahead.is_zero();
            *(is_behind ? rounding.mutable_behind() : rounding.mutable_ahead()) =
                make_money(meter.deposit().currency(), is_behind ? account.behind : account.ahead);
        }
    }
    return paid;
}

}  // namespace sanquan::contracts
