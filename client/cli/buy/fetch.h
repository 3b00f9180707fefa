// Downloads a file that the user already has a right to: by an order, a licence or the open channel.
#pragma once

#include <string>

#include "client/cli/buy/receive.h"

namespace sanquan::cli::buy {

struct FetchFlags : ReceiveFlags {
    std::string what;  // an order, a grant, a listing or an asset
    std::string from;
    // For the use that a counted or paid licence needs.
    std::string pay;
    std::string recipient;
    std::string spatial;
};

Status fetch(Context& context, const FetchFlags& flags);

}  // namespace sanquan::cli::buy
