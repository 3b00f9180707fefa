// Everything that the state says of one dataset, for search, export and comparison. Any thread.
#pragma once

#include <cstddef>
#include <string>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

struct CatalogueEntry {
    std::string code;
    wire::AssetRecord asset;
    wire::DatasetRecord registration;
    wire::DatasetDetailsRecord current;
    bool is_on_application = false;  // set only for the search

    [[nodiscard]] const wire::Dataset& dataset() const { return registration.dataset(); }
    [[nodiscard]] const wire::DatasetDetails& details() const { return current.details(); }
    [[nodiscard]] std::size_t text_bytes() const {
        return dataset().ByteSizeLong() + details().ByteSizeLong();
    }
    // Whether its publisher has dropped it, or its registration was cancelled or refused.
    [[nodiscard]] bool is_withdrawn() const;
    // SHA-256 of the encoded Dataset and DatasetDetails, in hexadecimal.
    [[nodiscard]] std::string fingerprint() const;
};

// Reads the entry's records; absent ones stay empty.
CatalogueEntry load_entry(const ReadView& view, const std::string& code);

}  // namespace sanquan::node
