#include "node/runtime/vote_marks.h"

#include "ledger/base/number.h"

namespace sanquan::node {
namespace {

constexpr const char* kHaltedMark = "HALTED";
constexpr const char* kJoinedMark = "JOINED";
constexpr std::size_t kJoinedBytesMax = 20;

}  // namespace

Status VoteMarks::mark_halted() {
    return write_file_atomically(
        env_, directory_, kHaltedMark,
        "This validator saw contradicting certificates. See docs/operate/recover.md.\n");
}

bool VoteMarks::is_halted() const { return is_present(env_, path(kHaltedMark)).value_or(true); }

Status VoteMarks::mark_joined(TimeMs now) {
    return write_file_atomically(env_, directory_, kJoinedMark, std::to_string(now.value));
}

Result<TimeMs> VoteMarks::load_joined() const {
    SANQUAN_TRY_ASSIGN(const bool is_marked, is_present(env_, path(kJoinedMark)));
    if (!is_marked) {
        return TimeMs{};
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(env_, path(kJoinedMark), kJoinedBytesMax));
    const auto joined_ms = parse_whole<std::uint64_t>(text);
    if (!joined_ms) {
        return fail(
            Code::kCorrupt,
            path(kJoinedMark) + " is damaged; rename it to ABSTAIN and start the node again");
    }
    return TimeMs{*joined_ms};
}

Status VoteMarks::clear_joined() {
    SANQUAN_TRY_ASSIGN(const bool is_marked, is_present(env_, path(kJoinedMark)));
    if (!is_marked) {
        return {};
    }
    SANQUAN_TRY(env_.remove_file(path(kJoinedMark)));
    return env_.sync_directory(directory_);
}

}  // namespace sanquan::node
