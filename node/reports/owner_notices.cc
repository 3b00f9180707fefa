#include "node/reports/owner_notices.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/money/deposit_records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {
namespace {

// SECURITY: a notice tells more than its record does, so it stands only in the reader's own inbox.
bool takes_owner_notices(const Agenda& agenda) {
    return agenda.party_in_question() == agenda.source.reader.organisation &&
           (agenda.is_paged() || agenda.source.context.has(contracts::Change::kOrdersHaveAccounts));
}

std::string_view basis_of_order(const ReadView& state, const wire::OrderRecord& order) {
    const auto refund = contracts::peek<wire::RefundRecord>(state, keys::refund(order.id()));
    const auto deposit = contracts::find_deposit(state, order.id());
    const Amount price = contracts::amount_of(order.price());
    const bool is_refunded = (refund && contracts::amount_of(refund->refunded()) >= price) ||
                             (deposit && contracts::amount_of(deposit->refunded()) >= price);
    return is_refunded ? "refunded" : "paid";
}

}  // namespace

std::string_view basis_of_grant(const ReadView& state, const std::string& id,
                                const wire::GrantRecord& grant) {
    if (grant.right() != wire::USAGE) {
        return "operator";
    }
    const auto order = contracts::peek<wire::OrderRecord>(state, keys::order(grant.order()));
    if (order && contracts::amount_of(order->price()) != Amount()) {
        return basis_of_order(state, *order);
    }
    if (std::ranges::any_of(contracts::grant_chain(state, id), [](const auto& link) {
            return contracts::has_operand(link.record->constraints(), "payAmount");
        })) {
        return "per-use";
    }
    const bool is_exchanged =
        contracts::exists<contracts::tables::InKind>(state, id) ||
        contracts::exists<contracts::tables::OrderAgreement>(state, grant.order());
    return is_exchanged ? "exchange" : "free";
}

void add_copy_notice(Agenda& agenda, const std::string& code, const wire::AssetRecord& asset) {
    const std::string& reader = agenda.party_in_question();
    if (!takes_owner_notices(agenda) || asset.content().empty() || !asset.certificate().empty() ||
        contracts::share_of(asset, reader) > 0) {
        return;
    }
    const auto claim =
        contracts::claim_to(agenda.state, agenda.source.context, code, asset, asset.content());
    if (claim.earlier.empty() || claim.title == wire::COPY_CONSENTED) {
        return;
    }
    const auto original =
        contracts::load_asset(agenda.state, contracts::lead_of(agenda.state, claim.earlier));
    if (contracts::share_of(original, reader) > 0 &&
        (agenda.now_ms < asset.notice_ends_ms() ||
         agenda.is_news(contracts::content_since(agenda.state, code, asset)))) {
        agenda.add(Duty::kCopied, reader,
                   {keys::asset(code), code, claim.earlier, 0, to_hex(asset.content())});
    }
}

void add_gift_notice(Agenda& agenda, const std::string& id, const wire::GrantRecord& grant) {
    const std::string& reader = agenda.party_in_question();
    if (!takes_owner_notices(agenda) || !agenda.is_news(grant.granted_ms()) ||
        grant.grantor() == reader || grant.holder() == reader ||
        !contracts::owners_with_sources(agenda.state, grant.asset()).contains(reader) ||
        contracts::share_of(contracts::load_asset(agenda.state, grant.asset()), grant.holder()) >
            0) {
        return;
    }
    // A revoked gift counts too, because the holder may have downloaded the data meanwhile.
    if (basis_of_grant(agenda.state, id, grant) == "free") {
        agenda.add(Duty::kGivenAway, reader,
                   {keys::asset(grant.asset()), grant.holder(), grant.asset(), 0, id});
    }
}

}  // namespace sanquan::reports
