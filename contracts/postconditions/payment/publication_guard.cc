// Keeps anybody from giving data away unless the owners who set a minimum price have waived it
// (contracts/rights/revenue/price_waivers.h).
#include <string>

#include "contracts/core/explain.h"
#include "contracts/postconditions/payment/guards.h"
#include "contracts/rights/revenue/minority.h"
#include "contracts/rights/revenue/price_waivers.h"

namespace sanquan::contracts::payment {
namespace {

Verdict guard_publication(WriteSet& writes, const std::string& code, ByteView sample) {
    note_waivers(writes.overlay, writes.context, code, sample);
    return require_minimum_prices_waived(writes.overlay, writes.context, code, sample);
}

}  // namespace

Verdict guard_open_channel(WriteSet& writes, const Written<wire::ChannelRecord>& channel) {
    if (!channel.after || channel.after->channel() != wire::CHANNEL_OPEN) {
        return kPass;
    }
    const std::string code(channel.id);
    SANQUAN_TRY_PASS(require_pact_allows_gift(writes.overlay, writes.context, code));
    return guard_publication(writes, code, {});
}

Verdict guard_sample(WriteSet& writes, const Written<wire::StatementRecord>& statement) {
    if (statement.before || !statement.after) {
        return kPass;
    }
    const wire::MakeStatement& terms = statement.after->terms();
    const std::string& code = statement.after->asset();
    return terms.form() == "sample-consent" && !code.empty() && !terms.evidence().empty()
               ? guard_publication(writes, code, terms.evidence())
               : kPass;
}

}  // namespace sanquan::contracts::payment
