// Implements rows/row_source.h. It stands here because it hands all that is no table to the search.
#include "client/inspect/rows/row_source.h"

#include <zip.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <system_error>
#include <tuple>

#include "client/import/sheets/binary_workbook.h"
#include "client/import/sheets/csv_rows.h"
#include "client/import/sheets/html_table.h"
#include "client/import/sheets/workbook_rest.h"
#include "client/inspect/rows/formats.h"
#include "client/inspect/rows/json_tables.h"
#include "client/inspect/rows/packed_files.h"
#include "client/inspect/rows/table_layout.h"
#include "client/inspect/scan/loose_text.h"
#include "client/inspect/scan/rest_search.h"

namespace sanquan::inspect {
namespace {

// BOUND: what a file may unpack to, beyond a multiple of its size, and archives within archives.
constexpr std::uint64_t kUnpackedBytesFree = 256U << 20U;
constexpr std::uint64_t kUnpackedRatioMax = 200;
constexpr int kArchiveDepthMax = 3;
// BOUND: the packed files that are searched.
constexpr std::size_t kSearchedFilesMax = 100'000;
// BOUND: Excel may save all its columns, although most are empty.
constexpr std::size_t kLineCellsMax = 16'384;

using ZipArchive = std::unique_ptr<zip_t, decltype(&zip_discard)>;

// What all layers of one file have used.
struct Unpacking {
    std::uint64_t file_bytes = 0;
    std::uint64_t bytes = 0;
    std::size_t searched_files = 0;
};

// Windows writes names in its own code page.
std::string packed_name(const std::string& outer, std::string_view stored) {
    ByteWindow raw(pieces_of(stored));
    return inner_name(outer, std::string(ByteWindow(as_utf8(raw)).peek(kWindowPieceBytes)));
}

class FileTables {
  public:
    FileTables(RowSink& sink, const Language& language, Unpacking& unpacking)
        : sink_(sink),
          rest_(sink.rest_search()),
          language_(language),
          feed_(sink, language),
          unpacking_(unpacking) {}

    // With its `path`, a ZIP file need not fit into memory.
    Status read(PieceSource source, const std::string& name, int depth,
                const char* path = nullptr) {
        const std::size_t before = feed_.tables();
        const Status status = read_layer(std::move(source), name, depth, path);
        const bool has_table = feed_.tables() > before;
        if (rest_ != nullptr && !has_table) {
            rest_->add_name(name);
        }
        if (rest_ != nullptr && !status) {
            rest_->note_unread(name);
        }
        return status && !has_table ? feed_.no_table() : status;
    }

  private:
    // From here on, success means that the bytes were read or searched, with or without a table.
    Status read_layer(PieceSource source, const std::string& name, int depth, const char* path) {
        ByteWindow bytes(std::move(source));
        const Status status =
            depth > kArchiveDepthMax ? unpacks_too_far() : read_format(bytes, name, depth, path);
        feed_.end();
        return bytes.status() ? status : bytes.status();
    }

    Status read_format(ByteWindow& bytes, const std::string& name, int depth, const char* path) {
        const std::string_view start = bytes.peek(kWindowPieceBytes);
        if (start.starts_with("\x1F\x8B")) {
            return read_layer(charged(gunzipped(bytes, feed_.damaged().value())), name, depth + 1,
                              nullptr);
        }
        if (start.starts_with("PK\x03\x04")) {
            return read_zip(bytes, name, depth, path);
        }
        if (is_packed(start)) {
            return search_packed(bytes, name, depth);
        }
        const bool is_xls = imports::is_binary_workbook(start);
        if (!is_xls && !is_binary_format(start)) {
            return read_or_search_text(bytes, name);
        }
        Status status = is_xls ? read_xls(bytes, name) : feed_.no_table();
        if (rest_ != nullptr && !status) {
            rest_->add_binary(bytes);
        }
        return status;
    }

    Status read_xls(ByteWindow& bytes, const std::string& name) {
        SANQUAN_TRY_ASSIGN(const auto all, whole(bytes));
        const auto sheets =
            imports::read_binary_workbook(all, language_, imports::HiddenSheets::kRead);
        SANQUAN_TRY(add_sheets(sheets, name));
        if (rest_ != nullptr && has_xls_extras(all)) {
            RestSearch in_cells;
            SANQUAN_TRY(FileTables(in_cells, language_, unpacking_).add_sheets(sheets, ""));
            in_cells.end_table();
            RestSearch in_bytes;
            in_bytes.add_binary(bytes);
            rest_->add_excess(in_bytes, in_cells);
            rest_->note_unread(inner_name(name, "#comments-and-objects"));
        }
        return {};
    }

    Status read_or_search_text(ByteWindow& bytes, const std::string& name) {
        const std::size_t before = feed_.tables();
        ByteWindow text(as_utf8(bytes));
        // A reader may take many lines before it finds that they are no table.
        text.keep_while([&] { return rest_ != nullptr && feed_.tables() == before; });
        Status status = read_text(text, name);
        if (rest_ != nullptr && (!status || feed_.tables() == before)) {
            // Prose and markup are then searched in full, but a damaged file stays unread.
            if (text.rewind() && !status && status.error().code == Code::kBadEncoding &&
                status.error().context != feed_.damaged().value().context) {
                status = {};
            }
            rest_->add_text(rest_of(text));
        }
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
            if (rest_ != nullptr) {
                rest_->add_text(pieces_of(outside_html_cells(page)));
            }
            return add_sheet(sheet, name);
        }
        const auto from_ink = [](std::string_view part) {
            return part.substr(std::min(part.find_first_not_of(" \t\r\n"), part.size()));
        };
        const std::string_view ink = from_ink(start);
        if (is_other_format(ink)) {
            return feed_.no_table();
        }
        if (is_sql_dump(ink)) {
            sink_.note_new_reading();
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
        const Dialect stated = sink_.stated_dialect();
        const char likeliest = imports::separator_of(text);
        const char delimiter = stated.delimiter.value_or(guess_delimiter(text, likeliest));
        const bool has_quoting = stated.has_quoting.value_or(guess_quoting(text, delimiter));
        sink_.note_dialect({.delimiter = delimiter, .has_quoting = has_quoting});
        if (delimiter != likeliest || !has_quoting) {
            sink_.note_new_reading();
        }
        imports::CsvRows rows(delimiter, kLineCellsMax);
        window.drop(text.starts_with("sep=") && text.size() > 4 ? 5 : 0);
        Status status;
        for (text = window.peek(1); !text.empty(); text = window.peek(1)) {
            const std::size_t before = text.size();
            CsvStep step = rows.take(text, !window.has_more(), has_quoting);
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

    Result<ZipArchive> open_zip(ByteWindow& bytes, const char* path) const {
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
        return archive ? Result<ZipArchive>(std::move(archive)) : feed_.damaged();
    }

    Status read_zip(ByteWindow& bytes, const std::string& name, int depth, const char* path) {
        const auto opened = open_zip(bytes, path);
        if (!opened) {
            SANQUAN_TRY(search_packed(bytes, name, depth));
            return tl::unexpected(opened.error());
        }
        zip_t* archive = opened->get();
        const auto has = [&](const char* part) {
            return zip_name_locate(archive, part, ZIP_FL_NOCASE) >= 0;
        };
        const bool is_office = has("[Content_Types].xml") || has("xl/workbook.xml");
        imports::WorkbookRest workbook;
        Status status = is_office ? read_xlsx(bytes, name, workbook) : Status();
        for (zip_uint64_t i = 0; std::cmp_less(i, zip_get_num_entries(archive, 0)); ++i) {
            zip_stat_t entry{};
            if (zip_stat_index(archive, i, ZIP_FL_ENC_RAW, &entry) != 0) {
                return feed_.damaged();
            }
            if (is_office && (rest_ == nullptr || (status && workbook.read_parts.contains(i)))) {
                SANQUAN_TRY(charge(entry.size));
            } else if (!is_archive_litter(entry.name)) {
                status = !is_office && ++files_ > kTablesMax ? feed_.too_many_tables() : status;
                SANQUAN_TRY(read_entry(unzipped(archive, i), packed_name(name, entry.name), depth,
                                       /*is_counted=*/status && !is_office));
            }
        }
        return status;
    }

    Status read_xlsx(ByteWindow& bytes, const std::string& name, imports::WorkbookRest& workbook) {
        SANQUAN_TRY_ASSIGN(const auto all, whole(bytes));
        SANQUAN_TRY(add_sheets(imports::read_whole_workbook(all, language_, workbook), name));
        feed_.end();
        if (rest_ != nullptr) {
            rest_->add_text(pieces_of(workbook.text));
        }
        return {};
    }

    PieceSource unzipped(zip_t* archive, zip_uint64_t index) const {
        const std::shared_ptr<zip_file_t> file = std::unique_ptr<zip_file_t, decltype(&zip_fclose)>(
            zip_fopen_index(archive, index, 0), zip_fclose);
        return [this, file](std::string& out) -> Result<bool> {
            const std::size_t start = out.size();
            out.resize(start + kWindowPieceBytes);
            const zip_int64_t count =
                file ? zip_fread(file.get(), &out[start], kWindowPieceBytes) : -1;
            out.resize(start + static_cast<std::size_t>(std::max<zip_int64_t>(count, 0)));
            return count < 0 ? feed_.damaged() : Result<bool>(count > 0);
        };
    }

    // Their tables are not counted, because a buyer's browser could not count them again.
    Status search_packed(ByteWindow& bytes, const std::string& outer, int depth) {
        const auto search = [&](std::string_view name, const PieceSource& content) -> Status {
            SANQUAN_TRY(read_entry(content, packed_name(outer, name), depth, /*is_counted=*/false));
            // libarchive would unpack what is left in order to skip it, and nothing would bound that.
            for (ByteWindow left(charged(content)); !left.peek(1).empty();) {
                left.drop(left.peek(1).size());
            }
            return charge(0);
        };
        return rest_ == nullptr ? Status()
                                : read_packed_files(bytes, feed_.damaged().value(), search);
    }

    Status read_entry(const PieceSource& content, const std::string& name, int depth,
                      bool is_counted) {
        if (is_counted) {
            if (const Status status = read(charged(content), name, depth + 1); !status) {
                sink_.skip_file(name, status.error());
            }
        } else if (rest_ == nullptr || ++unpacking_.searched_files > kSearchedFilesMax) {
            return feed_.too_many_tables();
        } else {
            // A failure is noted as an unread part.
            std::ignore =
                FileTables(*rest_, language_, unpacking_).read(charged(content), name, depth + 1);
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
        const std::uint64_t most = kUnpackedBytesFree + (kUnpackedRatioMax * unpacking_.file_bytes);
        unpacking_.bytes += std::min(bytes, most + 1);
        return unpacking_.bytes > most ? unpacks_too_far() : Status();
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
    RestSearch* rest_;
    Language language_;
    TableFeed feed_;
    Unpacking& unpacking_;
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
    Unpacking unpacking{.file_bytes = is_pipe ? 0 : bytes};
    return FileTables(sink, language, unpacking)
        .read(pieces, "", 0, is_pipe ? nullptr : file.c_str());
}

Status read_rows(std::string_view bytes, RowSink& sink, const Language& language) {
    Unpacking unpacking{.file_bytes = bytes.size()};
    return FileTables(sink, language, unpacking).read(pieces_of(bytes), "", 0);
}

}  // namespace sanquan::inspect
