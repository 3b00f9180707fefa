// What an import would change: each record against its asset, and the assets that the file no longer lists.
#include <algorithm>
#include <iterator>
#include <string_view>
#include <unordered_set>

#include "client/import/datasets/catalogue.h"
#include "client/import/datasets/normalise.h"
#include "client/import/datasets/pairing.h"
#include "client/support/session.h"
#include "client/support/visible.h"
#include "ledger/codec/canonical.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/asset_code.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kUnquestionedGoneMax = 10;

// SECURITY: neither a stale record nor a default may reopen what somebody has closed.
Result<bool> stays_closed(const CatalogueImport& job, const CatalogueRecord& record,
                          bool has_same_digest) {
    const HeldDataset& held = *record.held;
    if (!held.is_revised) {
        return !record.states_access && !has_same_digest;
    }
    if (!record.states_access || has_same_digest || record.is_exported) {
        return true;
    }
    return job.ledger.is_access_set_by_hand(job.session, held.code);
}

Result<Difference> compare_record(const CatalogueImport& job, CatalogueRecord& record) {
    const HeldDataset& held = *record.held;
    wire::RegisterAsset fields = record.unpack();
    wire::Dataset& dataset = *fields.mutable_dataset();
    dataset.set_catalogue(held.catalogue);
    dataset.set_identifier(held.identifier);
    const bool has_same_digest = Pairing{&record, &held}.has_same_digest();
    if (!record.has_access) {
        dataset.set_access(held.access);
    } else if (dataset.access() < held.access && !job.flags.refresh) {
        SANQUAN_TRY_ASSIGN(const bool is_closed, stays_closed(job, record, has_same_digest));
        if (is_closed) {
            dataset.set_access(held.access);
            job.warn(
                "the ledger's narrower access stays; --update --refresh asks for the wider one",
                "账本上的开放范围更窄，予以保留；如需放宽，请加 --update --refresh");
        }
    }
    if (held.source_class == wire::PERSONAL_DATA) {
        fields.clear_source_class();  // a flag for the whole file must not lift one asset's duties
    }
    const bool keeps_class = !job.ledger.has_revisions() ||
                             fields.source_class() == held.source_class ||
                             fields.source_class() == wire::SOURCE_CLASS_UNSPECIFIED;
    if (keeps_class && !held.is_gone && dataset.access() == held.access) {
        if (held.fingerprint ==
            hash(HashAlgorithm::kSha256, {encode(dataset), encode(fields.details())}).hex()) {
            return Difference::kSame;
        }
        if (has_same_digest && !job.ledger.has_revisions()) {
            return Difference::kSame;
        }
        if (has_same_digest && held.path.empty() && !job.flags.refresh) {
            job.warn(
                "an earlier import kept no descriptions or addresses and may have lost licences; "
                "--update --refresh adds them",
                "早先的导入未保留说明和数据地址，许可也可能缺失；可用 --update --refresh 补全");
            return Difference::kSame;
        }
    }
    record.packed = fields.SerializeAsString();
    return Difference::kChanged;
}

std::vector<const HeldDataset*> find_unlisted(const CatalogueImport& job) {
    const Catalogue& catalogue = job.catalogue;
    std::unordered_set<std::string_view> listed;  // a record that was left out is still listed
    std::unordered_set<std::string_view> registrants{job.ledger.sender};
    std::unordered_set<std::string_view> publishers;
    std::unordered_set<std::string> aliases;  // of the records that were left out
    for (const CatalogueRecord& record : catalogue.records) {
        if (record.difference == Difference::kLeftOut && !record.aliases.identifiers.empty()) {
            aliases.insert({alias_key(record.identifier), alias_key(record.aliases.with_address)});
            std::ranges::transform(record.aliases.identifiers,
                                   std::inserter(aliases, aliases.end()), alias_key);
        }
        listed.insert(record.held != nullptr ? record.held->identifier : record.identifier);
        if (record.held != nullptr) {
            registrants.insert(record.held->registered_by);
            publishers.insert({record.publisher->key, record.publisher->released_name});
        }
    }
    std::vector<const HeldDataset*> unlisted;
    for (const HeldDataset& held : job.ledger.datasets) {
        const bool belongs = held.catalogue == catalogue.name ||
                             (catalogue.earlier_names.contains(held.catalogue) &&
                              publishers.contains(held.path.empty() ? held.publisher : held.path));
        if (belongs && !held.has_ended && !held.is_gone &&
            registrants.contains(held.registered_by) && !listed.contains(held.identifier) &&
            !aliases.contains(alias_key(held.identifier))) {
            unlisted.push_back(&held);
        }
    }
    return unlisted;
}

void append_gone(const CatalogueImport& job, std::size_t matched) {
    Catalogue& catalogue = job.catalogue;
    const auto unlisted = find_unlisted(job);
    for (const HeldDataset* held : unlisted) {
        if (!catalogue.harvest.is_complete || catalogue.publishers.empty()) {
            job.warn("the file is incomplete, so datasets that it lacks do not count as gone",
                     "文件不完整，其中缺少的数据集不计为已撤下");
            continue;
        }
        CatalogueRecord& record = catalogue.records.emplace_back();
        record.identifier = held->identifier;
        record.held = held;
        record.asset = held->code;
        record.difference = Difference::kGone;
    }
    if (job.flags.update && job.flags.catalogue.empty() && catalogue.harvest.is_complete &&
        unlisted.size() > kUnquestionedGoneMax && unlisted.size() > matched) {
        catalogue.obstacles.insert(
            job.session.say("Most of the catalogue would be marked gone. If the file is only a "
                            "part, add --partial. Otherwise confirm with --catalogue '{0}'",
                            "目录中的大部分数据集将被标记为已撤下。如文件只是其中一部分，请加 "
                            "--partial；否则请确认：--catalogue '{0}'",
                            visible(catalogue.name)));
    }
}

void find_obstacle_to_new(const CatalogueImport& job, CatalogueRecord& record) {
    const Session& session = job.session;
    if (!job.ledger.sectors.contains(fold_name(record.sector))) {
        record.refusal = {{"code", text(Code::kSectorUnknown)}};
        job.catalogue.obstacles.insert(session.say(
            "{0} is not a sector of this ledger. Choose one with --sector or --mapping, "
            "or have it approved with `sanquan govern pilot-sector`.",
            "{0} 不是本账本的行业。请用 --sector 或 --mapping 另选，"
            "或用 `sanquan govern pilot-sector` 批准该行业。",
            visible(record.sector)));
    }
    if (record.publisher->is_needed && !job.ledger.sender_registers_owners) {
        record.refusal = {{"code", text(Code::kMayNotRegister)}};
        job.catalogue.obstacles.insert(
            session.say("Only the informatisation authority may register new owners. Say whose "
                        "data it is with --owner ORG or --owners FILE.",
                        "只有信息化主管部门可以登记新的所有权人。请用 --owner 机构 或 --owners "
                        "文件 指明数据归属。"));
    }
    if (!record.refusal.empty() && !job.flags.dry_run) {
        record.delivery = Delivery::kRefused;
    }
}

}  // namespace

Status compare_records(const CatalogueImport& job) {
    std::size_t matched = 0;
    for (CatalogueRecord& record : job.catalogue.records) {
        if (record.held != nullptr) {
            ++matched;
            record.asset = record.held->code;
            record.sector = sector_of(record.asset);
            if (record.held->identifier != record.identifier &&
                !record.aliases.identifiers.empty()) {
                job.warn("the ledger has it under an earlier identifier, which it keeps",
                         "账本上已按早先的标识符登记，该标识符保持不变");
            }
            if (record.difference != Difference::kSame) {
                SANQUAN_TRY_ASSIGN(record.difference, compare_record(job, record));
            }
        }
    }
    // An export omits what is not public.
    if (!job.flags.partial &&
        std::ranges::none_of(job.catalogue.records, &CatalogueRecord::is_exported)) {
        append_gone(job, matched);
    }
    return {};
}

void find_obstacles(const CatalogueImport& job) {
    for (CatalogueRecord& record : job.catalogue.records) {
        if (record.difference == Difference::kNew && job.ledger.client) {
            find_obstacle_to_new(job, record);
        }
        if (record.difference == Difference::kNew && !job.ledger.has_revisions() &&
            (job.ledger.client || !job.flags.out.empty())) {
            job.warn(
                "rules version 1 keeps no descriptions or addresses, and takes data for a "
                "government body's unless --kind and --source-class say otherwise",
                "规则版本 1 不保留说明和数据地址；未用 --kind 和 --source-class "
                "指明时，按政府机构的公共数据登记");
        }
        if (record.difference == Difference::kNew && !record.has_access) {
            job.warn(
                "no access is stated, so only members see the entry; for open data, add --update "
                "--access public",
                "未注明访问级别，仅成员可见；如属开放数据，请加 --update --access public");
        }
        if (record.is_outdated() && job.flags.update && !job.ledger.has_revisions()) {
            job.catalogue.obstacles.insert(
                job.session.say("Revisions need rules version 2; see `sanquan govern upgrade "
                                "--help`. Without --update, the new datasets are registered.",
                                "修订须使用规则版本 2，见 `sanquan govern upgrade --help`。去掉 "
                                "--update 即可只登记新增的数据集。"));
        }
        if (job.flags.strict &&
            (record.difference == Difference::kLeftOut || !job.catalogue.harvest.is_complete)) {
            job.catalogue.obstacles.insert(
                job.session.say("Supply what is missing or left out, or run without --strict.",
                                "请补全缺失或未采用的记录，或去掉 --strict。"));
        }
    }
}

}  // namespace sanquan::imports
