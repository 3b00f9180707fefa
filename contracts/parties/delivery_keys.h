// Stores limited keys, of which there are two kinds. A delivery key can only deliver, so it can be
// kept on a server that might be broken into. A team key belongs to an employee, and a further
// record lists its powers (team_keys.h).
//
// Limited keys have their own table, so code that knows only ordinary keys treats them as unknown.
// The table is empty before rules version 3, so its readers need not test the version. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/delivery.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Null when the key is no limited key. A revoked one keeps its record.
Shared<wire::KeyRecord> find_limited_key(const ReadView& view, ByteView key_id);

// The key ids at the state key `list`. Delivery keys and team keys have separate lists, since `serve` replaces all of the former.
wire::DeliveryKeysRecord load_key_list(const ReadView& view, ByteView list);

// Whether the sender may add the key to that list: kTooManyKeys, and the codes of check_new_keys().
Verdict check_limited_key(const wire::KeyRegistration& key, ByteView list, std::uint64_t at_most,
                          const Context& context, const ReadView& view);
Outcome add_limited_key(const wire::KeyRegistration& key, ByteView list, const Context& context,
                        Overlay& overlay);

// The organisation's delivery keys that are not revoked.
wire::DeliveryKeysRecord delivery_keys_of(const ReadView& view, ByteView organisation);

// Whether a delivery key of `organisation` may sign this body.
bool may_delivery_key_sign(const wire::TransactionBody& body, ByteView organisation);

// Marks the key as revoked by the sender, and takes it off its organisation's list.
void revoke_limited_key(ByteView key_id, ByteView reason, const Context& context, Overlay& overlay);

// Revokes all limited keys of the organisation and withdraws its services.
void end_keys_and_services(ByteView organisation, ByteView reason, const Context& context,
                           Overlay& overlay);

}  // namespace sanquan::contracts
