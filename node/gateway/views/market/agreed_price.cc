#include "node/gateway/views/market/agreed_price.h"

#include <algorithm>
#include <optional>

#include "contracts/core/checks.h"
#include "contracts/market/listings/private_offers.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_market.pb.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/access/readable_records.h"
#include "node/index/candidates.h"

namespace sanquan::node {

void add_offer_end(const ReadView& view, const std::string& negotiation,
                   boost::json::object& shown) {
    if (const auto offer = contracts::find_private_offer(view, negotiation)) {
        const TimeMs until{offer->valid_until_ms()};
        const auto ended =
            contracts::commitment_end(view, offer->seller(), keys::negotiation(negotiation));
        shown["offer_until_ms"] = std::to_string(std::min(until, ended.value_or(until)).value);
    }
}

Result<boost::json::value> find_agreed_price(const LedgerService& ledger, SubjectIndex& index,
                                             const Call& call, const std::string& listing,
                                             const std::string& buyer) {
    Candidates candidates(index);
    candidates.filter("negotiation/", Facet::kParty, buyer);
    wire::NegotiationRecord read;
    ReadableRecords own(
        ledger, call, "negotiation/",
        [&](const StateSnapshot&, const std::string&, const Bytes& value) {
            return read.ParseFromString(value) && read.consumer() == buyer;
        },
        &candidates);
    const TimeMs now = present_time(own.state(), call);
    std::optional<Amount> lowest;
    boost::json::value agreed;
    while (true) {
        SANQUAN_TRY_ASSIGN(const auto record, own.next());
        if (!record) {
            return agreed;
        }
        if (read.listing() != listing || read.state() != wire::FINALIZED || read.used() ||
            contracts::require_commitment(*own.state().view, now, read.provider(),
                                          keys::negotiation(read.id()))
                .refused()) {
            continue;
        }
        const auto offer = contracts::find_private_offer(*own.state().view, read.id());
        const Amount price = contracts::amount_of(read.price());
        if ((offer && now.value >= offer->valid_until_ms()) || (lowest && *lowest <= price)) {
            continue;
        }
        lowest = price;
        agreed = boost::json::object{{"negotiation", read.id()}, {"price", to_json(read.price())}};
        if (offer) {
            agreed.as_object()["until_ms"] = std::to_string(offer->valid_until_ms());
        }
    }
}

}  // namespace sanquan::node
