#include "client/import/datasets/preview.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/serialize.hpp>

#include "client/support/progress.h"
#include "ledger/codec/json_format.h"

namespace sanquan::imports {
namespace {

namespace json = boost::json;

using FieldTexts = std::map<std::string, std::string>;

void flatten(const json::object& object, const std::string& prefix, FieldTexts& texts) {
    for (const auto& member : object) {
        const std::string name = prefix + std::string(member.key());
        const json::value& value = member.value();
        if (value.is_object()) {
            flatten(value.get_object(), name + ".", texts);
        } else {
            texts[name] =
                value.is_string() ? std::string(value.get_string()) : json::serialize(value);
        }
    }
}

FieldTexts field_texts(const wire::RegisterAsset& fields) {
    FieldTexts texts;
    flatten(to_json(fields.dataset()), "", texts);
    texts.erase("description");  // the digest
    flatten(to_json(fields.details()), "", texts);
    return texts;
}

json::array changed_fields(const CatalogueImport& job, const CatalogueRecord& record,
                           const wire::RegisterAsset& held) {
    json::array changes;
    const auto compare = [&](const std::string& field, const std::string& from,
                             const std::string& to) {
        if (from != to) {
            changes.push_back(json::object{{"field", field}, {"from", from}, {"to", to}});
        }
    };
    const wire::RegisterAsset read = record.unpack();
    FieldTexts before = field_texts(held);
    FieldTexts after = field_texts(read);
    for (const auto& [field, text] : before) {
        after.try_emplace(field);
    }
    for (const auto& [field, text] : after) {
        compare(field, before[field], text);
    }
    if (job.ledger.has_revisions() && read.source_class() != wire::SOURCE_CLASS_UNSPECIFIED) {
        compare("source_class", wire::SourceClass_Name(record.held->source_class),
                wire::SourceClass_Name(read.source_class()));
    }
    compare("gone", record.held->is_gone ? "true" : "false", "false");
    if (changes.empty()) {
        compare("digest", record.held->digest, record.digest);
    }
    return changes;
}

}  // namespace

Result<json::array> load_preview(const CatalogueImport& job) {
    Progress progress(job.session, job.session.say("Comparing", "正在比对"));
    json::array preview;
    for (const CatalogueRecord& record : job.catalogue.records) {
        if (record.difference == Difference::kChanged &&
            (job.flags.all || preview.size() < kListedRecordsMax)) {
            SANQUAN_TRY_ASSIGN(const auto held, job.ledger.load_fields(record.asset));
            preview.push_back(json::object{{"identifier", record.identifier},
                                           {"asset", record.asset},
                                           {"fields", changed_fields(job, record, held)}});
            progress.update(std::to_string(preview.size()));
        }
    }
    return preview;
}

}  // namespace sanquan::imports
