// Opens the ledger for reading commands, as somebody or anonymously.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

// The audit node that runs from the profile's folder, unless --node names a node or all validators run there too.
// open_ledger reads from it first, because its owner runs it in order not to depend on a validator's word.
std::optional<client::NodeAddress> own_audit_node(Context& context);

// A client over the profile's nodes; with `as` (alias or id) its requests carry that organisation's
// challenge.
Result<client::LedgerClient> open_ledger(Context& context, const std::string& as);

// The whole file, at most `bytes_max`; kIo, kTooLong.
Result<Bytes> read_whole_file(const std::filesystem::path& file, std::size_t bytes_max);

// The text of a file, or of standard input for "-"; kIo.
Result<std::string> read_input(const std::string& file);

// "FILE:LINE" of the byte `at` in the file's `text`; the first line when that is not known (npos).
std::string file_and_line(const std::filesystem::path& file, const Bytes& text, std::size_t at);

// A refusal of parse_strict_json, which names a byte of `text`, with file and line before it.
Error at_line_of(const std::filesystem::path& file, const Bytes& text, Error refusal);

}  // namespace sanquan::cli
