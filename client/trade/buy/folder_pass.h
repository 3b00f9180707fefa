// One pass over a folder of editions. With nothing new it costs two requests, however many editions there are.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "client/trade/buy/data_package.h"
#include "client/trade/buy/editions.h"
#include "client/trade/buy/fetch.h"
#include "client/trade/buy/holding.h"

namespace sanquan::trade {

enum class EditionEvent {
    kReceived,
    kReplaced,   // a correction has taken its place
    kStopped,    // it may not be used any more
    kRestored,   // it is on the top level again
    kWithdrawn,  // its seller has taken it off sale, and the buyer keeps it
};

class FolderListener : public FetchListener {
  public:
    // `file` is where the edition lies now.
    virtual void on_edition(EditionEvent event, const Edition& edition,
                            const std::filesystem::path& file) = 0;
};

struct FolderReport {
    // What kept included editions away. The next pass asks for them again.
    std::vector<Error> troubles;
    std::size_t received = 0;
    std::size_t held = 0;    // with those of earlier passes
    bool is_paused = false;  // a complaint about the subscription holds editions back
    SeriesHead series;
    Holding holding;
    PackageReport package;
};

// The asset that `options.what` stands for. kBadRequest unless it has editions, because one file needs a name.
Result<std::string> find_series(Buyer& buyer, const FetchOptions& options);

// Takes every edition that it can into the folder `options.out`. A failure means that the pass could not begin or be saved.
Result<FolderReport> fetch_editions(Buyer& buyer, const std::string& asset,
                                    const FetchOptions& options, FolderListener& listener);

}  // namespace sanquan::trade
