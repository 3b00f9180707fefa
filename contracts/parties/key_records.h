// Keys as the ledger holds them: when one is live, and how an organisation proves that it holds a
// new one.
//
// Called by admission and by the contracts that register keys; pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/crypto/signature.h"

namespace sanquan::contracts {

// Whether a signature by this key counts in a block of that time.
bool is_live(const wire::KeyRecord& key, TimeMs time);

// The record of an ordinary key or a limited key. No id is both.
Shared<wire::KeyRecord> find_any_key(const ReadView& view, ByteView key_id);

// How many of the organisation's keys are live.
std::uint64_t count_live_keys(const wire::OrganisationRecord& organisation, const ReadView& view,
                              TimeMs time);

// A key of a record; its algorithm and length were checked at registration (asserted).
PublicKey to_public_key(const wire::PublicKey& key);

// The list of one, for the functions below.
google::protobuf::RepeatedPtrField<wire::KeyRegistration> only(const wire::KeyRegistration& key);

// Shape of the keys that an organisation registers together: of a known algorithm, distinct, with a validity that does not
// end before it begins. kKeyInvalid, kKeyTaken, kBadPeriod, kTooManyKeys.
Verdict check_registrations(
    const google::protobuf::RepeatedPtrField<wire::KeyRegistration>& registrations);

// Whether `organisation_id` may have them: kTooManyKeys, kKeyAlgorithmNotAdmitted, kKeyTaken, kNodeKeyTaken, kBadPeriod,
// then what is costly: kKeyInvalid, kPossessionInvalid. Asked after the question whether the sender may register keys at
// all, so that nobody else can buy signature checks.
Verdict check_new_keys(
    const google::protobuf::RepeatedPtrField<wire::KeyRegistration>& registrations,
    ByteView organisation_id, const wire::OrganisationRecord& organisation, const ReadView& view,
    const Context& context);

// The organisation holds the key, which is one: kKeyInvalid, kPossessionInvalid. Costs a hundred times more than a look into
// the state, so it is asked last.
Verdict check_possession(const wire::KeyRegistration& registration, ByteView organisation,
                         const Context& context);

wire::KeyRecord make_key_record(const wire::KeyRegistration& registration, ByteView organisation);

// Writes the key records and appends their ids to `organisation`, which the caller stores.
void add_keys(const google::protobuf::RepeatedPtrField<wire::KeyRegistration>& registrations,
              ByteView organisation_id, wire::OrganisationRecord& organisation, Overlay& overlay);

// Marks the key record at `key` as revoked by the sender; the caller takes it off its organisation's list.
void mark_revoked(ByteView key, ByteView reason, const Context& context, Overlay& overlay);

// No node has or had the key (a TLS key's digest or a vote key's id): kNodeKeyTaken.
Verdict require_new_node_key(const ReadView& view, ByteView key);

}  // namespace sanquan::contracts
