#include "client/seller/service_keys.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/lib/download_request.h"
#include "client/lib/key_source.h"
#include "client/seller/storage/served_files.h"
#include "client/support/open_file.h"
#include "client/support/reader.h"
#include "client/support/write_file.h"
#include "ledger/crypto/key_address.h"
#include "ledger/crypto/tls_certificate.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::seller {
namespace {

namespace fs = std::filesystem;

fs::path delivery_key_file(const fs::path& folder, const std::string& key_id) {
    return folder / "keys" / ("delivery-" + key_id + ".pem");
}

fs::path fixed_name_of(const fs::path& key_file) {
    const std::string name = key_file.filename().string();
    return key_file.parent_path() / (name.substr(0, name.find('-')) + ".key");
}

fs::path readable_key_file(const fs::path& file) {
    const fs::path fixed = fixed_name_of(file);
    return ::access(file.c_str(), R_OK) != 0 && ::access(fixed.c_str(), R_OK) == 0 ? fixed : file;
}

Status save_service_key(const fs::path& folder, const fs::path& file, const SigningKey& key) {
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY(make_private_folder(file.parent_path()));
    if (std::error_code ignored; fs::exists(file, ignored)) {
        return {};  // a key in a device may be named again, and the file's name says which key it is
    }
    return client::keep_key(file, key, folder / "passphrase");
}

std::vector<wire::Operation> delivery_key_revocations(const PublishedService& service,
                                                      const std::string& reason) {
    std::vector<wire::Operation> operations;
    for (const std::string& id : service.delivery_keys) {
        auto& revocation = *operations.emplace_back().mutable_revoke_key();
        revocation.set_key_id(from_hex(id).value_or(Bytes()));
        revocation.set_reason(reason);
    }
    return operations;
}

fs::path host_key_note(const fs::path& own, const std::string& key_id) {
    return own / "host-keys" / key_id;
}

// The ledger does not say which of an organisation's two services holds a key, so the profile remembers the host's.
// SECURITY: without that memory all keys stay in, because a revocation must never miss the key that was stolen.
void leave_out_other_keys(const fs::path& own, PublishedService& service) {
    const auto is_hosts = [&own](const std::string& id) {
        std::error_code ignored;
        return fs::exists(host_key_note(own, id), ignored);
    };
    if (service.address.empty()) {
        service.delivery_keys.clear();
    } else if (std::ranges::any_of(service.delivery_keys, is_hosts)) {
        std::erase_if(service.delivery_keys, [&](const std::string& id) {
            return is_hosts(id) != service.offer.has_value();
        });
    }
}

}  // namespace

fs::path tls_key_file(const fs::path& folder, const std::string& pin) {
    return folder / "keys" / ("tls-" + pin + ".pem");
}

fs::path published_key_file(const fs::path& folder, const PublishedService& service) {
    std::error_code ignored;
    const auto id = std::ranges::find_if(service.delivery_keys, [&](const std::string& one) {
        return fs::exists(delivery_key_file(folder, one), ignored);
    });
    return id != service.delivery_keys.end() &&
                   fs::exists(tls_key_file(folder, service.tls_pin), ignored)
               ? readable_key_file(delivery_key_file(folder, *id))
               : fs::path();
}

Result<PublishedService> load_published_service(Session& session, const std::string& as,
                                                bool is_host) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    const std::string seller = profile->organisation_id(as);
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(session, ""));
    SANQUAN_TRY_ASSIGN(const auto body, api::get_service(ledger, seller));
    const auto record = is_host ? body.hosting().service() : body.service();
    PublishedService service{seller, record.address(), record.tls_key(), {}};
    if (is_host) {
        service.offer = {body.hosting().sector(), body.hosting().portal()};
    } else {
        service.host = body.host();
    }
    for (const auto& key : body.delivery_keys()) {
        service.delivery_keys.push_back(key.key_id());
    }
    // SECURITY: these texts come from a node and go into file names.
    const auto is_hex = [](const std::string& text) { return from_hex(text).has_value(); };
    if (!is_hex(service.tls_pin) || !std::ranges::all_of(service.delivery_keys, is_hex)) {
        return fail(Code::kBadAnswer, "a key of the service is not hexadecimal");
    }
    const bool has_own = !body.has_host() && body.has_service();
    if (is_host ? has_own : body.has_hosting()) {
        SANQUAN_TRY_ASSIGN(const auto own, service_folder(session, seller));
        leave_out_other_keys(own, service);
    }
    return service;
}

Result<std::optional<ServiceKeys>> load_service_keys(const fs::path& folder,
                                                     const PublishedService& service) {
    const fs::path delivery_file = published_key_file(folder, service);
    if (delivery_file.empty()) {
        return std::optional<ServiceKeys>();
    }
    const std::string passphrase = (folder / "passphrase").string();
    SANQUAN_TRY_ASSIGN(auto delivery, open_key(delivery_file.string(), passphrase));
    SANQUAN_TRY_ASSIGN(
        auto tls,
        open_key(readable_key_file(tls_key_file(folder, service.tls_pin)).string(), passphrase));
    SANQUAN_TRY_ASSIGN(const auto pin, spki_hash(tls));
    if (pin.hex() != service.tls_pin ||
        std::ranges::count(service.delivery_keys, delivery.id().hex()) == 0) {
        return fail(Code::kKeyFileMode,
                    (folder / "keys").string() +
                        ": the keys that this user can read are not the published ones; copy the "
                        "folder again, and chown it to this user");
    }
    return std::optional(ServiceKeys{std::move(delivery), std::move(tls)});
}

bool has_service_keys(const fs::path& folder, const PublishedService& service) {
    return !published_key_file(folder, service).empty();
}

Result<NewServiceKeys> save_service_keys(const Chain& chain, const fs::path& folder,
                                         const std::string& seller, const ServiceKeys& keys) {
    const auto& [delivery, tls] = keys;
    SANQUAN_TRY_ASSIGN(const auto pin, spki_hash(tls));
    NewServiceKeys made{{}, delivery.id().hex(), pin.hex()};
    *made.registration.mutable_key() = to_wire(delivery.public_key());
    SANQUAN_TRY_ASSIGN(*made.registration.mutable_possession(),
                       delivery.try_sign(possession_message(chain, seller, delivery.public_key())));
    SANQUAN_TRY(save_service_key(folder, delivery_key_file(folder, made.key_id), delivery));
    SANQUAN_TRY(save_service_key(folder, tls_key_file(folder, made.tls_pin), tls));
    return made;
}

Status note_host_key(const Session& session, const std::string& host, const std::string& key_id) {
    SANQUAN_TRY_ASSIGN(const auto own, service_folder(session, host));
    const fs::path note = host_key_note(own, key_id);
    SANQUAN_TRY(make_private_folder(own));
    SANQUAN_TRY(make_private_folder(note.parent_path()));
    return replace_file(note, "");
}

Status save_fixed_names(const fs::path& folder, const NewServiceKeys& made) {
    for (const fs::path& file :
         {delivery_key_file(folder, made.key_id), tls_key_file(folder, made.tls_pin)}) {
        std::error_code error;
        fs::copy_file(file, fixed_name_of(file), fs::copy_options::overwrite_existing, error);
        if (error) {
            return fail(Code::kIo, "cannot copy " + file.string() + ": " + error.message());
        }
    }
    return {};
}

void remove_other_keys(const fs::path& folder, const NewServiceKeys& kept) {
    const fs::path delivery_file = delivery_key_file(folder, kept.key_id);
    const fs::path tls_file = tls_key_file(folder, kept.tls_pin);
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator(delivery_file.parent_path(), ignored)) {
        const std::string name = entry.path().filename().string();
        if ((name.starts_with("delivery-") || name.starts_with("tls-")) &&
            entry.path() != delivery_file && entry.path() != tls_file) {
            fs::remove(entry.path(), ignored);
        }
    }
}

wire::Operation service_publication(const PublishedService& service) {
    const Bytes tls_key = from_hex(service.tls_pin).value_or(Bytes());
    wire::Operation operation;
    if (!service.offer) {
        operation.mutable_publish_service()->set_address(service.address);
        operation.mutable_publish_service()->set_tls_key(tls_key);
        return operation;
    }
    wire::OfferHosting& offer = *operation.mutable_offer_hosting();
    if (!service.address.empty()) {
        offer.set_address(service.address);
        offer.set_tls_key(tls_key);
        offer.set_sector(service.offer->sector);
        offer.set_portal(service.offer->portal);
    }
    return operation;
}

std::vector<wire::Operation> key_replacement(const PublishedService& service,
                                             const std::string& address,
                                             const NewServiceKeys& made) {
    auto operations = delivery_key_revocations(service, "replaced");
    *operations.emplace_back().mutable_add_delivery_key()->mutable_key() = made.registration;
    operations.push_back(
        service_publication({service.seller, address, made.tls_pin, {}, {}, service.offer}));
    return operations;
}

std::vector<wire::Operation> service_withdrawal(const PublishedService& service) {
    auto operations = delivery_key_revocations(service, "withdrawn");
    operations.push_back(service_publication({service.seller, {}, {}, {}, {}, service.offer}));
    return operations;
}

}  // namespace sanquan::seller
