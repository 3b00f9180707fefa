#include "client/import/sheets/workbook_package.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <filesystem>
#include <utility>

#include "client/import/sheets/cell_values.h"

namespace sanquan::imports {
namespace {

// BOUND: the tags and attributes of one part, each of which costs memory, and a path, which each of its links repeats.
constexpr std::size_t kMarkupMax = 16'000'000;
constexpr std::size_t kPartPathBytesMax = 256;

// Names of parts ignore case and %20 escapes, and some programs write them with backslashes.
std::string part_key(std::string_view path) {
    std::string key;
    for (std::size_t at = 0; at < path.size(); ++at) {
        const std::string_view digits = path.substr(at + 1, 2);
        std::uint8_t byte = 0;
        if (path[at] == '%' && digits.size() == 2 &&
            std::from_chars(digits.begin(), digits.end(), byte, 16).ptr == digits.end()) {
            key += static_cast<char>(byte);
            at += 2;
        } else {
            key += path[at] == '\\' ? '/' : path[at];
        }
    }
    return upper_cell((std::filesystem::path("/") / key).lexically_normal().string());
}

}  // namespace

Status WorkbookBudget::spend(std::size_t& left, std::size_t cost) const {
    if (cost > left) {
        return fail(Code::kTooLong,
                    language_.say("the workbook is too large; split it", "工作簿过大，请拆分"));
    }
    left -= cost;
    return {};
}

WorkbookPackage::WorkbookPackage(std::string_view bytes, const Language& language)
    : language_(language) {
    zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
    archive_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
    if (!archive_) {
        zip_source_free(source);
        return;
    }
    for (zip_uint64_t i = 0; std::cmp_less(i, zip_get_num_entries(archive_.get(), 0)); ++i) {
        if (const char* name = zip_get_name(archive_.get(), i, 0)) {
            entries_.emplace(part_key(name), i);
        }
    }
}

tl::unexpected<Error> WorkbookPackage::damaged(const std::string& place) const {
    return fail(
        Code::kBadEncoding,
        language_.say(
            "{0}: the workbook is damaged or is not an .xlsx file; save it again as .xlsx or CSV",
            "{0}：工作簿已损坏或不是 .xlsx 格式；请重新另存为 .xlsx 或 CSV", place));
}

bool WorkbookPackage::has(const std::string& path) const {
    return entries_.contains(part_key(path));
}

zip_uint64_t WorkbookPackage::index_of(const std::string& path) const {
    return entries_.at(part_key(path));
}

Result<pugi::xml_document> WorkbookPackage::load(const std::string& path,
                                                 WorkbookBudget& budget) const {
    const auto found =
        path.size() > kPartPathBytesMax ? entries_.end() : entries_.find(part_key(path));
    zip_stat_t entry{};
    if (found == entries_.end() || zip_stat_index(archive_.get(), found->second, 0, &entry) != 0) {
        return damaged(path.substr(0, kPartPathBytesMax));
    }
    SANQUAN_TRY(budget.spend_unpacked(entry.size));
    const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(
        zip_fopen_index(archive_.get(), entry.index, 0), zip_fclose);
    std::string xml(entry.size, '\0');
    char beyond = 0;  // libzip compares the checksum only when a read meets the end
    if (!file || std::cmp_not_equal(zip_fread(file.get(), xml.data(), xml.size()), xml.size()) ||
        zip_fread(file.get(), &beyond, 1) != 0) {
        return damaged(path);
    }
    std::size_t markup_left = kMarkupMax;
    SANQUAN_TRY(budget.spend(markup_left, static_cast<std::size_t>(std::ranges::count_if(
                                              xml, [](char c) { return c == '<' || c == '='; }))));
    pugi::xml_document document;
    if (!document.load_buffer(
            xml.data(), xml.size(),
            pugi::parse_default | pugi::parse_ws_pcdata_single | pugi::parse_embed_pcdata)) {
        return damaged(path);
    }
    return document;
}

Result<std::vector<PartLink>> WorkbookPackage::load_links(const std::string& path,
                                                          WorkbookBudget& budget) const {
    const std::string folder = path.substr(0, path.find_last_of("/\\") + 1);
    SANQUAN_TRY_ASSIGN(const auto part,
                       load(folder + "_rels/" + path.substr(folder.size()) + ".rels", budget));
    std::vector<PartLink> links;
    for (const pugi::xml_node link : part.document_element()) {
        const std::string target = link.attribute("Target").value();
        SANQUAN_TRY(budget.spend_text(sizeof(PartLink) + folder.size()));
        links.push_back({link.attribute("Id").value(), link.attribute("Type").value(),
                         target.starts_with('/') ? target : folder + target});
    }
    return links;
}

}  // namespace sanquan::imports
