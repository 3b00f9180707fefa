// One user's view of one network: the profile, its keys and nodes, and the user's language.
//
// A plain session is silent. The command line derives from it to show warnings and progress. One thread owns it.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/lib/http_client.h"
#include "client/lib/key_ring.h"
#include "client/lib/profile.h"
#include "client/support/language.h"
#include "ledger/base/result.h"
#include "ledger/display/time_text.h"

namespace sanquan::inline support {

class Directory;

struct Session : Language {
    Session();
    virtual ~Session();
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;

    Zone zone;
    std::filesystem::path profile_dir = ".";
    std::string node;  // if set, only this node is asked

    // Tells the user about something that does not stop the work.
    virtual void warn(const std::string& /*sentence*/) const {}
    // Whether it is worth a request to find the name that belongs to an id.
    [[nodiscard]] virtual bool shows_names() const { return false; }
    [[nodiscard]] virtual bool draws_progress() const { return false; }
    // Replaces the previous line of progress; an empty line erases it.
    virtual void draw_progress(const std::string& /*line*/) const {}

    Result<client::Profile*> profile();
    // The profile's chain, also for code that only reads.
    [[nodiscard]] Result<Chain> chain() const;
    Result<client::KeyRing*> keys();
    // The profile's validators, or the one node that --node names.
    Result<std::vector<client::NodeAddress>> nodes();
    // Audit nodes too.
    Result<std::vector<client::NodeAddress>> all_nodes();
    // The clock, or block time if that is later (LedgerClient::ledger_time). Only the first call asks the nodes.
    TimeMs ledger_time();
    // A cache, so that code that only prints may use it too.
    [[nodiscard]] Directory& directory() const { return *directory_; }

  private:
    mutable std::optional<client::Profile> profile_;  // read when first needed
    std::optional<client::KeyRing> keys_;
    std::optional<TimeMs> ledger_time_;
    std::unique_ptr<Directory> directory_;
};

}  // namespace sanquan::inline support
