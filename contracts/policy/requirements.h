// Holds an operation against the requirements of its hooks. It only reads, and it can only refuse.
#pragma once

#include <initializer_list>
#include <string_view>

#include "contracts/core/contract.h"
#include "contracts/policy/licensing.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// `view` is the state after the operation, and `created` the subject of its outcome. Refusals:
// ledger/base/codes/row_rules.def.
Verdict check_requirements(const wire::Operation& operation, std::string_view created,
                           const Context& context, const ReadView& view);

// The hooks that a row marks with before(). Processing ends the statements about the old content, so they are read first.
Verdict check_requirements_before(const wire::Operation& operation, const Context& context,
                                  const ReadView& view);

// The hook of trade_ownership. Its contract calls this with the record that it has read anyway, which is enough to
// clear most sales.
Verdict check_sale_requirements(const wire::TradeOwnership& sale, const wire::AssetRecord& asset,
                                const Context& context, const ReadView& view);

// Presents a licence or a use at hooks that its operation does not name. The operation's weight bounds the reads.
Verdict check_licensing(const Licensing& licensing, std::initializer_list<std::string_view> hooks,
                        const wire::Operation& operation, const Context& context,
                        const ReadView& view);

// As above, with those requirements of a grant and a delivery that ask for the destination.
Verdict check_export(const Licensing& licensing, const wire::Operation& operation,
                     const Context& context, const ReadView& view);

}  // namespace sanquan::contracts
