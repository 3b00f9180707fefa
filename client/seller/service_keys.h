// A delivery service's two keys, in its folder and on the ledger. Main thread.
//
// Key files are named after what the ledger lists: keys/delivery-KEY_ID.pem and keys/tls-PIN.pem. New keys are saved
// beside the old ones before they are published, so a command that is interrupted leaves a service that still starts.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "client/support/session.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::seller {

// What a host publishes beside its address.
struct HostOffer {
    std::string sector;
    std::string portal;

    bool operator==(const HostOffer&) const = default;
};

// What the ledger lists for an organisation's own service, or for the one in which it delivers for others.
struct PublishedService {
    std::string seller;
    std::string address;  // empty if there is no service
    std::string tls_pin;
    std::vector<std::string> delivery_keys;  // ids of those that are not revoked
    std::string host = {};  // that delivers for the seller; the address is then the host's
    std::optional<HostOffer> offer = {};  // set if this is the service for others

    // The organisation's two services have separate keys, so the host lives in a folder below the other's.
    [[nodiscard]] std::filesystem::path folder_in(const std::filesystem::path& own) const {
        return offer ? own / "host" : own;
    }
};

struct ServiceKeys {
    SigningKey delivery;
    SigningKey tls;
};

// Keys that are saved in the folder, and not published yet.
struct NewServiceKeys {
    wire::KeyRegistration registration;
    std::string key_id;
    std::string tls_pin;
};

// `as` is an alias or an id.
Result<PublishedService> load_published_service(Session& session, const std::string& as,
                                                bool is_host = false);

// The folder's keys, if the ledger lists both of them.
Result<std::optional<ServiceKeys>> load_service_keys(const std::filesystem::path& folder,
                                                     const PublishedService& service);

// The same question, without opening them.
bool has_service_keys(const std::filesystem::path& folder, const PublishedService& service);

// The file of a delivery key that the ledger lists; empty unless the folder has the published TLS key too.
std::filesystem::path published_key_file(const std::filesystem::path& folder,
                                         const PublishedService& service);
std::filesystem::path tls_key_file(const std::filesystem::path& folder, const std::string& pin);

// Saves the keys beside the folder's present ones.
Result<NewServiceKeys> save_service_keys(const Chain& chain, const std::filesystem::path& folder,
                                         const std::string& seller, const ServiceKeys& keys);
// Lets this profile replace the keys of one of the two services without revoking those of the other.
Status note_host_key(const Session& session, const std::string& host, const std::string& key_id);
// Repeats the keys as keys/delivery.key and keys/tls.key. When root copies new keys to a server, files with new names belong
// to root, but overwritten ones keep their owner. A service that may not read the former takes these.
Status save_fixed_names(const std::filesystem::path& folder, const NewServiceKeys& made);
// Call it only once the ledger lists the new keys.
void remove_other_keys(const std::filesystem::path& folder, const NewServiceKeys& kept);

// The seller's ordinary keys must sign these three. The last two revoke the service's earlier delivery keys.
wire::Operation service_publication(const PublishedService& service);
std::vector<wire::Operation> key_replacement(const PublishedService& service,
                                             const std::string& address,
                                             const NewServiceKeys& made);
std::vector<wire::Operation> service_withdrawal(const PublishedService& service);

}  // namespace sanquan::seller
