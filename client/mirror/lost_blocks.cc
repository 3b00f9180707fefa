// Compares the mirror's blocks with the ledger's, which differ after the ledger was restored from an older backup.

#include <algorithm>
#include <numeric>

#include "client/mirror/store.h"
#include "client/support/patience.h"

namespace sanquan::mirror {
namespace {

Result<bool> is_block_kept(client::LedgerClient& ledger, Store& store, std::int64_t height) {
    SANQUAN_TRY_ASSIGN(const auto own, store.load_position(height));
    const auto reached = ask_patiently([&] { return client::check_position(ledger, own); });
    if (!reached && reached.error().code == Code::kHistoryChanged) {
        return false;
    }
    SANQUAN_TRY(reached);
    if (*reached < own.height) {
        return fail(Code::kNodeBehind, "block " + std::to_string(height));
    }
    return true;
}

}  // namespace

Status check_for_lost_blocks(const Session& session, client::LedgerClient& ledger, Store& store,
                             std::int64_t head) {
    std::int64_t lost = std::min(head, store.cursor());
    if (lost < 1) {
        return {};
    }
    // A header's digest covers all earlier blocks.
    SANQUAN_TRY_ASSIGN(const bool is_whole, is_block_kept(ledger, store, lost));
    if (is_whole) {
        return lost == store.cursor() ? store.mark_lost_from(std::nullopt) : Status();
    }
    for (std::int64_t kept = 0; kept + 1 < lost;) {
        const std::int64_t middle = std::midpoint(kept, lost);
        SANQUAN_TRY_ASSIGN(const bool is_kept, is_block_kept(ledger, store, middle));
        (is_kept ? kept : lost) = middle;
    }
    SANQUAN_TRY(store.mark_lost_from(lost));
    return fail(
        Code::kHistoryChanged,
        session.say(
            "the ledger no longer has blocks {0} to {1} of this mirror. Save what was lost:\n"
            "    psql URI --csv -c 'SELECT * FROM sanquan.journal WHERE height >= {0}' > lost.csv\n"
            "  Then run this command again with --rebuild --once.",
            "账本已不含本镜像的第 {0} 至 {1} 号区块。请先保存丢失的内容：\n"
            "    psql URI --csv -c 'SELECT * FROM sanquan.journal WHERE height >= {0}' > lost.csv\n"
            "  然后加上 --rebuild --once 重新运行本命令。",
            lost, store.cursor()));
}

}  // namespace sanquan::mirror
