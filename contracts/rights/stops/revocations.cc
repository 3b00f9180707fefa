#include "contracts/rights/stops/revocations.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {

Shared<wire::RevocationRecord> open_revocation(const ReadView& view, TimeMs now, ByteView subject) {
    auto revocation = peek<tables::Revocation>(view, subject);
    return revocation && now.value < revocation->final_ms() ? revocation : nullptr;
}

bool keeps_its_place(const ReadView& view, const Context& context, std::string_view id,
                     const wire::GrantRecord& grant) {
    if (grant.revoked_ms() == 0 || !context.has(Change::kRevocationsAppealable)) {
        return false;
    }
    auto revocation = open_revocation(view, context.time, keys::grant(id));
    if (!revocation && !grant.order().empty()) {
        if (const auto link = peek<tables::OrderAgreement>(view, grant.order())) {
            revocation = open_revocation(view, context.time, keys::agreement(link->subject()));
        }
    }
    return revocation && revocation->keeps_place() &&
           std::count(revocation->grants().begin(), revocation->grants().end(), id) != 0;
}

}  // namespace sanquan::contracts
