// A group mark names bytes of the state log that are being written with one sync, although they hold several records.
//
// A power cut may keep a later record of a group and lose an earlier one. Without the mark, that would look like damage.
// It is an empty file, group-BEGIN-END, so one sync of the directory makes it durable. StateLog writes and reads it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/base/number.h"

namespace sanquan {

struct GroupMark {
    static constexpr std::string_view kPrefix = "group-";

    std::uint64_t begin = 0;
    std::uint64_t end = 0;

    // The mark that has this file name, if it is one.
    static std::optional<GroupMark> parse(std::string_view name) {
        const std::size_t dash = name.find('-', kPrefix.size());
        if (!name.starts_with(kPrefix) || dash == std::string_view::npos) {
            return std::nullopt;
        }
        const auto number = [](std::string_view text) {
            return parse_whole<std::uint64_t>(text).value_or(0);
        };
        const GroupMark mark{number(name.substr(kPrefix.size(), dash - kPrefix.size())),
                             number(name.substr(dash + 1))};
        return mark.file_name() == name ? std::optional(mark) : std::nullopt;
    }

    [[nodiscard]] std::string file_name() const {
        return std::string(kPrefix) + std::to_string(begin) + "-" + std::to_string(end);
    }

    // Whether the record at `offset` may never have been confirmed. A log grows past a group only after the group's sync.
    [[nodiscard]] bool excuses(std::uint64_t offset, std::uint64_t log_end) const {
        return begin <= offset && log_end <= end;
    }
};

}  // namespace sanquan
