#include "node/gateway/views/bank_records.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>

#include "contracts/bank/corrections.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/bank_keys.h"
#include "node/gateway/access/key_shape.h"
#include "node/reports/journal/bank_rows.h"

namespace sanquan::node {

std::vector<Bytes> keys_listed_by(const Bytes& key, const Bytes& value) {
    if (key.starts_with("payout-open/") || key.starts_with("payout-of/")) {
        return {keys::payout(key.substr(key.rfind('/') + 1))};
    }
    if (wire::ReferenceRecord entry;
        key.starts_with("bank-waiting/") && entry.ParseFromString(value)) {
        return {entry.subject()};
    }
    if (wire::PayoutFileRecord file;
        key.starts_with("payout-file/") && file.ParseFromString(value)) {
        std::vector<Bytes> payouts;
        payouts.reserve(static_cast<std::size_t>(file.payouts_size()));
        for (const std::string& id : file.payouts()) {
            payouts.push_back(keys::payout(id));
        }
        return payouts;
    }
    return {key};
}

Result<std::string> cursor_before_day(const ReadView& state, const Bytes& prefix,
                                      const std::string& date) {
    const KeyShape shape = shape_of(prefix + keys::sortable(1));
    if (shape.type != "bank-line" || shape.parties.empty()) {
        return fail(Code::kBadRequest, "from_day needs a key such as bank-line/CNY/BANK/");
    }
    SANQUAN_TRY_ASSIGN(const std::uint64_t day, journal::parse_bank_date(date));
    // Lines have no gaps, and their days never go back, so the number of earlier ones is found bit by bit.
    std::uint64_t earlier = 0;
    for (std::uint64_t step = std::uint64_t{1} << 40U; step > 0; step /= 2) {
        const auto line =
            contracts::load<wire::BankLineRecord>(state, prefix + keys::sortable(earlier + step));
        earlier += line && line->entry().day() < day ? step : 0;
    }
    return keys::sortable(earlier);
}

void add_corrected_credits(const StateSnapshot& state, const wire::DraftRecord& draft,
                           boost::json::object& shown) {
    const wire::SubmitDraft terms = contracts::terms_of(draft);
    if (std::ranges::none_of(terms.operations(), &wire::Operation::has_correct_credit)) {
        return;
    }
    boost::json::array& credits = shown["credits"].emplace_array();
    for (const wire::Operation& operation : terms.operations()) {
        const wire::CreditRecord credit = contracts::credit_drafted(
            *state.view, state.time, draft.submitter(), operation.correct_credit());
        credits.push_back(credit.member().empty() ? boost::json::value()
                                                  : boost::json::value(to_json(credit)));
    }
}

}  // namespace sanquan::node
