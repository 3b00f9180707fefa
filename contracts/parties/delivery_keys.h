// Keys that can only deliver, for a server that may be broken into.
//
// They stand in a table of their own. Code that knows only ordinary keys therefore takes them for unknown, and no threshold
// counts them. The table is empty before rules version 3, so its readers need no test of the version. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/delivery.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// Null when the key is no delivery key. A revoked one keeps its record.
Shared<wire::KeyRecord> find_delivery_key(const ReadView& view, ByteView key_id);

// The organisation's delivery keys that are not revoked.
wire::DeliveryKeysRecord delivery_keys_of(const ReadView& view, ByteView organisation);

// Whether a delivery key of `organisation` may sign this body.
bool may_delivery_key_sign(const wire::TransactionBody& body, ByteView organisation);

// Marks the key as revoked by the sender, and takes it off its organisation's list.
void revoke_delivery_key(ByteView key_id, ByteView reason, const Context& context,
                         Overlay& overlay);

// Revokes all delivery keys of the organisation and withdraws its service.
void end_service(ByteView organisation, ByteView reason, const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
