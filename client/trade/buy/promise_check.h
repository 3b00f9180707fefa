// Compares editions with the columns that were promised when they were recorded. A later promise excuses nothing. One thread.
#pragma once

#include <filesystem>
#include <optional>
#include <vector>

#include "client/trade/buy/description_check.h"
#include "client/trade/buy/editions.h"

namespace sanquan::trade {

// For one series. It reads the earlier promises at most once, so make a new one for editions that have appeared since.
class PromiseCheck {
  public:
    explicit PromiseCheck(Buyer& buyer) : buyer_(&buyer) {}

    // `told` is about this edition's file, and `check` has compared the two.
    Status add_to(DescriptionCheck& check, const FileInspections& told, const Edition& edition,
                  const std::filesystem::path& file);

  private:
    // It has no columns if nothing was promised.
    Result<ColumnPromise> load_promise(const FileInspections& told, const Edition& edition);

    Buyer* buyer_;
    std::optional<std::vector<api::StatementRecord>> statements_;
};

}  // namespace sanquan::trade
