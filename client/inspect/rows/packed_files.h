// Streams the files of an archive through libarchive. Nothing is written to disk, and no link is followed. Any thread.
#pragma once

#include <functional>
#include <string_view>

#include "client/inspect/rows/byte_window.h"

namespace sanquan::inspect {

// Whether these first bytes are those of tar, 7z, xz, bzip2, Zstandard or LZ4.
bool is_packed(std::string_view start);

// The name is in the archive's own encoding, and empty for a single compressed file.
using PackedFileReader = std::function<Status(std::string_view name, PieceSource content)>;

// Takes off one layer, so that the caller can bound each. It also reads ZIP, without needing the index at its end.
Status read_packed_files(ByteWindow& packed, const Error& damage, const PackedFileReader& reader);

}  // namespace sanquan::inspect
