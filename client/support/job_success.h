// A background job that retries for ever never fails, so it records its successes instead. `sanquan doctor` reads them.
#pragma once

#include <fcntl.h>

#include <cstdlib>
#include <tuple>

#include "client/support/open_file.h"

namespace sanquan::inline support {

// Touches the file that SANQUAN_SUCCESS_FILE names, if any. If that fails, the job shows as overdue.
inline void record_job_success() {
    if (const char* file = std::getenv("SANQUAN_SUCCESS_FILE")) {
        std::ignore = OpenFile::open(file, O_WRONLY | O_CREAT | O_TRUNC);
    }
}

}  // namespace sanquan::inline support
