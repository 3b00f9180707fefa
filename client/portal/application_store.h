// The applications that wait at a portal. Their contacts and licences must stay off the ledger. Any thread.
//
// Each is ID.json and ID.licence in one private folder, where ID is the id of the applicant's key.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "client/portal/restored_portal.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan::portal {

constexpr std::size_t kBusinessLicenceBytesMax = 4U << 20U;

class ApplicationStore {
  public:
    ApplicationStore(std::filesystem::path folder, std::size_t count_max)
        : folder_(std::move(folder)), count_max_(count_max) {}

    // Reads the folder, and deletes what a crash left behind. An entry from a backup is marked `restored`. kIo.
    Status load(const LostTime& lost = {});
    // Replaces an entry of the same id. Only a closed one makes room for it: kRateLimited. kIo.
    Status save(const boost::json::object& entry, const Bytes& licence);
    // Erases the personal data, and keeps the reason for the applicant. kNotFound, kIo.
    Result<boost::json::object> close(const std::string& id, const std::string& reason);
    void erase_expired(TimeMs now);

    // kNotFound.
    [[nodiscard]] Result<boost::json::object> find(const std::string& id) const;
    [[nodiscard]] Result<Bytes> load_licence(const std::string& id) const;
    // Oldest first.
    [[nodiscard]] std::vector<boost::json::object> waiting() const;

  private:
    using Entries = std::map<std::string, boost::json::object>;

    Status keep(const std::string& name, const std::string& content) const;
    Entries::iterator erase(Entries::iterator entry);

    std::filesystem::path folder_;
    std::size_t count_max_;
    mutable std::recursive_mutex mutex_;
    Entries entries_;
    LostTime lost_ = {};
};

}  // namespace sanquan::portal
