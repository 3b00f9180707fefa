// Finds sources that have lost their data, so that newer backups do not displace the last good copy.
#pragma once

#include "client/backup/contents.h"

namespace sanquan::backup {

// The version of a folder on which a disk is mounted.
constexpr const char* kMountPoint = "mount";

// Whether it is a kept or hosted edition whose bytes lack the fingerprint in its name.
bool is_damaged_edition(const Entry& entry, const OpenFile& file);

// Adds what held data in `previous`, lies within `sources` and holds none now. It gives every fault its last good backup.
// Such a fault lasts until the data is back, or the user has renamed or removed that backup.
void compare_with_previous(const Contents& previous, const Paths& sources, Contents& contents);

}  // namespace sanquan::backup
