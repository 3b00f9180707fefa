// Reads files of a bounded size, and names places in them. Any thread.
#pragma once

#include <filesystem>
#include <iosfwd>
#include <string>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

// The rest of the stream, at most `bytes_max`; kIo, kTooLong. The messages call it `name`.
Result<Bytes> read_stream(std::istream& stream, const std::string& name, std::size_t bytes_max);

// The whole file, at most `bytes_max`; kIo, kTooLong.
Result<Bytes> read_whole_file(const std::filesystem::path& file, std::size_t bytes_max);

// "FILE:LINE" of the byte `at` in the file's `text`; the first line when that is not known (npos).
std::string file_and_line(const std::filesystem::path& file, const Bytes& text, std::size_t at);

// A refusal of parse_strict_json, which names a byte of `text`, with file and line before it.
Error at_line_of(const std::filesystem::path& file, const Bytes& text, Error refusal);

}  // namespace sanquan::inline support
