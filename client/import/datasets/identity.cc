// Which catalogue of the ledger a file continues, and which asset each record is.
//
// Release 0.1 named a catalogue after its file, so one such name may hold the datasets of several cities. Their assets are
// recognised one by one, and new datasets never join them.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "client/import/datasets/catalogue.h"
#include "client/import/datasets/damaged_identifiers.h"
#include "client/import/datasets/normalise.h"
#include "client/import/datasets/pairing.h"
#include "client/support/session.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/crypto/digest.h"

namespace sanquan::imports {
namespace {

constexpr std::string_view kGeneratedPrefix = "catalogue:";
constexpr std::size_t kSerialBytesMax =
    19;  // anybody's catalogue may have an identifier this short
constexpr std::size_t kTitleSamplesMax = 8;
constexpr std::size_t kRenumberingSamplesMax = 32;

// Every city has an education bureau with a dataset 1, so such a pair proves nothing.
bool is_certain(const Pairing& pair) {
    return pair.has_same_digest() || pair.held->identifier.size() > kSerialBytesMax ||
           pair.held->path.find('\n') != std::string::npos;
}

// The records that share an identifier with one catalogue of the ledger.
struct Overlap {
    std::string name;
    std::vector<Pairing> same_publisher;
    std::vector<Pairing> other_publisher;
};

// SECURITY: any member can register under any catalogue name. A stranger's asset must not pass for the record.
bool is_credible(const CatalogueImport& job, const Pairing& pair) {
    const HeldDataset& held = *pair.held;
    return job.flags.is_check || held.registered_by == job.ledger.sender ||
           job.ledger.registrars.contains(held.registered_by) ||
           held.is_owned_by(job.ledger.sender) || held.is_owned_by(pair.record->publisher->owner);
}

// Compares whole paths, or short names where the ledger has no more.
bool has_same_publisher(const Holdings& ledger, const Pairing& pair) {
    const HeldDataset& held = *pair.held;
    const Publisher& publisher = *pair.record->publisher;
    if (!held.path.empty()) {
        return publisher.keys.contains(held.path);
    }
    // Under rules version 1, the path survives in the source and id of the owner that was made for it.
    for (const std::string& id : held.owners) {
        const auto owner = ledger.organisations.find(id);
        if (owner != ledger.organisations.end() && !pair.has_same_digest() &&
            owner->second.source.starts_with(held.catalogue + ": ")) {
            return std::ranges::any_of(publisher.keys, [&](const std::string& key) {
                return id == unclaimed_id(held.catalogue + '\n' + key);
            });
        }
    }
    return held.publisher == publisher.released_name ||
           held.publisher == fold_name(publisher.name.zh) ||
           held.publisher == fold_name(publisher.name.en);
}

std::vector<Pairing> pair_by_identifiers(const CatalogueImport& job) {
    std::unordered_map<std::string_view, CatalogueRecord*> records;
    for (CatalogueRecord& record : job.catalogue.records) {
        if (record.publisher != nullptr && !record.is_exported) {
            records[record.identifier] = &record;
            records.try_emplace(record.released_identifier, &record);
            if (!record.aliases.with_address.empty()) {
                records.try_emplace(record.aliases.with_address, &record);
            }
        }
    }
    std::vector<Pairing> pairs;
    for (const HeldDataset& held : job.ledger.datasets) {
        const auto found = records.find(held.identifier);
        if (found != records.end() && !held.has_ended && is_credible(job, {found->second, &held})) {
            pairs.push_back({found->second, &held});
        }
    }
    // A row whose namesake has left the file keeps its own asset.
    std::ranges::stable_partition(pairs, [](const Pairing& pair) {
        return pair.held->identifier == pair.record->aliases.with_address;
    });
    return pairs;
}

// The largest comes first.
Result<std::vector<Overlap>> find_overlaps(const CatalogueImport& job) {
    auto pairs = pair_by_identifiers(job);
    SANQUAN_TRY_ASSIGN(const auto by_aliases,
                       pair_by_aliases(job, pairs, std::bind_front(is_credible, job)));
    pairs.insert(pairs.end(), by_aliases.begin(), by_aliases.end());
    SANQUAN_TRY_ASSIGN(const auto by_damage,
                       pair_by_damage(job, pairs, std::bind_front(is_credible, job)));
    pairs.insert(pairs.end(), by_damage.begin(), by_damage.end());
    std::map<std::string, Overlap> by_name;
    for (const Pairing& pair : pairs) {
        // The very same row names the very same publisher, whatever an earlier import made of it.
        const bool is_same = has_same_publisher(job.ledger, pair) ||
                             (pair.record->aliases.names_publisher && pair.has_same_digest());
        Overlap& overlap = by_name[pair.held->catalogue];
        (is_same ? overlap.same_publisher : overlap.other_publisher).push_back(pair);
    }
    std::vector<Overlap> overlaps;
    overlaps.reserve(by_name.size());
    for (auto& [name, overlap] : by_name) {
        overlap.name = name;
        overlaps.push_back(std::move(overlap));
    }
    std::ranges::sort(overlaps, {}, [](const Overlap& one) {
        return std::pair(-std::ssize(one.same_publisher), std::string_view(one.name));
    });
    return overlaps;
}

Result<bool> has_same_title(Holdings& ledger, const Pairing& pair) {
    SANQUAN_TRY_ASSIGN(const auto fields, ledger.load_fields(pair.held->code));
    const std::string title = fold_name(pair.record->title);
    return title == fold_name(fields.dataset().title().zh()) ||
           title == fold_name(fields.dataset().title().en());
}

// Whether at least half of the pairs are evidently the same datasets.
Result<bool> is_confirmed(Holdings& ledger, const std::vector<Pairing>& pairs) {
    if (2 * std::ranges::count_if(pairs, is_certain) >= std::ssize(pairs)) {
        return true;
    }
    const std::size_t samples = std::min(kTitleSamplesMax, pairs.size());
    std::size_t equal = 0;
    for (std::size_t i = 0; i < samples; ++i) {
        SANQUAN_TRY_ASSIGN(const bool is_equal,
                           has_same_title(ledger, pairs[i * pairs.size() / samples]));
        equal += is_equal ? 1U : 0U;
    }
    return 2 * equal >= samples;
}

bool is_file_name(const CatalogueImport& job, const std::string& name) {
    return (fold_name(name).ends_with(".json") && name.find('/') == std::string::npos) ||
           name == std::filesystem::path(job.flags.harvest.files.front()).filename().string();
}

std::string short_hash(const std::string& text) {
    return hash(HashAlgorithm::kSha256, {text}).hex().substr(0, 16);
}

std::string stated_name(const CatalogueImport& job) {
    const std::string& id = job.catalogue.harvest.id;
    if (!job.flags.catalogue.empty() || id.empty()) {
        return job.flags.catalogue;
    }
    return check_name(id, limits::kReferenceBytesMax) ? id : "id://" + short_hash(id);
}

std::string generated_name(const Catalogue& catalogue) {
    std::string content;
    for (const CatalogueRecord& record : catalogue.records) {
        content.append(record.digest);
    }
    for (const auto& [key, publisher] : catalogue.publishers) {
        content.append("\n\n").append(key);
    }
    return std::string(kGeneratedPrefix) + short_hash(content);
}

// A portal stays the same when it moves to https or drops its www.
std::string_view bare_address(std::string_view address) {
    for (const std::string_view start : {"https://", "http://", "www."}) {
        address.remove_prefix(address.starts_with(start) ? start.size() : 0);
    }
    address.remove_suffix(address.ends_with('/') ? 1 : 0);
    return address;
}

// A name that a person chose, or another catalogue's address, is never overruled by one of its own kind.
bool may_continue(const CatalogueImport& job, const std::string& name) {
    const bool is_address = name.find("://") != std::string::npos || name.starts_with("urn:");
    if (!job.flags.catalogue.empty()) {
        return is_file_name(job, name) || name.starts_with(kGeneratedPrefix) ||
               name == job.catalogue.harvest.id;
    }
    return job.catalogue.harvest.id.empty() || !is_address;
}

void attach(const std::vector<Pairing>& pairs) {
    for (const Pairing& pair : pairs) {
        if (pair.record->held == nullptr) {
            pair.record->held = pair.held;
        }
    }
}

Status adopt(const CatalogueImport& job, const Overlap& overlap) {
    attach(overlap.same_publisher);
    const bool may_be_mixed = is_file_name(job, overlap.name);
    if (!may_be_mixed && job.catalogue.name.empty()) {
        job.catalogue.name = overlap.name;
        attach(overlap.other_publisher);
        return {};
    }
    job.catalogue.earlier_names.insert(overlap.name);
    for (const Pairing& pair : overlap.other_publisher) {
        bool is_same = pair.held->identifier.size() > kSerialBytesMax;
        if (!is_same && pair.record->held == nullptr) {
            SANQUAN_TRY_ASSIGN(is_same, has_same_title(job.ledger, pair));
        }
        if (is_same) {
            attach({pair});
        }
    }
    return {};
}

// The only dataset of a catalogue may get a new title; there is no other to go by.
bool is_retitled(const CatalogueImport& job, const Overlap& overlap) {
    const auto& records = job.catalogue.records;
    return job.catalogue.name.empty() && records.size() == 1 &&
           !records.front().publisher->has_parent &&
           std::ranges::count(job.ledger.datasets, overlap.name, &HeldDataset::catalogue) == 1;
}

Status ask_which(const Session& session, const std::string& name) {
    return fail(Code::kBadRequest,
                session.say("this file shares publishers and identifiers with a catalogue on the "
                            "ledger, but few titles. If it is a different catalogue, name it with "
                            "--catalogue NAME. If it is the same one, add --catalogue '{0}'",
                            "此文件与账本上某目录的提供单位和编号相同，但名称大多不同。"
                            "如为另一目录，请用 --catalogue 为其命名；"
                            "如为同一目录，请加 --catalogue '{0}'",
                            visible(name)));
}

// Earlier releases advised --publisher where they missed the column of publishers. If every row has changed since, that import
// looks just like another city's list from the same template.
Status ask_about_one_publisher(const CatalogueImport& job, const Overlap& overlap) {
    const Harvest& harvest = job.catalogue.harvest;
    const auto& pairs = overlap.other_publisher;
    const auto has_first_path = [&](const Pairing& pair) {
        return pair.held->path == pairs.front().held->path;
    };
    if (harvest.publisher_heading.empty() || harvest.is_publisher_listed || pairs.empty() ||
        !std::ranges::all_of(pairs, has_first_path) ||
        2 * std::ssize(pairs) <
            std::ranges::count(job.ledger.datasets, overlap.name, &HeldDataset::catalogue)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const bool confirmed, is_confirmed(job.ledger, pairs));
    if (!confirmed) {
        return {};
    }
    return fail(
        Code::kBadRequest,
        job.session.say("a catalogue on the ledger has this file's datasets under the one "
                        "publisher {0}. If it is a different catalogue, name this one with "
                        "--catalogue NAME. If it is the same one, add{1}",
                        "账本上某目录已有此文件中的数据集，发布机构均为 {0}。"
                        "如为另一目录，请用 --catalogue 为本目录命名；如为同一目录，请加{1}",
                        visible(pairs.front().held->publisher),
                        flag_with("catalogue", visible(overlap.name))));
}

void warn_of_copies(const CatalogueImport& job, const Overlap& overlap) {
    for (const Pairing& pair : overlap.same_publisher) {
        if (pair.record->held == nullptr && pair.has_same_digest()) {
            ++job.catalogue.findings[job.session.say(
                "another catalogue has the same record; to continue that one, "
                "use --catalogue '{0}'",
                "另一目录中已有相同记录；如需沿用该目录，请用 --catalogue '{0}'",
                visible(overlap.name))];
        }
    }
}

// The row that has newly taken over the title of this record's asset, or null.
Result<const CatalogueRecord*> find_new_row(const CatalogueImport& job,
                                            const CatalogueRecord& record) {
    SANQUAN_TRY_ASSIGN(const auto fields, job.ledger.load_fields(record.asset));
    const auto& titles = fields.dataset().title();
    const std::string& title = titles.zh().empty() ? titles.en() : titles.zh();
    const auto is_that_dataset = [&](const CatalogueRecord& row) {
        return row.title == title && row.publisher != nullptr &&
               row.publisher->key == record.held->path;
    };
    const auto row = std::ranges::find_if(job.catalogue.records, is_that_dataset);
    if (row == job.catalogue.records.end() || is_that_dataset(record)) {
        return nullptr;
    }
    if (row->held == nullptr) {
        return record.difference == Difference::kGone ? nullptr : &*row;
    }
    SANQUAN_TRY_ASSIGN(const bool had_title, has_same_title(job.ledger, {&*row, row->held}));
    return had_title && row->held->path == row->publisher->key ? nullptr : &*row;
}

}  // namespace

Status find_renumbering(const CatalogueImport& job) {
    if (job.catalogue.harvest.form != "sheet" || job.flags.refresh) {
        return {};
    }
    std::vector<const CatalogueRecord*> outdated;
    for (const CatalogueRecord& record : job.catalogue.records) {
        if (record.is_outdated()) {
            outdated.push_back(&record);
        }
    }
    // A shift always reaches the last row, so the samples start there.
    const std::size_t samples = std::min(kRenumberingSamplesMax, outdated.size());
    for (std::size_t i = samples; i > 0; --i) {
        const CatalogueRecord& record = *outdated[(i * outdated.size() / samples) - 1];
        SANQUAN_TRY_ASSIGN(const auto* row, find_new_row(job, record));
        if (row != nullptr) {
            job.catalogue.obstacles.insert(job.session.say(
                "{0}: {1} ({2} → {3}) has another identifier than before. Rights follow the "
                "identifier, so restore the earlier ones. If only titles have changed, add "
                "--refresh.",
                "{0}: {1} ({2} → {3}) 的编号与此前不同。权利随编号而定，请恢复原编号；"
                "如确实只是名称有变，请加 --refresh。",
                visible(row->place), visible(row->title), visible(record.identifier),
                visible(row->identifier)));
            break;
        }
    }
    return {};
}

Status identify_catalogue(const CatalogueImport& job) {
    Catalogue& catalogue = job.catalogue;
    catalogue.name = stated_name(job);
    SANQUAN_TRY_ASSIGN(auto overlaps, find_overlaps(job));
    const auto moved = std::ranges::find(overlaps, bare_address(catalogue.name),
                                         [](const Overlap& one) { return bare_address(one.name); });
    if (job.flags.catalogue.empty() && !catalogue.name.empty() && moved != overlaps.end()) {
        catalogue.name = moved->name;
    }
    if (const auto own = std::ranges::find(overlaps, catalogue.name, &Overlap::name);
        own != overlaps.end()) {
        attach(own->same_publisher);
        attach(own->other_publisher);
    }
    const auto candidates = std::ranges::count_if(
        overlaps, [](const Overlap& one) { return !one.same_publisher.empty(); });
    std::string doubtful;
    for (Overlap& overlap : overlaps) {
        auto& pairs = overlap.same_publisher;
        std::erase_if(pairs, [](const Pairing& pair) { return pair.record->held != nullptr; });
        if (pairs.empty() || !may_continue(job, overlap.name)) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const bool confirmed, is_confirmed(job.ledger, pairs));
        if (confirmed || (candidates == 1 && is_retitled(job, overlap))) {
            SANQUAN_TRY(adopt(job, overlap));
        } else if (doubtful.empty()) {
            doubtful = overlap.name;
        }
    }
    if (catalogue.name.empty() && !doubtful.empty()) {
        return ask_which(job.session, doubtful);
    }
    for (const Overlap& overlap : overlaps) {
        if (catalogue.name.empty() && catalogue.earlier_names.empty()) {
            SANQUAN_TRY(ask_about_one_publisher(job, overlap));
        }
    }
    if (catalogue.name.empty()) {
        catalogue.name = generated_name(catalogue);
    }
    for (const Overlap& overlap : overlaps) {
        warn_of_copies(job, overlap);
    }
    return settle_damage(job, std::bind_front(is_credible, job));
}

}  // namespace sanquan::imports
