#include "client/cli/proofs/paper_seal.h"

#include <fmt/core.h>

#include <string_view>
#include <utility>

#include "client/support/base64.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

std::string seal_mark(std::string_view name) { return fmt::format("data-{}=\"", name); }

std::string seal_part(std::string_view name, ByteView bytes) {
    return fmt::format("<div hidden {}{}\"></div>\n", seal_mark(name), to_base64(bytes));
}

Result<Bytes> read_seal_part(ByteView page, std::string_view name) {
    const std::string mark = seal_mark(name);
    const auto at = page.find(mark);
    if (at == ByteView::npos) {
        return fail(Code::kBadEncoding);
    }
    page.remove_prefix(at + mark.size());
    return from_base64(page.substr(0, page.find('"')));
}

// A device signs only short messages, so this holds the page's digest.
Bytes seal_message(const ChainId& chain, const PublicKey& key, ByteView page) {
    const auto algorithm =
        key.algorithm == KeyAlgorithm::kSm2 ? HashAlgorithm::kSm3 : HashAlgorithm::kSha256;
    return domain_message("paper", chain, hash(algorithm, {page}).bytes());
}

}  // namespace

Result<PaperSigner> verify_signer(const SignerVouchers& vouchers, const VoucherCheck& check) {
    SANQUAN_TRY_ASSIGN(const VerifiedFact named, check(vouchers.organisation));
    SANQUAN_TRY_ASSIGN(const VerifiedFact basis, check(vouchers.key));
    wire::OrganisationRecord organisation;
    wire::KeyRecord record;
    if (named.kind != FactKind::kHeld || basis.kind != FactKind::kHeld ||
        !organisation.ParseFromString(named.value) || !record.ParseFromString(basis.value)) {
        return fail(Code::kProofInvalid);
    }
    SANQUAN_TRY_ASSIGN(const PublicKey key, from_wire(record.key()));
    const bool is_limited = basis.key == keys::delivery_key(key.id().view());
    const bool is_in_force =
        record.revoked_ms() == 0 && record.valid_from_ms() <= basis.time.value &&
        (record.valid_until_ms() == 0 || basis.time.value < record.valid_until_ms());
    if (!is_in_force || (!is_limited && basis.key != keys::key(key.id().view())) ||
        named.key != keys::organisation(record.organisation())) {
        return fail(Code::kProofInvalid);
    }
    return PaperSigner{record.organisation(), organisation.name(), key, is_limited, basis};
}

Result<std::string> seal_paper(std::string page, const SignerVouchers& vouchers,
                               const ChainId& chain, const SigningKey& key) {
    page += seal_part("signer", vouchers.organisation) + seal_part("signer-key", vouchers.key);
    SANQUAN_TRY_ASSIGN(const Bytes signature,
                       key.try_sign(seal_message(chain, key.public_key(), page)));
    return page + seal_part("seal", signature);
}

Result<std::optional<PaperSigner>> verify_paper_seal(ByteView file, const VoucherCheck& check) {
    if (file.find(seal_mark("seal")) == ByteView::npos) {
        return std::optional<PaperSigner>();
    }
    SANQUAN_TRY_ASSIGN(const Bytes signature, read_seal_part(file, "seal"));
    const std::string last_line = seal_part("seal", signature);
    if (!file.ends_with(last_line)) {
        return fail(Code::kProofInvalid);
    }
    file.remove_suffix(last_line.size());
    SignerVouchers vouchers;
    SANQUAN_TRY_ASSIGN(vouchers.organisation, read_seal_part(file, "signer"));
    SANQUAN_TRY_ASSIGN(vouchers.key, read_seal_part(file, "signer-key"));
    SANQUAN_TRY_ASSIGN(PaperSigner signer, verify_signer(vouchers, check));
    if (!sanquan::verify(signer.key, seal_message(signer.basis.chain.id, signer.key, file),
                         signature)) {
        return fail(Code::kProofInvalid);
    }
    return std::optional(std::move(signer));
}

}  // namespace sanquan::cli
