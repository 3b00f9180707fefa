#include "ledger/store/leveldb_losses.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "ledger/store/leveldb_env.h"

namespace sanquan {
namespace {

constexpr std::uint64_t kLossNoteBytesMax = 16U << 20U;

std::string with_extension(const std::string& file, const char* extension) {
    return std::filesystem::path(file).replace_extension(extension);
}

Result<Bytes> parse_noted_key(const std::string& word) {
    return word.starts_with('x') ? from_hex(word.substr(1)) : fail(Code::kCorrupt);
}

}  // namespace

bool LostSpans::touch(ByteView prefix) const {
    return std::ranges::any_of(spans, [&](const KeySpan& span) {
        return ByteView(span.first).substr(0, prefix.size()) <= prefix &&
               (!span.last || prefix <= *span.last);
    });
}

void LostSpans::add_note(const Bytes& note) {
    std::istringstream words(note);
    for (std::string word; words >> word;) {
        const auto first = parse_noted_key(word);
        const auto last = words >> word ? parse_noted_key(word) : fail(Code::kCorrupt);
        spans.push_back(first && (last || word == "-")
                            ? KeySpan{*first, last ? std::optional(*last) : std::nullopt}
                            : KeySpan());
    }
}

std::string loss_note_of(const std::string& table) { return with_extension(table, ".lost"); }

Result<std::map<std::string, Bytes>> load_loss_notes(const std::string& database) {
    std::map<std::string, Bytes> notes;
    SANQUAN_TRY_ASSIGN(const auto names, posix_env().list(database));
    for (const std::string& name : names) {
        if (name.ends_with(".lost")) {
            const auto note = read_whole_file(posix_env(), std::filesystem::path(database) / name,
                                              kLossNoteBytesMax);
            if (!note && !means_lost_bytes(note.error())) {
                return tl::unexpected(note.error());
            }
            notes[with_extension(name, ".ldb")] = note.value_or("x -\n");
        }
    }
    return notes;
}

Status set_table_aside(const std::string& database, const std::string& table, std::uint64_t bytes) {
    const std::string path = database + "/" + table;
    SANQUAN_TRY_ASSIGN(const SalvagedTable salvaged, salvage_table(path, bytes, unpaced));
    SANQUAN_TRY_ASSIGN(auto notes, load_loss_notes(database));
    Bytes& note = notes[table];
    for (const KeySpan& span : salvaged.lost) {
        note.append("x").append(to_hex(span.first)).append(span.last ? " x" : " -");
        note.append(to_hex(span.last.value_or(Bytes()))).append("\n");
    }
    // A sector that the disk cannot read today may be readable tomorrow.
    std::error_code error;
    std::filesystem::create_hard_link(path, with_extension(path, ".damaged"), error);
    if (error && error != std::errc::file_exists && error != std::errc::no_such_file_or_directory) {
        return fail(Code::kIo, path + ": " + error.message());
    }
    // ORDER: the note comes first, because the new table looks sound.
    SANQUAN_TRY(write_file_atomically(posix_env(), database, loss_note_of(table), note));
    return write_file_atomically(posix_env(), database, table, salvaged.file);
}

Status forget_loss(const std::string& database, const std::string& table) {
    const std::string path = database + "/" + table;
    for (const char* extension : {".damaged", ".lost"}) {
        std::error_code error;
        if (!std::filesystem::remove(with_extension(path, extension), error) && error) {
            return fail(Code::kIo, path + ": " + error.message());
        }
    }
    return posix_env().sync_directory(database);
}

}  // namespace sanquan
