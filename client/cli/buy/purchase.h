// Takes one purchase from wherever the ledger says that it is to the file and the voucher.
//
// Every run of it uses the same reference, which the ledger accepts once. So a run that is killed, repeated elsewhere or
// started twice cannot pay twice, and it needs no state of its own.
#pragma once

#include <chrono>
#include <filesystem>
#include <string>

#include "client/cli/buy/receive.h"

namespace sanquan::cli::buy {

struct PurchaseFlags : ReceiveFlags {
    std::string listing;
    std::string reference;  // empty: the node finds one for the asset
    std::string complaint;  // the reason
    std::filesystem::path voucher;
    std::chrono::milliseconds deliver_within = std::chrono::hours(1);
    std::chrono::milliseconds accept_within{};  // 0: a week, or what the listing allows
    bool sealed = false;
    bool inspect = false;
    bool order_anyway = false;
};

Status purchase(Context& context, const PurchaseFlags& flags);

}  // namespace sanquan::cli::buy
