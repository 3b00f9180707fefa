// Stores and deletes the objects of a host. Calls block; any thread.
#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "client/seller/storage/served_files.h"
#include "ledger/base/result.h"

namespace sanquan::seller {

// A large file goes in parts, so memory holds only one of them. `go_on` may stop the work. Both fail with kStoreUnavailable.
Status save_s3_object(const ObjectStore& store, const std::string& object,
                      const std::filesystem::path& file, const std::function<bool()>& go_on);
Status remove_s3_object(const ObjectStore& store, const std::string& object);

}  // namespace sanquan::seller
