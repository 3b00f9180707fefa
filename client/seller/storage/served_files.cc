#include "client/seller/storage/served_files.h"

#include <algorithm>
#include <initializer_list>

#include "client/lib/toml_text.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/toml_parser.h"

namespace sanquan::seller {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kFileListBytesMax = 64U << 20U;
constexpr std::string_view kFileListHeading =
    "# Which file is which asset. `sanquan sell` adds to this list, and you may edit it: "
    "docs/reference/delivery-protocol.md.\n";

// SECURITY: a line may hold a storage address, and the message goes to the service's log.
tl::unexpected<Error> bad_list_line(const toml::source_region& place, std::string_view what) {
    return fail(Code::kBadFileList,
                fmt::format("{}:{}: {}", kFileListName, std::max(place.begin.line, 1U), what));
}

// The texts of a table that has no other keys than `names`, in that order. A missing one is empty.
Result<std::vector<std::string>> list_texts(const toml::node& node,
                                            std::initializer_list<std::string_view> names) {
    const toml::table* table = node.as_table();
    if (table == nullptr) {
        return bad_list_line(node.source(), "write [[files]] or [stores.NAME]");
    }
    std::vector<std::string> texts(names.size());
    for (const auto& [key, value] : *table) {
        const auto* name = std::ranges::find(names, key.str());
        const auto text = value.value_exact<std::string>();
        if (name == names.end() || !text) {
            return bad_list_line(value.source(), "unknown key, or a value without quotes");
        }
        texts.at(static_cast<std::size_t>(std::distance(names.begin(), name))) = *text;
    }
    return texts;
}

Result<ObjectStore> read_store(const toml::node& node, const fs::path& folder) {
    SANQUAN_TRY_ASSIGN(const auto texts,
                       list_texts(node, {"url", "region", "credentials_file", "ca_file"}));
    ObjectStore store{texts[0], texts[1].empty() ? "us-east-1" : texts[1], folder / texts[2],
                      texts[3].empty() ? fs::path() : folder / texts[3]};
    const bool is_web = store.url.starts_with("https://") || store.url.starts_with("http://");
    if (!is_web || store.url.find_first_of("?#@") != std::string::npos || texts[2].empty()) {
        return bad_list_line(node.source(),
                             "a store needs the https:// or http:// url of its bucket, and a "
                             "credentials_file");
    }
    store.url.erase(store.url.find_last_not_of('/') + 1);
    return store;
}

Result<ServedFile> read_served_file(const toml::node& node, const fs::path& folder,
                                    const ServedFiles& list) {
    SANQUAN_TRY_ASSIGN(const auto texts,
                       list_texts(node, {"asset", "path", "store", "object", "salt"}));
    const auto salt = from_hex(texts[4]);
    if (!salt || (!salt->empty() && salt->size() != kDigestBytes)) {
        return bad_list_line(node.source(), "a salt has 64 lower-case hexadecimal digits");
    }
    ServedFile file{texts[0], texts[1].empty() ? fs::path() : folder / texts[1], texts[2], texts[3],
                    *salt};
    const bool is_local = !file.path.empty();
    if (file.asset.empty() || is_local != file.store.empty() || is_local != file.object.empty()) {
        return bad_list_line(node.source(), "give asset, and either path or store and object");
    }
    if (!is_local && !list.stores.contains(file.store)) {
        return bad_list_line(node.source(), "this file's store has no table [stores.NAME]");
    }
    return file;
}

Result<ServedFiles> parse_served_files(std::string_view text, const fs::path& folder) {
    const auto parsed = read_toml(text);
    if (!parsed) {
        return fail(Code::kBadFileList, fmt::format("{}:{}: {}", kFileListName, parsed.error().line,
                                                    parsed.error().discreet));
    }
    const toml::table& root = *parsed;
    for (const auto& [key, node] : root) {
        if (!(key == "files" && node.is_array()) && !(key == "stores" && node.is_table())) {
            return bad_list_line(node.source(), "write [[files]] or [stores.NAME]");
        }
    }
    ServedFiles list;
    if (const auto* stores = root["stores"].as_table()) {
        for (const auto& [name, node] : *stores) {
            SANQUAN_TRY_ASSIGN(list.stores[std::string(name.str())], read_store(node, folder));
        }
    }
    if (const auto* files = root["files"].as_array()) {
        for (const auto& node : *files) {
            SANQUAN_TRY_ASSIGN(const auto file, read_served_file(node, folder, list));
            list.files.emplace(file.asset, file);
        }
    }
    return list;
}

std::string served_file_toml(const ServedFile& file) {
    std::string text = "\n[[files]]\n";
    for (const auto& [name, value] : {std::pair("asset", file.asset),
                                      {"path", file.path.string()},
                                      {"store", file.store},
                                      {"object", file.object},
                                      {"salt", to_hex(file.salt)}}) {
        if (!value.empty()) {
            text += fmt::format("{} = {}\n", name, client::toml_quoted(value));
        }
    }
    return text;
}

}  // namespace

bool ServedFiles::contains(const ServedFile& file) const {
    const auto [first, last] = files.equal_range(file.asset);
    return std::any_of(first, last, [&](const auto& entry) { return entry.second == file; });
}

Result<fs::path> service_folder(const Session& session, const std::string& seller_id) {
    if (seller_id.empty() || seller_id.find_first_of("/.") != std::string::npos) {
        return fail(Code::kBadRequest, "'" + seller_id + "' is not an organisation id");
    }
    return services_folder(session) / seller_id;
}

fs::path services_folder(const Session& session) {
    std::error_code ignored;
    const fs::path& profile = session.profile_dir;
    return (fs::is_directory(profile, ignored) ? profile : profile.parent_path()) / "serve";
}

Result<ServedFiles> load_served_files(const fs::path& folder) {
    std::error_code error;
    if (!fs::exists(folder / kFileListName, error) && !error) {
        return ServedFiles();
    }
    SANQUAN_TRY_ASSIGN(const auto text, read_whole_file(folder / kFileListName, kFileListBytesMax));
    return parse_served_files(text, folder);
}

Status add_served_files(const fs::path& folder, const std::vector<ServedFile>& files) {
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY_ASSIGN(const auto lock, lock_file(folder / "files.lock", /*wait=*/true));
    const fs::path list_file = folder / kFileListName;
    std::error_code ignored;
    if (!fs::exists(list_file, ignored)) {
        SANQUAN_TRY(write_file(list_file, std::string(kFileListHeading), /*owner_only=*/true));
    }
    SANQUAN_TRY_ASSIGN(const auto text, read_whole_file(list_file, kFileListBytesMax));
    SANQUAN_TRY_ASSIGN(auto list, parse_served_files(text, folder));
    std::string added;
    for (ServedFile file : files) {
        if (!file.path.empty()) {
            file.path = fs::absolute(file.path, ignored);
        }
        if (!list.contains(file)) {
            added += served_file_toml(file);
            list.files.emplace(file.asset, file);
        }
    }
    if (added.empty()) {
        return {};
    }
    // A name that is not UTF-8, or an unknown store, would make the whole list unreadable.
    SANQUAN_TRY(parse_served_files(text + added, folder));
    return replace_file(list_file, text + added);
}

}  // namespace sanquan::seller
