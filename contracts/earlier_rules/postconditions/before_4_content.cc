// Under rules version 3, this door asked for the title and the consent that the gate asks for now.
#include <string>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/postconditions/content/guards.h"

namespace sanquan::contracts::content_door {

Verdict check_giving_before_4(const Passage& passage, const std::string& code,
                              const wire::AssetRecord& asset, bool leaves_owners) {
    const ReadView& view = passage.overlay;
    if (asset.derived() && leaves_owners) {
        SANQUAN_TRY_PASS(
            require_sources_not_withdrawn(view, passage.context, code, asset, asset.content()));
    }
    if (!exists<tables::ContentTies>(view, code)) {
        return kPass;
    }
    if (twin_rests(view, code, asset)) {
        return refuse_copy(code, lead_of(view, code), asset.content());
    }
    return leaves_owners ? require_not_withdrawn(view, passage.context, code, asset.content())
                         : kPass;
}

}  // namespace sanquan::contracts::content_door
