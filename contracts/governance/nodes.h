// Nodes and validators: which nodes may connect to the others, and which of them vote from the next epoch on (D3, D7).
//
// The leading group admits and removes nodes and sets the validators: actions of a proposal, asked and enacted by
// governance. The organisation that runs a node changes its keys and its address and reports that it is up.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/block.h"

namespace sanquan::contracts {

// BOUND: nodes that may connect when a further one is admitted; each holds a connection to many others.
constexpr int kNodesMax = 256;

// Shape of an action: kBadNodeName, kBadNodeAddress, kBadLength, kMissingField, kBadValidatorSet, and of a vote key those of
// check_registrations().
Verdict check_shape(const wire::AdmitNode& admission);
Verdict check_shape(const wire::RemoveNode& removal);
Verdict check_shape(const wire::SetValidators& change);

// Whether the action could be enacted in this block: kNodeExists, kTooManyNodes, kNodeKeyTaken, codes of require_active() for
// the organisation, of check_new_tls_key() and, for the vote key, of check_new_keys().
Verdict check_action(const wire::AdmitNode& admission, const ReadView& view,
                     const Context& context);
// kNodeUnknown, kNodeIsValidator.
Verdict check_action(const wire::RemoveNode& removal, const ReadView& view, const Context& context);
// kEpochPending, kBadValidatorSet, kNodeUnknown, kNodeNotReady.
Verdict check_action(const wire::SetValidators& change, const ReadView& view,
                     const Context& context);

// The nodes may form a set of validators: kNodeUnknown, kBadValidatorSet.
Verdict check_validators(const google::protobuf::RepeatedPtrField<std::string>& nodes,
                         const ReadView& view, const Context& context);
// Those nodes, in that order, and the leading group, with the keys that they have now; the epoch is the caller's.
ValidatorSet validators_of(const google::protobuf::RepeatedPtrField<std::string>& nodes,
                           const ReadView& view, const BlockContext& block);

// Writes what check_action() passed; answers what a reader of the receipt wants to know of it.
std::vector<Fact> enact(const wire::AdmitNode& admission, ByteView proposal, const Context& context,
                        Overlay& overlay);
std::vector<Fact> enact(const wire::RemoveNode& removal, ByteView proposal, const Context& context,
                        Overlay& overlay);
std::vector<Fact> enact(const wire::SetValidators& change, ByteView proposal,
                        const Context& context, Overlay& overlay);

// "host:port" with a DNS name, an IPv4 address or an IPv6 address in brackets, or nothing: kBadNodeAddress.
Verdict check_node_address(ByteView address);

// A node's vote key as its organisation registers it, without a validity: codes of check_registrations().
Verdict check_vote_key(const wire::KeyRegistration& registration);
// The same of its TLS key: also kKeyInvalid for an algorithm that TLS does not know.
Verdict check_tls_key(const wire::KeyRegistration& registration);
// What the ledger keeps of a TLS key that check_tls_key() passed: SHA-256 of the SubjectPublicKeyInfo.
Bytes tls_pin(const wire::KeyRegistration& registration);
// No node has or had the TLS key, and the organisation holds it: kNodeKeyTaken and codes of check_possession().
Verdict check_new_tls_key(const wire::KeyRegistration& registration, ByteView organisation,
                          const ReadView& view, const Context& context);

// The node of that name, if it may connect.
std::optional<wire::NodeRecord> find_node(const ReadView& view, ByteView name);
// The node of that name may connect and is the sender's: kNodeUnknown, kNotNodeOwner.
Verdict require_own_node(const ReadView& view, const Context& context, ByteView name);
// From now on the key is that node's for ever.
void use_node_key(Overlay& overlay, ByteView key, ByteView node);

// The key that the node votes with from the next epoch on; it has to report with it that it is up.
KeyId set_vote_key(ByteView name, const wire::PublicKey& vote_key, Overlay& overlay);

// A height counts as reported lately when it lies below this block by at most Parameter::kReadinessBlocks.
bool is_recent(const ReadView& view, const Context& context, std::uint64_t height);

}  // namespace sanquan::contracts
