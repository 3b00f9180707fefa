#include "client/support/last_block.h"

#include <fmt/core.h>
#include <sys/stat.h>

#include <chrono>
#include <thread>

#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"

namespace sanquan::inline support {
namespace {

constexpr std::size_t kLastBlockBytesMax = 256;
// The node that answers may be a moment behind the one that answered the previous command.
constexpr int kLastBlockTries = 10;
constexpr std::chrono::milliseconds kLastBlockPause{200};

Status save_last_block(const std::filesystem::path& folder, const client::LedgerPosition& block) {
    SANQUAN_TRY(replace_file(folder / kLastBlockFile, client::position_text(block) + '\n'));
    ::chmod((folder / kLastBlockFile).c_str(), 0600);  // like all else in these folders
    sync_folder_of(folder / kLastBlockFile);
    return {};
}

}  // namespace

std::optional<client::LedgerPosition> load_last_block(const std::filesystem::path& folder) {
    const Bytes text = read_whole_file(folder / kLastBlockFile, kLastBlockBytesMax).value_or("");
    return client::parse_position(text.substr(0, text.find('\n')));
}

Status check_last_block(client::LedgerClient& ledger, const std::filesystem::path& folder) {
    const auto own = load_last_block(folder).value_or(client::LedgerPosition());
    for (int tries = 1;; ++tries) {
        SANQUAN_TRY_ASSIGN(const std::uint64_t reached, client::check_position(ledger, own));
        if (reached >= own.height) {
            return {};
        }
        if (tries == kLastBlockTries) {
            return fail(Code::kLedgerUnavailable,
                        fmt::format("{} has seen block {}, but the nodes are at block {}; wait "
                                    "until they catch up",
                                    folder.string(), own.height, reached));
        }
        std::this_thread::sleep_for(kLastBlockPause);
    }
}

Status advance_last_block(client::LedgerClient& ledger, const std::filesystem::path& folder) {
    // ORDER: a ledger that goes back between the two questions must not get its block remembered.
    SANQUAN_TRY_ASSIGN(const auto newest, client::load_newest_position(ledger));
    SANQUAN_TRY(check_last_block(ledger, folder));
    const auto own = load_last_block(folder);
    return own && own->height >= newest.height ? Status() : save_last_block(folder, newest);
}

Status reset_last_block(client::LedgerClient& ledger, const std::filesystem::path& folder) {
    SANQUAN_TRY_ASSIGN(const auto newest, client::load_newest_position(ledger));
    return save_last_block(folder, newest);
}

}  // namespace sanquan::inline support
