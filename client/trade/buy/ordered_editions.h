// An order that is paid at once can buy many editions. Its buyer gets and checks them all before it accepts.
#pragma once

#include "client/trade/buy/description_check.h"
#include "client/trade/buy/edition_folder.h"
#include "client/trade/buy/order.h"
#include "client/trade/buy/receive.h"

namespace sanquan::trade {

// Downloads every edition that the delivered order opens. Fails if one does not come.
// Where one differs from its signed inspection, it adds that to `check`.
Status receive_ordered_editions(Buyer& buyer, const Order& order, const ReceiveOptions& options,
                                EditionFolder& folder, DescriptionCheck& check);

}  // namespace sanquan::trade
