// Turns the download of a sealed order into its sealed copy, and sees to the key afterwards. Any thread.
#pragma once

#include <future>
#include <map>
#include <mutex>
#include <stop_token>

#include "client/seller/sealed/key_releaser.h"
#include "client/seller/storage/file_locator.h"

namespace sanquan::seller {

class SealedService {
  public:
    // The three must outlive it, and it must outlive the sources that it makes.
    SealedService(std::filesystem::path folder, LedgerLink& ledger, FileLocator& locator,
                  ServiceLog& log);
    SealedService(const SealedService&) = delete;
    SealedService& operator=(const SealedService&) = delete;
    ~SealedService() { stopping_.request_stop(); }

    // Replaces `file` by its sealed copy, which holds the salt too. The order's key is on the disk when this returns.
    // kFileNotReady while a large file is prepared; kFileChanged, kStoreUnavailable.
    Status seal(const client::Download& download, const AccessAnswer& access, OfferedFile& file);

  private:
    Status prepare_states(const std::string& asset, const std::string& fingerprint);
    Result<MerkleRoot> load_root(const OrderKey& key, const std::stop_token& stop);

    std::filesystem::path folder_;
    FileLocator& locator_;
    std::stop_source stopping_;
    std::mutex mutex_;
    std::map<std::string, std::shared_future<Status>> preparing_;  // by fingerprint
    KeyReleaser releaser_;
};

}  // namespace sanquan::seller
