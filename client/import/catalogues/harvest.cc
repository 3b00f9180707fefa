#include "client/import/catalogues/harvest.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "client/import/catalogues/decode.h"
#include "client/import/catalogues/forms.h"
#include "client/import/catalogues/vocabulary.h"
#include "client/import/sheets/binary_workbook.h"

namespace sanquan::imports {
namespace forms {
namespace {

Status load_file(const Reading& reading, const std::string& name, std::string& bytes) {
    std::ifstream file(name, std::ios::binary);
    std::istream& stream = name == "-" ? std::cin : file;
    std::error_code is_stream;
    std::size_t size = std::filesystem::file_size(name, is_stream);
    size = is_stream ? 0 : size;
    std::array<char, 65'536> piece{};
    while (stream && size <= kFileBytesMax) {
        bytes.reserve(size);
        stream.read(piece.data(), piece.size());
        bytes.append(piece.data(), static_cast<std::size_t>(stream.gcount()));
        size = std::max(size, bytes.size());
    }
    if (size > kFileBytesMax) {
        return reading.refuse(
            0, reading.language.say("larger than 512 MiB; split it, and name all parts together",
                                    "文件超过 512 MiB，请拆分后同时指定各部分"));
    }
    return stream.eof()
               ? Status()
               : fail(Code::kIo, reading.language.say("cannot read {0}", "无法读取 {0}", name));
}

// Without the comment lines or the Markdown fence that pasted JSON may have.
std::string_view unwrapped(std::string_view text) {
    std::string_view inner = text;
    while ((inner.starts_with("//") || inner.starts_with("```") || inner.starts_with('#')) &&
           inner.find('\n') != kNowhere) {
        inner = trim(inner.substr(inner.find('\n')));
    }
    inner.remove_suffix(inner.ends_with("```") ? 3 : 0);
    return inner.starts_with('{') || inner.starts_with('[') ? inner : text;
}

bool is_turtle(std::string_view text) {
    while (text.starts_with('#') && text.find('\n') != kNowhere) {
        text = trim(text.substr(text.find('\n')));
    }
    const std::string word =
        lower_case(text.substr(0, std::min<std::size_t>(8, text.find_first_of(" \t:"))));
    return is_among(word, {"@prefix", "@base", "prefix", "base", "<http", "<https", "<urn", "_"});
}

Status read_decoded(Reading& reading, std::string_view text) {
    const Language& language = reading.language;
    const std::string head = lower_case(text.substr(0, 16'384));
    const std::string& format = reading.options.format;
    if (text.empty()) {
        return reading.refuse_form(language.say("an empty file", "空文件"));
    }
    if (format == "turtle" || is_turtle(text)) {
        return read_rdf(reading, text, false);
    }
    if (text.starts_with('{') || text.starts_with('[')) {
        return read_json(reading, text);
    }
    if (head.starts_with("<!doctype html") || head.starts_with("<html")) {
        return reading.refuse_form(language.say("a web page", "网页"));
    }
    if (text.starts_with('<')) {
        return head.find("22-rdf-syntax-ns") != kNowhere
                   ? read_rdf(reading, text, true)
                   : reading.refuse_form(language.say("XML that is not RDF", "非 RDF 的 XML"));
    }
    return reading.refuse_form(language.say("a binary file", "二进制文件"));
}

bool is_table(const Reading& reading, std::string_view text) {
    const std::string& format = reading.options.format;
    return format == "sheet" || is_markup_table(text) ||
           (format != "turtle" && !text.empty() && !is_among(text.substr(0, 1), {"{", "[", "<"}) &&
            !is_turtle(text) && std::ranges::count(text.substr(0, 256), '\0') < 3);
}

Status read_file(Reading& reading, const std::string& name) {
    const Language& language = reading.language;
    reading.begin_file(name, "");
    std::string bytes;
    SANQUAN_TRY(load_file(reading, name, bytes));
    if (bytes.starts_with("PK\x03\x04") || is_binary_workbook(bytes)) {
        auto sheets = read_sheets(bytes, "", language);
        return sheets ? read_inventory(reading, std::move(*sheets))
                      : reading.refuse_form(language.say("an archive or office file: {0}",
                                                         "压缩包或办公文档：{0}",
                                                         sheets.error().context));
    }
    if (bytes.starts_with("%PDF") || bytes.starts_with("\x1F\x8B")) {
        return reading.refuse_form(
            bytes[0] == '%'
                ? "PDF"
                : language.say("a gzip archive (unpack it first)", "gzip 压缩包（请先解压）"));
    }
    const auto decoded = decode_text(std::move(bytes), reading.options.encoding);
    if (!decoded) {
        return reading.refuse(
            0, language.say("unknown encoding; give --encoding with a name from iconv --list",
                            "未知编码；请用 --encoding 指定 iconv --list 所列的编码"));
    }
    if (!decoded->guessed.empty()) {
        reading.harvest.warnings.push_back(language.say(
            "{0}: read as {1}; give --encoding if the text looks wrong",
            "{0}：已按此编码读取：{1}；如有乱码，请指定 --encoding", name, decoded->guessed));
    }
    if (decoded->mended > 0) {
        reading.harvest.warnings.push_back(
            language.say("{0}: bytes that are not UTF-8 were mended: {1}",
                         "{0}：已修复的非 UTF-8 字节数：{1}", name, decoded->mended));
    }
    reading.begin_file(name, decoded->text);
    if (const std::string_view text = unwrapped(trim(decoded->text)); !is_table(reading, text)) {
        return read_decoded(reading, text);
    }
    auto sheet = read_csv(decoded->text, language);
    if (!sheet) {
        return reading.refuse(0, sheet.error().context);
    }
    std::vector<Sheet> sheets;
    sheets.push_back(std::move(*sheet));
    return read_inventory(reading, std::move(sheets));
}

}  // namespace
}  // namespace forms

Result<Harvest> harvest_catalogue(const HarvestOptions& options, const HarvestSink& sink) {
    forms::Reading reading(options, sink);
    if (!options.access.empty() && forms::usual_access(options.access).empty()) {
        return fail(Code::kBadRequest,
                    reading.language.say("--access takes public, restricted or non-public",
                                         "--access 的取值为 public、restricted 或 non-public"));
    }
    for (const std::string& file : options.files) {
        SANQUAN_TRY(forms::read_file(reading, file));
    }
    return reading.finish();
}

}  // namespace sanquan::imports
