#include "client/import/offers/offer_columns.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"
#include "client/import/trades/joined_units.h"
#include "client/import/trades/trade_table.h"
#include "ledger/display/word_tables.h"

namespace sanquan::imports {
namespace {

std::vector<SheetField> offer_fields() {
    return {{"file", true, {"file", "path", "file name", "文件", "文件名", "路径"}},
            {"title", false, {"title", "title en", "name", "名称", "标题"}},
            {"title-zh", false, {"title zh", "中文名称"}},
            {"description", false, {"description", "description en", "描述", "说明", "简介"}},
            {"description-zh", false, {"description zh", "中文描述"}},
            {"identifier", false, {"identifier", "标识"}},
            {"asset", false, {"asset", "资产编码"}},
            {"sector", false, {"sector", "行业"}},
            {"price", false, {"price", "价格", "单价"}},
            {"currency", false, {"currency", "币种"}},
            {"term", false, {"term", "期限", "许可期限"}},
            {"purpose", false, {"purpose", "purposes", "用途"}},
            {"uses", false, {"uses", "次数", "使用次数"}},
            {"source", false, {"source", "source class", "数据类别"}},
            {"level", false, {"level", "级别"}},
            {"access", false, {"access", "公开范围"}}};
}

// The field of a heading that is not listed above, or that has a unit joined to it; empty if there is none.
// These come second, so that "#duration" stays ignored, and never ties with a column "term".
std::string further_offer_field(const std::string& heading) {
    const std::string bare = heading.substr(0, heading.find_first_of("([/"));
    const auto is = [words = heading_words(bare)](std::string_view names, std::string_view extras) {
        return is_one_of(plain_cell(without_words(without_words(words, "_|-"), extras)), names);
    };
    if (is_one_of(plain_cell(without_words(joined_unit(bare).rest, "人民币|美元|万|千|元|in")),
                  "price|unit price|价格|单价|售价")) {
        return "price";
    }
    if (is("term|duration|validity|期限|有效期|有效期限|天数|月数|年限",
           "licence|license|in|hours|days|weeks|months|years|许可|授权|使用")) {
        return "term";
    }
    if (is("uses|downloads|次数", "number|of|max|in|k|wan|thousands|millions|使用|下载|上限")) {
        return "uses";
    }
    if (is("updates|update frequency|更新频率|更新周期", "")) {
        return "updates";
    }
    if (is("vat|vat rate|增值税率|增值税税率", "")) {
        return "vat";
    }
    if (is("not personal|非个人信息说明", "")) {
        return "not-personal";
    }
    if (is("history|历史版次", "")) {
        return "history";
    }
    return is("plan|套餐", "name|名称") ? "plan" : "";
}

std::vector<SheetField> provision_fields() {
    std::vector<SheetField> fields = offer_fields();
    std::erase_if(fields, [](const SheetField& field) {
        return is_one_of(field.name, "price|term|purpose|uses|access");
    });
    fields.insert(fields.end(),
                  {{"way", false, {"opening", "way", "access", "开放属性", "提供方式"}},
                   {"conditions", false, {"conditions", "开放条件", "申请条件"}},
                   {"share-with", false, {"share_with", "shared_with", "共享对象", "共享部门"}},
                   {"terms-of-use", false, {"terms_of_use", "licence", "license", "使用条款"}},
                   {"share", false, {"share", "revenue share", "分成比例", "分成"}},
                   {"price", false, {"minimum price", "最低价格", "最低价"}},
                   {"term", false, {"term", "授权期限", "期限"}},
                   {"updates", false, {"updates"}},
                   {"not-personal", false, {"not personal", "非个人信息说明"}}});
    // The same table serves `import catalogue`, so its headings count too.
    const std::map<std::string, std::string> imported{
        {"identifier", "identifier"},   {"title", "title"},
        {"description", "description"}, {"way", "access"},
        {"terms-of-use", "licence"},    {"updates", "period"}};
    for (SheetField& field : fields) {
        const auto same = imported.find(field.name);
        field.is_only_suggested = !is_one_of(field.name, "file|identifier|title|description");
        for (const WordRow& row : word_rows("inventory_headings")) {
            if (same != imported.end() && row[0] == same->second) {
                std::ranges::move(forms::split(row[2], {" "}), std::back_inserter(field.headings));
            }
        }
    }
    return fields;
}

Result<SheetTable> find_provision_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                                        const Language& language) {
    SANQUAN_TRY_ASSIGN(auto table,
                       find_table(std::move(sheets), sheet_name, provision_fields(), language,
                                  {.prefers_earlier_heading = true, .has_columns_option = false}));
    for (const std::size_t column : other_columns(table)) {
        const std::string heading = plain_cell_at(table.header, column);
        const std::string words = simplified_cell(heading);
        // An ignored column of this kind could open data that must stay closed.
        const bool may_restrict = mentions(words,
                                           "personal|secret|sensitive|confidential|个人|涉密|密级|"
                                           "敏感|分级|是否开放|是否公开|社会开放") ||
                                  (!table.columns.contains("way") &&
                                   mentions(words, "open|opening|access|开放|公开|共享"));
        if (may_restrict && !heading.starts_with('#')) {
            return fail(
                Code::kBadRequest,
                language.say("the column '{0}' may restrict the data, but is not read. Rename it "
                             "as in `sanquan provide --help-all`, or put # before its heading.",
                             "“{0}”列可能限制数据的提供，但无法识别。请按 `sanquan provide "
                             "--help-all` 修改列名，或在列名前加 # 予以忽略。",
                             heading));
        }
    }
    return table;
}

}  // namespace

Result<SheetTable> find_offer_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                                    const Language& language, OfferKind kind) {
    if (kind == OfferKind::kProvision) {
        return find_provision_table(std::move(sheets), sheet_name, language);
    }
    SANQUAN_TRY_ASSIGN(auto table, find_table(std::move(sheets), sheet_name, offer_fields(),
                                              language, {.has_columns_option = false}));
    // PriceColumn applies these.
    const auto units = table.columns.contains("price") ? unit_columns_in_use(table, {})
                                                       : std::vector<std::size_t>();
    for (const std::size_t column : other_columns(table)) {
        const std::string heading = plain_cell_at(table.header, column);
        if (heading.empty() || heading.starts_with('#') || std::ranges::count(units, column) > 0 ||
            is_one_of(simplified_cell(heading), "序号|no.")) {
            continue;
        }
        // A column such as "personal data" that is silently ignored could put a false declaration on the ledger.
        const std::string field = further_offer_field(heading);
        if (field.empty() || !table.columns.try_emplace(field, column).second) {
            return fail(
                Code::kBadRequest,
                language.say("unknown column '{0}'; put # before its heading to ignore it; "
                             "see `sanquan sell --help`",
                             "未知的列 '{0}'；如需忽略，请在列名前加 #；见 `sanquan sell --help`",
                             heading));
        }
    }
    if (const auto price = table.columns.find("price"); price != table.columns.end()) {
        mark_doubtful_amounts(table.rows, price->second);
    }
    return table;
}

}  // namespace sanquan::imports
