#include "client/inspect/rows/packed_files.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <array>
#include <clocale>
#include <cstddef>
#include <memory>
#include <string>
#include <utility>

namespace sanquan::inspect {
namespace {

// BOUND: 7z cannot be read from front to back, so it must fit into memory.
constexpr std::size_t kSevenZipBytesMax = 64U << 20U;
constexpr std::string_view kSevenZipMark = "7z\xBC\xAF\x27\x1C";
constexpr std::size_t kTarMarkOffset = 257;

int compression_filter(std::string_view start) {
    constexpr std::array<std::pair<std::string_view, int>, 3> kMarks = {
        {{"\3757zXZ", ARCHIVE_FILTER_XZ},
         {"\x28\xB5\x2F\xFD", ARCHIVE_FILTER_ZSTD},
         {"\x04\x22\x4D\x18", ARCHIVE_FILTER_LZ4}}};
    for (const auto& [mark, filter] : kMarks) {
        if (start.starts_with(mark)) {
            return filter;
        }
    }
    return start.starts_with("BZh") && start.find("1AY&SY") == 4 ? ARCHIVE_FILTER_BZIP2
                                                                 : ARCHIVE_FILTER_NONE;
}

la_ssize_t next_packed_piece(archive* /*reader*/, void* window, const void** data) {
    ByteWindow& packed = *static_cast<ByteWindow*>(window);
    const std::string_view piece = packed.peek(1);
    packed.drop(piece.size());
    *data = piece.data();
    return static_cast<la_ssize_t>(piece.size());
}

// SECURITY: only the named parsers are switched on, because buyers and offices open strangers' files.
bool open_packed(archive* reader, ByteWindow& packed) {
    const std::string_view start = packed.peek(kWindowPieceBytes);
    if (start.starts_with(kSevenZipMark)) {
        const std::string_view all = packed.peek(kSevenZipBytesMax + 1);
        archive_read_support_format_7zip(reader);
        return all.size() <= kSevenZipBytesMax &&
               archive_read_open_memory(reader, all.data(), all.size()) == ARCHIVE_OK;
    }
    if (const int filter = compression_filter(start); filter != ARCHIVE_FILTER_NONE) {
        archive_read_support_format_raw(reader);
        if (archive_read_append_filter(reader, filter) != ARCHIVE_OK) {
            return false;
        }
    } else {
        archive_read_support_format_zip_streamable(reader);
        archive_read_support_format_tar(reader);
        archive_read_set_options(reader, "tar:read_concatenated_archives,tar:!mac-ext");
    }
    return archive_read_open(reader, &packed, nullptr, next_packed_piece, nullptr) == ARCHIVE_OK;
}

// libarchive converts names to the thread's locale, and would lose Chinese ones in "C".
int next_packed_file(archive* reader, std::string& name) {
    static auto* const kUtf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
    auto* const earlier = uselocale(kUtf8);
    archive_entry* entry = nullptr;
    const int outcome = archive_read_next_header(reader, &entry);
    if (outcome == ARCHIVE_OK || outcome == ARCHIVE_WARN) {
        const char* path = archive_entry_pathname(entry);
        name = path == nullptr || archive_format(reader) == ARCHIVE_FORMAT_RAW ? "" : path;
    }
    uselocale(earlier);
    return outcome == ARCHIVE_WARN ? ARCHIVE_OK : outcome;
}

}  // namespace

bool is_packed(std::string_view start) {
    // A table may hold "mustard" at that place, but no zero byte.
    const bool is_tar = start.size() > kTarMarkOffset && start[kTarMarkOffset - 1] == '\0' &&
                        start.substr(kTarMarkOffset).starts_with("ustar");
    return is_tar || start.starts_with(kSevenZipMark) ||
           compression_filter(start) != ARCHIVE_FILTER_NONE;
}

Status read_packed_files(ByteWindow& packed, const Error& damage, const PackedFileReader& reader) {
    const std::unique_ptr<archive, decltype(&archive_read_free)> files(archive_read_new(),
                                                                       archive_read_free);
    const auto content = [&](std::string& out) -> Result<bool> {
        const std::size_t start = out.size();
        out.resize(start + kWindowPieceBytes);
        const la_ssize_t count = archive_read_data(files.get(), &out[start], kWindowPieceBytes);
        out.resize(start + static_cast<std::size_t>(std::max<la_ssize_t>(count, 0)));
        return count < 0 ? fail(damage.code, damage.context) : Result<bool>(count > 0);
    };
    std::string name;
    int outcome = files && open_packed(files.get(), packed) ? next_packed_file(files.get(), name)
                                                            : ARCHIVE_FATAL;
    for (; outcome == ARCHIVE_OK; outcome = next_packed_file(files.get(), name)) {
        SANQUAN_TRY(reader(name, content));
    }
    return outcome == ARCHIVE_EOF ? Status() : fail(damage.code, damage.context);
}

}  // namespace sanquan::inspect
