#include "client/trade/provide/catalogue_entries.h"

#include <map>
#include <set>
#include <string>

#include "client/api/requests.h"
#include "client/import/catalogues/text.h"
#include "client/trade/sell/sale_records.h"

namespace sanquan::trade {
namespace {

using CodesByWords = std::map<std::string, std::set<std::string>>;

// Punctuation counts, because "Table 1.2" is not "Table 12".
std::string title_key(const std::string& title) {
    return imports::forms::lower_case(imports::forms::tidy(title, imports::forms::TextKind::kName));
}

// The catalogue describes its entries, and `import catalogue --update` changes them.
void adopt_entry(const std::string& code, Sale& sale) {
    SaleOptions& options = sale.options;
    options.asset.set(code);
    for (auto* option : {&options.identifier, &options.title, &options.title_zh, &options.sector}) {
        option->clear();
    }
    for (auto* option : {&options.description, &options.description_zh, &options.updates}) {
        if (sale.headings.contains(option->name)) {
            option->clear();
        }
    }
}

}  // namespace

Status find_catalogue_entries(const Session& session, Ledger& ledger, std::vector<Sale>& sales) {
    const std::string& id = ledger.member().id;
    SANQUAN_TRY_ASSIGN(const auto entries, load_list(ledger, api::ListAssets().limit(500).owner(id),
                                                     &api::AssetPage::assets, kEveryPage));
    CodesByWords by_identifier;
    CodesByWords by_title;
    for (const auto& entry : entries) {
        // A run finds the member's own registrations by itself.
        if (!is_ended_asset(entry.asset()) &&
            (entry.catalogue() != id || entry.asset().content().empty())) {
            by_identifier[entry.identifier()].insert(entry.code());
            by_title[title_key(entry.title().en())].insert(entry.code());
            by_title[title_key(entry.title().zh())].insert(entry.code());
        }
    }
    by_identifier.erase("");
    by_title.erase("");
    std::set<std::string> taken;
    for (Sale& sale : sales) {
        const SaleOptions& options = sale.options;
        const std::string& title =
            options.title.is_set ? options.title.text : options.title_zh.text;
        const auto& identified = by_identifier[options.identifier.text];
        // An import may have ignored the table's identifiers, but a typed one means just that dataset.
        const bool is_typed = options.identifier.is_set && sale.table_row.empty();
        const auto& codes =
            is_typed || !identified.empty() ? identified : by_title[title_key(title)];
        if (options.asset.is_set || codes.empty()) {
            continue;
        }
        if (codes.size() > 1 || !taken.insert(*codes.begin()).second) {
            return fail(Code::kBadRequest,
                        session.say("{0}: several entries or files are called '{1}'; add the "
                                    "entry's identifier or asset",
                                    "{0}：有多个条目或文件名为“{1}”；请补充条目的标识或资产编码",
                                    sale.table_row.empty() ? sale.name : sale.table_row, title));
        }
        adopt_entry(*codes.begin(), sale);
    }
    return {};
}

}  // namespace sanquan::trade
