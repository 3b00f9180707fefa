#include "client/cli/buy/call_offer.h"

#include <algorithm>

#include "client/cli/queries/call_price.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::cli::buy {

std::optional<std::uint64_t> counted_calls(const boost::json::object& listing) {
    std::optional<std::uint64_t> most;
    for (const auto& one : member_objects(member_object(listing, "terms"), "constraints")) {
        wire::Constraint constraint;
        if (from_json(one, constraint) && constraint.left_operand() == "count" &&
            constraint.right_operand_size() > 0) {
            auto bound = parse_whole<std::uint64_t>(constraint.right_operand(0)).value_or(0);
            bound -= constraint.operator_() == "lt" && bound > 0 ? 1U : 0U;
            most = std::min(most.value_or(bound), bound);
        }
    }
    return most;
}

std::string calls_price_words(const Context& context, const boost::json::object& listing) {
    wire::CallOffer offer;
    const bool is_priced =
        from_json(member_object(listing, "calls"), offer) && offer.per_calls() > 0;
    std::string each =
        is_priced ? per_call_words(context, offer) : context.say("free calls", "免费调用");
    const boost::json::object& entry = member_object(member_object(listing, "terms"), "price");
    if (entry.empty()) {
        return each;
    }
    const std::string price =
        context.directory().money(member_text(entry, "amount"), member_text(entry, "currency"));
    const auto count = counted_calls(listing);
    return count && !is_priced
               ? context.say("{0} for {1} calls", "{0}，含 {1} 次调用", price, *count)
               : context.say("{0}, then {1}", "先付 {0}，此后{1}", price, each);
}

std::string call_command(const Context& context, const boost::json::object& listing,
                         const std::string& as) {
    const boost::json::object& calls = member_object(listing, "calls");
    const auto routes = member_objects(calls, "routes");
    const bool is_free =
        !calls.contains("price") && !member_object(listing, "terms").contains("price");
    return visible("sanquan call " + shell_word(member_text(listing, "id")) + ' ' +
                   shell_word(routes.empty() ? "" : member_text(routes.front(), "name")) +
                   (is_free ? "" : context.say(" --limit MONEY", " --limit 金额")) +
                   flag_with("as", as));
}

}  // namespace sanquan::cli::buy
