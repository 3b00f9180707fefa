// What a portal has lost when it comes back from a backup. The ledger records neither applications nor subscriptions,
// so the people concerned must be told.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/lib/ledger_client.h"
#include "client/notices/notice.h"
#include "client/support/session.h"

namespace sanquan::portal {

// Both lie in the folder `state`.
constexpr const char* kPortalLock = "portal.lock";
constexpr const char* kRestoreNote = "portal.restored";

// What happened between these times is forgotten. Both are 0 for a portal that was never restored.
struct LostTime {
    TimeMs from;
    TimeMs until;
};

// kIo.
Status note_restore(const std::filesystem::path& state, const LostTime& lost);
LostTime load_lost_time(const std::filesystem::path& state);

// For every subscriber, since any of them may have left or moved meanwhile.
notices::Notice restore_notice(const Session& session, const LostTime& lost,
                               const std::string& stop_link);

// The organisations that let the portal read their tasks, although nobody there gets its mail. Fails as a read does.
Result<std::vector<std::string>> load_unserved_members(const Session& session,
                                                       client::LedgerClient& ledger,
                                                       const std::filesystem::path& state);

}  // namespace sanquan::portal
