// What purchases and fetches share: a download that ends in a checked file.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "client/trade/buy/buyer.h"
#include "client/trade/buy/incoming_file.h"

namespace sanquan::trade {

struct ReceiveOptions {
    std::filesystem::path out;
    std::uint64_t size_max = UINT64_MAX;
    std::uint64_t bytes_per_second_max = 0;  // 0: no limit
    bool overwrite = false;
};

// Whether the output already has this content. kOutputExists if it has another and may not be replaced.
Result<bool> check_output(const Buyer& buyer, const ReceiveOptions& options, IncomingFile& file,
                          const Bytes& content);
// Whether the file could be downloaded now. Ask before paying.
Status check_seller(Buyer& buyer, const client::Download& what, const Bytes& content);
// Shows how far the download is, or what it waits for.
Status download_with_progress(const Session& session, DownloadPlan plan, Receiver& file);
// Whether a resumed download that failed so should start again.
bool doubts_earlier_bytes(const Error& error);
// Downloads, checks and names the file. kWrongContent leaves the bytes in FILE.rejected.
Status receive_file(Buyer& buyer, const ReceiveOptions& options, IncomingFile& file,
                    const client::Download& what, const Bytes& content);

// "1.5 MiB".
std::string size_words(double bytes);

}  // namespace sanquan::trade
