// The bytes that one recorded use of a licence may still draw. One thread at a time; several may share a use.
//
// A server cannot know which of the bytes that it sent have arrived, so a resumed download repeats some. A use therefore
// covers one byte less than twice the file: enough to resume, and never enough for two whole downloads.
// grammar: FOLDER/uses/HEX(SHA-256(grant LF reference)) = bytes drawn, as 20 decimal digits
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include "client/support/open_file.h"

namespace sanquan::seller {

struct UseOfFile {
    std::string grant;
    std::string reference;
    std::uint64_t file_bytes = 0;
};

class UseBudget {
  public:
    // For a request of `length` bytes. kUseSpent if they do not fit into what is left; kStoreUnavailable.
    static Result<std::unique_ptr<UseBudget>> open(const std::filesystem::path& folder,
                                                   const UseOfFile& use, std::uint64_t length);

    UseBudget(OpenFile file, std::uint64_t file_bytes, std::uint64_t length);
    UseBudget(const UseBudget&) = delete;
    UseBudget& operator=(const UseBudget&) = delete;
    // Gives back what was drawn but not spent.
    ~UseBudget();

    // Bytes that are drawn and may be sent now.
    [[nodiscard]] std::uint64_t available() const { return available_; }
    // ORDER: draws the next part of the request on disk before any of it is sent, so that a crash forgets no byte.
    Status draw();
    void spend(std::uint64_t bytes) { available_ -= bytes; }

  private:
    OpenFile file_;
    std::uint64_t file_bytes_;
    std::uint64_t undrawn_;
    std::uint64_t available_ = 0;
};

}  // namespace sanquan::seller
