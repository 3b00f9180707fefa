#include "client/seller/host/host_sweeper.h"

#include <fcntl.h>

#include <algorithm>
#include <condition_variable>
#include <set>

#include "client/seller/storage/kept_editions.h"
#include "client/support/open_file.h"

namespace sanquan::seller {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds kSweepPause = std::chrono::minutes(10);
constexpr std::chrono::days kUploadAbandonedAfter{7};

bool is_older_than(const fs::path& file, std::chrono::milliseconds age) {
    std::error_code error;
    const auto written = fs::last_write_time(file, error);
    return !error && std::chrono::duration_cast<std::chrono::milliseconds>(
                         fs::file_time_type::clock::now() - written) > age;
}

bool must_erase(const api::HostedAsset& row, const HostedFile& file) {
    if (row.code() == api::HostedAssetCode::kRawDataNotHosted) {
        return true;
    }
    const auto erased = row.erase();
    if (erased.empty() || file.kind != HostedFile::Kind::kSample) {
        return std::ranges::count(erased, file.content) > 0;
    }
    // A sample has rows of its file. That of the cleaned data may arrive before the owners' consent to it.
    // Only the row of an asset that may be hosted names its sample.
    return std::ranges::count(erased, row.content()) > 0 ||
           (row.code() == api::HostedAssetCode::kOk && file.content != row.sample() &&
            is_older_than(file.path, kSweepPause));
}

}  // namespace

HostSweeper::HostSweeper(LedgerLink& ledger, UploadHandler& upload_handler, ServiceLog& log,
                         std::chrono::milliseconds keep_after_leaving)
    : ledger_(ledger),
      upload_handler_(upload_handler),
      log_(log),
      keep_(keep_after_leaving),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

void HostSweeper::run(const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any stopping;
    while (!stopping.wait_for(lock, stop, std::min(keep_, kSweepPause),
                              [&stop] { return stop.stop_requested(); })) {
        // A ledger that is away shows in /readyz.
        std::ignore = sweep(stop);
    }
}

Status HostSweeper::sweep(const std::stop_token& stop) {
    std::map<std::string, Hosted> hosted;  // by seller
    SANQUAN_TRY(ledger_.read_assets<api::HostedAssetPage>(
        "", [&](const api::HostedAsset& row) { hosted[row.seller()][row.asset()] = row; }));
    for (const std::string& seller : upload_handler_.files().load_sellers()) {
        const Status swept =
            stop.stop_requested() ? Status() : sweep_seller(seller, hosted[seller]);
        if (!swept && swept.error().code != Code::kFileNotReady) {
            log_.warn(seller, swept.error());
        }
    }
    return {};
}

Status HostSweeper::sweep_seller(const std::string& seller, const Hosted& hosted) {
    const fs::path marks = upload_handler_.files().folder_of(seller) / "left";
    std::set<fs::path> spare;
    std::set<std::string> left;
    for (const HostedFile& file : upload_handler_.files().load_files(seller)) {
        const auto row = hosted.find(file.asset);
        // A withdrawn dataset is kept as long as one that has left.
        const bool has_left =
            row == hosted.end() || row->second.code() == api::HostedAssetCode::kProvisionEnded;
        if (has_left) {
            left.insert(file.asset);
        }
        if ((has_left && is_older_than(marks / file.asset, keep_)) ||
            (row != hosted.end() && must_erase(row->second, file)) ||
            (file.kind == HostedFile::Kind::kUnfinished &&
             is_older_than(file.path, kUploadAbandonedAfter))) {
            spare.insert(file.path);
        }
    }
    const auto marked = sorted_names_in(marks);
    for (const std::string& asset : marked) {
        if (std::error_code ignored; left.erase(asset) == 0) {
            fs::remove(marks / asset, ignored);
        }
    }
    for (const std::string& asset : left) {
        SANQUAN_TRY(make_private_folder(marks));
        SANQUAN_TRY(OpenFile::open(marks / asset, O_WRONLY | O_CREAT));
    }
    if (spare.empty() && marked.empty()) {
        return {};
    }
    return upload_handler_.remove_if(
        seller, [&](const HostedFile& file) { return spare.contains(file.path); });
}

}  // namespace sanquan::seller
