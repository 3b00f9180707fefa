#include "client/import/catalogues/row_files.h"

#include <algorithm>
#include <set>
#include <vector>

#include "client/import/catalogues/vocabulary.h"
#include "client/import/sheets/heading_parts.h"

namespace sanquan::imports::forms {
namespace {

constexpr std::size_t kListedFormatsMax = 128;

// Also for 电子表格-xlsx and "Excel file (.xlsx)". Any other English word may make it another format, as in "zipped CSV".
std::string described_media_type(const std::string& format) {
    if (std::string type = usual_media_type(format); !type.empty()) {
        return type;
    }
    std::string text = simplified_cell(format);
    std::ranges::replace_if(
        text, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); }, ' ');
    auto words = split(text, {" "});
    std::erase_if(words, [](const std::string& word) {
        return is_among(word, {"and", "or", "file", "files", "format", "data", "document",
                               "spreadsheet", "ms", "microsoft", "esri"});
    });
    if (words.size() > 1) {
        std::erase_if(words, [](const std::string& word) {
            return is_among(word, {"excel", "word", "text"});
        });
    }
    return words.size() == 1 ? usual_media_type(words.front()) : "";
}

json::object listed_file(const std::string& format, const std::string& address) {
    return {
        {"downloadURL", address}, {"format", format}, {"mediaType", described_media_type(format)}};
}

// An address may itself hold a comma or semicolon, so a list is cut only before the next address.
std::vector<std::string> listed_addresses(const std::string& text) {
    std::vector<std::string> addresses;
    std::size_t start = 0;
    for (auto at = text.find("http", 1); at != kNowhere; at = text.find("http", at + 1)) {
        const std::string_view before = std::string_view(text).substr(start, at - start);
        if (const std::size_t end = before.find_last_not_of(",; \r\n") + 1; end < before.size()) {
            addresses.emplace_back(before.substr(0, end));
            start = at;
        }
    }
    if (start < text.size()) {
        addresses.push_back(text.substr(start));
    }
    return addresses;
}

// Slashes, blanks and "and" are also parts of names, so they separate only known formats.
std::vector<std::string> listed_formats(const std::string& text) {
    if (text.find('=') != kNowhere) {
        return {};  // a media type with its parameters
    }
    const auto formats = split(text, {",", ";", "|", "\n", "，", "；", "、", "[", "]", "\"", "'"});
    std::vector<std::string> all;
    for (const std::string& format : formats) {
        const auto parts = split(" " + format, {" and ", " or ", "&", "和", "或", "及", "/", " "});
        const auto is_unknown = [](const auto& one) { return described_media_type(one).empty(); };
        const bool is_one =
            parts.size() > 1 && !described_media_type(format).empty() &&
            (formats.size() > 1 || format.find('(') != kNowhere || format.starts_with("text/"));
        if (is_one || std::ranges::any_of(parts, is_unknown)) {
            all.push_back(format);
        } else {
            all.insert(all.end(), parts.begin(), parts.end());
        }
    }
    return all.size() > 1 ? all : std::vector<std::string>();
}

}  // namespace

// Lists of one length belong together in their order. Otherwise an address has the format that it ends in.
json::value listed_distributions(const std::string& format, const std::string& download) {
    if (format.empty() && download.empty()) {
        return nullptr;
    }
    auto formats = listed_formats(format);
    const auto addresses = listed_addresses(download);
    if ((formats.size() < 2 && addresses.size() < 2) || formats.size() > kListedFormatsMax) {
        return json::array(1, listed_file(format, download));
    }
    if (formats.empty()) {
        formats.assign(addresses.size(), format);
    }
    json::array distributions;
    std::set<std::string> placed;
    for (std::size_t i = 0; i < addresses.size(); ++i) {
        const auto is_its_ending = [&](const std::string& one) {
            return lower_case(addresses[i]).ends_with("." + lower_case(one));
        };
        const auto own = formats.size() == addresses.size()
                             ? formats.begin() + static_cast<std::ptrdiff_t>(i)
                             : std::ranges::find_if(formats, is_its_ending);
        const std::string& name = *placed.insert(own == formats.end() ? "" : *own).first;
        distributions.push_back(listed_file(name, addresses[i]));
    }
    for (const std::string& one : formats) {
        if (placed.insert(one).second) {
            distributions.push_back(listed_file(one, ""));
        }
    }
    return distributions;
}

}  // namespace sanquan::imports::forms
