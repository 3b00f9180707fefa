// One version of a served file, wherever it is stored. One thread uses it at a time.
//
// SECURITY: errors go to buyers and to the log, so they name neither a path, an address nor a secret.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include "client/seller/storage/served_files.h"
#include "ledger/base/result.h"

namespace sanquan::seller {

struct SourceFacts {
    std::string location;  // where it is stored; never shown
    std::string version;   // changes whenever the bytes do
    std::uint64_t size = 0;
    bool is_remote = false;
};

class Source {
  public:
    explicit Source(SourceFacts facts) : facts_(std::move(facts)) {}
    Source(const Source&) = delete;
    Source& operator=(const Source&) = delete;
    virtual ~Source() = default;

    [[nodiscard]] const SourceFacts& facts() const { return facts_; }

    // For work that no buyer waits for: a failing store is given longer, as long as `go_on` agrees. An empty one ends that.
    virtual void persist_while(const std::function<bool()>& /*go_on*/) {}
    // Prepares to read `length` bytes from `first` on, and makes sure that the storage gives them.
    virtual Status start(std::uint64_t first, std::uint64_t length) = 0;
    // Whether the next read() may wait or work for long.
    [[nodiscard]] virtual bool next_read_blocks() const { return facts_.is_remote; }
    // Reads at least one byte. kFileChanged if the bytes may belong to another version; kStoreUnavailable.
    virtual Result<std::size_t> read(std::span<char> buffer) = 0;

  private:
    SourceFacts facts_;
};

// Both read the first byte, to be sure that the file can come. kFileNotServed, kFileChanged, kStoreUnavailable.
Result<std::unique_ptr<Source>> open_local_source(const std::filesystem::path& file);
Result<std::unique_ptr<Source>> open_s3_source(const ObjectStore& store, const std::string& object);

// What a local Source would give as its version; empty if there is no such file.
std::string local_version(const std::filesystem::path& file);

}  // namespace sanquan::seller
