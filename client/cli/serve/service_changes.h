// Makes a service's keys as the options say, and sends the changes that need the seller's ordinary keys. Main thread.
#pragma once

#include <filesystem>
#include <string>

#include "client/cli/shell/command.h"
#include "client/cli/shell/key_choice.h"
#include "client/seller/service_keys.h"

namespace sanquan::cli {

// Pass the algorithm of the seller's own key, because the chain may allow no other.
Result<seller::NewServiceKeys> make_service_keys(Context& context,
                                                 const std::filesystem::path& folder,
                                                 const std::string& seller, KeyAlgorithm algorithm,
                                                 const KeyChoice& choice = {});

// The next three sign with the seller's ordinary keys. With a file `out`, they write the transaction for other signers.

// Makes new keys in the folder, publishes them with the address, and revokes all earlier delivery keys.
Result<seller::NewServiceKeys> replace_service_keys(
    Context& context, const std::filesystem::path& folder, const seller::PublishedService& service,
    const std::string& address, const KeyChoice& choice, const std::filesystem::path& out = {});

Status publish_service_address(Context& context, const seller::PublishedService& service);

// Revokes all delivery keys and withdraws the address.
Status withdraw_service(Context& context, const seller::PublishedService& service,
                        const std::filesystem::path& out);

}  // namespace sanquan::cli
