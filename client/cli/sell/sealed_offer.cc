#include "client/cli/sell/sealed_offer.h"

#include <algorithm>

#include "client/cli/sell/publicity.h"
#include "client/cli/shell/command.h"
#include "client/seller/fingerprints.h"
#include "client/seller/sealed/chunk_states.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/visible.h"
#include "ledger/base/amount.h"

namespace sanquan::cli {
namespace {

constexpr const char* kSealedConsentForm = "sealed-consent";
constexpr const char* kSealedOfferForm = "sealed-offer";

// What an earlier run chose must not renew an offer that the seller has withdrawn since.
bool lacks_sealed_offer(const Sale& sale) {
    return sale.sealed.state == text(Code::kSealedNotOffered) &&
           (sale.stated.contains("sealed") || !sale.sealed.was_offered);
}

bool will_replace_listing(const Context& context, const Sale& sale) {
    const auto planned = planned_listing(context, sale);
    return planned && sale.listed &&
           planned->SerializeAsString() != sale.listed->SerializeAsString();
}

Status check_sealable(const Context& context, const Sale& sale) {
    const wire::Money& price =
        sale.listed && !sale.stated.contains("price") ? sale.listed->price() : sale.terms.price;
    const bool is_free = (sale.listed || sale.choices.contains("price")) &&
                         Amount::decode(price.amount()).value_or(Amount()).is_zero();
    if (is_free || !is_general_and_impersonal(sale)) {
        return fail(Code::kSealedNotAllowed, context.say("leave out --sealed", "请去掉 --sealed"));
    }
    return {};
}

}  // namespace

Status prepare_sealed_offer(const Context& context, const SellingParty& party, const Sale& sale) {
    if (!sale.stated.contains("sealed") || sale.terms.seller != party.id || !party.server.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto list, seller::load_served_files(party.folder));
    SANQUAN_TRY_ASSIGN(auto source, seller::open_source(list, sale.file));
    seller::OfferedFile file{std::move(source), sale.file.salt};
    Progress progress(context,
                      context.say("Preparing the file for sealing", "正在为密封交付做准备"));
    return seller::save_chunk_states(
        party.folder, to_hex(sale.fingerprint), file, [&](std::uint64_t done) {
            progress.update(
                fmt::format("{} / {} MiB", done >> 20U, file.source->facts().size >> 20U));
            return true;
        });
}

Status read_sealed_offer(client::LedgerClient& ledger, Sale& sale) {
    if (!sale.choices.contains("sealed")) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto consents, load_statements(ledger, "asset/" + sale.file.asset,
                                                            kSealedConsentForm, "IN_FORCE"));
    for (const auto& consent : consents) {
        sale.sealed.consenting.insert(member_text(consent, "signer"));
    }
    if (sale.sealed.state == text(Code::kSealedNotOffered)) {
        const std::string listing = "listing/" + member_text(sale.way, "listing");
        SANQUAN_TRY_ASSIGN(const auto offers,
                           load_statements(ledger, listing, kSealedOfferForm, ""));
        sale.sealed.was_offered = !offers.empty();
    }
    return {};
}

Status add_sealed_moves(const Context& context, const SellingParty& party, const Sale& sale,
                        SaleMoves& moves) {
    const bool is_stated = sale.stated.contains("sealed");
    SANQUAN_TRY(is_stated ? check_sealable(context, sale) : Status());
    const auto add = [&](const char* form, const std::string& subject) {
        if (std::ranges::count(sale.signed_steps, form) == 0) {
            moves.steps.emplace_back(form);
            moves.operations.push_back(statement_about(subject, form));
        }
    };
    // A consent ends with the content that it was given for, so it waits until the asset has some.
    if (is_stated && !member_text(member_object(sale.way, "asset"), "content").empty() &&
        owners_of(sale).contains(party.id) && !sale.sealed.consenting.contains(party.id)) {
        add(kSealedConsentForm, "asset/" + sale.file.asset);
    }
    if (sale.choices.contains("sealed") && sale.terms.seller == party.id &&
        lacks_sealed_offer(sale) && !will_replace_listing(context, sale)) {
        add(kSealedOfferForm, "listing/" + member_text(sale.way, "listing"));
    }
    return {};
}

std::string sealed_preview(const Context& context, const Sale& sale) {
    if (!sale.choices.contains("sealed")) {
        return {};
    }
    return context.say(
        "buyers may order it encrypted. A buyer's proof, even a false one, puts up to 16 KiB of "
        "the file on the ledger for ever",
        "买方可选择密封交付。买方一旦举证（即使举证不成立），文件中至多 16 KiB "
        "的内容将永久留在账本上");
}

std::string sealed_offer_advice(const Context& context, const Sale& sale) {
    if (!sale.choices.contains("sealed")) {
        return {};
    }
    if (sale.file.asset.empty()) {
        return context.say("  Give --sealed again once the file is registered.\n",
                           "  文件登记后，请再次指定 --sealed。\n");
    }
    std::string owners;
    for (const auto& owner : owners_of(sale)) {
        if (!sale.sealed.consenting.contains(owner.first)) {
            owners += (owners.empty() ? "" : ", ") + context.directory().organisation(owner.first);
        }
    }
    if (owners.empty() && sale.sealed.state != text(Code::kSealedConsentMissing)) {
        return {};
    }
    return context.say(
        "  Sealed delivery needs the consent of {0}, because a proof discloses 16 KiB:\n    "
        "sanquan "
        "attest {1} --of {2} --as OWNER\n",
        "  举证会披露 16 KiB 内容，因此密封交付须经 {0} 同意：\n    sanquan attest {1} --of {2} "
        "--as "
        "OWNER\n",
        owners.empty() ? context.say("the owners of each source", "各来源资产的所有权人") : owners,
        kSealedConsentForm, owners.empty() ? "SOURCE" : visible(sale.file.asset));
}

}  // namespace sanquan::cli
