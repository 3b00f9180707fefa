#include "client/cli/queries/call_price.h"

#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

// A price buys at most a million calls.
constexpr unsigned kCallDecimalsMax = 6;

}  // namespace

std::string per_call_words(const Context& context, const wire::CallOffer& offer) {
    const std::string& currency = offer.price().currency();
    const Amount price = Amount::decode(offer.price().amount()).value_or(Amount());
    const auto exponent = context.directory().exponent(currency);
    Result<Amount> scaled = price;
    for (unsigned more = 0; exponent && scaled && more <= kCallDecimalsMax; ++more) {
        const Amount each = scaled->divided_by(offer.per_calls());
        if (each.times(offer.per_calls()).value_or(Amount()) == *scaled) {
            return context.say("{0} {1} a call", "每次调用 {0} {1}", visible(currency),
                               decimal_text(each.to_string(), *exponent + more));
        }
        scaled = scaled->times(10);
    }
    return context.say("{0} per {1} calls", "每 {1} 次调用 {0}",
                       context.directory().money(price.to_string(), currency), offer.per_calls());
}

}  // namespace sanquan::cli
