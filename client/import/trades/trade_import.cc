#include "client/import/trades/trade_import.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "client/import/trades/earlier_results.h"
#include "client/import/trades/earlier_sales.h"
#include "client/import/trades/held_rows.h"
#include "client/import/trades/joined_units.h"
#include "client/import/trades/party_names.h"
#include "client/import/trades/rival_prices.h"
#include "client/import/trades/trade_batches.h"
#include "client/import/trades/trade_table.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"

namespace sanquan::imports {
namespace {

Result<std::vector<Sheet>> load_sheets(const std::filesystem::path& file,
                                       const std::string& encoding, const Language& language) {
    SANQUAN_TRY_ASSIGN(const auto bytes, read_whole_file(file, kSheetFileBytesMax));
    return read_sheets(bytes, encoding, language);
}

bool may_be_booked(const TradeRow& trade) {
    return trade.is_unchecked() || trade.status == TradeStatus::kInvalid;
}

}  // namespace

Status TradeImport::read() {
    SANQUAN_TRY(load_table());
    SANQUAN_TRY_ASSIGN(const auto* profile, session_.profile());
    std::vector<std::string> signers = flags_.also;
    signers.insert(signers.begin(), flags_.as);
    for (std::string& signer : signers) {
        signer = profile->organisation_id(signer);
    }
    SANQUAN_TRY_ASSIGN(ledger_, open_ledger(session_, flags_.as));
    sender_ = signers.front();
    batches_.emplace(session_, *ledger_, std::move(signers));
    return read_rows(parties_.emplace(session_, *ledger_));
}

Status TradeImport::check(const TradeConsent& consent) {
    SANQUAN_TRY_ASSIGN(booked_, load_booked_sales(session_, ledger_.value(), sender_, trades_));
    recognise_booked(booked_, table_, trades_);
    SANQUAN_TRY(recognise_earlier_readings());
    SANQUAN_TRY(hold_doubtful(consent));
    SANQUAN_TRY(batches_->check(trades_));
    if (!flags_.out_of_order) {
        SANQUAN_TRY(batches_->hold_overtaken(trades_));
    }
    compare_with_booked(session_, booked_, trades_);
    review();
    return {};
}

std::filesystem::path TradeImport::result_path(bool is_dry_run) const {
    return flags_.out.empty() ? std::filesystem::path(flags_.file)
                                    .replace_extension(is_dry_run ? ".check.csv" : ".result.csv")
                              : std::filesystem::path(flags_.out);
}

Status TradeImport::load_table() {
    SANQUAN_TRY_ASSIGN(auto sheets, load_sheets(flags_.file, flags_.encoding, session_));
    reported_ = take_earlier_results(sheets);
    SANQUAN_TRY_ASSIGN(table_,
                       find_trade_table(std::move(sheets), flags_.sheet, flags_.columns, session_));
    SANQUAN_TRY_ASSIGN(rules_.filter, RowFilter::make(table_.header, flags_.where, session_));
    std::error_code absent;
    if (std::filesystem::equivalent(result_path(flags_.dry_run), flags_.file, absent)) {
        return fail(Code::kBadRequest,
                    session_.say("the results would replace the file itself; give another --out",
                                 "结果会覆盖原文件；请另行指定 --out"));
    }
    const std::filesystem::path last_result = result_path(/*is_dry_run=*/false);
    if (std::filesystem::is_regular_file(last_result, absent)) {
        sheets = load_sheets(last_result, "", session_).value_or(std::vector<Sheet>());
        reported_.merge(take_earlier_results(sheets));
    }
    return {};
}

Status TradeImport::read_rows(PartyNames& parties) {
    SANQUAN_TRY_ASSIGN(rules_.seller, parties.id_of(flags_.as));
    rules_.party_of = [&parties](const std::string& cell) { return parties.id_of(cell); };
    rules_.prices.exponent_of = [this](const std::string& currency) {
        return session_.directory().exponent(currency);
    };
    rules_.prices.currency = flags_.currency;
    if (!flags_.decimal.empty()) {
        rules_.prices.decimal_sign = flags_.decimal == "comma" ? ',' : '.';
    }
    if (!flags_.date_order.empty()) {
        rules_.date_order =
            flags_.date_order == "dmy" ? DateOrder::kDayFirst : DateOrder::kMonthFirst;
    }
    settle_trade_columns(table_, rules_, session_);
    SANQUAN_TRY(check_rival_prices(table_, rules_, session_));
    SANQUAN_TRY_ASSIGN(trades_, read_trades(table_, rules_, session_));
    order_ = settle_booking_order(table_, trades_);
    filter_advice_ = find_unfinished(table_, rules_.filter, trades_);
    return {};
}

// The ledger is asked, and not only its journal, because a node may lack the journal of that time.
Status TradeImport::recognise_earlier_readings() {
    if ((booked_.is_complete && booked_.by_reference.empty()) ||
        std::ranges::none_of(trades_, may_be_booked)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(auto earlier, read_trades_as_before(table_, rules_, session_));
    SANQUAN_TRY(recognise_reading(std::move(earlier)));
    if (joined_unit(table_.cell(table_.header, "price").text).words.empty() &&
        std::ranges::count(trades_, TradeStatus::kInvalid, &TradeRow::status) == 0) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(auto literal, read_trades_literally(table_, rules_, session_));
    return recognise_reading(std::move(literal));
}

Status TradeImport::recognise_reading(std::vector<TradeRow> earlier) {
    std::set<std::string> references;
    for (const TradeRow& trade : trades_) {
        references.insert(trade.reference);
    }
    for (std::size_t i = 0; i < earlier.size(); ++i) {
        const std::string& reference = earlier[i].reference;
        if (!may_be_booked(trades_[i]) || references.contains(reference) ||
            (booked_.is_complete && !booked_.by_reference.contains(reference))) {
            earlier[i].mark(TradeStatus::kSkipped);
        }
    }
    SANQUAN_TRY(batches_->check(earlier));
    adopt_earlier_references(session_, earlier, trades_);
    return {};
}

bool TradeImport::allows(TradeDoubt doubt) const {
    return std::ranges::find(flags_.allow, doubt_word(doubt)) != flags_.allow.end();
}

bool TradeImport::has_unfinished() const {
    return std::ranges::any_of(
        trades_, [](const TradeRow& trade) { return trade.doubt == TradeDoubt::kUnfinished; });
}

Status TradeImport::hold_doubtful(const TradeConsent& consent) {
    if (!booked_.is_complete) {  // a row that is booked already raises no doubt
        SANQUAN_TRY(batches_->find_booked(trades_));
    }
    if (!allows(TradeDoubt::kUnfinished)) {
        hold_unfinished(session_, trades_);
    }
    const bool may_ask = consent && !has_unfinished();
    if (!allows(TradeDoubt::kRepeat)) {
        hold_repeats(session_, booked_, table_, trades_);
    }
    if (may_ask) {
        seek_consent(consent, TradeDoubt::kRepeat, trades_);
    }
    if (!allows(TradeDoubt::kZeroPrice)) {
        hold_zero_prices(session_, trades_);
    }
    if (may_ask) {
        seek_consent(consent, TradeDoubt::kZeroPrice, trades_);
    }
    return {};
}

void TradeImport::review() {
    TradeReview review{session_, table_, rules_, trades_, {}};
    if (order_ != BookingOrder::kAsListed) {
        review.warnings.push_back({"order", booking_order_sentence(order_, session_), {}});
    }
    warn_of_lost_bookings(review, reported_);
    if (!booked_.is_complete) {
        review.warnings.push_back(
            {"no_journal",
             session_.say("this node lacks part of the journal, so a sale that was booked under a "
                          "damaged reference goes unnoticed; choose another node with --node",
                          "本节点缺少部分流水，无法发现以被改动的编号入账的交易；请用 --node "
                          "换一个节点"),
             {}});
    }
    warn_of_contradictions(review);
    warn_of_odd_rows(review);
    warnings_ = std::move(review.warnings);
}

Status TradeImport::send() { return batches_.value().send(trades_); }

void TradeImport::give_up(const std::string& reason) {
    for (TradeRow& trade : trades_) {
        if (trade.is_to_send()) {
            trade.mark(TradeStatus::kNotSent, reason);
        }
    }
}

}  // namespace sanquan::imports
