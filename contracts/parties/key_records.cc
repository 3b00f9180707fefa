#include "contracts/parties/key_records.h"

#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::contracts {
namespace {

using Registrations = google::protobuf::RepeatedPtrField<wire::KeyRegistration>;

// Beyond any value of Parameter::kKeysPerOrganisation: bounds the signature checks of one
// operation.
constexpr int kKeysPerOperationMax = 64;

Verdict check_registration(const wire::KeyRegistration& registration) {
    if (const Result<PublicKey> key = from_wire(registration.key()); !key) {
        return refuse(key.error(), "key");
    }
    if (registration.valid_until_ms() != 0 &&
        registration.valid_until_ms() <= registration.valid_from_ms()) {
        return refuse(Code::kBadPeriod,
                      {fact("valid_from", TimeMs{registration.valid_from_ms()}),
                       fact("valid_until", TimeMs{registration.valid_until_ms()})});
    }
    return kPass;
}

}  // namespace

bool is_live(const wire::KeyRecord& key, TimeMs time) {
    return key.revoked_ms() == 0 && key.valid_from_ms() <= time.value &&
           (key.valid_until_ms() == 0 || time.value < key.valid_until_ms());
}

Shared<wire::KeyRecord> find_any_key(const ReadView& view, ByteView key_id) {
    auto ordinary = peek<tables::Key>(view, in_hex(key_id));
    return ordinary ? ordinary : peek<tables::DeliveryKey>(view, in_hex(key_id));
}

std::uint64_t count_live_keys(const wire::OrganisationRecord& organisation, const ReadView& view,
                              TimeMs time) {
    return static_cast<std::uint64_t>(
        std::count_if(organisation.keys().begin(), organisation.keys().end(), [&](const Bytes& id) {
            return is_live(load_existing<wire::KeyRecord>(view, keys::key(id)), time);
        }));
}

PublicKey to_public_key(const wire::PublicKey& key) {
    Result<PublicKey> decoded = from_wire(key);
    SANQUAN_ASSERT(decoded.has_value());
    return std::move(*decoded);
}

Registrations only(const wire::KeyRegistration& key) {
    Registrations list;
    *list.Add() = key;
    return list;
}

Verdict check_registrations(const Registrations& registrations) {
    if (registrations.size() > kKeysPerOperationMax) {
        return refuse(Code::kTooManyKeys,
                      {fact("keys", static_cast<std::uint64_t>(registrations.size()))},
                      {fact("at_most", static_cast<std::uint64_t>(kKeysPerOperationMax))});
    }
    std::set<Bytes> seen;
    for (const auto& registration : registrations) {
        SANQUAN_TRY_PASS(check_registration(registration));
        if (!seen.insert(registration.key().key()).second) {
            return refuse(Code::kKeyTaken, {hex_fact("key", registration.key().key())});
        }
    }
    return kPass;
}

Verdict check_possession(const wire::KeyRegistration& registration, ByteView organisation,
                         const Context& context) {
    const PublicKey key = to_public_key(registration.key());
    if (const Status status = check_key_admissible(key); !status) {
        return refuse(status.error(), "key");
    }
    if (!verify(key, possession_message(context.chain, organisation, key),
                registration.possession())) {
        return refuse(Code::kPossessionInvalid, {fact("key", key.id().hex())});
    }
    return kPass;
}

Verdict check_new_keys(const Registrations& registrations, ByteView organisation_id,
                       const wire::OrganisationRecord& organisation, const ReadView& view,
                       const Context& context) {
    const auto most = parameter(view, context, Parameter::kKeysPerOrganisation);
    const auto total = static_cast<std::uint64_t>(organisation.keys_size()) +
                       static_cast<std::uint64_t>(registrations.size());
    if (total > most) {
        return refuse(Code::kTooManyKeys, {fact("keys", total)}, {fact("at_most", most)});
    }
    const auto network = load_existing<wire::NetworkRecord>(view, keys::network());
    for (const auto& registration : registrations) {
        const auto& admitted = network.key_algorithms();
        if (std::find(admitted.begin(), admitted.end(), registration.key().algorithm()) ==
            admitted.end()) {
            const PublicKey key = to_public_key(registration.key());
            return refuse(Code::kKeyAlgorithmNotAdmitted, {fact("algorithm", name(key.algorithm))});
        }
        const KeyId id = to_public_key(registration.key()).id();
        if (const auto taken = find_any_key(view, id.view())) {
            return refuse(Code::kKeyTaken,
                          {fact("key", id.hex()), fact("organisation", taken->organisation())});
        }
        SANQUAN_TRY_PASS(require_new_node_key(view, id.view()));
        if (registration.valid_until_ms() != 0 &&
            registration.valid_until_ms() <= context.time.value) {
            return refuse(Code::kBadPeriod,
                          {fact("valid_until", TimeMs{registration.valid_until_ms()}),
                           fact("now", context.time)});
        }
    }
    for (const auto& registration : registrations) {
        SANQUAN_TRY_PASS(check_possession(registration, organisation_id, context));
    }
    return kPass;
}

wire::KeyRecord make_key_record(const wire::KeyRegistration& registration, ByteView organisation) {
    wire::KeyRecord record;
    record.set_organisation(std::string(organisation));
    *record.mutable_key() = registration.key();
    record.set_valid_from_ms(registration.valid_from_ms());
    record.set_valid_until_ms(registration.valid_until_ms());
    return record;
}

void add_keys(const Registrations& registrations, ByteView organisation_id,
              wire::OrganisationRecord& organisation, Overlay& overlay) {
    for (const auto& registration : registrations) {
        const KeyId id = to_public_key(registration.key()).id();
        store(overlay, keys::key(id.view()), make_key_record(registration, organisation_id));
        organisation.add_keys(id.bytes());
    }
}

void mark_revoked(ByteView key, ByteView reason, const Context& context, Overlay& overlay) {
    auto record = load_existing<wire::KeyRecord>(overlay, key);
    record.set_revoked_ms(context.time.value);
    record.set_revoked_by(context.sender);
    record.set_reason(std::string(reason));
    store(overlay, key, record);
}

Verdict require_new_node_key(const ReadView& view, ByteView key) {
    const auto owner = load<wire::ReferenceRecord>(view, keys::node_key(key));
    return owner
               ? refuse(Code::kNodeKeyTaken, {hex_fact("key", key), fact("node", owner->subject())})
               : kPass;
}

}  // namespace sanquan::contracts
