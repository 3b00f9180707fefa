// Where a service's files are: with its locator, or with `hosted` if it is a host. Any thread.
#pragma once

#include <string>

#include "client/seller/host/hosted_files.h"
#include "client/seller/storage/file_locator.h"

namespace sanquan::seller {

struct OfferName {
    std::string asset;
    std::string seller = {};  // empty unless the service is its host

    auto operator<=>(const OfferName&) const = default;
};

struct OfferStock {
    FileLocator& locator;
    HostedFiles* hosted = nullptr;

    [[nodiscard]] Result<OfferedFile> open(const OfferName& name, const std::string& fingerprint,
                                           Unhashed unhashed = Unhashed::kHash) const {
        return hosted != nullptr ? hosted->open(name.seller, name.asset, fingerprint, unhashed)
                                 : locator.open(name.asset, fingerprint, unhashed);
    }
};

}  // namespace sanquan::seller
