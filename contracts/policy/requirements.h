// Checks an operation against the policy's requirements. These functions never write.
//
// A hook is a step of business, such as `list` or `order`. A requirement is a rule row that names
// hooks, a condition and what is then needed. For example, `price-quality` demands a quality report
// before an asset is listed or ordered for 100,000 yuan or more.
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

// Checks the hooks that operations.def marks with before(). Processing ends the statements about
// the old content, so they must be read before the operation runs.
Verdict check_requirements_before(const wire::Operation& operation, const Context& context,
                                  const ReadView& view);

// The hook of trade_ownership. Its contract calls this with the record that it has read anyway, which is enough to
// clear most sales.
Verdict check_sale_requirements(const wire::TradeOwnership& sale, const wire::AssetRecord& asset,
                                const Context& context, const ReadView& view);

// Checks a licence or a use against `hooks`, although its operation's row does not name them. The
// operation's weight limits the reads.
Verdict check_licensing(const Licensing& licensing, std::initializer_list<std::string_view> hooks,
                        const wire::Operation& operation, const Context& context,
                        const ReadView& view);

// As above, with those requirements of a grant and a delivery that ask for the destination.
Verdict check_export(const Licensing& licensing, const wire::Operation& operation,
                     const Context& context, const ReadView& view);

}  // namespace sanquan::contracts
