// How often each asset's file was downloaded. The service reports this, and the ledger knows nothing of it. Any thread.
//
// grammar: FOLDER/downloads/SELLER/ASSET/HOLDER   COUNT SP LAST_MS LF; the holder of an open file is "-"
// A count outlasts a killed process. It is not synced, so a power cut may lose the last seconds.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <filesystem>
#include <mutex>
#include <string>
#include <string_view>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan::seller {

constexpr std::string_view kDownloadsPath = "/v1/downloads/";

struct CountedFile {
    std::string seller;
    std::string asset;
    std::string holder = {};  // empty: the public
};

class DownloadCounts {
  public:
    explicit DownloadCounts(const std::filesystem::path& folder) : folder_(folder / "downloads") {}

    // kBadRequest, kIo.
    Status add(const CountedFile& file, TimeMs now);
    [[nodiscard]] std::uint64_t load_count(const CountedFile& file) const;
    // As api::ReportedDownloadPage. `seller` must be a plain code.
    [[nodiscard]] boost::json::object load_report(const std::string& seller) const;

  private:
    struct Tally {
        std::uint64_t count = 0;
        std::uint64_t last_ms = 0;
    };

    [[nodiscard]] std::filesystem::path path_of(const CountedFile& file) const;
    [[nodiscard]] Tally load_tally(const CountedFile& file) const;

    std::filesystem::path folder_;
    mutable std::recursive_mutex mutex_;
};

}  // namespace sanquan::seller
