#include "client/import/datasets/owners.h"

#include <algorithm>

#include "client/import/datasets/normalise.h"
#include "client/import/datasets/pair_table.h"
#include "client/import/sheets/cell_faults.h"
#include "client/support/alias_cache.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "ledger/display/csv_writer.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::imports {
namespace {

// Blanks around the separator do not matter, nor does the apostrophe that csv_row may put first.
std::string table_key(const std::string& path) {
    std::vector<std::string> names(1);
    for (const char c : path.substr(path.starts_with('\'') ? 1 : 0)) {
        if (c == '>') {
            names.emplace_back();
        } else {
            names.back().push_back(c);
        }
    }
    if (names.size() > 1 && is_placeholder(names.front())) {
        names.erase(names.begin());  // earlier releases suggested such paths
    }
    return path_key(names);
}

Result<std::string> named_owner(const CatalogueImport& job, AliasCache& aliases,
                                const std::string& name, const std::string& place) {
    const auto profile = job.session.profile();
    std::string id = profile ? (*profile)->organisation_id(name) : name;
    if (job.ledger.client) {
        SANQUAN_TRY_ASSIGN(id, aliases.id_of(name));
    }
    if (job.ledger.client ? job.ledger.organisations.contains(id)
                          : check_organisation_id(id).has_value()) {
        return id;
    }
    return fail(
        Code::kBadRequest,
        job.session.say(
            "{0}: '{1}' is not the id of a registered organisation; see `sanquan org list`",
            "{0}: '{1}' 不是已登记机构的编号；可用 `sanquan org list` 查询", place, visible(name)));
}

Result<std::map<std::string, std::string>> load_owners_table(const CatalogueImport& job) {
    std::map<std::string, std::string> owners;
    if (job.flags.owners.empty()) {
        return owners;
    }
    SANQUAN_TRY_ASSIGN(const auto rows,
                       load_pair_table(job.flags.owners, {"publisher", "提供单位"}, job.session));
    AliasCache aliases(job.session);
    for (const PairRow& row : rows) {
        if (row.value.empty()) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const auto id, named_owner(job, aliases, row.value, row.place));
        if (owners.try_emplace(table_key(row.key), id).first->second != id) {
            return fail(
                Code::kBadRequest,
                job.session.say("{0}: an earlier row gives this publisher another owner",
                                "{0}：前面已有一行为该提供单位指定了其他所有权人", row.place));
        }
    }
    if (owners.empty()) {
        return fail(
            Code::kBadRequest,
            job.session.say("{0} names no owner. It is a CSV or Excel table with a publisher in "
                            "the first column and its owner's id in the second",
                            "{0} 未指定任何所有权人。该文件应为 CSV 或 Excel 表格："
                            "第一列为提供单位，第二列为所有权人编号",
                            job.flags.owners));
    }
    return owners;
}

// An owner of release 0.1 stands for a short name. It is kept only where this catalogue made it and has no namesake.
std::string unclaimed_owner(const CatalogueImport& job, const Publisher& publisher,
                            bool has_namesake) {
    const auto& organisations = job.ledger.organisations;
    const auto released = organisations.find(unclaimed_id(publisher.released_name));
    std::vector<std::string> names{job.catalogue.name};
    names.insert(names.end(), job.catalogue.earlier_names.begin(),
                 job.catalogue.earlier_names.end());
    for (const std::string& name : names) {
        for (const std::string& key : publisher.keys) {
            if (std::string id = unclaimed_id(fmt::format("{}\n{}", name, key));
                organisations.contains(id)) {
                return id;
            }
        }
        if (!has_namesake && released != organisations.end() && released->second.source == name &&
            publisher.present_owners.contains(released->first)) {
            return released->first;
        }
    }
    // A generated name lasts only once a dataset bears it, so a whole path takes the earlier name.
    return unclaimed_id((publisher.has_parent ? names.back() : names.front()) + '\n' +
                        publisher.key);
}

void suggest_members(const CatalogueImport& job) {
    std::map<std::string, std::set<std::string>> members;
    for (const auto& [id, organisation] : job.ledger.organisations) {
        for (const auto& name : organisation.names) {
            if (organisation.has_keys) {
                members[name].insert(id);
            }
        }
    }
    for (auto& [key, publisher] : job.catalogue.publishers) {
        for (const auto& name : {publisher.name.zh, publisher.name.en}) {
            const auto& ids = members[fold_name(name)];
            publisher.suggestions.insert(ids.begin(), ids.end());
        }
        // A member that signs a file which bears its own name has confirmed it.
        if (!publisher.is_assigned && !publisher.has_parent &&
            publisher.suggestions.contains(job.ledger.sender)) {
            publisher.owner = job.ledger.sender;
            publisher.is_assigned = true;
        }
        for (const auto& id : publisher.present_owners) {
            if (!is_unclaimed_id(id)) {
                publisher.suggestions.insert(id);
            }
        }
    }
}

void judge_owner(const CatalogueImport& job, const CatalogueRecord& record) {
    Publisher& publisher = *record.publisher;
    if (record.held == nullptr) {
        publisher.is_needed =
            !publisher.is_assigned && !job.ledger.organisations.contains(publisher.owner);
        if (publisher.is_needed && !publisher.suggestions.empty()) {
            ++job.catalogue.findings[job.session.say(
                "{0} may be the member {1}; its owner stays unclaimed unless --owners confirms "
                "that (see --suggest-owners)",
                "{0} 可能是成员 {1}；未经 --owners 确认，按未认领登记（见 --suggest-owners）",
                visible(publisher.path), visible(*publisher.suggestions.begin()))];
        }
    } else if (!record.is_exported && !record.held->is_owned_by(publisher.owner) &&
               (publisher.is_assigned ||
                std::ranges::any_of(record.held->owners, is_unclaimed_id))) {
        // `asset separate` needs the right owner on the ledger.
        publisher.is_needed |= job.flags.update && job.flags.refresh &&
                               job.ledger.sender_registers_owners &&
                               !job.ledger.organisations.contains(publisher.owner);
        job.warn(
            "the asset is filed under another owner than its publisher's; --report lists both, and "
            "`sanquan asset separate` moves it",
            "资产登记的所有权人与提供单位不符；--report 会列出两者，可用 `sanquan asset separate` "
            "更正");
    }
}

}  // namespace

Status assign_owners(const CatalogueImport& job) {
    SANQUAN_TRY_ASSIGN(const auto owners, load_owners_table(job));
    std::string fallback;
    if (!job.flags.owner.empty()) {
        AliasCache aliases(job.session);
        SANQUAN_TRY_ASSIGN(fallback, named_owner(job, aliases, job.flags.owner, "--owner"));
    }
    auto unused = owners;
    for (auto& [key, publisher] : job.catalogue.publishers) {
        const auto row = owners.find(table_key(publisher.path));
        publisher.owner = row == owners.end() ? fallback : row->second;
        publisher.is_assigned = !publisher.owner.empty();
        unused.erase(table_key(publisher.path));
    }
    for (const auto& row : unused) {
        std::string path = row.first;
        std::ranges::replace(path, '\n', '>');
        job.catalogue.harvest.warnings.push_back(
            job.session.say("--owners: no publisher has the whole path {0}",
                            "--owners：没有提供单位的完整路径为 {0}", path));
    }
    return {};
}

void derive_owners(const CatalogueImport& job) {
    for (const CatalogueRecord& record : job.catalogue.records) {
        if (record.held != nullptr) {
            record.publisher->present_owners.insert(record.held->owners.begin(),
                                                    record.held->owners.end());
        }
    }
    suggest_members(job);
    std::map<std::string, std::set<std::string>>
        paths;  // that each owner of release 0.1 stands for
    for (const auto& [key, publisher] : job.catalogue.publishers) {
        paths[unclaimed_id(publisher.released_name)].insert(key);
    }
    for (const HeldDataset& held : job.ledger.datasets) {
        if (held.owners.size() == 1 && !held.path.empty() && paths.contains(held.owners.front()) &&
            unclaimed_id(held.publisher) == held.owners.front()) {
            paths[held.owners.front()].insert(held.path);
        }
    }
    for (auto& [key, publisher] : job.catalogue.publishers) {
        if (!publisher.is_assigned) {
            publisher.owner = unclaimed_owner(
                job, publisher, paths[unclaimed_id(publisher.released_name)].size() > 1);
        }
    }
    for (const CatalogueRecord& record : job.catalogue.records) {
        if (record.publisher != nullptr) {
            judge_owner(job, record);
        }
    }
}

Status write_owners_table(const CatalogueImport& job) {
    const Session& session = job.session;
    std::string text(kCsvByteOrderMark);
    text += csv_row({session.say("publisher", "提供单位"), session.say("organisation", "所有权人"),
                     session.say("suggested", "建议"), session.say("datasets", "数据集数量")});
    for (const auto& [key, publisher] : job.catalogue.publishers) {
        std::string suggested;
        for (const auto& id : publisher.suggestions) {
            suggested.append(suggested.empty() ? "" : " ").append(id);
        }
        text += csv_row({publisher.path, publisher.is_assigned ? publisher.owner : "", suggested,
                         std::to_string(publisher.datasets)});
    }
    return write_file(job.flags.suggest_owners, text, /*owner_only=*/false);
}

}  // namespace sanquan::imports
