// A folder that is sold as one dataset: packed/DIGEST/NAME.zip in the service's folder. One thread.
//
// The ZIP file holds only names and bytes, so an operator gets the registered fingerprint from its own copy of the folder.
// A changed folder gets another DIGEST, so a file that somebody has paid for is never overwritten.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/support/session.h"

namespace sanquan::trade {

// Whether a file manager or an editor leaves files of this name behind.
bool is_litter(std::string name);

// The names count from the folder, and are sorted.
struct FolderContents {
    std::filesystem::path folder;  // absolute, with a slash at its end
    std::vector<std::string> files = {};
    std::vector<std::string> left_out = {};  // litter, hidden files, links and devices
};

// The one spelling of a folder, as in FolderContents.
std::filesystem::path full_folder_path(const std::filesystem::path& folder);

// With its subfolders. kIo, and kBadRequest for too many files.
Result<FolderContents> load_folder_contents(const Session& session,
                                            const std::filesystem::path& folder);

// Returns the ZIP file, which is written only if it is missing. kIo, and kBadRequest for a folder that is empty or holds the profile.
Result<std::filesystem::path> pack_folder(const Session& session,
                                          const std::filesystem::path& service_folder,
                                          const FolderContents& contents);

}  // namespace sanquan::trade
