#include "client/cli/queries/vat_text.h"

#include "client/trade/sell/tariff.h"

namespace sanquan::cli {

std::string vat_text(const Language& language, std::uint64_t basis_points, bool is_included) {
    const std::string rate = trade::share_text(static_cast<std::uint32_t>(basis_points));
    return is_included ? language.say("including {0} VAT", "含 {0} 增值税", rate)
                       : language.say("plus {0} VAT, paid to the seller outside the ledger",
                                      "不含税，{0} 增值税须在账本之外另付卖方", rate);
}

std::string vat_suffix(const Language& language, const api::ListingAbout& about) {
    if (!about.has_vat()) {
        return {};
    }
    return language.say(
        " ({0})", "（{0}）",
        vat_text(language, about.vat().rate_basis_points(), about.vat().included()));
}

}  // namespace sanquan::cli
