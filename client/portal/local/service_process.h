// `sanquan serve` as a child of `sanquan console`, so that one Ctrl-C ends both.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <string>

#include "ledger/base/result.h"

namespace sanquan::portal {

class ServiceProcess {
  public:
    // Starts the service, or restarts it if `published` differs from the last call's. A service that somebody else runs
    // from the folder is left alone. The child ends with the calling thread, which must last as long as the program. kIo.
    Status run(const std::filesystem::path& profile, const std::filesystem::path& folder,
               const std::string& published);

  private:
    pid_t child_ = 0;
    std::string published_;
};

}  // namespace sanquan::portal
