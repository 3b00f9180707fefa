#include "client/inspect/rows/row_source.h"

#include <zip.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <system_error>

#include "client/import/sheets/binary_workbook.h"
#include "client/import/sheets/csv_rows.h"
#include "client/import/sheets/html_table.h"
#include "client/inspect/rows/json_tables.h"
#include "client/inspect/rows/table_layout.h"

namespace sanquan::inspect {
namespace {

// BOUND: what a file may unpack to, beyond a multiple of its size, and archives within archives.
constexpr std::uint64_t kUnpackedBytesFree = 256U << 20U;
constexpr std::uint64_t kUnpackedRatioMax = 200;
constexpr int kArchiveDepthMax = 3;
// BOUND: Excel may save all its columns, although most are empty.
constexpr std::size_t kLineCellsMax = 16'384;

using ZipArchive = std::unique_ptr<zip_t, decltype(&zip_discard)>;

bool is_other_format(std::string_view text) {
    const std::string_view start = text.substr(0, 1'024);
    const auto controls = std::ranges::count_if(
        start, [](unsigned char c) { return c < '\t' || (c > '\r' && c < ' '); });
    const std::string_view line = start.substr(0, start.find('\n'));
    const bool is_markup = line.starts_with('<') && line.find(">,") == std::string_view::npos;
    // JSON below a comment or in a fence is no longer JSON, and it must not pass for CSV.
    const bool is_script =
        (line.starts_with("//") || line.starts_with("/*") || line.starts_with("```")) &&
        start.find_first_of("{[", line.size()) == line.size() + 1;
    return controls > 2 || is_script || is_markup || start.starts_with("%PDF") ||
           start.starts_with("{\\rtf");
}

bool is_archive_litter(std::string_view name) {
    const std::string_view last = name.substr(name.rfind('/') + 1);
    return last.empty() || last == ".DS_Store" || last == "Thumbs.db" ||
           (name.starts_with("__MACOSX/") && last.starts_with("._"));
}

class FileTables {
  public:
    FileTables(RowSink& sink, const Language& language, std::uint64_t file_bytes)
        : sink_(sink),
          language_(language),
          feed_(sink, language),
          unpacked_max_(kUnpackedBytesFree + (kUnpackedRatioMax * file_bytes)) {}

    // With its `path`, a ZIP file need not fit into memory.
    Status read(PieceSource source, const std::string& name, int depth,
                const char* path = nullptr) {
        ByteWindow bytes(std::move(source));
        const std::size_t before = feed_.tables();
        const Status status =
            depth > kArchiveDepthMax ? unpacks_too_far() : read_format(bytes, name, depth, path);
        feed_.end();
        SANQUAN_TRY(bytes.status());
        return status && feed_.tables() == before ? feed_.no_table() : status;
    }

  private:
    Status read_format(ByteWindow& bytes, const std::string& name, int depth, const char* path) {
        const std::string_view start = bytes.peek(kWindowPieceBytes);
        if (start.starts_with("\x1F\x8B")) {
            return read(charged(gunzipped(bytes, feed_.damaged().value())), name, depth + 1);
        }
        if (start.starts_with("PK\x03\x04")) {
            return read_zip(bytes, name, depth, path);
        }
        if (imports::is_binary_workbook(start)) {
            SANQUAN_TRY_ASSIGN(const auto all, whole(bytes));
            return add_sheets(
                imports::read_binary_workbook(all, language_, imports::HiddenSheets::kRead), name);
        }
        ByteWindow text(as_utf8(bytes));
        const Status status = read_text(text, name);
        return text.status() ? status : text.status();
    }

    Status read_text(ByteWindow& text, const std::string& name) {
        while (text.peek(3).starts_with("\uFEFF")) {
            text.drop(3);
        }
        const std::string_view start = text.peek(kWindowPieceBytes);
        if (imports::is_markup_table(start)) {
            SANQUAN_TRY_ASSIGN(const auto page, whole(text));
            SANQUAN_TRY_ASSIGN(const auto sheet, imports::read_html_tables(page, language_));
            return add_sheet(sheet, name);
        }
        const auto from_ink = [](std::string_view part) {
            return part.substr(std::min(part.find_first_not_of(" \t\r\n"), part.size()));
        };
        const std::string_view ink = from_ink(start);
        if (is_other_format(ink)) {
            return feed_.no_table();
        }
        // Some databases write their headings as [name].
        if ((ink.starts_with('{') && from_ink(ink.substr(1)).find_first_of("\"}") == 0) ||
            (ink.starts_with('[') &&
             (from_ink(ink.substr(1)).find_first_of("{[]\"-0123456789") == 0 ||
              from_ink(ink.substr(1)).starts_with("null")))) {
            JsonTokens tokens(text, feed_);
            return read_json_tables(tokens, name, feed_);
        }
        TableLayout layout(feed_, name, /*may_be_prose=*/true);
        Status status = read_lines(text, layout);
        SANQUAN_TRY(layout.finish());
        return status;
    }

    Status read_lines(ByteWindow& window, TableLayout& layout) {
        using imports::CsvStep;
        std::string_view text = window.peek(kWindowPieceBytes);
        imports::CsvRows rows(imports::separator_of(text), kLineCellsMax);
        window.drop(text.starts_with("sep=") && text.size() > 4 ? 5 : 0);
        Status status;
        for (text = window.peek(1); !text.empty(); text = window.peek(1)) {
            const std::size_t before = text.size();
            CsvStep step = rows.take(text, !window.has_more());
            if (step == CsvStep::kNeedsMore && before <= kRowBytesMax) {
                window.peek(std::min(2 * before, kRowBytesMax) + 1);
                continue;
            }
            // One stray quotation mark must not hide the rows after it. In the last line, it shows a cut.
            if (step == CsvStep::kOpenQuote || step == CsvStep::kNeedsMore) {
                status = text.find_first_of("\r\n") == std::string_view::npos ? feed_.damaged()
                                                                              : Status();
                step = rows.take(text, !window.has_more(), /*heeds_quotes=*/false);
            }
            if (step != CsvStep::kDone) {
                return feed_.row_too_large();
            }
            SANQUAN_TRY(layout.add(rows.cells()));
            window.drop(before - text.size());
        }
        return status;
    }

    Status add_sheet(const imports::Sheet& sheet, const std::string& name) {
        TableLayout layout(feed_, inner_name(name, sheet.name), /*may_be_prose=*/false);
        std::vector<std::string_view> line;
        for (const imports::SheetRow& row : sheet.rows) {
            line.clear();
            for (const imports::SheetCell& cell : row.cells) {
                // A buyer gets the value that a format hides or scales.
                const bool is_mark = cell.text.starts_with('#') && cell.text.ends_with('!');
                line.emplace_back(is_mark ? cell.earlier_text() : cell.text);
            }
            SANQUAN_TRY(layout.add(line));
        }
        return layout.finish();
    }

    Status add_sheets(const Result<std::vector<imports::Sheet>>& sheets, const std::string& name) {
        if (!sheets) {
            return fail(sheets.error().code, sheets.error().context);
        }
        for (const imports::Sheet& sheet : *sheets) {
            SANQUAN_TRY(add_sheet(sheet, name));
        }
        return {};
    }

    Status read_zip(ByteWindow& bytes, const std::string& name, int depth, const char* path) {
        ZipArchive archive(path == nullptr ? nullptr : zip_open(path, ZIP_RDONLY, nullptr),
                           zip_discard);
        if (path == nullptr) {
            SANQUAN_TRY_ASSIGN(const auto all, whole(bytes));
            zip_source_t* source = zip_source_buffer_create(all.data(), all.size(), 0, nullptr);
            archive.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
            if (!archive) {
                zip_source_free(source);
            }
        }
        if (!archive) {
            return feed_.damaged();
        }
        const auto has = [&](const char* part) {
            return zip_name_locate(archive.get(), part, ZIP_FL_NOCASE) >= 0;
        };
        const bool is_office = has("[Content_Types].xml") || has("xl/workbook.xml");
        for (zip_uint64_t i = 0; std::cmp_less(i, zip_get_num_entries(archive.get(), 0)); ++i) {
            zip_stat_t entry{};
            if (zip_stat_index(archive.get(), i, ZIP_FL_ENC_RAW, &entry) != 0) {
                return feed_.damaged();
            }
            SANQUAN_TRY(is_office ? charge(entry.size)
                                  : read_entry(archive.get(), entry, name, depth));
        }
        if (!is_office) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const auto all, whole(bytes));
        return add_sheets(imports::read_workbook(all, language_, imports::HiddenSheets::kRead),
                          name);
    }

    Status read_entry(zip_t* archive, const zip_stat_t& entry, const std::string& outer,
                      int depth) {
        if (is_archive_litter(entry.name)) {
            return {};
        }
        if (++files_ > kTablesMax) {
            return feed_.too_many_tables();
        }
        // Windows writes names in its own code page.
        ByteWindow raw_name(pieces_of(entry.name));
        const std::string name =
            inner_name(outer, std::string(ByteWindow(as_utf8(raw_name)).peek(kWindowPieceBytes)));
        const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(
            zip_fopen_index(archive, entry.index, 0), zip_fclose);
        const auto unzipped = [&](std::string& out) -> Result<bool> {
            const std::size_t start = out.size();
            out.resize(start + kWindowPieceBytes);
            const zip_int64_t count =
                file ? zip_fread(file.get(), &out[start], kWindowPieceBytes) : -1;
            out.resize(start + static_cast<std::size_t>(std::max<zip_int64_t>(count, 0)));
            return count < 0 ? feed_.damaged() : Result<bool>(count > 0);
        };
        if (const Status status = read(charged(unzipped), name, depth + 1); !status) {
            sink_.skip_file(name, status.error());
        }
        return charge(0);
    }

    Result<std::string_view> whole(ByteWindow& bytes) const {
        const std::string_view all = bytes.peek(imports::kSheetFileBytesMax + 1);
        if (all.size() > imports::kSheetFileBytesMax) {
            return fail(
                Code::kTooLong,
                language_.say("a workbook, or an archive inside another, is larger than {0} MiB",
                              "工作簿或嵌套的压缩包超过 {0} MiB",
                              imports::kSheetFileBytesMax >> 20U));
        }
        return all;
    }

    [[nodiscard]] Status unpacks_too_far() const {
        return fail(Code::kTooLong,
                    language_.say("the file unpacks to more than {0} times its size, or is packed "
                                  "more than {1} times over",
                                  "文件解压后超过原大小的 {0} 倍，或压缩超过 {1} 层",
                                  kUnpackedRatioMax, kArchiveDepthMax));
    }

    Status charge(std::uint64_t bytes) {
        unpacked_ += std::min(bytes, unpacked_max_ + 1);
        return unpacked_ > unpacked_max_ ? unpacks_too_far() : Status();
    }

    PieceSource charged(PieceSource source) {
        return [this, unpack = std::move(source)](std::string& out) -> Result<bool> {
            const std::size_t before = out.size();
            Result<bool> more = unpack(out);
            SANQUAN_TRY(charge(out.size() - before));
            return more;
        };
    }

    RowSink& sink_;
    Language language_;
    TableFeed feed_;
    std::uint64_t unpacked_max_;
    std::uint64_t unpacked_ = 0;
    std::size_t files_ = 0;
};

}  // namespace

Status load_rows(const std::filesystem::path& file, RowSink& sink, const Language& language) {
    const auto unreadable = [&] {
        const std::string cause = std::generic_category().message(errno);
        return fail(Code::kIo, language.say("cannot read {0}: {1}", "无法读取 {0}：{1}",
                                            file.string(), cause));
    };
    const std::unique_ptr<std::FILE, int (*)(std::FILE*)> stream(std::fopen(file.c_str(), "rbe"),
                                                                 std::fclose);
    if (!stream) {
        return unreadable();
    }
    const auto pieces = [&](std::string& out) -> Result<bool> {
        const std::size_t start = out.size();
        out.resize(start + kWindowPieceBytes);
        out.resize(start + std::fread(&out[start], 1, kWindowPieceBytes, stream.get()));
        return std::ferror(stream.get()) != 0 ? unreadable()
                                              : Result<bool>(std::feof(stream.get()) == 0);
    };
    std::error_code is_pipe;
    const std::uintmax_t bytes = std::filesystem::file_size(file, is_pipe);
    return FileTables(sink, language, is_pipe ? 0 : bytes)
        .read(pieces, "", 0, is_pipe ? nullptr : file.c_str());
}

Status read_rows(std::string_view bytes, RowSink& sink, const Language& language) {
    return FileTables(sink, language, bytes.size()).read(pieces_of(bytes), "", 0);
}

}  // namespace sanquan::inspect
