#include "contracts/governance/nodes.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/governance/epochs.h"
#include "contracts/governance/governance.h"
#include "contracts/parties/key_records.h"
#include "ledger/crypto/tls_certificate.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

Verdict check_node_name(ByteView name) {
    const bool fits = !name.empty() && name.size() <= limits::kIdentifierBytesMax &&
                      std::all_of(name.begin(), name.end(), [](char c) {
                          return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' ||
                                 c == '_' || c == '.';
                      });
    return fits ? kPass : refuse(Code::kBadNodeName, {fact("name", name)});
}

bool is_validator(const EpochSpan& epoch, ByteView node) {
    const auto& all = epoch.validators.validators;
    return std::any_of(all.begin(), all.end(),
                       [&](const Validator& validator) { return validator.name == node; });
}

}  // namespace

Verdict check_vote_key(const wire::KeyRegistration& registration) {
    SANQUAN_TRY_PASS(check_registrations(only(registration)));
    // A set of validators holds until the next one: no key of it ends by time.
    if (registration.valid_from_ms() != 0 || registration.valid_until_ms() != 0) {
        return refuse(Code::kBadPeriod,
                      {fact("valid_from", TimeMs{registration.valid_from_ms()}),
                       fact("valid_until", TimeMs{registration.valid_until_ms()})},
                      {fact("validity", "none")});
    }
    return kPass;
}

Verdict check_tls_key(const wire::KeyRegistration& registration) {
    SANQUAN_TRY_PASS(check_vote_key(registration));
    const auto pin = spki_hash(to_public_key(registration.key()));
    return pin ? kPass : refuse(pin.error(), "tls_key");
}

Bytes tls_pin(const wire::KeyRegistration& registration) {
    const auto pin = spki_hash(to_public_key(registration.key()));
    SANQUAN_ASSERT(pin.has_value());
    return pin->bytes();
}

// SECURITY: a key that stands for a node connects as that node and as no other. Without the proof whoever saw the key of
// somebody else's node could take it first, and the node could never connect.
Verdict check_new_tls_key(const wire::KeyRegistration& registration, ByteView organisation,
                          const ReadView& view, const Context& context) {
    SANQUAN_TRY_PASS(require_new_node_key(view, tls_pin(registration)));
    return check_possession(registration, organisation, context);
}

Verdict check_shape(const wire::AdmitNode& admission) {
    SANQUAN_TRY_PASS(check_node_name(admission.name()));
    SANQUAN_TRY_PASS(check_tls_key(admission.tls_key()));
    SANQUAN_TRY_PASS(check_node_address(admission.address()));
    return admission.has_vote_key() ? check_vote_key(admission.vote_key()) : kPass;
}

Verdict check_shape(const wire::RemoveNode& removal) { return check_reason(removal.reason()); }

Verdict check_action(const wire::AdmitNode& admission, const ReadView& view,
                     const Context& context) {
    if (exists<tables::Node>(view, admission.name())) {
        return refuse(Code::kNodeExists, {fact("node", admission.name())});
    }
    const auto nodes = load_existing<wire::NodesRecord>(view, keys::nodes());
    if (nodes.names_size() >= kNodesMax) {
        return refuse(Code::kTooManyNodes,
                      {fact("nodes", static_cast<std::uint64_t>(nodes.names_size()))},
                      {fact("fewer_than", static_cast<std::uint64_t>(kNodesMax))});
    }
    SANQUAN_TRY_PASS(require_active(view, context, admission.organisation()));
    SANQUAN_TRY_PASS(
        check_new_tls_key(admission.tls_key(), admission.organisation(), view, context));
    return admission.has_vote_key() ? check_new_keys(only(admission.vote_key()),
                                                     admission.organisation(), {}, view, context)
                                    : kPass;
}

Verdict check_action(const wire::RemoveNode& removal, const ReadView& view,
                     const Context& context) {
    if (!find_node(view, removal.name())) {
        return refuse(Code::kNodeUnknown, {fact("node", removal.name())});
    }
    for (const EpochSpan& epoch : {epoch_at(view, context.height), latest_epoch(view)}) {
        if (is_validator(epoch, removal.name())) {
            return refuse(Code::kNodeIsValidator, {fact("node", removal.name()),
                                                   fact("epoch", epoch.validators.epoch.value)});
        }
    }
    return kPass;
}

std::vector<Fact> enact(const wire::AdmitNode& admission, ByteView proposal,
                        const Context& /*context*/, Overlay& overlay) {
    wire::NodeRecord node;
    node.set_organisation(admission.organisation());
    node.add_tls_keys(tls_pin(admission.tls_key()));
    use_node_key(overlay, node.tls_keys(0), admission.name());
    if (admission.has_vote_key()) {
        *node.mutable_vote_key() = admission.vote_key().key();
        use_node_key(overlay, to_public_key(node.vote_key()).id().view(), admission.name());
    }
    node.set_admitted_by(std::string(proposal));
    node.set_address(admission.address());
    store(overlay, keys::node(admission.name()), node);
    auto nodes = load_existing<wire::NodesRecord>(overlay, keys::nodes());
    insert_ascending(*nodes.mutable_names(), admission.name());
    store(overlay, keys::nodes(), nodes);
    return {fact("node", admission.name()),
            fact("nodes", static_cast<std::uint64_t>(nodes.names_size()))};
}

std::vector<Fact> enact(const wire::RemoveNode& removal, ByteView /*proposal*/,
                        const Context& context, Overlay& overlay) {
    const Bytes key = keys::node(removal.name());
    auto node = load_existing<wire::NodeRecord>(overlay, key);
    node.set_removed_ms(context.time.value);
    node.set_removal_reason(removal.reason());
    store(overlay, key, node);
    auto nodes = load_existing<wire::NodesRecord>(overlay, keys::nodes());
    auto& names = *nodes.mutable_names();
    names.erase(std::remove(names.begin(), names.end(), removal.name()), names.end());
    store(overlay, keys::nodes(), nodes);
    return {fact("node", removal.name()), fact("nodes", static_cast<std::uint64_t>(names.size()))};
}

std::optional<wire::NodeRecord> find_node(const ReadView& view, ByteView name) {
    auto node = load<wire::NodeRecord>(view, keys::node(name));
    return node && node->removed_ms() == 0 ? std::move(node) : std::nullopt;
}

Verdict require_own_node(const ReadView& view, const Context& context, ByteView name) {
    const auto node = find_node(view, name);
    if (!node) {
        return refuse(Code::kNodeUnknown, {fact("node", name)});
    }
    if (node->organisation() != context.sender) {
        return refuse(Code::kNotNodeOwner, {fact("node", name), fact("sender", context.sender)},
                      {fact("sender", node->organisation())});
    }
    return kPass;
}

void use_node_key(Overlay& overlay, ByteView key, ByteView node) {
    wire::ReferenceRecord owner;
    owner.set_subject(std::string(node));
    store(overlay, keys::node_key(key), owner);
}

bool is_recent(const ReadView& view, const Context& context, std::uint64_t height) {
    return height != 0 && height < context.height.value &&
           context.height.value - height <= parameter(view, context, Parameter::kReadinessBlocks);
}

}  // namespace sanquan::contracts
