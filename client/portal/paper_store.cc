#include "client/portal/paper_store.h"

#include <fcntl.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <fstream>
#include <tuple>

#include "client/lib/transaction_builder.h"
#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::portal {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kPaperWordBytesMax = 80;
constexpr std::size_t kPaperEntryBytesMax = 128U << 10U;
// BOUND: of one sender, since lists are answered whole.
constexpr std::size_t kTopicPapersMax = 250;
constexpr std::size_t kSenderPapersMax = 2'000;
// Papers leave this much of the disk to applications and notices.
constexpr std::uint64_t kSpareDiskBytes = 64U << 20U;

// Empty for a file, and for a folder that is gone.
std::vector<fs::path> paths_below(const fs::path& folder) {
    std::vector<fs::path> paths;
    std::error_code error;
    for (fs::directory_iterator one(folder, error), end; !error && one != end;
         one.increment(error)) {
        paths.push_back(one->path());
    }
    return paths;
}

std::vector<fs::path> files_of_sender(const fs::path& sender) {
    std::vector<fs::path> files;
    for (const fs::path& topic : paths_below(sender)) {
        std::ranges::copy(paths_below(topic), std::back_inserter(files));
    }
    return files;
}

// Empty if the file is damaged, or was left by a crash.
Result<boost::json::object> load_paper_entry(const fs::path& file) {
    std::ifstream stream(file, std::ios::binary);
    std::string line;
    if (!stream || std::getline(stream, line).bad()) {
        return fail(Code::kIo, "cannot read " + file.string());
    }
    const auto entry = parse_strict_json(line, kPaperEntryBytesMax);
    return entry && entry->is_object() && file.extension() == ".paper" ? entry->get_object()
                                                                       : boost::json::object();
}

Status save_paper(const fs::path& file, const StoredPaper& paper) {
    if (std::error_code error; paper.entry.empty()) {
        if (fs::remove(file, error); error) {
            return fail(Code::kIo, file.string() + ": " + error.message());
        }
        fs::remove(file.parent_path(), error);  // only if it is empty
        return {};
    }
    SANQUAN_TRY(make_private_folder(file.parent_path()));
    SANQUAN_TRY(replace_file(file, boost::json::serialize(paper.entry) + '\n' + paper.content));
    for (const fs::path& name : {file, file.parent_path(), file.parent_path().parent_path()}) {
        sync_folder_of(name);
    }
    return {};
}

}  // namespace

bool is_paper_word(std::string_view word) {
    return !word.empty() && word.size() <= kPaperWordBytesMax &&
           word.find_first_not_of(
               "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-_") ==
               std::string_view::npos;
}

void StoredPaper::erase_content() {
    entry["kept"] = false;
    entry["note"] = "";
    content.clear();
}

StoredPaper make_paper(const PaperKey& key, Bytes content, TimeMs expires) {
    boost::json::object entry{{"topic", key.kind + '/' + key.subject},
                              {"sender", key.sender},
                              {"name", key.name},
                              {"file", key.name + ".json"},
                              {"type", ""},
                              {"bytes", content.size()},
                              {"note", ""},
                              {"status", "waiting"},
                              {"reason", ""},
                              {"kept", true},
                              {"received_ms", std::to_string(client::now_ms().value)},
                              {"expires_ms", std::to_string(expires.value)}};
    entry["opened"].emplace_array();
    return {std::move(entry), std::move(content)};
}

std::vector<boost::json::object> PaperStore::list(const PaperKey& topic) const {
    std::vector<boost::json::object> entries;
    const std::string name = topic.kind + '.' + topic.subject;
    for (const fs::path& sender :
         topic.sender.empty() ? paths_below(folder_) : std::vector{folder_ / topic.sender}) {
        for (const fs::path& file : paths_below(sender / name)) {
            if (auto entry = load_paper_entry(file); entry && !entry->empty()) {
                entries.push_back(*std::move(entry));
            }
        }
    }
    std::ranges::sort(entries, {},
                      [](const auto& entry) { return member_number(entry, "received_ms"); });
    return entries;
}

Result<OpenFile> PaperStore::lock() const {
    SANQUAN_TRY(make_private_folder(folder_));
    SANQUAN_TRY_ASSIGN(OpenFile held, OpenFile::open(folder_, O_RDONLY | O_DIRECTORY));
    SANQUAN_TRY(held.lock(/*wait=*/true));
    return held;
}

Status PaperStore::check_room(const fs::path& file, std::uint64_t bytes) const {
    std::error_code error;
    if (fs::space(folder_, error).available < bytes + kSpareDiskBytes) {
        return fail(Code::kIo, "the disk of " + folder_.string() + " is full or read-only");
    }
    auto others = files_of_sender(file.parent_path().parent_path());
    std::erase(others, file);
    std::size_t beside = 0;
    for (const fs::path& other : others) {
        const std::uint64_t size = fs::file_size(other, error);
        bytes += error ? 0 : size;
        beside += other.parent_path() == file.parent_path() ? 1U : 0U;
    }
    return bytes > sender_bytes_max_ || beside >= kTopicPapersMax ||
                   others.size() >= kSenderPapersMax
               ? fail(Code::kQuotaExceeded)
               : Status();
}

Result<StoredPaper> PaperStore::change(const PaperKey& key,
                                       const std::function<void(StoredPaper&)>& edit) const {
    const fs::path file =
        folder_ / key.sender / (key.kind + '.' + key.subject) / (key.name + ".paper");
    SANQUAN_TRY_ASSIGN(const OpenFile held, lock());
    StoredPaper before;
    if (std::error_code error; fs::exists(file, error)) {
        SANQUAN_TRY_ASSIGN(before.entry, load_paper_entry(file));
        SANQUAN_TRY_ASSIGN(before.content,
                           read_whole_file(file, kPaperEntryBytesMax + kPaperBytesMax));
        before.content.erase(0, before.content.find('\n') + 1);
    }
    StoredPaper paper = before;
    edit(paper);
    if (paper.content.size() > before.content.size()) {
        SANQUAN_TRY(check_room(file, paper.content.size()));
    }
    if (paper.entry != before.entry || paper.content != before.content) {
        SANQUAN_TRY(save_paper(file, paper));
    }
    return paper;
}

void PaperStore::erase_expired(TimeMs now) const {
    for (const fs::path& sender : paths_below(folder_)) {
        const auto held = lock();
        for (const fs::path& file : held ? files_of_sender(sender) : std::vector<fs::path>()) {
            const auto entry = load_paper_entry(file);
            const std::uint64_t expires = entry ? member_number(*entry, "expires_ms") : 0;
            if (!entry || (!entry->empty() && (expires == 0 || expires > now.value))) {
                continue;
            }
            StoredPaper rest;
            if (member_text(*entry, "status") == "taken") {
                rest.entry = *entry;
                rest.entry["expires_ms"] = "0";
                rest.erase_content();
            }
            std::ignore = save_paper(file, rest);  // the next round tries again
        }
    }
}

}  // namespace sanquan::portal
