// What a host keeps for its sellers, on its disk or in an S3 store. Any thread, but one writer for each seller at a time.
//
// SECURITY: every path begins with the seller. Equal files are never shared, since that would tell one seller of another's.
// grammar: FOLDER/hosted/SELLER/{editions,samples,uploads}   as in a seller's own service
//          FOLDER/hosted/SELLER/objects/ASSET/FINGERPRINT    SIZE LF SALT LF STORE, for the object SELLER/ASSET/FINGERPRINT
// That note is only a shortcut. The store also has SELLER/ASSET/FINGERPRINT.salt, so the ledger's names lead to everything.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "client/seller/storage/file_locator.h"
#include "client/seller/storage/uploads.h"

namespace sanquan::seller {

struct HostedFile {
    enum class Kind : std::uint8_t { kCopy, kObject, kSample, kUnfinished };

    Kind kind = Kind::kCopy;
    std::string asset;
    std::string content;
    std::filesystem::path path;
    std::uint64_t size = 0;
    std::uint64_t received = 0;
};

class HostedFiles {
  public:
    // New files go to the table [stores.`store`] of files.toml, or to the disk if that is empty. The locator must outlive this.
    HostedFiles(std::filesystem::path folder, HashAlgorithm algorithm, std::string store,
                FileLocator& locator);

    [[nodiscard]] HashAlgorithm algorithm() const { return algorithm_; }
    // `seller` must be a plain code, here and below.
    [[nodiscard]] std::filesystem::path folder_of(const std::string& seller) const;
    [[nodiscard]] std::vector<std::string> load_sellers() const;
    [[nodiscard]] std::vector<HostedFile> load_files(const std::string& seller) const;
    // Those who have stored something for the asset. They may have removed it since, or have left.
    std::vector<std::string> sellers_of(const std::string& asset);

    // The codes are those of FileLocator::open.
    Result<OfferedFile> open(const std::string& seller, const std::string& asset,
                             const std::string& content, Unhashed unhashed = Unhashed::kHash);
    [[nodiscard]] FileLocator& locator() const { return locator_; }

    // Takes over a whole part that has the piece's fingerprint. These three fail with kIo or kStoreUnavailable.
    Status add_file(const std::string& seller, const std::filesystem::path& part,
                    const UploadPiece& piece, const std::function<bool()>& go_on);
    Status add_sample(const std::string& seller, const std::string& asset, const Bytes& sample);
    Status remove(const std::string& seller, const HostedFile& file);

  private:
    [[nodiscard]] std::optional<ServedFile> find_object(const std::string& seller,
                                                        const std::string& asset,
                                                        const std::string& content) const;
    Status save_object_note(const std::string& seller, const UploadPiece& whole);
    Status adopt_object(const std::string& seller, const std::string& asset,
                        const std::string& content);
    Result<ObjectStore> find_store(const std::string& name);
    Result<SourceFacts> add_object(const std::string& seller, const std::filesystem::path& part,
                                   const UploadPiece& piece, const std::function<bool()>& go_on);
    void note_added(const std::string& seller, const std::string& asset);

    std::filesystem::path folder_;
    HashAlgorithm algorithm_;
    std::string store_;
    FileLocator& locator_;
    std::mutex notes_mutex_;  // a reader may adopt an object while the writer adds it
    std::mutex mutex_;
    std::map<std::string, std::set<std::string>> sellers_;  // by asset
};

}  // namespace sanquan::seller
