// Which files `sanquan sell` was given: files, folders, S3 objects, or the rows of a table.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/import/offers/offer_columns.h"
#include "client/import/offers/offer_table.h"
#include "client/trade/sell/sale.h"

namespace sanquan::cli {

// A folder stands for its visible files, without those of its subfolders. It is one dataset instead if `packs`, or if it was before.
Result<std::vector<trade::Sale>> sales_of_files(const Context& context,
                                                const trade::SellingParty& party,
                                                const std::vector<std::string>& names,
                                                const trade::SaleOptions& options, bool packs);

using ClosedRowsCheck = std::function<Status(const std::vector<imports::ClosedRow>&)>;

// A cell overrides `options`, and paths count from the table's folder. Any faulty row fails the whole table.
// `may_ask` is that of question_doubts.
Result<std::vector<trade::Sale>> sales_of_table(
    Context& context, const std::filesystem::path& file, const std::string& encoding,
    const std::string& sheet, const trade::SaleOptions& options, bool may_ask = false,
    imports::OfferKind kind = imports::OfferKind::kSale, const ClosedRowsCheck& check_closed = {});

}  // namespace sanquan::cli
