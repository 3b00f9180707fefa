#include "client/trade/sell/listing/tariff.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/support/money_text.h"
#include "ledger/base/amount.h"
#include "ledger/base/number.h"

namespace sanquan::trade {
namespace {

constexpr const char* kTariffForm = "exchange-tariff";
constexpr unsigned kShareDecimals = 2;
// BOUND: a network has only a few exchanges.
constexpr int kTariffPagesMax = 100;

std::uint32_t tariff_field(const api::StatementEntry& entry, std::string_view name) {
    for (const auto& value : entry.statement().terms().values()) {
        if (value.name() == name) {
            return std::min(kTariffMax, parse_whole<std::uint32_t>(value.value()).value_or(0));
        }
    }
    return 0;
}

}  // namespace

Result<Tariffs> load_tariffs(const GetFromNode& get) {
    auto request = api::ListStatements().subject("network").status("IN_FORCE").form(kTariffForm);
    Tariffs tariffs;
    for (int pages = 0; pages < kTariffPagesMax; ++pages) {
        const auto page = request.get(get);
        if (!page) {
            const Code code = page.error().code;
            if (code == Code::kNotFound || code == Code::kNoSuchResource) {
                break;
            }
            return tl::unexpected(page.error());
        }
        for (const auto& entry : page->statements()) {
            tariffs[entry.statement().signer()] = {tariff_field(entry, "files"),
                                                   tariff_field(entry, "calls")};
        }
        const std::string next = page->next_cursor();
        if (next.empty()) {
            break;
        }
        request.cursor(next);
    }
    return tariffs;
}

wire::Operation make_tariff_statement(const Tariff& tariff) {
    wire::Operation operation;
    wire::MakeStatement& terms = *operation.mutable_make_statement();
    terms.set_form(kTariffForm);
    terms.set_subject("network");
    for (const auto& [name, fee] :
         {std::pair{"files", tariff.files}, std::pair{"calls", tariff.calls}}) {
        wire::Fact& value = *terms.add_values();
        value.set_name(name);
        value.set_value(std::to_string(fee));
    }
    return operation;
}

std::optional<std::uint32_t> asked_fee(const Tariffs& tariffs, const wire::CreateListing& listing) {
    const auto found = tariffs.find(listing.exchange());
    const bool charges_uses = std::ranges::any_of(
        listing.constraints(), [](const auto& one) { return one.left_operand() == "payAmount"; });
    if (found == tariffs.end() ||
        !(listing.has_price() || listing.calls().has_price() || charges_uses)) {
        return std::nullopt;
    }
    return listing.has_calls() ? found->second.calls : found->second.files;
}

std::uint32_t fee_of(const wire::CreateListing& listing) {
    std::uint32_t fee = 0;
    for (const wire::SplitShare& share : listing.split()) {
        fee += share.part() == wire::EXCHANGE_FEE ? share.basis_points() : 0;
    }
    return fee;
}

void set_fee(std::uint32_t fee, const std::string& seller, wire::CreateListing& listing) {
    std::vector<wire::SplitShare> split(listing.split().begin(), listing.split().end());
    std::erase_if(split, [](const auto& share) { return share.part() == wire::EXCHANGE_FEE; });
    const auto own = std::ranges::find_if(split, [&](const auto& share) {
        return share.part() >= wire::OPERATOR && share.organisation() == seller;
    });
    if (own == split.end()) {
        return;
    }
    const std::uint32_t both = own->basis_points() + fee_of(listing);
    fee = std::min(fee, both - 1);
    own->set_basis_points(both - fee);
    if (fee > 0) {
        wire::SplitShare& share = split.emplace_back();
        share.set_part(wire::EXCHANGE_FEE);
        share.set_organisation(listing.exchange());
        share.set_basis_points(fee);
    }
    std::ranges::stable_sort(split, {}, &wire::SplitShare::part);
    listing.mutable_split()->Assign(split.begin(), split.end());
}

std::optional<std::uint32_t> parse_share(std::string typed) {
    for (const std::string_view sign : {"%", "％"}) {
        if (typed.ends_with(sign)) {
            typed.resize(typed.size() - sign.size());
            const auto hundredths = parse_decimal(typed, kShareDecimals);
            typed = hundredths ? hundredths->to_string() : "";
        }
    }
    const auto points = parse_whole<std::uint32_t>(typed);
    return points && *points <= kBasisPointsWhole ? points : std::nullopt;
}

std::string share_text(std::uint32_t basis_points) {
    const std::string text = decimal_text(std::to_string(basis_points), kShareDecimals);
    return (text.ends_with(".00") ? text.substr(0, text.size() - 3) : text) + '%';
}

}  // namespace sanquan::trade
