#include "contracts/governance/equivocation.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>

#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/records.h"
#include "contracts/governance/epochs.h"
#include "contracts/policy/statements.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/peer.pb.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/signature.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::size_t kLoggedLengthBytes = 4;

// A vote or a proposal.
struct LoggedMessage {
    Epoch epoch;
    View view;
    std::optional<wire::VoteKind> kind;  // none for a proposal
    Bytes signed_bytes;
    Bytes signature;
};

std::optional<LoggedMessage> parse_logged(const Context& context, std::string_view hex) {
    const auto bytes = from_hex(hex);
    if (!bytes || bytes->size() < kLoggedLengthBytes) {
        return std::nullopt;
    }
    const auto frame =
        decode<wire::PeerFrame>(ByteView(*bytes).substr(kLoggedLengthBytes), limits::kNameBytesMax);
    if (frame && frame->has_vote()) {
        const Bytes& body = frame->vote().vote();
        if (const auto vote = decode<wire::Vote>(body, body.size())) {
            return LoggedMessage{Epoch{vote->epoch()}, View{vote->view()}, vote->kind(),
                                 domain_message("vote", context.chain.id, body),
                                 frame->vote().signature()};
        }
    } else if (frame && frame->has_proposal()) {
        const Bytes& body = frame->proposal().proposal();
        if (const auto proposal = decode<wire::Proposal>(body, body.size())) {
            return LoggedMessage{Epoch{proposal->epoch()}, View{proposal->view()}, std::nullopt,
                                 domain_message("proposal", context.chain.id, body),
                                 frame->proposal().signature()};
        }
    }
    return std::nullopt;
}

// An honest validator may notarize a block and then nullify or finalize in the same view.
bool contradict(const LoggedMessage& one, const LoggedMessage& other) {
    const auto ends_view = [](const LoggedMessage& message) {
        return message.kind == wire::NULLIFY || message.kind == wire::FINALIZE;
    };
    return one.epoch == other.epoch && one.view == other.view &&
           one.signed_bytes != other.signed_bytes &&
           (one.kind == other.kind || (ends_view(one) && ends_view(other)));
}

Verdict check_contradiction(const wire::MakeStatement& terms, const Context& context,
                            const ReadView& view) {
    if (terms.form() != "equivocation") {
        return kPass;
    }
    const auto first = parse_logged(context, statement_value(terms, "first"));
    const auto second = parse_logged(context, statement_value(terms, "second"));
    if (!first || !second || !contradict(*first, *second) ||
        !exists(view, keys::epoch(first->epoch))) {
        return refuse(Code::kEquivocationUnproven, {fact("subject", terms.subject())});
    }
    // The key of that epoch counts, so replacing it or leaving the network erases nothing.
    const auto signed_both = [&](const Validator& validator) {
        return keys::node(validator.name) == terms.subject() &&
               verify(validator.vote_key, first->signed_bytes, first->signature) &&
               verify(validator.vote_key, second->signed_bytes, second->signature);
    };
    return std::ranges::any_of(epoch_of(view, first->epoch).validators.validators, signed_both)
               ? kPass
               : refuse(Code::kEquivocationUnproven, {fact("subject", terms.subject())},
                        {fact("signature_of", terms.subject())});
}

}  // namespace

Verdict check_equivocation(const wire::Operation& operation, const Context& context,
                           const ReadView& view) {
    return apply_if_named<columns::kEquivocation>(operation, [&](const auto& message) {
        return check_contradiction(message, context, view);
    });
}

}  // namespace sanquan::contracts
