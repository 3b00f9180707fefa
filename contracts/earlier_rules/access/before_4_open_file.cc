#include "contracts/earlier_rules/access/before_4_open_file.h"

#include "contracts/core/explain.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/rights/asset_rules.h"

namespace sanquan::contracts::questions {

Verdict may_publish_before_4(const ReadView& view, const Context& now, const AccessTerms& terms) {
    SANQUAN_TRY_PASS(tradable(view, now, terms.asset, {}));
    return require_not_withdrawn(view, now, terms.asset, terms.fingerprint);
}

}  // namespace sanquan::contracts::questions
