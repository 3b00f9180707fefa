// Reads a file from the disk itself. The kernel's cache would hide a sector that has gone bad since it was written.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "ledger/store/env.h"

namespace sanquan {

// Hears of each read beforehand. It may wait, or end the work with an error.
using ReadPace = std::function<Status(std::size_t bytes)>;

inline Status unpaced(std::size_t /*bytes*/) { return {}; }

// For one thread that reads mostly in order. A sector that the disk cannot read is kCorrupt; kNotFound, kIo.
Result<std::unique_ptr<RandomFile>> open_disk_file(const std::string& path, ReadPace pace);

// Replaces bytes in the middle of a file, durably; kIo.
Status overwrite_in_file(const std::string& path, std::uint64_t offset, ByteView bytes);

}  // namespace sanquan
