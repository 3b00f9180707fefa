// Inventories whose headings say what each value is: CSV, Excel, and a bare JSON list.
#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "client/formats/catalogues/describe.h"
#include "client/formats/catalogues/forms.h"
#include "client/formats/sheets/cell_values.h"
#include "client/formats/sheets/columns.h"

namespace sanquan::cli::forms {
namespace {

constexpr std::size_t kHeadingsMax = 1'000;
constexpr std::size_t kRowsAboveHeaderMax = 100;

struct InventoryField {
    const char* name;
    const char* term;
    const char* headings;  // besides the two above; the earlier one wins
};

// 序号 and "No." are no identifiers: they change when a row is inserted.
constexpr auto kInventoryFields = std::to_array<InventoryField>({
    {"identifier", "identifier",
     "dataset-id 标识符 数据集标识 数据集编号 资源编号 资源代码 信息资源代码 目录编码 資料集識別碼 "
     "資料集編號 id 编号 編號 identificador"},
    {"title", "title",
     "dataset-title dataset-name 数据集名称 数据资源名称 信息资源名称 资源名称 目录名称 数据名称 "
     "資料集名稱 标题 標題 name dataset 名称 名稱 título titel"},
    {"title_en", "title_en", "english-title 英文名称 英文标题 英文名稱"},
    {"publisher", "publisher",
     "提供单位 提供部门 发布机构 发布单位 数据提供方 信息资源提供方 提供方 来源部门 資料集提供機關 "
     "提供機關 organisation organization agency department owner 所属单位 单位 部门 "
     "órgano-publicador"},
    {"parent", "parent",
     "subOrganizationOf parent-organisation parent-organization 上级单位 上级机构 上級機關"},
    {"description", "description",
     "abstract summary 数据集描述 资源描述 资源摘要 信息资源摘要 資料集說明 資料集描述 描述 摘要 "
     "简介 说明 descripción"},
    {"licence", "license",
     "licence-url license-url 许可 许可协议 许可证 授权协议 授权方式 授權方式 授權說明網址 "
     "licencia"},
    {"access", "accessLevel",
     "accessRights 开放类型 开放属性 开放方式 访问级别 是否向社会开放 是否开放 是否公开 共享类型 "
     "共享属性 使用對象"},
    {"period", "accrualPeriodicity",
     "update-frequency frequency periodicity 更新周期 更新频率 更新頻率"},
    {"issued", "issued",
     "published release-date date-published created 发布日期 发布时间 發布日期 上架日期"},
    {"modified", "modified",
     "updated last-updated last-modified 更新日期 更新时间 修改日期 更新時間"},
    {"keywords", "keyword", "tags 关键词 关键字 标签 關鍵字 etiquetas"},
    {"theme", "theme",
     "category subject topic sector 主题 主题分类 所属领域 领域 行业 行业分类 資料分類 服務分類 "
     "分类"},
    {"page", "landingPage", "資料集連結網址 url link website 网址 链接 網址"},
    {"download", "downloadURL", "download-link 下载地址 下载链接 数据地址 資料下載網址"},
    {"format", "format", "file-format media-type 格式 数据格式 资源格式 文件格式 檔案格式"},
    {"language", "language", "语言 语种 資料集語系 idiomas"},
    {"spatial", "spatial", "geographic-coverage 空间范围 地域范围 資料集空間範圍"},
    {"temporal", "temporal", "temporal-coverage 时间范围 資料集時間範圍"},
});

// For each of kInventoryFields, its heading or "".
using Matches = std::array<std::string, kInventoryFields.size()>;

Result<std::vector<SheetField>> inventory_fields(const Reading& reading) {
    std::vector<SheetField> fields;
    fields.reserve(kInventoryFields.size());
    for (const InventoryField& field : kInventoryFields) {
        fields.push_back(
            {field.name, std::string_view(field.name) == "title",
             split(std::string(field.term) + " " + field.name + " " + field.headings, {" "})});
    }
    std::vector<std::string> choices = reading.options.columns;
    for (std::string& choice : choices) {
        for (const InventoryField& field : kInventoryFields) {
            if (const std::size_t sign = choice.find('=');
                fold(choice.substr(0, sign)) == fold(field.term)) {
                choice.replace(0, sign, field.name);
            }
        }
    }
    return choose_headings(std::move(fields), choices, reading.say);
}

// Inventories often have both "name" and "title", so the order of a field's headings settles a tie.
Matches match_headings(const std::vector<SheetField>& fields,
                       const std::vector<std::string>& headings) {
    std::map<std::string, std::string> by_key;
    for (const char* note : {"", "(["}) {
        for (const std::string& heading : headings) {
            const std::string plain = plain_cell(heading);
            by_key.emplace(fold(plain.substr(0, plain.find_first_of(note))), heading);
        }
    }
    Matches matches;
    for (std::size_t i = 0; i < matches.size(); ++i) {
        for (const std::string& wanted : fields[i].headings) {
            if (const auto found = by_key.find(fold(wanted));
                matches[i].empty() && found != by_key.end()) {
                matches[i] = found->second;
            }
        }
    }
    return matches;
}

Result<Matches> settle_columns(Reading& reading, const std::vector<SheetField>& fields,
                               const std::vector<std::string>& headings) {
    Matches matches = match_headings(fields, headings);
    std::string all;
    for (const std::string& heading : headings) {
        all += all.size() + heading.size() > 600
                   ? ""
                   : std::string(all.empty() ? "" : ", ").append(heading);
    }
    reading.harvest.columns.clear();
    for (std::size_t i = 0; i < matches.size(); ++i) {
        if (!matches[i].empty()) {
            reading.harvest.columns.emplace_back(fields[i].name, matches[i]);
        } else if (fields[i].is_required) {
            SANQUAN_TRY(reading.refuse_form(
                reading
                    .say("a table that lacks a column (give --columns ",
                         "缺少所需列的表格（请指定 --columns ")
                    .append(fields[i].name)
                    .append(reading.say("=HEADING; it has: ", "=列名；现有列："))
                    .append(all)
                    .append(reading.say(")", "）"))));
        }
    }
    return matches;
}

json::value inventory_terms(const json::value& row, const Matches& matches,
                            HarvestedDataset& record, const Reading& reading) {
    json::object terms{{"distribution", term(row, {"distribution"})},
                       {"accessURL", term(row, {"accessURL"})}};
    for (std::size_t i = 0; i < matches.size(); ++i) {
        terms[kInventoryFields[i].term] =
            matches[i].empty() ? json::value() : term(row, {matches[i]});
        // Under any other heading, such as 是否涉密, "yes" may mean the opposite.
        if (is_among(matches[i], {"是否向社会开放", "是否开放", "是否公开"})) {
            json::value& answer = terms[kInventoryFields[i].term];
            if (const std::string word = label_of(answer); is_among(word, {"是", "否"})) {
                answer = word == "是" ? "public" : "non-public";
            }
        }
    }
    if (matches.front().empty()) {
        std::string path;
        for (const char* part : {"parent", "publisher", "title"}) {
            path.append(path.empty() ? "" : "/")
                .append(tidy(label_of(terms[part]), TextKind::kName));
        }
        terms["identifier"] = composed(path);
        add_note(record, {"identifier", "", path,
                          reading.say("made of publisher and title", "由发布机构和名称生成")});
    }
    if (!terms["title_en"].is_null()) {
        terms["title"] = json::object{{"und", terms["title"]}, {"en", terms["title_en"]}};
    }
    if (terms["title"].is_null()) {
        record.left_out = reading.say("no title", "缺少名称");
    }
    if (!terms["parent"].is_null()) {
        const json::value name = terms["publisher"].is_null()
                                     ? json::value(reading.options.publisher)
                                     : terms["publisher"];
        terms["publisher"] = json::object{{"name", name}, {"subOrganizationOf", terms["parent"]}};
    }
    return terms;
}

// A blank or repeated heading gets the number of its column.
std::vector<std::string> headings_of(const SheetRow& row) {
    std::vector<std::string> headings;
    std::set<std::string> seen{""};
    for (std::size_t i = 0; i < std::min(row.cells.size(), kHeadingsMax); ++i) {
        const std::string heading =
            row.cells[i].text.size() > 256 ? "" : tidy(row.cells[i].text, TextKind::kName);
        headings.push_back(seen.insert(heading).second ? heading
                                                       : heading + "#" + std::to_string(i + 1));
    }
    return headings;
}

struct Header {
    const Sheet* sheet = nullptr;
    std::size_t row = 0;
    std::size_t matched = 0;
};

Header best_header(const Sheet& sheet, const std::vector<SheetField>& fields) {
    Header best{&sheet, 0, 0};
    for (std::size_t row = 0; row < std::min(sheet.rows.size(), kRowsAboveHeaderMax); ++row) {
        const Matches matches = match_headings(fields, headings_of(sheet.rows[row]));
        if (const std::size_t matched =
                matches.size() - static_cast<std::size_t>(std::ranges::count(matches, ""));
            matched > best.matched) {
            best = {&sheet, row, matched};
        }
    }
    return best;
}

Status read_rows(Reading& reading, const Header& header, const std::vector<SheetField>& fields) {
    const SheetRow& top = header.sheet->rows[header.row];
    const auto headings = headings_of(top);
    SANQUAN_TRY_ASSIGN(const Matches matches, settle_columns(reading, fields, headings));
    const auto rows = std::span(header.sheet->rows).subspan(header.row + 1);
    const auto is_wider = [&](const SheetRow& row) { return row.separators > top.separators; };
    const bool is_padded =
        2 * static_cast<std::size_t>(std::ranges::count_if(rows, is_wider)) > rows.size();
    std::size_t numbered = 0;
    for (const SheetRow& row : rows) {
        if (std::ranges::equal(row.cells, top.cells, {}, &SheetCell::text, &SheetCell::text)) {
            continue;
        }
        json::value cells = json::object();
        for (std::size_t i = 0; i < std::min(row.cells.size(), headings.size()); ++i) {
            if (const std::string_view text = trim(row.cells[i].text); !text.empty()) {
                cells.get_object()[headings[i]] = text;
            }
        }
        HarvestedDataset record;
        record.place = reading.place(row.number);
        json::value terms = inventory_terms(cells, matches, record, reading);
        numbered += label_of(term(terms, {"identifier"})) == std::to_string(numbered + 1) ? 1U : 0U;
        // A comma too many shifts the cells after it, and could give the dataset another owner.
        if (is_wider(row) && (!is_padded || row.cells.size() > top.separators + 1)) {
            record.left_out = reading.say("more cells than headings", "单元格多于表头");
            terms = nullptr;
        }
        SANQUAN_TRY(reading.add(std::move(record), cells, terms));
    }
    if (numbered > 2 && numbered == rows.size()) {
        reading.harvest.warnings.push_back(
            matches.front() +
            reading.say(
                " counts the rows; if a later edition may renumber them, choose another column "
                "with --columns identifier=HEADING",
                " 是连续行号；若以后可能重新编号，请用 --columns identifier=列名 另选一列"));
    }
    return {};
}

}  // namespace

Status read_inventory(Reading& reading, std::vector<Sheet> sheets) {
    SANQUAN_TRY(reading.recognise("sheet"));
    SANQUAN_TRY_ASSIGN(const auto fields, inventory_fields(reading));
    std::erase_if(sheets, [](const Sheet& sheet) { return sheet.rows.empty(); });
    if (sheets.empty()) {
        return reading.refuse_form(reading.say("an empty table", "空表格"));
    }
    Header best;
    std::size_t tables = 0;
    std::string names;
    for (const Sheet& sheet : sheets) {
        names.append(names.empty() ? "" : ", ").append(sheet.name);
        if (sheet.name.empty() || is_among(reading.options.sheet, {"", sheet.name})) {
            const Header header = best_header(sheet, fields);
            tables += header.matched > 1 ? 1 : 0;
            best = best.sheet == nullptr || header.matched > best.matched ? header : best;
        }
    }
    if (best.sheet == nullptr || tables > 1) {
        return reading.refuse(
            0, reading.say("choose a sheet with --sheet: ", "请用 --sheet 指定工作表：") + names);
    }
    return read_rows(reading, best, fields);
}

Status read_json_list(Reading& reading, const std::vector<Span>& records) {
    SANQUAN_TRY(reading.recognise("json-list"));
    SANQUAN_TRY_ASSIGN(const auto fields, inventory_fields(reading));
    std::set<std::string> keys;
    for (const Span& record : records) {
        for (const Span& member : spans_of(record.text)) {
            if (keys.size() < kHeadingsMax) {
                keys.insert(member.key);
            }
        }
    }
    if (keys.empty()) {
        return reading.refuse_form(
            reading.say("a JSON list without records", "不含记录的 JSON 列表"));
    }
    SANQUAN_TRY_ASSIGN(const Matches matches,
                       settle_columns(reading, fields, {keys.begin(), keys.end()}));
    return reading.add_spans(records, [&](const json::value& row, HarvestedDataset& record) {
        return inventory_terms(row, matches, record, reading);
    });
}

}  // namespace sanquan::cli::forms
