// The evidence of an office's decisions. The ledger gets its digest, and a folder keeps the bytes under that name.
#pragma once

#include <filesystem>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

struct EvidenceFlags {
    std::filesystem::path file;
    std::string note;
    std::filesystem::path folder;  // empty: "evidence", beside the folder of the keys
};

class EvidenceKeeper {
  public:
    // kIo when the named file cannot be read, so that nobody answers questions in vain.
    static Result<EvidenceKeeper> open(Context& context, EvidenceFlags flags);

    // Keeps the named file or the note, or otherwise `shown`, and returns the digest; kIo.
    Result<Bytes> keep(const std::string& shown);

    // Empty until something is kept.
    [[nodiscard]] const std::filesystem::path& last_file() const { return last_file_; }

  private:
    EvidenceKeeper(const Context& context, EvidenceFlags flags)
        : context_(&context), flags_(std::move(flags)) {}
    Result<Bytes> keep_file();
    Result<Bytes> keep_text(const std::string& text);

    const Context* context_;
    EvidenceFlags flags_;
    Bytes common_;  // the digest of the file or the note, which serves every case
    std::filesystem::path last_file_;
};

}  // namespace sanquan::cli
