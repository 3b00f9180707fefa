// What one use pays, and to whom.
//
// What a payAmount constraint asks for is paid by the holder to the grantor of every such grant of the
// chain: nobody has to believe that it was, and no reseller keeps what the owner asked for. Of a grant
// that the owners made, whoever owns the asset now is paid. Whoever owns the asset or a source of it
// and is no payee gets its due (payout.h), or under rules version 1 a part of the owners' least share.
#pragma once

#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/revenue/payout.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// The use with the price of one payee as `paid`, which constraints, check_payment and pay expect.
// The holder signs the total, except under rules version 1.
wire::RecordUse per_payee(wire::RecordUse operation, const std::vector<GrantLink>& chain,
                          const Context& context);

// kUseTotal when the signed total does not divide into a price that the licence accepts.
Verdict check_use_total(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                        const Context& context);

// Passes a use without payment, and one whose payment the holder can make, for an asset that may be
// traded at that moment, for the purpose of that use. kCurrencyUnknown, kAmountOverflow,
// kInsufficientFunds, kNoOwnerShare, codes of tradable().
Verdict check_payment(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                      const Context& context, const ReadView& view);

// As above, for the price of one call. The deposit is checked apart, and rounding on a meter's sum leaves no owner out.
Verdict check_metered_payment(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                              const Context& context, const ReadView& view);

// Who is paid `each` for a use of the first grant of `chain`.
Payout payout_of(const wire::Money& each, const std::vector<GrantLink>& chain,
                 const ReadView& view);

// Adds to what was paid under a grant, unless the sum would overflow.
void note_paid(wire::UsageRecord& usage, const wire::Money& paid);

// The price of a derived asset that is sold whole goes to its owners, but for the part of those who own a
// source of it alone: kNoOwnerShare.
Verdict check_price_of_derived(const std::string& code, const wire::Money& price,
                               const Context& context, const ReadView& view);

// Makes the payment that check_payment passed and notes it in the use record of the grant, which exists.
// Returns the facts for the receipt.
std::vector<Fact> pay(const wire::RecordUse& operation, const std::vector<GrantLink>& chain,
                      const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
