// The fingerprint of a file, the digest of salt || bytes, computed once per version and remembered in the service's folder.
//
// `sanquan sell` and `sanquan serve` share the memory, so a large file is hashed only once. Any thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "client/seller/storage/source.h"
#include "client/support/session.h"

namespace sanquan::seller {

Result<std::unique_ptr<Source>> open_source(const ServedFiles& list, const ServedFile& file);

// Hexadecimal; nothing unless this very version was hashed with this salt.
std::optional<std::string> load_known_fingerprint(const std::filesystem::path& folder,
                                                  HashAlgorithm algorithm, const SourceFacts& facts,
                                                  ByteView salt);

// Whether this very version was last found to have another fingerprint, however long ago.
bool is_known_to_differ(const std::filesystem::path& folder, HashAlgorithm algorithm,
                        const SourceFacts& facts, ByteView salt, const std::string& fingerprint);
// Whether this very version was hashed no longer ago than that.
bool was_hashed_within(const std::filesystem::path& folder, HashAlgorithm algorithm,
                       const SourceFacts& facts, ByteView salt, std::chrono::milliseconds age);

// For a version that the caller has hashed itself.
void remember_fingerprint(const std::filesystem::path& folder, HashAlgorithm algorithm,
                          const SourceFacts& facts, ByteView salt, const std::string& fingerprint);
void forget_fingerprint(const std::filesystem::path& folder, HashAlgorithm algorithm,
                        const SourceFacts& facts, ByteView salt);

// Reads all of the source, and remembers nothing.
Result<std::string> hash_source(HashAlgorithm algorithm, Source& source, ByteView salt,
                                const std::function<bool(std::uint64_t)>& go_on);

// The known fingerprint, or a new one that is then remembered. `go_on` hears the bytes read so far, and may stop the work.
Result<std::string> load_fingerprint(const std::filesystem::path& folder, HashAlgorithm algorithm,
                                     Source& source, ByteView salt,
                                     const std::function<bool(std::uint64_t)>& go_on);

// As above for a command, with the network's hash and with progress. kIo names the file.
Result<std::string> load_file_fingerprint(const Session& session,
                                          const std::filesystem::path& folder,
                                          const std::filesystem::path& file, ByteView salt = {});
// The same for a source that is already open, such as an S3 object.
Result<std::string> load_source_fingerprint(const Session& session,
                                            const std::filesystem::path& folder, Source& source,
                                            ByteView salt = {});

}  // namespace sanquan::seller
