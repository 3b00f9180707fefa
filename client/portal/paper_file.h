// Names a stranger's file so that a clerk can open it safely. Any thread.
#pragma once

#include <string>

#include "ledger/base/bytes.h"

namespace sanquan::portal {

struct PaperFile {
    std::string name;
    std::string type;  // empty unless the content is that of a PDF, PNG or JPEG file
};

// SECURITY: the name ends as the content demands, or else in a way that starts no program. It names no folder.
PaperFile describe_paper_file(std::string name, ByteView content);

}  // namespace sanquan::portal
