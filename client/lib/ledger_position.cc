#include "client/lib/ledger_position.h"

#include <chrono>
#include <thread>

#include "client/lib/lost_history.h"
#include "ledger/base/number.h"

namespace sanquan::client {
namespace {

constexpr auto kLaggingNodePause = std::chrono::milliseconds(500);
constexpr std::size_t kDigestDigits = 64;

std::string_view string_member(const boost::json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    return value != nullptr && value->is_string() ? std::string_view(value->get_string())
                                                  : std::string_view();
}

// Reads a header, or a node's status, which has no digest.
Result<LedgerPosition> read_position(const boost::json::object* block) {
    if (block != nullptr) {
        const auto height = parse_whole<std::uint64_t>(string_member(*block, "height"));
        const auto time = parse_whole<std::uint64_t>(string_member(*block, "time_ms"));
        if (height && time) {
            return LedgerPosition{*height, *time, std::string(string_member(*block, "digest"))};
        }
    }
    return fail(Code::kBadAnswer, "the answer lacks a block's height or time");
}

// The block at `height`, or the newest block of a node that has not reached it.
Result<LedgerPosition> load_position(LedgerClient& ledger, std::uint64_t height) {
    const std::string target = "/v1/headers/" + std::to_string(height);
    auto answer = ledger.get(target);
    if (!answer && answer.error().code == Code::kNotFound) {
        SANQUAN_TRY_ASSIGN(const auto status, ledger.get("/v1/status"));
        auto head = read_position(&status);
        if (!head || head->height < height) {
            return head;
        }
        answer = ledger.get(target);  // the block has arrived between the two questions
    }
    SANQUAN_TRY(answer);
    return read_position((*answer)["header"].if_object());
}

}  // namespace

std::optional<LedgerPosition> parse_position(std::string_view text) {
    const std::size_t first = text.find('-');
    const auto height = parse_whole<std::uint64_t>(text.substr(0, first));
    if (!height) {
        return std::nullopt;
    }
    if (first == std::string_view::npos) {
        return LedgerPosition{*height};
    }
    const std::string_view rest = text.substr(first + 1);
    const std::size_t second = rest.find('-');
    const auto time = parse_whole<std::uint64_t>(rest.substr(0, second));
    const std::string_view digest = rest.substr(second + 1);
    if (!time || digest.size() != kDigestDigits ||
        digest.find_first_not_of("0123456789abcdef") != std::string_view::npos) {
        return std::nullopt;
    }
    return LedgerPosition{*height, *time, std::string(digest)};
}

std::string position_text(const LedgerPosition& position) {
    const std::string height = std::to_string(position.height);
    return position.digest.empty()
               ? height
               : height + '-' + std::to_string(position.time_ms) + '-' + position.digest;
}

Status check_same_history(const LedgerPosition& own, const LedgerPosition& seen) {
    // Block time only rises, so the newest block of a node that merely lags is older than ours.
    const bool differs = seen.height == own.height
                             ? seen.digest != own.digest
                             : seen.height < own.height && seen.time_ms > own.time_ms;
    if (differs && !own.digest.empty()) {
        return fail(Code::kHistoryChanged,
                    "the ledger no longer has your block " + std::to_string(own.height) +
                        "; undo what you took from the lost blocks, and resume after the last "
                        "block of the backup");
    }
    return {};
}

Result<LedgerPosition> load_newest_position(LedgerClient& ledger) {
    SANQUAN_TRY_ASSIGN(const auto status, ledger.get("/v1/status"));
    SANQUAN_TRY_ASSIGN(const auto head, read_position(&status));
    return head.height == 0 ? LedgerPosition() : load_position(ledger, head.height);
}

Result<std::uint64_t> check_position(LedgerClient& ledger, const LedgerPosition& own) {
    if (own.height == 0) {
        return own.height;
    }
    const auto seen = load_position(ledger, own.height);
    if (!seen && is_history_missing(seen.error())) {
        return own.height;  // nobody can tell; a request that needs the old blocks fails by itself
    }
    SANQUAN_TRY(seen);
    SANQUAN_TRY(check_same_history(own, *seen));
    return seen->height;
}

Status follow_from(LedgerClient& ledger, const LedgerPosition& after,
                   const std::function<bool(const LedgerEvent&)>& on_event) {
    while (!after.digest.empty()) {
        SANQUAN_TRY_ASSIGN(const std::uint64_t reached, check_position(ledger, after));
        if (reached == after.height) {
            break;
        }
        std::this_thread::sleep_for(kLaggingNodePause);
    }
    return ledger.follow(after.height, on_event);
}

Status note_position(const LedgerEvent& event, LedgerPosition& own) {
    const auto seen = parse_position(string_member(event.data, "position"));
    if (event.type == "block") {
        own = seen.value_or(LedgerPosition());  // a node of an earlier release names none
    } else if (seen) {
        SANQUAN_TRY(check_same_history(own, *seen));
        if (own.digest.empty() && seen->height >= own.height) {
            own = *seen;
        }
    }
    return {};
}

}  // namespace sanquan::client
