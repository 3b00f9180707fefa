#include "client/cli/policy/notation.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "client/cli/operations/document_aliases.h"
#include "client/cli/operations/operation_fields.h"
#include "client/cli/shell/record_text.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/visible.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::cli {
namespace {

constexpr std::pair<std::string_view, const char*> kIdKinds[] = {
    {"L-", "listing/"},    {"O-", "order/"},     {"G-", "grant/"},     {"F-", "franchise/"},
    {"ST-", "statement/"}, {"T-", "tender/"},    {"GP-", "proposal/"}, {"A-", "application/"},
    {"V-", "voucher/"},    {"AG-", "agreement/"}};

}  // namespace

Result<std::string> subject_key(Context& context, const std::string& typed,
                                const wire::Form& form) {
    if (typed == "network" || typed.find('/') != std::string::npos) {
        return subject_with_id(typed, aliases_of(context));
    }
    for (const auto& [start, kind] : kIdKinds) {
        if (typed.starts_with(start)) {
            return kind + typed;
        }
    }
    if (parse_asset_code(typed)) {
        return "asset/" + typed;
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    if (const std::string id = profile->organisation_id(typed); check_organisation_id(id)) {
        return "organisation/" + id;
    }
    if (const auto sector = context.directory().sector_code(typed);
        sector && is_sector_shape(*sector)) {
        return "sector/" + *sector;
    }
    if (std::ranges::count(form.subjects(), "node") > 0) {
        return "node/" + typed;
    }
    const auto named = organisation_named(context, typed);
    if (named && check_organisation_id(*named)) {
        return "organisation/" + *named;
    }
    if (!named && named.error().code == Code::kBadRequest) {
        return tl::unexpected(named.error());
    }
    return fail(
        Code::kBadRequest,
        context.say("{0}: give an asset code, an organisation, a sector, an id from a receipt, or "
                    "a key such as node/NAME",
                    "{0}：请给出资产编码、机构、行业、回执中的编号，或形如 node/名称 的状态键",
                    visible(typed)));
}

std::string subject_text(const Context& context, const std::string& key) {
    const std::string id = key.substr(key.find('/') + 1);
    Directory& directory = context.directory();
    if (key.starts_with("asset/")) {
        return directory.asset(id);
    }
    if (key.starts_with("organisation/")) {
        return directory.organisation(id);
    }
    return key.starts_with("sector/") ? directory.sector(id) : visible(key);
}

const wire::FormField* field_named(const wire::Form& form, const std::string& name) {
    const auto found = std::ranges::find(form.fields(), name, &wire::FormField::name);
    return found == form.fields().end() ? nullptr : &*found;
}

Result<std::string> ledger_value(Context& context, const wire::FormField& field,
                                 const std::string& typed) {
    if (field.type() == wire::FIELD_MONEY) {
        SANQUAN_TRY_ASSIGN(const auto money, context.directory().parse_money(typed));
        return money.amount.to_string() + ' ' + money.currency;
    }
    // A bare number such as 20270131 is hardly meant as milliseconds.
    if (field.type() == wire::FIELD_DATE && !Amount::parse(typed)) {
        SANQUAN_TRY_ASSIGN(const auto time_ms, parse_time_ms(context, typed));
        return date_text({time_ms}, context.zone);
    }
    if (field.type() == wire::FIELD_ORGANISATION) {
        return organisation_named(context, typed);
    }
    if (field.type() == wire::FIELD_RECORD) {
        return subject_key(context, typed);
    }
    if (field.type() == wire::FIELD_FLAG && (typed == "是" || typed == "否")) {
        return std::string(typed == "是" ? "yes" : "no");
    }
    if (field.list() == "sector") {
        return context.directory().sector_code(typed);
    }
    return field.list() == "region" ? context.directory().place_code(typed) : typed;
}

std::string shown_value(const Context& context, const wire::FormField& field,
                        const std::string& value) {
    if (const auto gap = value.find(' ');
        field.type() == wire::FIELD_MONEY && gap != std::string::npos) {
        return context.directory().money(value.substr(0, gap), value.substr(gap + 1));
    }
    if (field.type() == wire::FIELD_ORGANISATION) {
        return context.directory().organisation(value);
    }
    if (field.list() == "sector") {
        return context.directory().sector(value);
    }
    return field.type() == wire::FIELD_FLAG ? word_text(context, value) : visible(value);
}

Result<Bytes> typed_digest(const Context& context, const std::string& flag,
                           const std::string& hex) {
    auto digest = from_hex(hex);
    if (!digest || (!hex.empty() && digest->size() != kDigestBytes)) {
        return fail(Code::kBadHex,
                    context.say("{0} takes a digest: 64 lower-case hexadecimal digits",
                                "{0} 应为摘要：64 位小写十六进制数", flag));
    }
    return digest;
}

}  // namespace sanquan::cli
