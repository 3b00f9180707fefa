// What an exchange should know before it approves a listing: whether it pays the tariff, and whether its data can be reached.
// These are findings, and stop no decision.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/policy/form_text.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "client/trade/seller_link.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::cli {

struct ListingChecks {
    std::uint32_t fee = 0;  // in basis points
    std::optional<std::uint32_t> tariff;
    std::string address;
    std::string host;           // that delivers for the seller
    std::optional<Code> reach;  // kOk, or why the data would not come; empty if nobody found out

    [[nodiscard]] bool is_below_tariff() const { return tariff && fee < *tariff; }
    [[nodiscard]] bool is_loopback() const;
};

// One for each listing. Silent services cost a few seconds in all, however many there are.
std::vector<ListingChecks> load_listing_checks(
    const Context& context, client::LedgerClient& ledger, trade::SellerLink& link,
    const std::vector<const wire::ListingRecord*>& listings);

void add_check_lines(const Context& context, const ListingChecks& checks, LabelledLines& lines);
boost::json::object checks_json(const ListingChecks& checks);

}  // namespace sanquan::cli
