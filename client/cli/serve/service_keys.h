// A delivery service's two keys, in its folder and on the ledger. Main thread.
//
// Key files are named after what the ledger lists: keys/delivery-KEY_ID.pem and keys/tls-PIN.pem. New keys are saved
// beside the old ones before they are published, so a command that is interrupted leaves a service that still starts.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/cli/shell/key_choice.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::cli {

// What the ledger lists for a seller.
struct PublishedService {
    std::string seller;
    std::string address;  // empty if there is no service
    std::string tls_pin;
    std::vector<std::string> delivery_keys;  // ids of those that are not revoked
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
Result<PublishedService> load_published_service(Context& context, const std::string& as);

// The folder's keys, if the ledger lists both of them.
Result<std::optional<ServiceKeys>> load_service_keys(const std::filesystem::path& folder,
                                                     const PublishedService& service);

// The same question, without opening them.
bool has_service_keys(const std::filesystem::path& folder, const PublishedService& service);

// Pass the algorithm of the seller's own key, because the chain may allow no other.
Result<NewServiceKeys> make_service_keys(Context& context, const std::filesystem::path& folder,
                                         const std::string& seller, KeyAlgorithm algorithm,
                                         const KeyChoice& choice = {});

// The next three sign with the seller's ordinary keys. With a file `out`, they write the transaction for other signers.

// Makes new keys in the folder, publishes them with the address, and revokes all earlier delivery keys.
Status replace_service_keys(Context& context, const std::filesystem::path& folder,
                            const PublishedService& service, const std::string& address,
                            const KeyChoice& choice, const std::filesystem::path& out = {});

Status publish_service_address(Context& context, const PublishedService& service,
                               const std::string& address);

// Revokes all delivery keys and withdraws the address.
Status withdraw_service(Context& context, const PublishedService& service,
                        const std::filesystem::path& out);

}  // namespace sanquan::cli
