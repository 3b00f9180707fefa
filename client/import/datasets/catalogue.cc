#include "client/import/datasets/catalogue.h"

#include <boost/json/serialize.hpp>
#include <tuple>
#include <utility>

#include "client/import/datasets/normalise.h"
#include "client/import/datasets/sector_mapping.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/file_digest.h"
#include "client/support/progress.h"
#include "client/support/wait_notice.h"
#include "ledger/base/assert.h"
#include "ledger/crypto/digest.h"

namespace sanquan::imports {
namespace {

namespace json = boost::json;

Result<SectorMapping> chosen_mapping(const CatalogueImport& job) {
    SectorMapping mapping;
    if (!job.flags.mapping.empty()) {
        SANQUAN_TRY_ASSIGN(mapping, load_sector_mapping(job.flags.mapping));
    } else {
        mapping.subjects = job.ledger.sectors;
    }
    if (!job.flags.sector.empty()) {
        SANQUAN_TRY_ASSIGN(mapping.unmapped, job.session.directory().sector_code(job.flags.sector));
    }
    return mapping;
}

// Dropping a joiner keeps its word in one piece.
std::string without_joiners(std::string text) {
    for (const std::string_view joiner : {"\u200c", "\u200d"}) {
        for (auto at = text.find(joiner); at != std::string::npos; at = text.find(joiner, at)) {
            text.erase(at, joiner.size());
        }
    }
    return released_name(text);
}

// Rules version 1 has no details, no joiners and no unknown source class.
void fit_first_rules(wire::RegisterAsset& asset) {
    asset.clear_details();
    wire::Dataset& dataset = *asset.mutable_dataset();
    for (std::string* text :
         {dataset.mutable_title()->mutable_zh(), dataset.mutable_title()->mutable_en(),
          dataset.mutable_publisher(), dataset.mutable_spatial(), dataset.mutable_license()}) {
        *text = without_joiners(*text);
    }
    for (std::string& keyword : *dataset.mutable_keywords()) {
        keyword = without_joiners(keyword);
    }
    if (asset.source_class() == wire::SOURCE_CLASS_UNSPECIFIED) {
        asset.set_source_class(wire::PUBLIC_DATA);
    }
}

std::string released_publisher(const HarvestedDataset& read, const json::object& published) {
    for (const std::string& name : {member_text(member_object(published, "publisher"), "name"),
                                    member_text(member_object(published, "name"), "en")}) {
        if (!name.empty()) {
            return released_name(name);
        }
    }
    return read.dataset.publisher();
}

Publisher* enter_publisher(const CatalogueImport& job, const HarvestedDataset& read,
                           const json::object& published) {
    std::vector<std::string> path(read.details.publisher_path().begin(),
                                  read.details.publisher_path().end());
    if (path.empty()) {
        path.push_back(read.dataset.publisher());
    }
    auto& [key, publisher] = *job.catalogue.publishers.try_emplace(path_key(path)).first;
    if (publisher.datasets++ == 0) {
        publisher.key = key;
        publisher.keys.insert(key);
        for (const auto& name : path) {
            publisher.path.append(publisher.path.empty() ? "" : " > ").append(name);
        }
        const HarvestedText& name = read.publisher_path.back();
        publisher.name = {without_joiners(name.zh), without_joiners(name.en)};
        publisher.has_parent = path.size() > 1;
        publisher.released_name = fold_name(released_publisher(read, published));
        wire::OrganisationKind_Parse(job.flags.kind, &publisher.kind);
    }
    if (read.owner_kind != wire::ORGANISATION_KIND_UNSPECIFIED) {
        publisher.kind = read.owner_kind;
    }
    return &publisher;
}

// An export cannot carry every field exactly, so its seal says that neither the record nor the asset has changed since.
void recognise_export(const Holdings& ledger, const json::object& published,
                      CatalogueRecord& record) {
    if (member_text(published, "sanquan:chain") != ledger.chain) {
        return;
    }
    record.held = ledger.find(member_text(published, "sanquan:asset"));
    record.is_exported = record.held != nullptr;
    if (record.is_exported) {
        json::object sealed = published;
        sealed.erase("sanquan:seal");
        const auto seal =
            hash(HashAlgorithm::kSha256, {record.held->fingerprint, json::serialize(sealed)});
        if (seal.hex() == member_text(published, "sanquan:seal")) {
            record.difference = Difference::kSame;
        }
    }
}

Bytes pack_dataset(const CatalogueImport& job, HarvestedDataset& read) {
    wire::RegisterAsset asset;
    asset.mutable_dataset()->Swap(&read.dataset);
    asset.mutable_details()->Swap(&read.details);
    if (read.source_class == wire::SOURCE_CLASS_UNSPECIFIED) {
        wire::SourceClass_Parse(job.flags.source_class, &read.source_class);
    }
    asset.set_source_class(read.source_class);
    if (!job.ledger.has_revisions()) {
        fit_first_rules(asset);
    }
    return asset.SerializeAsString();
}

CatalogueRecord& enter_record(const CatalogueImport& job, HarvestedDataset& read) {
    CatalogueRecord& record = job.catalogue.records.emplace_back();
    record.number = read.number;
    record.place = std::move(read.place);
    record.left_out = std::move(read.left_out);
    record.identifier = read.dataset.identifier();
    const auto& title = read.dataset.title();
    record.title = title.zh().empty() ? title.en() : title.zh();
    record.digest = to_hex(read.dataset.description());
    record.aliases = std::move(read.aliases);
    record.has_access = read.has_access;
    record.states_access = read.states_access;
    for (const HarvestNote& note : read.notes) {
        ++job.catalogue.notes[note.field + " " + note.why];
    }
    if (!job.flags.report.empty()) {
        record.notes = std::move(read.notes);
    }
    return record;
}

}  // namespace

wire::RegisterAsset CatalogueRecord::unpack() const {
    wire::RegisterAsset fields;
    const bool is_parsed = fields.ParseFromString(packed);
    SANQUAN_ASSERT(is_parsed);
    return fields;
}

Status load_records(const CatalogueImport& job) {
    SANQUAN_TRY_ASSIGN(const auto mapping, chosen_mapping(job));
    std::set<std::string_view> undetailed;  // only these can carry a digest of release 0.1
    std::set<std::string_view> registered;
    for (const HeldDataset& held : job.ledger.datasets) {
        if (!held.has_ended) {
            registered.insert(held.identifier);
        }
        if (held.path.empty()) {
            undetailed.insert(held.identifier);
        }
    }
    Progress progress(job.session, job.session.say("Reading the catalogue", "读取目录"));
    const json::object no_members;
    const auto take = [&](HarvestedDataset read, const json::value& value,
                          const Harvest& harvest) -> Status {
        progress.update(std::to_string(read.number));
        const json::object& published = value.is_object() ? value.get_object() : no_members;
        CatalogueRecord& record = enter_record(job, read);
        if (!record.left_out.empty()) {
            record.difference = Difference::kLeftOut;
            return {};
        }
        record.released_identifier = released_name(
            member_text(published, harvest.form == "firstdata" ? "id" : "identifier"));
        if (undetailed.contains(record.released_identifier)) {
            record.released_digest = hash(HashAlgorithm::kSha256, {json::serialize(value)}).hex();
        }
        std::tie(record.sector, record.subject) = mapping.sector_of(read.subjects);
        if (record.subject.empty() && !read.subjects.empty()) {
            ++job.catalogue.unmapped_subjects[read.subjects.front()];
        }
        record.publisher = enter_publisher(job, read, published);
        if (const std::string& parent = record.aliases.parent; !parent.empty()) {
            record.publisher->keys.insert(fold_name(parent) + '\n' + record.publisher->key);
        }
        recognise_export(job.ledger, published, record);
        record.packed = pack_dataset(job, read);
        return {};
    };
    HarvestOptions options = job.flags.harvest;
    options.is_registered = [&](const std::string& identifier) {
        return registered.contains(identifier);
    };
    SANQUAN_TRY_ASSIGN(options.hash, load_content_hash(job.session));
    SANQUAN_TRY_ASSIGN(job.catalogue.harvest, harvest_catalogue(options, take));
    return {};
}

}  // namespace sanquan::imports
