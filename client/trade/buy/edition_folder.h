// A buyer's folder of editions. Its top level holds the files to use, and nothing in it is ever deleted.
//
// The Python and TypeScript packages keep the same layout (docs/reference/delivery-protocol.md), so each program continues another's folder.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/support/open_file.h"
#include "client/trade/buy/editions.h"

namespace sanquan::trade {

// Whether the path ends in a slash, or is a folder.
bool names_folder(const std::filesystem::path& path);

// The end of a name that a seller chose, with "_" for each character that is unsafe in a file's name.
std::string safe_file_name(std::string_view given);

// "000012-rain.csv", or "000012.31-fixed.csv" for edition 31, which corrects edition 12.
// SECURITY: the seller chose the name, so it must neither leave the folder nor hide the file.
std::string edition_file_name(const wire::EditionRecord& edition);

// Numbers as ascending ranges, so that years of editions take a few bytes.
struct NumberSet {
    std::vector<std::pair<std::uint32_t, std::uint32_t>> ranges;  // inclusive

    [[nodiscard]] bool contains(std::uint32_t number) const;
    void add(std::uint32_t number);
    void remove(std::uint32_t number);
};

struct FolderState {
    std::uint32_t after = 0;          // every edition up to this one was looked at
    std::uint32_t revisions = 0;      // of the series, at that time
    std::vector<std::string> grants;  // the licences that ran at that time, newest first
    NumberSet have;                   // received once; the user may have moved the files away
    NumberSet retry;                  // included, but not received yet
    std::uint64_t withdrawn_ms = 0;   // the latest withdrawal that the user was told of
};

class EditionFolder {
  public:
    // Creates the folder, and waits while another command works in it.
    // kIo; kBadRequest if its state is damaged; kOutputExists if it holds another asset.
    static Result<std::unique_ptr<EditionFolder>> open(const Buyer& buyer,
                                                       const std::filesystem::path& path,
                                                       const std::string& asset);
    EditionFolder(std::filesystem::path path, std::string asset, OpenFile lock);

    [[nodiscard]] const std::filesystem::path& path() const { return path_; }
    FolderState& state() { return state_; }
    // Writes nothing unless the state has changed.
    Status save();

    // Where the edition is, or otherwise where it is downloaded.
    [[nodiscard]] std::filesystem::path file_of(const Edition& edition) const;
    [[nodiscard]] bool keeps_as_stopped(const Edition& edition) const;
    [[nodiscard]] Result<std::filesystem::path> voucher_file(const std::string& order) const;

    // Of an edition and its corrections, the latest that is not stopped stays on top. Returns those that it moved.
    Result<std::vector<Edition>> arrange(const std::vector<Edition>& line);

  private:
    Status load(const Buyer& buyer);
    [[nodiscard]] std::string state_text() const;
    Result<bool> move_to(const Edition& edition, const char* subfolder);

    std::filesystem::path path_;
    std::string asset_;
    OpenFile lock_;
    FolderState state_;
    std::string saved_;
};

}  // namespace sanquan::trade
