#include "client/trade/sell/listing/listing_vat.h"

#include "client/import/sheets/cell_values.h"
#include "client/import/trades/cell_words.h"
#include "client/support/visible.h"
#include "client/trade/sell/listing/listing_plan.h"
#include "client/trade/sell/listing/tariff.h"

namespace sanquan::trade {
namespace {

constexpr std::uint32_t kTypedVatMax = 5'000;

wire::SetVat& add_vat_move(const wire::SetVat& vat, SaleMoves& moves) {
    moves.steps.emplace_back("vat");
    return *moves.operations.emplace_back().mutable_set_vat() = vat;
}

}  // namespace

Result<wire::SetVat> parse_vat(const Language& language, std::string_view typed) {
    std::string text = imports::upper_cell(typed);
    std::erase(text, ' ');
    wire::SetVat vat;
    if (imports::is_one_of(text, "EXEMPT|免税|免征")) {
        vat.set_exempt(true);
        return vat;
    }
    text = text == "0" ? "0%" : text;
    // A bare 6 could be 6 % or, as with --fee, 0.06 %.
    const std::size_t end = text.find('%') + 1;
    const auto rate = parse_share(text.substr(0, end));
    const std::string rest = text.substr(end);
    const bool is_extra = imports::is_one_of(rest, "EXTRA|EXCLUDED|不含税|另计");
    if (!rate || *rate > kTypedVatMax ||
        !(is_extra || rest.empty() || imports::is_one_of(rest, "INCLUDED|含税"))) {
        return fail(
            Code::kBadVat,
            language.say(
                "'{0}': write 6% if the price includes VAT, '6% extra' if it does not, or exempt",
                "“{0}”：价格含税请写 6%，不含税请写 6%不含税，免税请写 免税", visible(typed)));
    }
    vat.set_rate_basis_points(*rate);
    vat.set_not_included(is_extra);
    return vat;
}

Status read_vat_terms(const Session& session, const SellingParty& party, Sale& sale) {
    if (!sale.options.vat.is_set) {
        return {};
    }
    if (!party.has_rules_4) {
        return fail(Code::kBadRequest,
                    session.say("--vat needs rules version 4", "--vat 需要第 4 版规则"));
    }
    SANQUAN_TRY_ASSIGN(sale.terms.vat, parse_vat(session, sale.options.vat.text));
    if (sale.terms.vat->exempt() && !party.has_rules_5) {
        return fail(Code::kBadRequest, session.say("--vat exempt needs rules version 5",
                                                   "--vat 免税 需要第 5 版规则"));
    }
    return {};
}

std::optional<wire::SetVat> planned_vat(const Sale& sale) {
    return sale.listed && !sale.options.vat.is_stated ? sale.listed_vat : sale.terms.vat;
}

bool changes_vat(const Sale& sale) {
    const auto planned = planned_vat(sale);
    return sale.listed && planned &&
           (!sale.listed_vat ||
            planned->SerializeAsString() != sale.listed_vat->SerializeAsString());
}

void add_vat_change(const Session& session, const SellingParty& party, const Sale& sale,
                    SaleMoves& moves) {
    if (sale.terms.seller == party.id && changes_vat(sale) && !sale.has_signed("vat") &&
        !will_replace_listing(session, sale)) {
        moves.changed_listing = sale.way.listing;
        add_vat_move(*planned_vat(sale), moves).set_listing(sale.way.listing);
    }
}

void add_new_listings_vat(const Sale& sale, const std::string& reference, SaleMoves& moves) {
    if (const auto vat = planned_vat(sale)) {
        add_vat_move(*vat, moves).set_listing_reference(reference);
    }
}

}  // namespace sanquan::trade
