#include "client/seller/host/hosted_files.h"

#include <fmt/core.h>

#include <array>
#include <system_error>
#include <utility>

#include "client/lib/take_text.h"
#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/s3_writing.h"
#include "client/seller/storage/samples.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/base/number.h"

namespace sanquan::seller {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kHostedFolder = "hosted";
constexpr std::string_view kObjectsFolder = "objects";
constexpr const char* kSaltObjectEnding = ".salt";
constexpr std::size_t kObjectNoteBytesMax = 1'024;
constexpr std::array<std::pair<std::string_view, HostedFile::Kind>, 3> kHostedKinds{
    {{kEditionsFolder, HostedFile::Kind::kCopy},
     {kObjectsFolder, HostedFile::Kind::kObject},
     {kSamplesFolder, HostedFile::Kind::kSample}}};

struct ObjectNote {
    std::uint64_t size = 0;
    Bytes salt;
    std::string store;
};

ObjectNote load_object_note(const fs::path& file) {
    const Bytes note = read_whole_file(file, kObjectNoteBytesMax).value_or(Bytes());
    std::string_view rest = note;
    const auto size = parse_whole<std::uint64_t>(client::take_until(rest, "\n"));
    const auto salt = from_hex(client::take_until(rest, "\n"));
    return {size.value_or(0), salt.value_or(Bytes()), std::string(rest)};
}

std::uint64_t size_on_disk(const fs::path& file) {
    std::error_code error;
    const std::uint64_t size = fs::file_size(file, error);
    return error ? 0 : size;
}

HostedFile load_unfinished(const fs::path& place, std::string_view name) {
    HostedFile file{HostedFile::Kind::kUnfinished, {}, {}, place / name};
    file.asset = client::take_until(name, ".");
    file.content = client::take_until(name, ".");
    file.size = parse_whole<std::uint64_t>(name).value_or(0);
    file.received = size_on_disk(file.path);
    return file;
}

// Null if there is none. A store that may not list its bucket answers 403 for that.
Result<std::unique_ptr<Source>> open_if_stored(const ObjectStore& store,
                                               const std::string& object) {
    auto source = open_s3_source(store, object);
    if (!source && (source.error().code == Code::kFileNotServed ||
                    source.error().context.ends_with("(HTTP 403 AccessDenied)"))) {
        return std::unique_ptr<Source>();
    }
    return source;
}

Result<Bytes> load_stored_salt(const ObjectStore& store, const std::string& object) {
    SANQUAN_TRY_ASSIGN(const auto source, open_if_stored(store, object + kSaltObjectEnding));
    if (!source || source->facts().size != kDigestBytes) {
        return Bytes();
    }
    Bytes salt(kDigestBytes, '\0');
    SANQUAN_TRY(source->start(0, salt.size()));
    for (std::size_t done = 0; done < salt.size();) {
        SANQUAN_TRY_ASSIGN(const std::size_t count, source->read(std::span(salt).subspan(done)));
        done += count;
    }
    return salt;
}

}  // namespace

HostedFiles::HostedFiles(fs::path folder, HashAlgorithm algorithm, std::string store,
                         FileLocator& locator)
    : folder_(std::move(folder)),
      algorithm_(algorithm),
      store_(std::move(store)),
      locator_(locator) {
    for (const std::string& seller : load_sellers()) {
        for (const auto& [name, kind] : kHostedKinds) {
            for (const std::string& asset : sorted_names_in(folder_of(seller) / name)) {
                sellers_[asset].insert(seller);
            }
        }
    }
}

fs::path HostedFiles::folder_of(const std::string& seller) const {
    return folder_ / kHostedFolder / seller;
}

std::vector<std::string> HostedFiles::load_sellers() const {
    auto names = sorted_names_in(folder_ / kHostedFolder);
    std::erase_if(names, [](const std::string& name) { return !is_plain_code(name); });
    return names;
}

std::vector<HostedFile> HostedFiles::load_files(const std::string& seller) const {
    std::vector<HostedFile> files;
    for (const auto& [name, kind] : kHostedKinds) {
        const fs::path place = folder_of(seller) / name;
        for (const std::string& asset : sorted_names_in(place)) {
            for (const std::string& content : sorted_names_in(place / asset)) {
                const fs::path path = place / asset / content;
                const std::uint64_t size = kind == HostedFile::Kind::kObject
                                               ? load_object_note(path).size
                                               : size_on_disk(path);
                files.push_back({kind, asset, content, path, size, size});
            }
        }
    }
    const fs::path uploads = folder_of(seller) / kUploadsFolder;
    for (const std::string& name : sorted_names_in(uploads)) {
        files.push_back(load_unfinished(uploads, name));
    }
    std::erase_if(files, [](const auto& file) { return !names_a_copy(file.asset, file.content); });
    return files;
}

std::vector<std::string> HostedFiles::sellers_of(const std::string& asset) {
    const std::scoped_lock lock(mutex_);
    const auto found = sellers_.find(asset);
    return found == sellers_.end() ? std::vector<std::string>()
                                   : std::vector(found->second.begin(), found->second.end());
}

std::optional<ServedFile> HostedFiles::find_object(const std::string& seller,
                                                   const std::string& asset,
                                                   const std::string& content) const {
    const ObjectNote note = load_object_note(folder_of(seller) / kObjectsFolder / asset / content);
    if (note.store.empty()) {
        return std::nullopt;
    }
    return ServedFile{.asset = asset,
                      .store = note.store,
                      .object = fmt::format("{}/{}/{}", seller, asset, content),
                      .salt = note.salt};
}

Result<ObjectStore> HostedFiles::find_store(const std::string& name) {
    const auto list = locator_.current_list();
    const auto store = list->stores.find(name);
    if (store == list->stores.end()) {
        return fail(Code::kStoreUnavailable, "the host's store is missing from its files.toml");
    }
    return store->second;
}

Status HostedFiles::save_object_note(const std::string& seller, const UploadPiece& whole) {
    const fs::path place = folder_of(seller) / kObjectsFolder / whole.asset;
    const std::scoped_lock lock(notes_mutex_);
    SANQUAN_TRY(make_private_folder(place));
    SANQUAN_TRY(replace_file(place / whole.content,
                             fmt::format("{}\n{}\n{}", whole.size, to_hex(whole.salt), store_)));
    sync_folder_of(place / whole.content);
    sync_folder_of(place);
    return {};
}

// A folder that came back from a backup lacks the notes of later uploads. The object is hashed before it is sent.
Status HostedFiles::adopt_object(const std::string& seller, const std::string& asset,
                                 const std::string& content) {
    SANQUAN_TRY_ASSIGN(const auto store, find_store(store_));
    const std::string object = fmt::format("{}/{}/{}", seller, asset, content);
    SANQUAN_TRY_ASSIGN(const auto source, open_if_stored(store, object));
    if (!source) {
        return {};
    }
    UploadPiece whole{asset, content, source->facts().size, 0, {}};
    SANQUAN_TRY_ASSIGN(whole.salt, load_stored_salt(store, object));
    // SECURITY: the error would name a path to a buyer.
    if (!save_object_note(seller, whole)) {
        return fail(Code::kStoreUnavailable, "the host cannot write to its disk");
    }
    note_added(seller, asset);
    return {};
}

Result<OfferedFile> HostedFiles::open(const std::string& seller, const std::string& asset,
                                      const std::string& content, Unhashed unhashed) {
    if (is_plain_code(seller) && names_a_copy(asset, content)) {
        if (const auto copy = find_kept_edition(folder_of(seller), asset, content)) {
            return locator_.open_unlisted(*copy, content, unhashed);
        }
        if (!store_.empty() && !find_object(seller, asset, content)) {
            SANQUAN_TRY(adopt_object(seller, asset, content));
        }
        if (const auto object = find_object(seller, asset, content)) {
            SANQUAN_TRY(find_store(object->store));
            return locator_.open_unlisted(*object, content, unhashed);
        }
    }
    return fail(Code::kFileNotServed, "the seller has not uploaded this file to its host");
}

void HostedFiles::note_added(const std::string& seller, const std::string& asset) {
    // The folders above the file may be new too.
    sync_folder_of(folder_of(seller) / kEditionsFolder);
    sync_folder_of(folder_of(seller));
    sync_folder_of(folder_ / kHostedFolder);
    const std::scoped_lock lock(mutex_);
    sellers_[asset].insert(seller);
}

Result<SourceFacts> HostedFiles::add_object(const std::string& seller, const fs::path& part,
                                            const UploadPiece& piece,
                                            const std::function<bool()>& go_on) {
    SANQUAN_TRY_ASSIGN(const auto store, find_store(store_));
    const std::string object = fmt::format("{}/{}/{}", seller, piece.asset, piece.content);
    // ORDER: whoever finds the object must find its salt.
    if (!piece.salt.empty()) {
        const fs::path salt = folder_of(seller) / "salt";
        SANQUAN_TRY(replace_file(salt, piece.salt));
        const Status saved = save_s3_object(store, object + kSaltObjectEnding, salt, go_on);
        std::error_code ignored;
        fs::remove(salt, ignored);
        SANQUAN_TRY(saved);
    }
    SANQUAN_TRY(save_s3_object(store, object, part, go_on));
    SANQUAN_TRY_ASSIGN(const auto source, open_s3_source(store, object));
    if (source->facts().size != piece.size) {
        return fail(Code::kStoreUnavailable, "the store has not kept the whole file");
    }
    SANQUAN_TRY(save_object_note(seller, piece));
    // A copy on the disk is a damaged one, and would hide the object.
    SANQUAN_TRY(remove_kept_edition(folder_of(seller), piece.asset, piece.content));
    std::error_code ignored;
    fs::remove(part, ignored);
    return source->facts();
}

Status HostedFiles::add_file(const std::string& seller, const fs::path& part,
                             const UploadPiece& piece, const std::function<bool()>& go_on) {
    SourceFacts facts;
    if (store_.empty()) {
        const FileToKeep whole{piece.asset, part, piece.salt, piece.content};
        SANQUAN_TRY_ASSIGN(const auto copy, move_into_editions(folder_of(seller), whole));
        SANQUAN_TRY_ASSIGN(const auto source, open_local_source(copy));
        facts = source->facts();
    } else {
        SANQUAN_TRY_ASSIGN(facts, add_object(seller, part, piece, go_on));
    }
    remember_fingerprint(folder_, algorithm_, facts, piece.salt, piece.content);
    note_added(seller, piece.asset);
    return {};
}

Status HostedFiles::add_sample(const std::string& seller, const std::string& asset,
                               const Bytes& sample) {
    SANQUAN_TRY(save_sample(folder_of(seller), algorithm_, asset, sample));
    note_added(seller, asset);
    return {};
}

Status HostedFiles::remove(const std::string& seller, const HostedFile& file) {
    if (file.kind == HostedFile::Kind::kCopy || file.kind == HostedFile::Kind::kObject) {
        if (const auto opened = open(seller, file.asset, file.content, Unhashed::kAccept)) {
            forget_fingerprint(folder_, algorithm_, opened->source->facts(), opened->salt);
        }
        SANQUAN_TRY(remove_kept_edition(folder_of(seller), file.asset, file.content));
        // ORDER: the note goes last, so that an object which could not be deleted is not forgotten.
        if (const auto object = find_object(seller, file.asset, file.content)) {
            SANQUAN_TRY_ASSIGN(const auto store, find_store(object->store));
            SANQUAN_TRY(remove_s3_object(store, object->object));
            SANQUAN_TRY(object->salt.empty()
                            ? Status()
                            : remove_s3_object(store, object->object + kSaltObjectEnding));
        }
    }
    std::error_code error;
    fs::remove(file.path, error);
    return error ? fail(Code::kIo, "cannot delete the file: " + error.message()) : Status();
}

}  // namespace sanquan::seller
