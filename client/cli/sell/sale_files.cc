#include "client/cli/sell/sale_files.h"

#include <algorithm>
#include <iostream>

#include "client/cli/shell/command.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/columns.h"
#include "client/import/trades/price_column.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "client/trade/sell/packed_folder.h"
#include "client/trade/sell/sale_note.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;

// BOUND: every sale stays in memory with its steps.
constexpr std::size_t kSalesMax = 10'000;
constexpr std::string_view kS3Scheme = "s3://";

Result<trade::Sale> sale_of(const Context& context, const std::string& name,
                            const trade::SaleChoices& choices) {
    trade::Sale sale{name, {}, choices};
    if (name.starts_with(kS3Scheme)) {
        const auto slash = name.find('/', kS3Scheme.size());
        if (slash == std::string::npos || slash == kS3Scheme.size() || name.ends_with('/')) {
            return fail(Code::kBadRequest, context.say("'{0}': write s3://STORE/OBJECT",
                                                       "'{0}'：请写作 s3://存储名/对象名", name));
        }
        sale.file.store = name.substr(kS3Scheme.size(), slash - kS3Scheme.size());
        sale.file.object = name.substr(slash + 1);
        return sale;
    }
    std::error_code failed;
    sale.file.path = fs::absolute(name, failed).lexically_normal();
    if (!fs::is_regular_file(sale.file.path, failed)) {
        return fail(Code::kBadRequest, context.say("'{0}' is not a file", "'{0}' 不是文件", name));
    }
    if (fs::file_size(sale.file.path, failed) == 0) {
        return fail(Code::kBadRequest, context.say("'{0}' is empty", "'{0}' 是空文件", name));
    }
    return sale;
}

Result<std::vector<std::string>> files_in(const Context& context, const fs::path& folder) {
    std::vector<std::string> names;
    std::error_code failed;
    for (fs::directory_iterator entry(folder, failed); !failed && entry != fs::directory_iterator();
         entry.increment(failed)) {
        std::error_code broken_link;
        if (entry->path().filename().string().starts_with('.')) {
            continue;
        }
        if (trade::is_litter(entry->path().filename().string())) {
            std::cerr << context.say("{0} is left out as litter; to sell it, name it too\n",
                                     "未包含系统或临时文件 {0}；如需出售，请一并指定\n",
                                     visible(entry->path().string()));
        } else if (entry->is_regular_file(broken_link)) {
            names.push_back(entry->path().string());
        } else {
            std::cerr << context.say("{0} is left out; to sell a subfolder, name it too\n",
                                     "未包含 {0}；如需出售子目录中的文件，请一并指定该目录\n",
                                     visible(entry->path().string()));
        }
    }
    if (failed) {
        return fail(Code::kIo, folder.string() + ": " + failed.message());
    }
    std::ranges::sort(names);
    return names;
}

Result<trade::Sale> sale_of_folder(const Context& context, const trade::SellingParty& party,
                                   const std::string& name, const trade::SaleChoices& choices) {
    SANQUAN_TRY_ASSIGN(const auto contents, trade::load_folder_contents(context, name));
    for (const std::string& other : contents.left_out) {
        std::cerr << context.say("{0} is left out; litter, hidden files and links are not packed\n",
                                 "未包含 {0}；系统或临时文件、隐藏文件和链接不予打包\n",
                                 visible((fs::path(name) / other).string()));
    }
    trade::Sale sale{name, {}, choices};
    sale.packed_from = contents.folder;
    SANQUAN_TRY_ASSIGN(sale.file.path, trade::pack_folder(context, party.folder, contents));
    if (!context.json) {
        std::cerr << context.say("{0} is packed as {1} (files: {2}).\n",
                                 "{0} 已打包为 {1}（共 {2} 个文件）。\n", visible(name),
                                 visible(sale.file.path.string()), contents.files.size());
    }
    return sale;
}

Status check_sales(const Context& context, const std::vector<trade::Sale>& sales) {
    if (sales.empty() || sales.size() > kSalesMax) {
        return fail(Code::kBadRequest,
                    context.say("there are {0} files; give 1 to {1}",
                                "共有 {0} 个文件；请提供 1 至 {1} 个", sales.size(), kSalesMax));
    }
    for (const char* option : {"sample", "listing", "date"}) {
        if (sales.size() > 1 && sales.front().choices.contains(option)) {
            return fail(Code::kBadRequest,
                        context.say("--{0} goes with one file", "--{0} 只能用于单个文件", option));
        }
    }
    if (sales.size() > 1 && sales.front().choices.contains("updates")) {
        return fail(Code::kBadRequest,
                    context.say("--updates goes with one file, the first edition; add the others "
                                "later with `sanquan publish`",
                                "--updates 只能用于单个文件，即第一个版次；其余文件请稍后用 "
                                "`sanquan publish` 发布"));
    }
    std::set<std::string> seen;
    for (const trade::Sale& sale : sales) {
        std::string identifier = sale.choice("asset") + sale.choice("identifier");
        if (identifier.empty()) {
            identifier = (sale.packed_from.empty() ? fs::path(sale.name) : sale.file.path)
                             .filename()
                             .string();
        }
        if (!seen.insert(identifier).second) {
            return fail(
                Code::kBadRequest,
                context.say("two files are called '{0}'; give each an identifier of its own",
                            "两个文件都名为 '{0}'；请分别指定不同的标识（identifier）",
                            identifier));
        }
    }
    return {};
}

std::vector<imports::SheetField> sale_fields() {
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

// A column such as "personal data" that is silently ignored could put a false declaration on the ledger.
Status require_known_columns(const Context& context, const imports::SheetTable& sheet) {
    for (std::size_t column = 0; column < sheet.header.cells.size(); ++column) {
        const std::string heading = imports::plain_cell(sheet.header.cells[column].text);
        const bool is_known = std::ranges::any_of(
            sheet.columns, [&](const auto& field) { return field.second == column; });
        if (!is_known && !heading.empty() && !heading.starts_with('#')) {
            return fail(
                Code::kBadRequest,
                context.say("unknown column '{0}'; put # before its heading to ignore it; "
                            "see `sanquan sell --help`",
                            "未知的列 '{0}'；如需忽略，请在列名前加 #；见 `sanquan sell --help`",
                            heading));
        }
    }
    return {};
}

std::string trimmed_cell(const std::string& text) {
    const auto first = text.find_first_not_of(" \t\r\n");
    return first == std::string::npos
               ? std::string()
               : text.substr(first, text.find_last_not_of(" \t\r\n") - first + 1);
}

// Spreadsheets wrap and pad titles with characters that the ledger refuses in a name.
std::string on_one_line(std::string text) {
    for (const std::string_view gap : {"\r\n", "\n", "\t", "\u00A0"}) {
        for (auto at = text.find(gap); at != std::string::npos; at = text.find(gap, at)) {
            text.replace(at, gap.size(), " ");
        }
    }
    return text;
}

Result<trade::Sale> sale_of_row(const Context& context, const fs::path& folder,
                                const imports::SheetTable& sheet, const imports::SheetRow& row,
                                const imports::PriceColumn& prices, trade::SaleChoices choices) {
    if (row.cells.size() > sheet.header.cells.size()) {
        return fail(Code::kBadEncoding,
                    context.say("the row has more cells than the header; quote values with a comma",
                                "该行的单元格多于表头；含逗号的值须加引号"));
    }
    for (const auto& [field, column] : sheet.columns) {
        SANQUAN_TRY(imports::check_cell(row, column, context));
        const std::string& cell = sheet.cell(row, field).text;
        const bool is_prose = field.starts_with("title") || field.starts_with("description");
        if (!imports::plain_cell(cell).empty() && field != "file" && field != "currency") {
            const std::string text = is_prose ? trimmed_cell(cell) : imports::plain_cell(cell);
            choices[field] = field.starts_with("title") ? on_one_line(text) : text;
        }
    }
    const std::string price = imports::plain_cell(sheet.cell(row, "price").text);
    if (!price.empty() && price.find(':') == std::string::npos) {
        const auto read = prices.read(row);
        if (!read && read.error().context.find("--decimal") != std::string::npos) {
            return fail(read.error().code,
                        context.say("the price '{0}' is ambiguous; write it like 1200.00:CNY",
                                    "价格“{0}”有歧义；请写作 1200.00:CNY 的形式", price));
        }
        SANQUAN_TRY(read);
        choices["price"] = read->amount.to_string() + ':' + read->currency;
    }
    const std::string name = trimmed_cell(sheet.cell(row, "file").text);
    return sale_of(context, name.starts_with(kS3Scheme) ? name : (folder / name).string(), choices);
}

}  // namespace

Result<std::vector<trade::Sale>> sales_of_files(const Context& context,
                                                const trade::SellingParty& party,
                                                const std::vector<std::string>& names,
                                                const trade::SaleChoices& choices, bool packs) {
    std::vector<trade::Sale> sales;
    for (const std::string& name : names) {
        std::error_code absent;
        const bool is_folder = fs::is_directory(name, absent);
        if (packs && !is_folder) {
            return fail(Code::kBadRequest,
                        context.say("--zip needs a folder, and '{0}' is not one",
                                    "--zip 只能用于目录，而 '{0}' 不是目录", name));
        }
        if (is_folder && (packs || trade::was_sold_packed(party, name))) {
            SANQUAN_TRY_ASSIGN(sales.emplace_back(), sale_of_folder(context, party, name, choices));
            continue;
        }
        std::vector<std::string> files{name};
        if (is_folder) {
            SANQUAN_TRY_ASSIGN(files, files_in(context, name));
        }
        for (const std::string& file : files) {
            SANQUAN_TRY_ASSIGN(sales.emplace_back(), sale_of(context, file, choices));
        }
    }
    SANQUAN_TRY(check_sales(context, sales));
    if (!packs && sales.size() > 1 && (choices.contains("title") || choices.contains("title-zh"))) {
        std::cerr << context.say(
            "These {0} files are sold separately, all under the same title.\n"
            "To sell them as one dataset, name their folder and add --zip.\n",
            "这 {0} 个文件将以同一名称分别出售。\n"
            "如需作为一个数据集出售，请指定其所在目录并加 --zip。\n",
            sales.size());
    }
    return sales;
}

Result<std::vector<trade::Sale>> sales_of_table(Context& context, const fs::path& file,
                                                const std::string& encoding,
                                                const std::string& sheet,
                                                const trade::SaleChoices& choices) {
    const Language say{context.chinese};
    SANQUAN_TRY_ASSIGN(const auto bytes, read_whole_file(file, imports::kSheetFileBytesMax));
    SANQUAN_TRY_ASSIGN(auto sheets, imports::read_sheets(bytes, encoding, say));
    SANQUAN_TRY_ASSIGN(auto found, imports::find_table(std::move(sheets), sheet, sale_fields(), say,
                                                       {.has_columns_option = false}));
    SANQUAN_TRY(require_known_columns(context, found));
    for (const std::string& field : found.guessed) {
        std::cerr << context.say("The column '{0}' is read as {1}.\n", "已将“{0}”列视为 {1}。\n",
                                 visible(imports::plain_cell(found.cell(found.header, field).text)),
                                 field);
    }
    if (const auto price = found.columns.find("price"); price != found.columns.end()) {
        imports::mark_doubtful_amounts(found.rows, price->second);
    }
    imports::PriceRules rules;
    rules.exponent_of = [&](const std::string& code) { return context.directory().exponent(code); };
    const imports::PriceColumn prices(found, rules, say);
    std::vector<trade::Sale> sales;
    for (const imports::SheetRow& row : found.rows) {
        if (found.cell(row, "file").text == found.cell(found.header, "file").text) {
            continue;  // a repeated header
        }
        auto sale = sale_of_row(context, file.parent_path(), found, row, prices, choices);
        if (!sale) {
            return fail(sale.error().code,
                        context.say("{0}, row {1}: {2}; see `sanquan sell --help`",
                                    "{0} 第 {1} 行：{2}；见 `sanquan sell --help`", file.string(),
                                    row.number, sale.error().context));
        }
        sales.push_back(*std::move(sale));
    }
    SANQUAN_TRY(check_sales(context, sales));
    return sales;
}

}  // namespace sanquan::cli
