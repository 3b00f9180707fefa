// The seller's own list of which file or S3 object is which asset: files.toml in the service's folder.
//
// `sanquan sell` adds to it, people may edit it, and `sanquan serve` reads it. Nothing in it reaches the ledger.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "client/support/session.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::seller {

constexpr std::string_view kFileListName = "files.toml";

// Either `path`, or `store` and `object`.
struct ServedFile {
    std::string asset;
    std::filesystem::path path = {};
    std::string store = {};
    std::string object = {};
    Bytes salt = {};

    bool operator==(const ServedFile&) const = default;
};

// A bucket of an S3-compatible store.
struct ObjectStore {
    std::string url;
    std::string region;
    std::filesystem::path credentials_file;
    std::filesystem::path ca_file = {};  // empty: the system's authorities
};

struct ServedFiles {
    // By asset. An asset that was revised may have several files.
    std::multimap<std::string, ServedFile> files;
    std::map<std::string, ObjectStore> stores;

    [[nodiscard]] bool contains(const ServedFile& file) const;
};

// PROFILE/serve, which need not exist.
std::filesystem::path services_folder(const Session& session);
// PROFILE/serve/SELLER, which need not exist. kBadRequest if the id cannot name a folder.
Result<std::filesystem::path> service_folder(const Session& session, const std::string& seller_id);

// Empty if there is no list. kBadFileList names the line, but never quotes it.
Result<ServedFiles> load_served_files(const std::filesystem::path& folder);

// Appends the files that are not listed yet, and keeps everything else as it was written. Several processes may call it.
Status add_served_files(const std::filesystem::path& folder, const std::vector<ServedFile>& files);

}  // namespace sanquan::seller
