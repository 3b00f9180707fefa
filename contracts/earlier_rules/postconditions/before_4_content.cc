// Under rules version 3, this postcondition asked for the title and the consent that the gate asks for now.
#include <string>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/postconditions/content/guards.h"

namespace sanquan::contracts::content_postcondition {

Verdict check_giving_before_4(const WriteSet& writes, const std::string& code,
                              const wire::AssetRecord& asset, bool leaves_owners) {
    const ReadView& view = writes.overlay;
    if (asset.derived() && leaves_owners) {
        SANQUAN_TRY_PASS(
            require_sources_not_withdrawn(view, writes.context, code, asset, asset.content()));
    }
    if (!exists<tables::ContentTies>(view, code)) {
        return kPass;
    }
    if (twin_rests(view, code, asset)) {
        return refuse_copy(code, lead_of(view, code), asset.content());
    }
    return leaves_owners ? require_not_withdrawn(view, writes.context, code, asset.content())
                         : kPass;
}

}  // namespace sanquan::contracts::content_postcondition
