#include "client/cli/queries/vat_text.h"

#include "client/trade/sell/listing/tariff.h"

namespace sanquan::cli {

std::string vat_text(const Language& language, const wire::SetVat& vat) {
    if (vat.exempt()) {
        return language.say("exempt from VAT", "免征增值税");
    }
    const std::string rate = trade::share_text(vat.rate_basis_points());
    return !vat.not_included() ? language.say("including {0} VAT", "含 {0} 增值税", rate)
                               : language.say("plus {0} VAT, paid to the seller outside the ledger",
                                              "不含税，{0} 增值税须在账本之外另付卖方", rate);
}

std::string vat_suffix(const Language& language, const api::ListingAbout& about) {
    if (!about.has_vat()) {
        return {};
    }
    wire::SetVat vat;
    vat.set_rate_basis_points(static_cast<std::uint32_t>(about.vat().rate_basis_points()));
    vat.set_not_included(!about.vat().included());
    vat.set_exempt(about.vat().exempt());
    return language.say(" ({0})", "（{0}）", vat_text(language, vat));
}

}  // namespace sanquan::cli
