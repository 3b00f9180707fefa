#include "client/cli/sell/sale_files.h"

#include <algorithm>
#include <iostream>

#include "client/cli/sell/sale_questions.h"
#include "client/cli/shell/command.h"
#include "client/import/offers/offer_columns.h"
#include "client/import/offers/offer_table.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "client/trade/sell/files/packed_folder.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/sale_note.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;

// BOUND: every sale stays in memory with its steps.
constexpr std::size_t kSalesMax = 10'000;
constexpr std::string_view kS3Scheme = "s3://";

Result<trade::Sale> sale_of(const Context& context, const std::string& name,
                            const trade::SaleOptions& options) {
    trade::Sale sale{name, {}, options};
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
            std::cerr << context.say("{0} is left out as litter; to include it, name it too\n",
                                     "未包含系统或临时文件 {0}；如需包含，请一并指定\n",
                                     visible(entry->path().string()));
        } else if (entry->is_regular_file(broken_link)) {
            names.push_back(entry->path().string());
        } else {
            std::cerr << context.say("{0} is left out; to include a subfolder, name it too\n",
                                     "未包含 {0}；如需包含子目录中的文件，请一并指定该目录\n",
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
                                   const std::string& name, const trade::SaleOptions& options) {
    SANQUAN_TRY_ASSIGN(const auto contents, trade::load_folder_contents(context, name));
    for (const std::string& other : contents.left_out) {
        std::cerr << context.say("{0} is left out; litter, hidden files and links are not packed\n",
                                 "未包含 {0}；系统或临时文件、隐藏文件和链接不予打包\n",
                                 visible((fs::path(name) / other).string()));
    }
    trade::Sale sale{name, {}, options};
    sale.packed_from = contents.folder;
    SANQUAN_TRY_ASSIGN(sale.file.path, trade::pack_folder(context, party.folder, contents));
    if (!context.json) {
        std::cerr << context.say("{0} is packed as {1} (files: {2}).\n",
                                 "{0} 已打包为 {1}（共 {2} 个文件）。\n", visible(name),
                                 visible(sale.file.path.string()), contents.files.size());
    }
    return sale;
}

Status refuse_namesake(const Context& context, const trade::Sale& sale,
                       const std::string& identifier) {
    const std::string place = sale.table_row.empty() ? "" : sale.table_row + ": ";
    if (sale.options.updates.is_set) {
        return fail(
            Code::kBadRequest,
            place + context.say("two files belong to the series '{0}'; keep the first edition, and "
                                "add the others later with `sanquan publish`",
                                "两个文件同属系列 '{0}'；请只保留第一个版次，其余文件稍后用 "
                                "`sanquan publish` 发布",
                                identifier));
    }
    return fail(
        Code::kBadRequest,
        place + context.say("two files are called '{0}'; give each an identifier of its own",
                            "两个文件都名为 '{0}'；请分别指定不同的标识（identifier）",
                            identifier));
}

Status check_sales(const Context& context, const std::vector<trade::Sale>& sales) {
    if (sales.empty() || sales.size() > kSalesMax) {
        return fail(Code::kBadRequest,
                    context.say("there are {0} files; give 1 to {1}",
                                "共有 {0} 个文件；请提供 1 至 {1} 个", sales.size(), kSalesMax));
    }
    const trade::SaleOptions& first = sales.front().options;
    for (const auto* option : {&first.sample, &first.listing, &first.date, &first.schema}) {
        if (sales.size() > 1 && option->is_set) {
            return fail(Code::kBadRequest, context.say("--{0} goes with one file",
                                                       "--{0} 只能用于单个文件", option->name));
        }
    }
    std::set<std::string> seen;
    for (const trade::Sale& sale : sales) {
        std::string identifier = sale.options.asset.text + sale.options.identifier.text;
        if (identifier.empty()) {
            identifier = trade::usual_identifier(sale);
        }
        if (!seen.insert(identifier).second) {
            return refuse_namesake(context, sale, identifier);
        }
    }
    return {};
}

}  // namespace

Result<std::vector<trade::Sale>> sales_of_files(const Context& context,
                                                const trade::SellingParty& party,
                                                const std::vector<std::string>& names,
                                                const trade::SaleOptions& options, bool packs) {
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
            SANQUAN_TRY_ASSIGN(sales.emplace_back(), sale_of_folder(context, party, name, options));
            continue;
        }
        std::vector<std::string> files{name};
        if (is_folder) {
            SANQUAN_TRY_ASSIGN(files, files_in(context, name));
        }
        for (const std::string& file : files) {
            SANQUAN_TRY_ASSIGN(sales.emplace_back(), sale_of(context, file, options));
        }
    }
    if (sales.size() > 1 && options.updates.is_set) {
        return fail(Code::kBadRequest,
                    context.say("--updates goes with one file, the first edition; add the others "
                                "later with `sanquan publish`",
                                "--updates 只能用于单个文件，即第一个版次；其余文件请稍后用 "
                                "`sanquan publish` 发布"));
    }
    SANQUAN_TRY(check_sales(context, sales));
    if (!packs && sales.size() > 1 && (options.title.is_set || options.title_zh.is_set)) {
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
                                                const trade::SaleOptions& options, bool may_ask,
                                                imports::OfferKind kind,
                                                const ClosedRowsCheck& check_closed) {
    SANQUAN_TRY_ASSIGN(const auto bytes, read_whole_file(file, imports::kSheetFileBytesMax));
    SANQUAN_TRY_ASSIGN(auto sheets, imports::read_sheets(bytes, encoding, context));
    SANQUAN_TRY_ASSIGN(const auto table,
                       imports::find_offer_table(std::move(sheets), sheet, context, kind));
    const fs::path folder = file.parent_path();
    const auto exponent_of = [&](const std::string& code) {
        return context.directory().exponent(code);
    };
    const auto has_file = [&](const std::string& name) {
        std::error_code absent;
        return fs::is_regular_file(folder / name, absent);
    };
    const imports::OfferRules rules{file.string(),
                                    exponent_of,
                                    has_file,
                                    kind,
                                    options.share_with.is_set,
                                    options.way.text == "entrusted"};
    SANQUAN_TRY_ASSIGN(auto offers, imports::read_offers(table, rules, context));
    std::vector<trade::Sale> sales;
    for (imports::OfferRow& row : offers.rows) {
        const bool is_object = row.file.starts_with(kS3Scheme);
        auto sale = sale_of(context, is_object ? row.file : (folder / row.file).string(), options);
        if (!sale) {
            return fail(sale.error().code, row.place + ": " + sale.error().context);
        }
        for (auto& [name, cell] : row.choices) {
            if (auto* option = sale->options.find(name)) {
                option->set(std::move(cell));
            }
        }
        sale->table_row = std::move(row.place);
        sale->headings = std::move(row.headings);
        sales.push_back(*std::move(sale));
    }
    for (const std::string& remark : offers.remarks) {
        context.warn(visible(remark));
    }
    if (check_closed && !offers.closed.empty()) {
        SANQUAN_TRY(check_closed(offers.closed));
    }
    SANQUAN_TRY(question_doubts(context, offers.doubts, may_ask));
    SANQUAN_TRY(check_sales(context, sales));
    return sales;
}

}  // namespace sanquan::cli
