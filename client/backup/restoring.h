// Checks a backup, and puts it back. It never replaces a file, because what survived is newer than any backup.
#pragma once

#include "client/backup/contents.h"
#include "client/support/session.h"
#include "ledger/crypto/secret.h"

namespace sanquan::backup {

// The chosen part of a backup, and where it goes.
struct Restore {
    Contents contents;
    fs::path shared = {};       // the folder that holds all roots
    fs::path to = {};           // takes its place
    SecretBytes identity = {};  // the private key of an encrypted backup

    [[nodiscard]] fs::path place_of(const fs::path& path) const;
};

struct Restored {
    Paths damaged;  // in the backup, and so left out
    Paths kept;     // single files that were there already
};

// `from` is a backup, or a folder whose newest backup is meant. `only` and `to` may be empty. kBadRequest, kCorrupt.
Result<Restore> plan_restore(const Language& language, const fs::path& from, const fs::path& only,
                             const fs::path& to);

// Reads the private key of an encrypted backup, and tries it. kBadRequest, kIo.
Status unlock_backup(const Language& language, const fs::path& identity_file, Restore& restore);

Paths find_damaged_copies(const Contents& contents);

// Nothing appears in its place before all is copied. kBadRequest if a folder holds files, kIo.
Result<Restored> restore_backup(const Session& session, const Restore& restore, TimeMs now);

}  // namespace sanquan::backup
