#include "client/import/datasets/pairing.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "client/import/sheets/number_format.h"

namespace sanquan::imports {
namespace {

// BOUND: the namesakes that are compared field by field with one dataset.
constexpr std::size_t kComparedNamesakesMax = 64;

using RowsByKey = std::unordered_map<std::string, std::vector<CatalogueRecord*>>;

int shared_fields(const wire::RegisterAsset& held, const wire::RegisterAsset& read) {
    const auto download = [](const wire::RegisterAsset& fields) {
        const auto& all = fields.details().distributions();
        return all.empty() ? std::string() : all.begin()->download_url();
    };
    const auto same = [](const std::string& one, const std::string& other, int weight) {
        return !one.empty() && one == other ? weight : 0;
    };
    return same(held.dataset().landing_page(), read.dataset().landing_page(), 4) +
           same(download(held), download(read), 4) +
           same(held.dataset().issued(), read.dataset().issued(), 1) +
           same(held.details().description().SerializeAsString(),
                read.details().description().SerializeAsString(), 2);
}

class AliasPairer {
  public:
    AliasPairer(const CatalogueImport& job, const std::function<bool(const Pairing&)>& is_credible)
        : job_(job), is_credible_(is_credible) {}

    void reserve(const Pairing& pair) {
        paired_datasets_.insert(pair.held);
        paired_rows_.emplace(pair.held->catalogue, pair.record);
    }

    // An unchanged row is certain, so all of those are paired before any alias counts.
    Result<std::vector<Pairing>> run() {
        std::vector<const HeldDataset*> free;
        for (const HeldDataset& held : job_.ledger.datasets) {
            if (!held.has_ended && !paired_datasets_.contains(&held)) {
                free.push_back(&held);
            }
        }
        if (!free.empty()) {
            index_rows();
        }
        for (const HeldDataset* held : free) {
            if (const auto rows = free_rows(by_digest_, held->digest, *held); !rows.empty()) {
                add({rows.front(), held});
            }
        }
        for (const HeldDataset* held : free) {
            if (!paired_datasets_.contains(held)) {
                SANQUAN_TRY(pair_by_identifier(*held));
            }
        }
        return std::move(pairs_);
    }

  private:
    void index_rows() {
        for (CatalogueRecord& record : job_.catalogue.records) {
            if (record.publisher == nullptr || record.is_exported ||
                record.aliases.identifiers.empty()) {
                continue;
            }
            std::set<std::string> keys{alias_key(record.identifier)};
            for (const std::string& alias : record.aliases.identifiers) {
                keys.insert(alias_key(alias));
            }
            for (const std::string& key : keys) {
                by_alias_[key].push_back(&record);
            }
            by_digest_[record.digest].push_back(&record);
            by_digest_[record.aliases.digest].push_back(&record);
        }
        by_alias_.erase("");
        by_digest_.erase("");
    }

    [[nodiscard]] std::vector<CatalogueRecord*> free_rows(const RowsByKey& index,
                                                          const std::string& key,
                                                          const HeldDataset& held) const {
        const auto found = index.find(key);
        auto rows = found == index.end() ? std::vector<CatalogueRecord*>() : found->second;
        std::erase_if(rows, [&](CatalogueRecord* row) {
            return paired_rows_.contains({held.catalogue, row}) || !is_credible_({row, &held});
        });
        return rows;
    }

    Status pair_by_identifier(const HeldDataset& held) {
        auto rows = free_rows(by_alias_, alias_key(held.identifier), held);
        const auto is_foreign = [&](const CatalogueRecord* row) {
            return row->publisher->key != held.path;
        };
        // Once a dataset was corrected to one of the file's publishers, another publisher's namesake cannot take it.
        if (!std::ranges::all_of(rows, is_foreign) ||
            (held.is_revised && job_.catalogue.publishers.contains(held.path))) {
            std::erase_if(rows, is_foreign);
        }
        if (rows.size() > 1) {
            rows.resize(std::min(rows.size(), kComparedNamesakesMax));
            SANQUAN_TRY_ASSIGN(const auto fields, job_.ledger.load_fields(held.code));
            // Among equals the first one wins, because earlier releases left out the later ones.
            rows = {*std::ranges::max_element(rows, {}, [&](const CatalogueRecord* row) {
                return shared_fields(fields, row->unpack());
            })};
        }
        if (!rows.empty()) {
            add({rows.front(), &held});
        }
        return {};
    }

    void add(const Pairing& pair) {
        reserve(pair);
        pairs_.push_back(pair);
    }

    const CatalogueImport& job_;
    const std::function<bool(const Pairing&)>& is_credible_;
    RowsByKey by_digest_;
    RowsByKey by_alias_;
    std::unordered_set<const HeldDataset*> paired_datasets_;
    std::set<std::pair<std::string_view, const CatalogueRecord*>> paired_rows_;  // by catalogue
    std::vector<Pairing> pairs_;
};

}  // namespace

std::string alias_key(const std::string& identifier) {
    std::string key = without_escapes(identifier);
    std::erase_if(key, [](unsigned char c) { return c <= ' '; });
    if (!key.empty() && key.find_first_not_of("0123456789") == std::string::npos) {
        key.erase(0, std::min(key.find_first_not_of('0'), key.size() - 1));
    }
    return key;
}

Result<std::vector<Pairing>> pair_by_aliases(
    const CatalogueImport& job, const std::vector<Pairing>& exact,
    const std::function<bool(const Pairing&)>& is_credible) {
    AliasPairer pairer(job, is_credible);
    for (const Pairing& pair : exact) {
        pairer.reserve(pair);
    }
    return pairer.run();
}

}  // namespace sanquan::imports
