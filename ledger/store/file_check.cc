#include "ledger/store/file_check.h"

#include <algorithm>
#include <utility>

#include "ledger/base/checksum.h"
#include "ledger/base/number.h"
#include "ledger/state/record_format.h"
#include "ledger/store/leveldb_losses.h"
#include "ledger/store/state_checkpoint.h"

namespace sanquan {
namespace {

std::uint64_t first_offset_in(const StoredFile& segment) {
    const std::size_t digits = segment.name.find('-') + 1;
    return parse_whole<std::uint64_t>(segment.name.substr(digits, segment.name.find('.') - digits))
        .value_or(0);
}

Result<std::vector<StoredFile>> list_state_files(const std::string& directory) {
    std::vector<StoredFile> files;
    SANQUAN_TRY_ASSIGN(const auto names,
                       posix_env().list(directory + "/" + std::string(kStateFolder)));
    for (const std::string& name : names) {
        StoredFile file{std::string(kStateFolder), name};
        if (!file.is_segment() && !file.is_checkpoint()) {
            continue;
        }
        const auto bytes = posix_env().file_size(directory + "/" + file.path());
        if (!bytes && bytes.error().code == Code::kNotFound) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(file.bytes, bytes);
        file.is_growing = file.is_segment();
        if (file.is_segment() && !files.empty() && files.back().is_segment()) {
            files.back().bytes = first_offset_in(file) - first_offset_in(files.back());
            files.back().is_growing = false;
        }
        files.push_back(std::move(file));
    }
    return files;
}

Result<std::vector<StoredFile>> list_database_files(const std::string& directory,
                                                    const std::string& folder) {
    auto tables = list_tables(directory + "/" + folder);
    std::vector<StoredFile> files;
    if (!tables && tables.error().code == Code::kCorrupt) {
        SANQUAN_TRY_ASSIGN(const std::string manifest, find_manifest(directory + "/" + folder));
        files.push_back({folder, manifest.substr(manifest.rfind('/') + 1)});
        return files;
    }
    SANQUAN_TRY(tables);
    SANQUAN_TRY_ASSIGN(const auto notes, load_loss_notes(directory + "/" + folder));
    for (const auto& [name, note] : notes) {
        tables->try_emplace(name);
    }
    for (const auto& [name, bytes] : *tables) {
        files.push_back({folder, name, bytes, /*is_growing=*/false, notes.contains(name)});
    }
    std::ranges::sort(files, is_earlier_name, &StoredFile::name);
    return files;
}

Status lost_records_of(const std::string& table) {
    return fail(Code::kCorrupt, table + " was damaged, and its lost records are not yet repaired");
}

Status check_file_contents(const std::string& directory, const StoredFile& file,
                           const ReadPace& pace) {
    const std::string path = directory + "/" + file.path();
    if (file.is_set_aside) {
        return lost_records_of(path);
    }
    if (file.is_table()) {
        return check_table(path, file.bytes, pace);
    }
    if (file.is_checkpoint()) {
        SANQUAN_TRY_ASSIGN(const auto opened, open_disk_file(path, pace));
        const Status status = check_checkpoint(*opened, file.bytes);
        return status || status.error().code == Code::kIo || status.error().code == Code::kStopping
                   ? status
                   : fail(Code::kCorrupt, path + " is damaged: " + status.error().context);
    }
    if (file.is_segment()) {
        SANQUAN_TRY_ASSIGN(const auto damage, find_segment_damage(directory, file, pace));
        return damage
                   ? fail(Code::kCorrupt, path + " is damaged at offset " + std::to_string(*damage))
                   : Status();
    }
    return fail(Code::kCorrupt, path + " is damaged");
}

}  // namespace

bool is_earlier_name(std::string_view left, std::string_view right) {
    return std::pair(left.size(), left) < std::pair(right.size(), right);
}

Result<std::vector<StoredFile>> list_stored_files(const std::string& directory,
                                                  std::string_view folder) {
    auto files = folder == kStateFolder ? list_state_files(directory)
                                        : list_database_files(directory, std::string(folder));
    return !files && files.error().code == Code::kNotFound ? std::vector<StoredFile>()
                                                           : std::move(files);
}

Status check_stored_file(const std::string& directory, const StoredFile& file,
                         const ReadPace& pace) {
    Status status = check_file_contents(directory, file, pace);
    // The table may have been set aside since it was listed, and then looks sound.
    if (status && file.is_table() &&
        posix_env().exists(directory + "/" + loss_note_of(file.path()))) {
        status = lost_records_of(directory + "/" + file.path());
    }
    if (status ||
        (status.error().code != Code::kCorrupt && status.error().code != Code::kNotFound)) {
        return status;
    }
    // The store may have dropped the file, and an index that began anew uses the same names again.
    SANQUAN_TRY_ASSIGN(const auto files, list_stored_files(directory, file.folder));
    const auto listed = std::ranges::find(files, file.name, &StoredFile::name);
    if (listed == files.end() ||
        (file.is_table() && !listed->is_set_aside && listed->bytes != file.bytes)) {
        return {};
    }
    return status.error().code == Code::kNotFound
               ? fail(Code::kCorrupt, directory + "/" + file.path() + " is missing")
               : status;
}

Status check_stored_files(const std::string& directory, std::string_view folder) {
    SANQUAN_TRY_ASSIGN(const auto files, list_stored_files(directory, folder));
    for (const StoredFile& file : files) {
        SANQUAN_TRY(check_stored_file(directory, file, unpaced));
    }
    return {};
}

Result<std::optional<std::uint64_t>> find_segment_damage(const std::string& directory,
                                                         const StoredFile& segment,
                                                         const ReadPace& pace) {
    SANQUAN_TRY_ASSIGN(const auto file, open_disk_file(directory + "/" + segment.path(), pace));
    std::optional<RecordHeader> before;
    std::uint64_t at = 0;
    // False at a record that is still being appended.
    const auto check_next = [&]() -> Result<bool> {
        if (segment.is_growing && at + kRecordHeaderBytes > segment.bytes) {
            return false;
        }
        SANQUAN_TRY_ASSIGN(const Bytes front, file->read(at, kRecordHeaderBytes));
        const auto header = parse_record_header(front, before ? before->salt : kNoSalt);
        if (!header || (before && header->sequence != before->sequence + 1)) {
            return fail(Code::kCorrupt);
        }
        const std::uint64_t end = at + kRecordHeaderBytes + header->body_bytes;
        if (segment.is_growing && end > segment.bytes) {
            return false;
        }
        SANQUAN_TRY_ASSIGN(const Bytes body,
                           file->read(at + kRecordHeaderBytes, header->body_bytes));
        if (body.size() != header->body_bytes || crc32c(body) != header->body_checksum) {
            return fail(Code::kCorrupt);
        }
        before = *header;
        at = end;
        return true;
    };
    for (bool goes_on = true; goes_on && at < segment.bytes;) {
        const Result<bool> checked = check_next();
        if (!checked && checked.error().code == Code::kCorrupt) {
            return std::optional(at);
        }
        SANQUAN_TRY_ASSIGN(goes_on, checked);
    }
    return std::optional<std::uint64_t>();
}

Error name_damaged_tables(const std::string& directory, Error error) {
    for (const std::string_view folder : kStoreFolders) {
        if (error.code != Code::kCorrupt ||
            error.context.find("/" + std::string(folder) + ": Corruption") == std::string::npos) {
            continue;
        }
        for (const StoredFile& file :
             list_stored_files(directory, folder).value_or(std::vector<StoredFile>())) {
            if (const Status status = check_stored_file(directory, file, unpaced); !status) {
                error.context += "; " + status.error().context;
            }
        }
    }
    return error;
}

}  // namespace sanquan
