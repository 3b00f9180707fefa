#include "client/portal/application_store.h"

#include <algorithm>
#include <boost/json/serialize.hpp>

#include "client/support/answer.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::portal {
namespace {

constexpr std::size_t kStoredEntryBytesMax = 64U << 10U;

bool awaits_office(const boost::json::object& entry) {
    return member_text(entry, "status") == "waiting";
}

}  // namespace

Status ApplicationStore::load(const LostTime& lost) {
    SANQUAN_TRY(make_private_folder(folder_));
    const std::scoped_lock lock(mutex_);
    lost_ = lost;
    std::vector<std::filesystem::path> others;
    std::error_code error;
    for (std::filesystem::directory_iterator file(folder_, error), end; !error && file != end;
         file.increment(error)) {
        if (file->path().extension() != ".json") {
            others.push_back(file->path());
            continue;
        }
        SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file->path(), kStoredEntryBytesMax));
        // A damaged entry has no end date, so it expires at once.
        const auto entry = parse_strict_json(text);
        entries_[file->path().stem()] =
            entry && entry->is_object() ? entry->get_object() : boost::json::object();
    }
    if (error) {
        return fail(Code::kIo, folder_.string() + ": " + error.message());
    }
    for (auto& [id, entry] : entries_) {
        if (member_number(entry, "received_ms") < lost.until.value) {
            entry["restored"] = true;
        }
    }
    for (const auto& file : others) {
        if (file.extension() == ".tmp" || (file.extension() == ".licence" &&
                                           !find(file.stem()).map(awaits_office).value_or(false))) {
            std::filesystem::remove(file, error);
        }
    }
    return {};
}

Status ApplicationStore::keep(const std::string& name, const std::string& content) const {
    SANQUAN_TRY(replace_file(folder_ / name, content));
    sync_folder_of(folder_ / name);
    return {};
}

Status ApplicationStore::save(const boost::json::object& entry, const Bytes& licence) {
    const std::string id = member_text(entry, "id");
    const std::scoped_lock lock(mutex_);
    if (entries_.size() >= count_max_ && !entries_.contains(id)) {
        const auto first = std::ranges::min_element(entries_, {}, [](const auto& one) {
            return std::pair(awaits_office(one.second), member_number(one.second, "received_ms"));
        });
        if (awaits_office(first->second)) {
            return fail(Code::kRateLimited,
                        "too many applications are waiting; contact the portal's operator");
        }
        erase(first);
    }
    SANQUAN_TRY(keep(id + ".licence", licence));
    SANQUAN_TRY(keep(id + ".json", boost::json::serialize(entry)));
    entries_[id] = entry;
    return {};
}

Result<boost::json::object> ApplicationStore::close(const std::string& id,
                                                    const std::string& reason) {
    const std::scoped_lock lock(mutex_);
    SANQUAN_TRY_ASSIGN(auto entry, find(id));
    entry["status"] = "closed";
    entry["reason"] = reason;
    entry["note"] = "";
    entry["contact"].emplace_object();
    entry["licence"].emplace_object();
    SANQUAN_TRY(keep(id + ".json", boost::json::serialize(entry)));
    entries_[id] = entry;
    std::error_code ignored;
    std::filesystem::remove(folder_ / (id + ".licence"), ignored);
    return entry;
}

ApplicationStore::Entries::iterator ApplicationStore::erase(Entries::iterator entry) {
    std::error_code ignored;
    std::filesystem::remove(folder_ / (entry->first + ".json"), ignored);
    std::filesystem::remove(folder_ / (entry->first + ".licence"), ignored);
    return entries_.erase(entry);
}

void ApplicationStore::erase_expired(TimeMs now) {
    const std::scoped_lock lock(mutex_);
    for (auto entry = entries_.begin(); entry != entries_.end();) {
        entry = member_number(entry->second, "expires_ms") <= now.value ? erase(entry)
                                                                        : std::next(entry);
    }
}

Result<boost::json::object> ApplicationStore::find(const std::string& id) const {
    const std::scoped_lock lock(mutex_);
    const auto found = entries_.find(id);
    if (found == entries_.end() && lost_.until.value != 0) {
        return fail(Code::kNotFound,
                    fmt::format("there is no such application. The portal has lost those from {} "
                                "to {}; if yours was among them, send it again",
                                time_text(lost_.from, {}), time_text(lost_.until, {})));
    }
    if (found == entries_.end()) {
        return fail(Code::kNotFound, "there is no such application, or it has expired");
    }
    return found->second;
}

Result<Bytes> ApplicationStore::load_licence(const std::string& id) const {
    const std::scoped_lock lock(mutex_);
    SANQUAN_TRY_ASSIGN(const auto entry, find(id));
    return awaits_office(entry)
               ? read_whole_file(folder_ / (id + ".licence"), kBusinessLicenceBytesMax)
               : fail(Code::kNotFound, "the licence was erased when the application was closed");
}

std::vector<boost::json::object> ApplicationStore::waiting() const {
    const std::scoped_lock lock(mutex_);
    std::vector<boost::json::object> all;
    for (const auto& entry : entries_) {
        if (awaits_office(entry.second)) {
            all.push_back(entry.second);
        }
    }
    std::ranges::sort(all, {},
                      [](const auto& entry) { return member_number(entry, "received_ms"); });
    return all;
}

}  // namespace sanquan::portal
