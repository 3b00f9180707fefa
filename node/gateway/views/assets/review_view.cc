#include "node/gateway/views/assets/review_view.h"

#include <array>
#include <cstddef>
#include <string_view>

#include "contracts/assets/open_reviews.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/grants/use_chain.h"
#include "node/gateway/access/statement_access.h"

namespace sanquan::node {
namespace {

// The operator that offers the asset, if it delivers it, or else the largest owner.
std::string likeliest_seller(const ReadView& view, const contracts::Context& now,
                             const std::string& code) {
    const auto offers = contracts::peek<wire::OffersRecord>(view, keys::offers(code));
    return offers && contracts::service_for(view, now, offers->seller(), code)
               ? offers->seller()
               : contracts::largest_owner(*contracts::peek_asset(view, code));
}

}  // namespace

void add_review(const ReadView& view, const contracts::BlockContext& block, const std::string& code,
                const MaybeViewer& viewer, boost::json::object& body) {
    if (!viewer || !block.has(contracts::Change::kReviewersDownload)) {
        return;
    }
    const contracts::Context office = asked_by(contracts::question_context(block), *viewer);
    const bool is_open = contracts::is_reviewing(view, office, code);
    const bool supervises = !is_open && contracts::supervises_asset(view, office, code);
    if (!is_open && !supervises &&
        !contracts::holds_role(view, office, office.sender, wire::EXCHANGE)) {
        return;
    }
    constexpr auto kAnswers =
        std::to_array<std::string_view>({"NOT_ASKED", "ASKED", "REFUSED", "AGREED"});
    const auto request = is_open || supervises ? contracts::file_request_of(view, office, code)
                                               : contracts::FileRequest();
    body["review"] = boost::json::object{
        {"seller", request.seller.empty() ? likeliest_seller(view, office, code) : request.seller},
        {"sample", supervises ? "" : to_hex(contracts::consented_sample(view, office, code))},
        {"file", kAnswers[static_cast<std::size_t>(request.answer)]}};
    if (supervises) {
        body["review"].as_object()["supervises"] = true;
    }
}

}  // namespace sanquan::node
