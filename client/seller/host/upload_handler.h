// Every change to a hosted seller's files: pieces within its quota, the check of a whole file, and deletion. Any thread.
//
// A large file takes longer to check than a request may last. So a thread does that, while the seller repeats its request.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "client/seller/host/hosted_files.h"

namespace sanquan::seller {

struct UploadProgress {
    std::uint64_t received = 0;
    bool is_stored = false;
};

// What the files count against a quota. An unfinished one counts in full, so that it can always be finished.
std::uint64_t counted_bytes(const std::vector<HostedFile>& files);

class UploadHandler {
  public:
    using Quotas = std::function<std::uint64_t(const std::string& seller)>;

    UploadHandler(HostedFiles& files, Quotas quota_of)
        : files_(files), quota_of_(std::move(quota_of)) {}
    UploadHandler(const UploadHandler&) = delete;
    UploadHandler& operator=(const UploadHandler&) = delete;
    ~UploadHandler() { is_stopping_ = true; }

    [[nodiscard]] const HostedFiles& files() const { return files_; }

    // A piece that does not continue its file is ignored. kBadRequest, kHostQuotaFull, kWrongContent, kIo, kStoreUnavailable.
    Result<UploadProgress> take_piece(const std::string& seller, const UploadPiece& piece);
    Result<UploadProgress> take_sample(const std::string& seller, const UploadPiece& sample);

    // The seller's folder goes with its last file. kFileNotReady while one of its files is being checked.
    Status remove_if(const std::string& seller,
                     const std::function<bool(const HostedFile&)>& is_chosen);

  private:
    // BOUND: each check holds one part of an S3 object in memory, and each waiting request one of the server's threads.
    static constexpr int kChecksAtOnce = 4;

    struct SellerState {
        std::mutex mutex;
        std::filesystem::path checked_part;
        std::shared_future<Status> check;
        std::map<std::filesystem::path, Status> outcomes;  // that the seller has not asked for yet
    };

    SellerState& state_of(const std::string& seller);
    Status check_quota(const std::string& seller, const UploadPiece& piece, bool is_sample);
    Result<UploadProgress> advance(SellerState& state, const std::string& seller,
                                   const UploadPiece& piece);
    void begin_check(SellerState& state, const std::filesystem::path& part,
                     std::function<Status()> work);

    HostedFiles& files_;
    Quotas quota_of_;
    std::atomic<bool> is_stopping_ = false;
    std::atomic<int> waiting_ = 0;
    std::mutex mutex_;
    std::condition_variable check_ended_;
    int checks_ = 0;
    std::map<std::string, SellerState> sellers_;  // last, because its end waits for the checks
};

}  // namespace sanquan::seller
