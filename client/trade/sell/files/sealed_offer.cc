#include "client/trade/sell/files/sealed_offer.h"

#include <fmt/core.h>

#include "client/seller/sealed/chunk_states.h"
#include "client/seller/storage/fingerprints.h"
#include "client/support/progress.h"
#include "client/trade/sell/listing/listing_plan.h"
#include "client/trade/sell/listing/publicity.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/base/amount.h"

namespace sanquan::trade {
namespace {

constexpr const char* kSealedOfferForm = "sealed-offer";

// What an earlier run chose must not renew an offer that the seller has withdrawn since.
bool lacks_sealed_offer(const Sale& sale) {
    return sale.sealed.state == text(Code::kSealedNotOffered) &&
           (sale.options.sealed.is_stated || !sale.sealed.was_offered);
}

Status check_sealable(const Session& session, const Sale& sale) {
    const wire::Money& price =
        sale.listed && !sale.options.price.is_stated ? sale.listed->price() : sale.terms.price;
    const bool is_free = (sale.listed || sale.options.price.is_set) &&
                         Amount::decode(price.amount()).value_or(Amount()).is_zero();
    if (is_free || !is_general_and_impersonal(sale)) {
        return fail(Code::kSealedNotAllowed, session.say("leave out --sealed", "请去掉 --sealed"));
    }
    return {};
}

}  // namespace

Status prepare_sealed_offer(const Session& session, const SellingParty& party, const Sale& sale) {
    if (!sale.options.sealed.is_stated || !sale.has_file() || sale.terms.seller != party.id ||
        !party.server.empty()) {
        return {};
    }
    const seller::ServedFiles list{.files = {}, .stores = party.stores};
    SANQUAN_TRY_ASSIGN(auto source, seller::open_source(list, sale.file));
    seller::OfferedFile file{std::move(source), sale.file.salt};
    Progress progress(session,
                      session.say("Preparing the file for sealing", "正在为密封交付做准备"));
    return seller::save_chunk_states(
        party.folder, to_hex(sale.fingerprint), file, [&](std::uint64_t done) {
            progress.update(
                fmt::format("{} / {} MiB", done >> 20U, file.source->facts().size >> 20U));
            return true;
        });
}

Status read_sealed_offer(Ledger& ledger, Sale& sale) {
    if (!sale.options.sealed.is_set) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto consents, load_statements(ledger, "asset/" + sale.file.asset,
                                                            kSealedConsentForm, "IN_FORCE"));
    for (const auto& consent : consents) {
        sale.sealed.consenting.insert(consent.statement().signer());
    }
    if (sale.sealed.state == text(Code::kSealedNotOffered)) {
        const std::string listing = "listing/" + sale.way.listing;
        SANQUAN_TRY_ASSIGN(const auto offers,
                           load_statements(ledger, listing, kSealedOfferForm, ""));
        sale.sealed.was_offered = !offers.empty();
    }
    return {};
}

Status add_sealed_moves(const Session& session, const SellingParty& party, const Sale& sale,
                        SaleMoves& moves) {
    const bool is_stated = sale.options.sealed.is_stated;
    SANQUAN_TRY(is_stated ? check_sealable(session, sale) : Status());
    const auto add = [&](const char* form, const std::string& subject) {
        if (!sale.has_signed(form)) {
            moves.steps.emplace_back(form);
            moves.operations.push_back(statement_about(subject, form));
        }
    };
    // A consent ends with the content that it was given for, so it waits until the asset has some.
    if (is_stated && !sale.way.asset.content().empty() && owners_of(sale).contains(party.id) &&
        !sale.sealed.consenting.contains(party.id)) {
        add(kSealedConsentForm, "asset/" + sale.file.asset);
    }
    if (sale.options.sealed.is_set && sale.terms.seller == party.id && lacks_sealed_offer(sale) &&
        !will_replace_listing(session, sale)) {
        moves.changed_listing = sale.way.listing;
        add(kSealedOfferForm, "listing/" + sale.way.listing);
    }
    return {};
}

}  // namespace sanquan::trade
