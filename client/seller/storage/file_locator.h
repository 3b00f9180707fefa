// Finds the file that has the fingerprint which the ledger names: a kept copy, or a file of the list. Any thread.
//
// It rereads the list when that changes. A thread of its own hashes new and large files, so that no request waits long.
// It remembers which listed file had which fingerprint, so a request costs the same however many files its asset has.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "client/seller/service_log.h"
#include "client/seller/storage/source.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {

struct OfferedFile {
    std::unique_ptr<Source> source;
    Bytes salt;
    std::filesystem::path original = {};  // of a local file that its seller may overwrite
};

// Where an asset's listed files are.
struct ListedPlaces {
    bool is_local = false;  // one of its latest files is
    bool is_remote = false;
    bool is_being_hashed = false;
};

// What opening does with a copy that is named after its fingerprint, but was never hashed here.
enum class Unhashed : std::uint8_t {
    kHash,
    kAccept,  // SECURITY: only for checks; never send such a file
};

class FileLocator {
  public:
    FileLocator(std::filesystem::path folder, HashAlgorithm algorithm, ServiceLog& log);

    // An empty `fingerprint` matches any listed file. kFileNotServed, kFileChanged, kFileNotReady, kStoreUnavailable.
    Result<OfferedFile> open(const std::string& asset, const std::string& fingerprint,
                             Unhashed unhashed = Unhashed::kHash);
    // The same for a file that the caller has found.
    Result<OfferedFile> open_unlisted(const ServedFile& file, const std::string& fingerprint,
                                      Unhashed unhashed);

    // Hashes the file whatever is remembered of it, because a bad sector changes no time. After kFileChanged it no longer opens.
    // `go_on` hears the bytes read so far, and may stop the work. kStoreUnavailable, kFileNotReady.
    Status reread(const OfferedFile& file, const std::string& fingerprint,
                  const std::function<bool(std::uint64_t)>& go_on);
    // The same, but only for a file so small and near that a request can wait for it.
    Status reread_if_quick(const OfferedFile& file, const std::string& fingerprint);
    [[nodiscard]] bool was_read_within(const OfferedFile& file,
                                       std::chrono::milliseconds age) const;

    std::shared_ptr<const ServedFiles> current_list();
    [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
    ListedPlaces places_of(const std::string& asset);
    std::size_t size() { return current_list()->files.size(); }

  private:
    using Content = std::pair<std::string, std::string>;  // asset and fingerprint

    void take_list(ServedFiles list);
    Result<std::unique_ptr<Source>> open_and_report(const ServedFiles& list,
                                                    const ServedFile& file);
    Result<OfferedFile> open_file(const ServedFiles& list, const ServedFile& file,
                                  const std::string& fingerprint, bool is_listed);
    Result<std::string> fingerprint_of(const ServedFile& file, Source& source);
    std::vector<ServedFile> likely_files(const ServedFiles& list, const Content& content);
    bool look_through(const ServedFiles& list, const std::string& asset);
    void note_content(const ServedFile& file, const std::string& fingerprint);
    void hash_files(const std::stop_token& stop);

    std::filesystem::path folder_;
    HashAlgorithm algorithm_;
    ServiceLog& log_;
    std::mutex mutex_;
    std::condition_variable_any work_added_;
    std::string list_version_;
    std::shared_ptr<const ServedFiles> list_ = std::make_shared<ServedFiles>();
    std::map<Content, ServedFile> found_;
    std::deque<ServedFile> wanted_;  // by buyers; these go first
    std::deque<ServedFile> added_;
    std::deque<ServedFile> rechecked_;
    std::map<std::string, std::size_t>
        unhashed_;  // by asset: its files in `added_`, or just taken from there
    std::map<std::string, SteadyTime> next_recheck_;  // by asset
    // By store and object: the reason that was last logged.
    std::map<std::pair<std::string, std::string>, std::string> store_faults_;
    std::jthread hasher_;
};

}  // namespace sanquan::seller
