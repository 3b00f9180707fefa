// `sanquan asset provenance`: where data came from and where it went.
#pragma once

#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// `subject` is an asset code, an order, a voucher's number or file, or the digest of delivered or registered data.
// `format` is "tree", "dot", "svg" or "prov".
Status show_provenance(Context& context, const std::string& subject, const std::string& as,
                       const std::string& format);

}  // namespace sanquan::cli
