// The file of an edition on the seller's side: a local file, a folder that is packed, or an S3 object. Main thread.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "client/seller/storage/served_files.h"
#include "client/support/session.h"

namespace sanquan::trade {

class EditionFile {
  public:
    // `name` is as the user typed it, and `folder` is the service's. kBadRequest if there is nothing to publish.
    static Result<EditionFile> open(const Session& session, const std::filesystem::path& folder,
                                    const std::string& asset, const std::string& name);

    // Without its folder; empty if the ledger would refuse it.
    [[nodiscard]] std::string name() const;

    // The salt of the first of these fingerprints that has a copy here, or else that of the asset's listed file.
    // Nothing if this machine has no file of the asset.
    [[nodiscard]] Result<std::optional<Bytes>> load_salt(
        const std::vector<std::string>& fingerprints) const;

    // Sets the next two.
    Status load_fingerprint(const Bytes& salt);
    [[nodiscard]] const std::string& fingerprint() const { return fingerprint_; }
    [[nodiscard]] std::uint64_t size() const { return size_; }
    [[nodiscard]] const seller::ServedFile& served() const { return file_; }

    // Makes the service able to deliver it, and returns whether it was not before. An S3 object is listed instead of copied.
    Result<bool> keep();
    // Deletes the copy, if keep() has made it.
    void discard_copy();
    // Deletes a folder's ZIP file, unless the list of files names it.
    void discard_zip_file() const;

  private:
    EditionFile(const Session& session, std::filesystem::path folder, seller::ServedFile file);

    const Session* session_;
    std::filesystem::path folder_;
    seller::ServedFile file_;
    bool is_packed_ = false;
    bool has_made_copy_ = false;
    std::string fingerprint_;
    std::uint64_t size_ = 0;
};

}  // namespace sanquan::trade
