// `sanquan serve rebuild`: finds a seller's files by their fingerprints, and tells `serve` and `sell` about them. Main thread.
//
// It only adds to the service's folder and signs nothing, so it is safe to repeat, also while the service runs.
#pragma once

#include <string>
#include <vector>

#include "client/support/session.h"
#include "client/trade/publish/seller_ledger.h"
#include "client/trade/publish/stock.h"
#include "ledger/base/bytes.h"

namespace sanquan::trade {

struct FileSearch {
    std::vector<std::string> places;  // files, folders and s3://STORE/OBJECT
    std::vector<Bytes> salts = {};    // tried on every file, besides none and that in FILE.salt
    bool packs_folders = false;       // tries each named folder as a ZIP file, whatever its name
};

// Sets `found_at` in the files that the folder has afterwards. A file that cannot be read gets a warning. kBadRequest, kIo.
Status restore_files(const Session& session, const SellerLedger& seller, const FileSearch& search,
                     std::vector<StockFile>& files);

}  // namespace sanquan::trade
