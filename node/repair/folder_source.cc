#include "node/repair/folder_source.h"

#include <algorithm>
#include <list>
#include <set>
#include <utility>

#include "ledger/proof/big_endian.h"
#include "ledger/store/leveldb_remains.h"
#include "node/executor/block_rules.h"
#include "node/scrub/rebuilt_stores.h"

namespace sanquan::node {
namespace {

namespace fs = std::filesystem;

constexpr int kStoreDepthMax = 3;
constexpr std::size_t kLoadedFilesMax = 8;

// The height in the key of a block, a certificate or a digest (block_records.h); otherwise 0.
std::uint64_t height_in_key(ByteView key) {
    return key.size() == 1 + 8 && key.find_first_of("bcd") == 0 ? load_u64(key.substr(1)) : 0;
}

class FolderSource final : public RepairSource {
  public:
    FolderSource(const Chain& chain, const fs::path& store, const RepairProgress& progress)
        : chain_(chain) {
        holding.name = store.filename() == "blocks" ? store.parent_path() : store;
        const auto names = posix_env().list(store);
        if (!names) {
            note(tl::unexpected(names.error()));
            return;
        }
        for (std::size_t i = 0; i < names->size(); ++i) {
            progress("reading the files of " + holding.name, i, names->size());
            add_file(store / (*names)[i]);
        }
    }

    FoundBlock read(Height height) override {
        FoundBlock found;
        for (const File& file : files_) {
            if (!file.heights.contains(height.value)) {
                continue;
            }
            const FoundBlock& part = load(file)[height.value];
            found.block = found.block ? found.block : part.block;
            if (found.certificate.empty()) {
                found.certificate = part.certificate;
            }
        }
        return found;
    }

  private:
    using Contents = std::map<std::uint64_t, FoundBlock>;
    struct File {
        std::string path;
        HeightSet heights;  // with a block or a certificate
    };

    void note(const Status& status) {
        if (!status) {
            holding.problem = "could not be read: " + status.error().context;
        }
    }

    Contents read_file(const std::string& path) {
        Contents contents;
        note(visit_remains(path, [&](ByteView key, ByteView value) {
            const std::uint64_t height = height_in_key(key);
            holding.reached = std::max(holding.reached, height);
            if (height > 0 && key.front() == 'c') {
                contents[height].certificate = value;
            } else if (height > 0 && key.front() == 'b') {
                if (auto block = decode_whole_block(Bytes(value), chain_);
                    block && block->header.height.value == height) {
                    contents[height].block = std::make_shared<const Block>(std::move(*block));
                }
            }
        }));
        return contents;
    }

    void add_file(const std::string& path) {
        File file{path, {}};
        for (const auto& [height, found] : read_file(path)) {
            file.heights.add(height, height);
            if (found.block) {
                holding.blocks.add(height, height);
            }
        }
        if (!file.heights.empty()) {
            files_.push_back(std::move(file));
        }
    }

    Contents& load(const File& file) {
        const auto known = std::ranges::find(loaded_, &file, &Loaded::first);
        if (known == loaded_.end()) {
            loaded_.emplace_front(&file, read_file(file.path));
            loaded_.resize(std::min(loaded_.size(), kLoadedFilesMax));
        } else {
            loaded_.splice(loaded_.begin(), loaded_, known);
        }
        return loaded_.front().second;
    }

    using Loaded = std::pair<const File*, Contents>;
    const Chain chain_;
    std::vector<File> files_;
    std::list<Loaded> loaded_;  // the one used last comes first
};

void collect_stores(const fs::path& folder, int depth, std::set<fs::path>& stores) {
    const std::string name = folder.filename();
    // What lies in these is made from other stores, and may be removed at any time.
    if (depth > 0 && (name == kRebuiltFolder || name == "repair" || name == "unfinished-copy") &&
        posix_env().exists(folder.parent_path() / "lock")) {
        return;
    }
    const bool may_be_store = depth == 0 || name.find("blocks") != std::string::npos;
    bool is_store = false;
    std::error_code error;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
        is_store = is_store || at->path().extension() == ".ldb" || at->path().filename() == "SALT";
        if (std::error_code ignored; depth < kStoreDepthMax && at->is_directory(ignored)) {
            collect_stores(at->path(), depth + 1, stores);
        }
    }
    // A copy that this user may not read must not pass for a loss.
    const bool is_closed = error == std::errc::permission_denied &&
                           (may_be_store || (depth == 1 && name.find("data") != std::string::npos));
    if ((may_be_store && is_store) || is_closed) {
        const fs::path real = fs::canonical(folder, error);
        stores.insert(error ? folder : real);
    }
}

}  // namespace

std::vector<fs::path> find_block_stores(const fs::path& folder) {
    std::set<fs::path> stores;
    collect_stores(folder, 0, stores);
    return {stores.begin(), stores.end()};
}

std::unique_ptr<RepairSource> make_folder_source(const Chain& chain, const fs::path& store,
                                                 const RepairProgress& progress) {
    return std::make_unique<FolderSource>(chain, store, progress);
}

}  // namespace sanquan::node
