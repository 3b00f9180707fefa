#include "contracts/rights/revenue/single_share.h"

#include "contracts/core/records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::string_view kSingleShareReference = "single-share";

}  // namespace

std::string single_share_basis(const ReadView& view, std::string_view holder,
                               std::string_view grant) {
    return or_blank(peek<tables::Reference>(view, holder, kSingleShareReference, grant))->subject();
}

bool is_single_share(const ReadView& view, std::string_view grant) {
    return !single_share_basis(view, peek_term(view, grant)->holder(), grant).empty();
}

void mark_single_share(Overlay& overlay, std::string_view holder, std::string_view grant,
                       const std::string& statement) {
    wire::ReferenceRecord mark;
    mark.set_subject(statement);
    store(overlay, keys::reference(holder, kSingleShareReference, grant), mark);
}

}  // namespace sanquan::contracts
