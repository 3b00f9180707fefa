#include "client/cli/operations/document_aliases.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

#include "client/cli/operations/operation_table.h"
#include "client/support/alias_cache.h"

namespace sanquan::cli {
namespace {

using FieldsByOperation = std::map<std::string_view, const std::vector<FieldFlag>*>;

FieldsByOperation make_fields_by_operation() {
    FieldsByOperation all;
    for (const OperationGroup& group : operation_groups()) {
        for (const OperationEntry& entry : group.entries) {
            all[entry.sample.operation] = &entry.fields;
        }
    }
    return all;
}

// Rewrites the texts at a dotted path, through every list on the way.
Status rewrite_texts(boost::json::value& value, std::string_view path, const IdOfAlias& rewrite) {
    if (auto* items = value.if_array()) {
        for (boost::json::value& item : *items) {
            SANQUAN_TRY(rewrite_texts(item, path, rewrite));
        }
    } else if (auto* object = value.if_object(); object != nullptr && !path.empty()) {
        const std::string_view name = path.substr(0, path.find('.'));
        if (boost::json::value* inner = object->if_contains(name)) {
            return rewrite_texts(*inner, path.substr(std::min(name.size() + 1, path.size())),
                                 rewrite);
        }
    } else if (auto* typed = value.if_string(); typed != nullptr && path.empty()) {
        SANQUAN_TRY_ASSIGN(const std::string id, rewrite(std::string(*typed)));
        *typed = id;
    }
    return {};
}

Status replace_in_field(boost::json::value& fields, const FieldFlag& field,
                        const IdOfAlias& id_of) {
    if (field.kind == FieldKind::kOrganisation || field.kind == FieldKind::kSigners ||
        field.kind == FieldKind::kRegisteredId) {
        return rewrite_texts(fields, field.path, id_of);
    }
    if (field.kind == FieldKind::kShares) {
        return rewrite_texts(fields, std::string(field.path) + ".organisation", id_of);
    }
    if (field.kind == FieldKind::kSubject) {
        return rewrite_texts(fields, field.path,
                             [&](const std::string& text) { return subject_with_id(text, id_of); });
    }
    auto* drafted = field.kind == FieldKind::kOperations && fields.is_object()
                        ? fields.get_object().if_contains(field.path)
                        : nullptr;
    if (drafted != nullptr && drafted->is_array()) {
        for (boost::json::value& operation : drafted->get_array()) {
            SANQUAN_TRY(replace_aliases(operation, id_of));
        }
    }
    return {};
}

}  // namespace

IdOfAlias aliases_of(Session& session) {
    return [cache = std::make_shared<AliasCache>(session)](const std::string& text) {
        return cache->id_of(text);
    };
}

Status replace_aliases(boost::json::value& operation, const IdOfAlias& id_of) {
    static const FieldsByOperation kFields = make_fields_by_operation();
    if (!operation.is_object() || operation.get_object().size() != 1) {
        return {};
    }
    auto& only = *operation.get_object().begin();
    if (const auto known = kFields.find(only.key()); known != kFields.end()) {
        for (const FieldFlag& field : *known->second) {
            SANQUAN_TRY(replace_in_field(only.value(), field, id_of));
        }
    }
    return {};
}

Result<std::string> subject_with_id(const std::string& subject, const IdOfAlias& id_of) {
    constexpr std::string_view kStart = "organisation/";
    if (!subject.starts_with(kStart)) {
        return subject;
    }
    SANQUAN_TRY_ASSIGN(const std::string id, id_of(subject.substr(kStart.size())));
    return std::string(kStart) + id;
}

}  // namespace sanquan::cli
