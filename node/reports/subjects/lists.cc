#include "node/reports/subjects/lists.h"

#include <algorithm>
#include <climits>

namespace sanquan::reports::subjects {
namespace {

constexpr std::size_t kWindowBytes = 1 + sizeof(std::uint64_t);
constexpr std::size_t kEntriesPerRead = 64;
// BOUND: a name can be a statement's free value. Names that share a list only make needless entries.
constexpr std::size_t kListNameBytesMax = 256;

Window window_in(ByteView bytes) {
    Window window{static_cast<Window::Kind>(bytes.front())};
    for (const char octet : bytes.substr(1, kWindowBytes - 1)) {
        window.time_ms = (window.time_ms << unsigned{CHAR_BIT}) | static_cast<std::uint8_t>(octet);
    }
    return window;
}

}  // namespace

Bytes list(ListKind list_kind, ByteView name) {
    Bytes bytes(1, static_cast<char>(list_kind));
    bytes.append(name.substr(0, std::min(name.find('\0'), kListNameBytesMax))).push_back('\0');
    return bytes;
}

Bytes place_in(const Bytes& name, Window window) {
    Bytes place = name + static_cast<char>(window.kind);
    for (std::size_t left = sizeof window.time_ms; left > 0; --left) {
        place.push_back(static_cast<char>(window.time_ms >> ((left - 1) * CHAR_BIT)));
    }
    return place;
}

Status visit_current(const ReadEntries& read, const Bytes& name, TimeRange range,
                     const std::function<void(ByteView record, ByteView leads)>& visit) {
    for (Bytes after;;) {
        SANQUAN_TRY_ASSIGN(const Entries page, read(name, after, kEntriesPerRead));
        for (const auto& [key, leads] : page) {
            const ByteView rest = ByteView(key).substr(name.size());
            const auto [kind, time_ms] = window_in(rest);
            const bool is_since = kind == Window::Kind::kSince;
            if (kind != Window::Kind::kFrom && !is_since && time_ms < range.now_ms) {
                after = place_in(name, {kind, range.now_ms});
            } else if (kind != Window::Kind::kUntil &&
                       time_ms > (is_since ? range.now_ms : range.horizon_ms)) {
                after = name + static_cast<char>(rest.front() + 1);
            } else {
                after = key;
                visit(rest.substr(kWindowBytes), leads);
            }
        }
        if (page.size() < kEntriesPerRead) {
            return {};
        }
    }
}

Result<std::vector<Bytes>> keys_in(const ReadEntries& read, const Bytes& name, const Bytes& after,
                                   std::size_t limit) {
    const Bytes place = place_in(name, {});
    SANQUAN_TRY_ASSIGN(const Entries page, read(place, place + after, limit));
    std::vector<Bytes> found;
    found.reserve(page.size());
    for (const auto& entry : page) {
        found.push_back(entry.first.substr(place.size()));
    }
    return found;
}

}  // namespace sanquan::reports::subjects
