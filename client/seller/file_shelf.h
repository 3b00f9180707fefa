// Finds the file that has the fingerprint which the ledger names. Any thread.
//
// It rereads the list when that changes. A thread of its own hashes new and large files, so that no request waits long.
#pragma once

#include <condition_variable>
#include <deque>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "client/seller/service_log.h"
#include "client/seller/source.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {

struct OfferedFile {
    std::unique_ptr<Source> source;
    Bytes salt;
};

class FileShelf {
  public:
    FileShelf(std::filesystem::path folder, HashAlgorithm algorithm, ServiceLog& log);

    // An empty `fingerprint` matches any. kFileNotServed, kFileChanged, kFileNotReady, kStoreUnavailable.
    Result<OfferedFile> open(const std::string& asset, const std::string& fingerprint);

    std::size_t size() { return current_list()->files.size(); }

  private:
    std::shared_ptr<const ServedFiles> current_list();
    Result<std::string> fingerprint_of(const ServedFile& file, Source& source);
    void hash_files(const std::stop_token& stop);

    std::filesystem::path folder_;
    HashAlgorithm algorithm_;
    ServiceLog& log_;
    std::mutex mutex_;
    std::condition_variable_any work_added_;
    std::string list_version_;
    std::shared_ptr<const ServedFiles> list_ = std::make_shared<ServedFiles>();
    std::deque<ServedFile> wanted_;  // by buyers; these go first
    std::deque<ServedFile> added_;
    std::jthread hasher_;
};

}  // namespace sanquan::seller
