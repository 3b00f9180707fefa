#include "client/trade/buy/edition_folder.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <cstddef>
#include <optional>
#include <string_view>
#include <system_error>

#include "client/api/buyer_files.h"
#include "client/lib/download_request.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::trade {
namespace {

constexpr const char* kFolderStateName = ".sanquan-editions.json";
constexpr const char* kFolderLockName = ".sanquan-editions.lock";
constexpr const char* kReplacedSubfolder = "replaced";
constexpr const char* kStoppedSubfolder = "stopped";
constexpr std::size_t kFolderStateBytesMax = 16U << 20U;
constexpr std::size_t kNameCharactersMax = 60;

std::vector<std::string_view> split_characters(std::string_view text) {
    std::vector<std::string_view> characters;
    while (!text.empty()) {
        std::size_t length = 1;
        while (length < text.size() &&
               (static_cast<unsigned char>(text[length]) & 0xc0U) == 0x80U) {
            ++length;
        }
        characters.push_back(text.substr(0, length));
        text.remove_prefix(length);
    }
    return characters;
}

// UTF-8 sorts as its code points do.
bool is_safe_in_name(std::string_view character) {
    constexpr std::string_view kAscii =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-";
    return character.size() == 1 ? kAscii.find(character) != std::string_view::npos
                                 : character >= "\u4e00" && character <= "\u9fff";
}

boost::json::array ranges_json(const NumberSet& numbers) {
    boost::json::array ranges;
    for (const auto& [first, last] : numbers.ranges) {
        ranges.emplace_back(boost::json::array{first, last});
    }
    return ranges;
}

std::optional<std::uint32_t> as_edition_number(const boost::json::value& value) {
    const std::int64_t* number = value.if_int64();
    return number == nullptr || *number < 0 || *number >= std::int64_t{UINT32_MAX}
               ? std::nullopt
               : std::optional(static_cast<std::uint32_t>(*number));
}

bool read_ranges(const boost::json::array& ranges, NumberSet& numbers) {
    for (const auto& range : ranges) {
        const boost::json::array* ends = range.if_array();
        if (ends == nullptr || ends->size() != 2) {
            return false;
        }
        const auto first = as_edition_number(ends->front());
        const auto last = as_edition_number(ends->back());
        if (!first || !last || *first == 0 || *first > *last ||
            (!numbers.ranges.empty() && *first <= numbers.ranges.back().second)) {
            return false;
        }
        numbers.ranges.emplace_back(*first, *last);
    }
    return true;
}

bool is_on_disk(const std::filesystem::path& path) {
    std::error_code ignored;
    return std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
}

Status make_plain_folder(const std::filesystem::path& folder) {
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    return error ? fail(Code::kIo, "cannot create " + folder.string() + ": " + error.message())
                 : Status();
}

}  // namespace

bool names_folder(const std::filesystem::path& path) {
    std::error_code ignored;
    return !path.empty() && (!path.has_filename() || std::filesystem::is_directory(path, ignored));
}

std::string edition_file_name(const wire::EditionRecord& edition) {
    const std::string& given = edition.name().empty() ? edition.date() : edition.name();
    std::string name = fmt::format("{0:06}", edition.original());
    name += edition.original() == edition.number() ? "-" : fmt::format(".{0}-", edition.number());
    return name + safe_file_name(given.empty() ? "edition" : std::string_view(given));
}

std::string safe_file_name(std::string_view given) {
    const auto characters = split_characters(given);
    std::string name;
    for (std::size_t at = characters.size() - std::min(characters.size(), kNameCharactersMax);
         at < characters.size(); ++at) {
        name += is_safe_in_name(characters[at]) ? characters[at] : "_";
    }
    if (name.ends_with('.')) {
        name.back() = '_';
    }
    return name;
}

bool NumberSet::contains(std::uint32_t number) const {
    return std::ranges::any_of(
        ranges, [&](const auto& range) { return range.first <= number && number <= range.second; });
}

void NumberSet::add(std::uint32_t number) {
    auto pieces = std::exchange(ranges, {});
    pieces.emplace_back(number, number);
    std::ranges::sort(pieces);
    for (const auto& [first, last] : pieces) {
        if (!ranges.empty() && first <= std::uint64_t{ranges.back().second} + 1) {
            ranges.back().second = std::max(ranges.back().second, last);
        } else {
            ranges.emplace_back(first, last);
        }
    }
}

void NumberSet::remove(std::uint32_t number) {
    for (const auto& [first, last] : std::exchange(ranges, {})) {
        if (first < number) {
            ranges.emplace_back(first, std::min(last, number - 1));
        }
        if (last > number) {
            ranges.emplace_back(std::max(first, number + 1), last);
        }
    }
}

EditionFolder::EditionFolder(std::filesystem::path path, std::string asset, OpenFile lock)
    : path_(std::move(path)), asset_(std::move(asset)), lock_(std::move(lock)) {}

Result<std::unique_ptr<EditionFolder>> EditionFolder::open(const Buyer& buyer,
                                                           const std::filesystem::path& path,
                                                           const std::string& asset) {
    SANQUAN_TRY(make_plain_folder(path));
    SANQUAN_TRY_ASSIGN(OpenFile lock, lock_file(path / kFolderLockName, /*wait=*/true));
    auto folder = std::make_unique<EditionFolder>(path, asset, std::move(lock));
    SANQUAN_TRY(folder->load(buyer));
    return folder;
}

Status EditionFolder::load(const Buyer& buyer) {
    const std::filesystem::path file = path_ / kFolderStateName;
    if (!is_on_disk(file)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kFolderStateBytesMax));
    const auto parsed = parse_strict_json(text, kFolderStateBytesMax);
    const auto saved = api::SavedFolder::read(
        parsed && parsed->is_object() ? parsed->get_object() : boost::json::object());
    if (!saved || saved->format() != 1 ||
        std::max(saved->after(), saved->revisions()) >= UINT32_MAX ||
        !read_ranges(saved->have().json(), state_.have) ||
        !read_ranges(saved->retry().json(), state_.retry)) {
        return buyer.stop(Code::kBadRequest, BuyObstacle::kFolderDamaged, {file.string()});
    }
    if (saved->asset() != asset_) {
        return buyer.stop(Code::kOutputExists, BuyObstacle::kFolderTaken, {path_.string()});
    }
    state_.after = static_cast<std::uint32_t>(saved->after());
    state_.revisions = static_cast<std::uint32_t>(saved->revisions());
    state_.grants = saved->grants();
    state_.withdrawn_ms = saved->withdrawn_ms();
    saved_ = state_text();
    return {};
}

std::string EditionFolder::state_text() const {
    boost::json::object object;
    object["format"] = 1;
    object["asset"] = asset_;
    object["after"] = state_.after;
    object["revisions"] = state_.revisions;
    object["grants"] = boost::json::array(state_.grants.begin(), state_.grants.end());
    object["have"] = ranges_json(state_.have);
    object["retry"] = ranges_json(state_.retry);
    object["withdrawn_ms"] = std::to_string(state_.withdrawn_ms);
    return boost::json::serialize(object) + '\n';
}

Status EditionFolder::save() {
    std::string text = state_text();
    SANQUAN_TRY(text == saved_ ? Status() : replace_file(path_ / kFolderStateName, text));
    saved_ = std::move(text);
    return {};
}

std::filesystem::path EditionFolder::file_of(const Edition& edition) const {
    const std::string name = edition_file_name(edition.record);
    for (const auto& place :
         {path_ / name, path_ / kReplacedSubfolder / name, path_ / kStoppedSubfolder / name}) {
        if (is_on_disk(place)) {
            return place;
        }
    }
    return path_ / name;
}

bool EditionFolder::keeps_as_stopped(const Edition& edition) const {
    return state_.have.contains(edition.number()) &&
           file_of(edition).parent_path() == path_ / kStoppedSubfolder;
}

Result<std::filesystem::path> EditionFolder::voucher_file(const std::string& order) const {
    SANQUAN_TRY(make_plain_folder(path_ / "vouchers"));
    return path_ / "vouchers" / (client::encode_segment(order) + ".voucher");
}

Result<std::vector<Edition>> EditionFolder::arrange(const std::vector<Edition>& line) {
    std::uint32_t current = 0;
    for (const Edition& edition : line) {
        if (state_.have.contains(edition.number()) && !edition.is_stopped()) {
            current = std::max(current, edition.number());
        }
    }
    std::vector<Edition> moved;
    for (const Edition& edition : line) {
        const char* unused = edition.is_stopped() ? kStoppedSubfolder : kReplacedSubfolder;
        SANQUAN_TRY_ASSIGN(const bool has_moved,
                           state_.have.contains(edition.number())
                               ? move_to(edition, edition.number() == current ? "" : unused)
                               : Result<bool>(false));
        if (has_moved) {
            moved.push_back(edition);
        }
    }
    return moved;
}

Result<bool> EditionFolder::move_to(const Edition& edition, const char* subfolder) {
    const std::string from = file_of(edition).string();
    const std::string wanted = (path_ / subfolder / edition_file_name(edition.record)).string();
    if (from == wanted || !is_on_disk(from)) {
        return false;
    }
    std::string to = wanted;
    for (std::size_t copy = 1; is_on_disk(to); ++copy) {
        to = fmt::format("{0}.{1}", wanted, copy);
    }
    SANQUAN_TRY(make_plain_folder(path_ / subfolder));
    std::error_code error;
    if (is_on_disk(from + ".salt")) {
        std::filesystem::rename(from + ".salt", to + ".salt", error);
    }
    if (!error) {
        std::filesystem::rename(from, to, error);
    }
    return error ? fail(Code::kIo, "cannot move " + from + ": " + error.message())
                 : Result<bool>(true);
}

}  // namespace sanquan::trade
