#include "node/index/catalogue_entry.h"

#include "contracts/core/records.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {
namespace {

template <typename Record>
Record load_or_empty(const ReadView& view, const Bytes& key) {
    return contracts::load<Record>(view, key).value_or(Record());
}

}  // namespace

bool CatalogueEntry::is_withdrawn() const {
    return current.gone() || asset.status() == wire::ASSET_CANCELLED ||
           asset.status() == wire::ASSET_REFUSED;
}

std::string CatalogueEntry::fingerprint() const {
    return hash(HashAlgorithm::kSha256, {encode(dataset()), encode(details())}).hex();
}

CatalogueEntry load_entry(const ReadView& view, const std::string& code) {
    return {code, load_or_empty<wire::AssetRecord>(view, keys::asset(code)),
            load_or_empty<wire::DatasetRecord>(view, keys::dataset(code)),
            load_or_empty<wire::DatasetDetailsRecord>(view, keys::dataset_details(code))};
}

}  // namespace sanquan::node
