// The files that hold what must stay off the ledger: account numbers and the names of payers.
//
// Entries are found by the digests that the ledger holds, and are written before those are sent. An entry that never
// reached the ledger is therefore harmless. A writer holds the lock for as long as it lives.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "client/api/clerk.h"
#include "client/bank/account_file.h"
#include "client/support/open_file.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::bank {

// What a statement said about the other side of a line.
struct LineNote {
    std::string salt;  // empty if the note was restored from a later statement
    std::string name;
    std::string account;
    std::string branch;
    std::string remark;
    std::string cause;      // why the line waits
    std::string suggested;  // a member
};

// Replaces a file at once and durably. Only its owner can read it. kIo.
Status replace_private_file(const std::filesystem::path& file, const std::string& content);

class PrivateFolder {
  public:
    // For writing, it creates the folder and waits for the lock. A reader needs neither. kIo.
    static Result<PrivateFolder> open(const std::filesystem::path& path, Suite suite,
                                      bool is_written = true);

    // Nothing if the file is missing, or was changed.
    [[nodiscard]] std::optional<AccountFile> load_account(ByteView digest) const;
    Status save_account(const AccountFile& account) const;

    // nullptr if the note is missing, or was changed.
    const LineNote* load_note(const wire::BookLine& line);
    LineNote note_or_blank(const wire::BookLine& line) {
        const LineNote* note = load_note(line);
        return note == nullptr ? LineNote() : *note;
    }
    [[nodiscard]] Bytes digest_of(const LineNote& note) const;
    void add_note(const wire::BookLine& line, const LineNote& note);
    Status save_notes();

    // A memo says how far some work has come. A missing one is empty.
    [[nodiscard]] api::ClerkMemo load_memo(const std::string& name) const;
    Status save_memo(const std::string& name, const boost::json::object& memo) const;

  private:
    PrivateFolder(std::filesystem::path path, Suite suite)
        : path_(std::move(path)), suite_(suite) {}

    [[nodiscard]] std::filesystem::path file_of_day(std::uint32_t day) const;

    std::filesystem::path path_;
    Suite suite_;
    std::optional<OpenFile> lock_;
    std::map<std::uint32_t, std::map<std::string, LineNote>> notes_;  // by day and digest
    std::map<std::uint32_t, std::string> unsaved_;
};

}  // namespace sanquan::bank
