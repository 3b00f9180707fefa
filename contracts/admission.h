// Admission: whether a transaction may stand in a block at all (D4). Part of block validity,
// decided against the state of the parent block; what fails leaves no trace on the ledger. Business
// rules have no say here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>

#include "contracts/core/block_context.h"
#include "contracts/parties/team_keys.h"
#include "ledger/base/result.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/crypto/signature.h"
#include "ledger/model/transaction.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

// True when `signature` of `key` over `message` verifies; the node answers from its memory of
// verdicts.
using SignatureCheck =
    std::function<bool(const PublicKey& key, ByteView message, ByteView signature)>;

// Whether the sender and every cosigner exist and meet their signature thresholds with keys that are
// valid at the block's time, and nobody else signed. `block` says where the transaction shall stand:
// its chain, height and time. kExpired, kWindowTooLong, kUnknownOrganisation, kUnknownKey,
// kKeyRevoked, kSignerNotNamed, kThresholdNotMet, kDeliveryKeyOnly, kKeyLacksPower, kTeamKeyAlone, kSigInvalid.
Status check_admission(const Transaction& transaction, const BlockContext& block,
                       const ReadView& parent, const SignatureCheck& signature_check);

// When all the keys that signed are live.
struct LiveSpan {
    TimeMs from;
    TimeMs until{UINT64_MAX};

    [[nodiscard]] bool contains(TimeMs time) const { return from <= time && time < until; }
};

// As check_admission(). Within the span, only check_place() can answer otherwise for the same records and rules version.
Result<LiveSpan> admit(const Transaction& transaction, const BlockContext& block,
                       const ReadView& parent, const SignatureCheck& signature_check);

// The part of admission that asks whether the transaction fits the block's time and kind. kExpired, kWindowTooLong, kLedgerRuns.
Status check_place(const Transaction& transaction, const BlockContext& block,
                   const ReadView& parent);

// The part of admission that dry runs share: the body uses only what the block's rules version knows. kUnknownField, and
// kRoleRequired for an outsider's upgrade proposal under version 1.
Status check_vocabulary(const wire::TransactionBody& body, ByteView body_bytes,
                        const BlockContext& block, const ReadView& parent);

// The live key behind one of a body's `signatures`, if it may sign that body. Admission, execution and dry runs all ask
// here. kUnknownKey, kKeyRevoked, kDeliveryKeyOnly, kKeyLacksPower. Execution judges a team key's single powers.
Result<KeyWithPowers> find_signing_key(const wire::TransactionBody& body, ByteView key_id,
                                       std::size_t signatures, TimeMs time, const ReadView& view);

// The keys that signed, in the order of the signatures: each is live, and they meet the thresholds of the sender and of every
// cosigner, and nobody else's are among them; the signatures themselves are not verified. Asked again before a transaction is
// executed. A key that signs alone stands for the whole threshold. kSignerNotNamed, kTeamKeyAlone, kThresholdNotMet and the codes above.
Result<std::vector<Shared<wire::KeyRecord>>> signing_keys(const Transaction& transaction,
                                                          TimeMs time, const ReadView& view);

}  // namespace sanquan::contracts
