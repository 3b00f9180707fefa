#include "client/cli/proofs/right_reading.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <sstream>

#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/display/time_text.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/state_keys.h"

namespace sanquan::cli {
namespace {

constexpr std::string_view kRightAttribute = "data-right=\"";
constexpr std::string_view kFilesAttribute = "data-files=\"";
constexpr std::size_t kRightClaimBytesMax = 65'536;

class RightReader {
  public:
    RightReader(const Context& context, const RightClaim& claim,
                const std::vector<VerifiedFact>& facts)
        : context_(context), claim_(claim), facts_(facts) {}

    Result<RightReading> read() {
        const std::uint64_t proven_ms = read_moment();
        read_data();
        for (const VerifiedFact& fact : facts_) {
            if (fact.key.starts_with("grant/")) {
                read_grant(fact.key);
            }
        }
        read_signer();
        if (is_contradicted_) {
            return fail(Code::kProofInvalid,
                        context_.say("the enclosed records contradict the file's conclusion",
                                     "随附记录与文件的结论相矛盾"));
        }
        read_nodes_word();
        reading_.sentence = sentence();
        const std::string whose = claim_.signer ? "signed_" : "";
        reading_.standing =
            right_words(context_, whose + (reading_.is_supported ? "supported" : "unsupported"),
                        {when(proven_ms)});
        reading_.unproven_title = right_words(context_, whose + "unproven");
        return reading_;
    }

  private:
    template <typename Record>
    [[nodiscard]] std::optional<Record> held(const Bytes& key) const {
        const auto fact = std::ranges::find(facts_, key, &VerifiedFact::key);
        Record record;
        return fact != facts_.end() && fact->kind == FactKind::kHeldAt &&
                       record.ParseFromString(fact->value)
                   ? std::optional(record)
                   : std::nullopt;
    }

    void prove(std::string_view name, const std::vector<std::string>& values = {}) {
        reading_.proven.push_back(right_words(context_, name, values));
    }
    void allege(std::string_view name, const std::vector<std::string>& values = {}) {
        reading_.unproven.push_back(right_words(context_, name, values));
    }
    [[nodiscard]] bool says_yes() const { return claim_.code == "OK"; }

    [[nodiscard]] std::string when(std::uint64_t time_ms) const {
        return time_ms == UINT64_MAX ? right_words(context_, "undecided")
                                     : clock_text({time_ms}, context_.zone);
    }

    [[nodiscard]] std::string money(const wire::Money& sum) const {
        const auto currency = held<wire::CurrencyRecord>(keys::currency(sum.currency()));
        const std::string units = Amount::decode(sum.amount()).value_or(Amount()).to_string();
        return visible(sum.currency()) + ' ' +
               (currency ? decimal_text(units, currency->exponent()) : "?");
    }

    // Returns the moment up to which the records are proven to stand.
    std::uint64_t read_moment() {
        std::optional<std::uint64_t> block_ms;
        bool is_last = false;
        for (const VerifiedFact& fact : facts_) {
            if (fact.kind != FactKind::kCheckpoint) {
                is_contradicted_ |= fact.at.value != claim_.height;
            } else if (fact.height.value == claim_.height) {
                block_ms = fact.time.value;
            } else {
                is_last = true;
                is_contradicted_ |=
                    fact.height.value != claim_.height + 1 || fact.time.value <= claim_.time_ms;
            }
        }
        is_contradicted_ |= !block_ms || *block_ms > claim_.time_ms;
        prove("block", {std::to_string(claim_.height), when(block_ms.value_or(0))});
        if (is_last) {
            prove("last_block");
        } else if (block_ms != claim_.time_ms) {
            allege("unchanged");
        }
        return is_last ? claim_.time_ms : block_ms.value_or(0);
    }

    void read_signer() {
        if (const auto& signer = claim_.signer) {
            // SECURITY: with an older voucher, a revoked key could speak about later blocks.
            is_contradicted_ |= signer->basis.height.value < claim_.height;
            prove(signer->is_limited ? "signed_limited_key" : "signed_key",
                  {signer->key.id().hex(), when(signer->basis.time.value)});
            reading_.issuer = named(signer->name, signer->id);
        }
    }

    [[nodiscard]] bool is_other_file(const Bytes& content) const {
        return !claim_.content.empty() && claim_.content != to_hex(content);
    }

    void read_data() {
        const Bytes key = keys::asset(claim_.asset);
        const auto asset = held<wire::AssetRecord>(key);
        if (!asset) {
            is_contradicted_ = true;
            return;
        }
        const bool is_owner = std::ranges::count(asset->owners(), claim_.holder,
                                                 &wire::OwnershipShare::organisation) > 0;
        prove(is_owner ? "owner" : "not_owner");
        is_contradicted_ |= claim_.basis == (is_owner ? "NONE" : "OWNER");
        reading_.is_supported |= says_yes() && claim_.basis == "OWNER";
        const auto list =
            std::ranges::find(facts_, keys::right(claim_.asset, claim_.holder), &VerifiedFact::key);
        if (list != facts_.end() && list->kind == FactKind::kAbsentAt) {
            prove("never");
            is_contradicted_ |= claim_.basis.starts_with("G-");
            reading_.is_supported |= claim_.basis == "NONE";
        }
        if (const auto edition = held<wire::EditionRecord>(
                keys::edition(claim_.asset, static_cast<std::uint32_t>(claim_.edition)))) {
            prove("edition", {std::to_string(edition->number()), to_hex(edition->content())});
            is_contradicted_ |= is_other_file(edition->content());
            is_contradicted_ |= says_yes() && edition->status() != wire::EDITION_PUBLISHED;
            if (edition->status() == wire::EDITION_STOPPED) {
                prove("edition_stop", {when(edition->stop().time_ms())});
                reading_.is_supported |= claim_.code == "EDITION_STOPPED";
            }
        } else if (claim_.edition == 1) {
            prove("content", {to_hex(asset->content())});
        }
        if (const auto freeze = held<wire::FreezeRecord>(keys::freeze(key))) {
            prove("freeze", {when(freeze->since_ms())});
        }
        const auto stops = held<wire::StopsRecord>(keys::stops(key)).value_or(wire::StopsRecord());
        for (const auto& stop : stops.stops()) {
            prove("stop", {when(stop.from_ms()), when(stop.until_ms())});
            is_stopped_ |= stop.from_ms() <= claim_.time_ms && claim_.time_ms < stop.until_ms();
        }
        reading_.is_supported |=
            is_stopped_ && (claim_.code == "SUBJECT_FROZEN" || claim_.code == "ASSET_SUSPENDED" ||
                            claim_.code == "ASSET_OBJECTED");
    }

    void read_grant(const Bytes& key) {
        const auto grant = held<wire::GrantRecord>(key);
        if (!grant || grant->asset() != claim_.asset || grant->holder() != claim_.holder ||
            claim_.basis == "NONE") {
            is_contradicted_ = true;
            return;
        }
        std::vector<std::string> actions;
        for (const int action : grant->actions()) {
            actions.push_back(word_text(context_, wire::Action_Name(action)));
        }
        prove("grant", {visible(key.substr(key.find('/') + 1)), when(grant->valid_from_ms()),
                        when(grant->valid_until_ms()),
                        fmt::format("{}", fmt::join(actions, context_.chinese ? "、" : ", "))});
        for (const auto& rule : grant->constraints()) {
            prove("condition",
                  {visible(fmt::format("{} {} {}", rule.left_operand(), rule.operator_(),
                                       fmt::join(rule.right_operand(), ",")))});
        }
        prove(grant->revoked_ms() != 0 ? "revoked" : "not_revoked", {when(grant->revoked_ms())});
        read_payments(grant->order());
        if (key == keys::grant(claim_.basis)) {
            is_operator_ = says_yes() && grant->right() == wire::OPERATION_MANAGEMENT;
            const std::string_view own = code_by_record(*grant);
            const bool has_gained = own == "GRANT_EXPIRED" && claim_.time_ms < claim_.until_ms;
            is_contradicted_ |= says_yes() && own != "OK" && !has_gained;
            reading_.is_supported |= own == claim_.code && !(says_yes() && is_stopped_);
        }
    }

    [[nodiscard]] std::string_view code_by_record(const wire::GrantRecord& grant) const {
        if (grant.revoked_ms() != 0) {
            return "GRANT_REVOKED";
        }
        if (claim_.time_ms < grant.valid_from_ms()) {
            return "GRANT_NOT_YET_VALID";
        }
        if (claim_.time_ms >= grant.valid_until_ms()) {
            return "GRANT_EXPIRED";
        }
        return is_operator_ || std::ranges::count(grant.actions(), wire::USE) > 0
                   ? "OK"
                   : "ACTION_NOT_OF_RIGHT";
    }

    void read_payments(const std::string& id) {
        if (id.empty()) {
            return;
        }
        if (const auto order = held<wire::OrderRecord>(keys::order(id));
            order && order->has_price()) {
            prove("price", {visible(id), money(order->price())});
        }
        if (const auto refund = held<wire::RefundRecord>(keys::refund(id))) {
            prove("refund", {money(refund->refunded()), when(refund->refunded_ms())});
        }
        const auto deposit = held<wire::DepositRecord>(keys::deposit(id));
        if (deposit && !deposit->refunded().amount().empty()) {
            prove("returned", {money(deposit->refunded())});
        }
    }

    void read_nodes_word() {
        allege(says_yes() ? "nothing_against" : "nothing_for");
        for (std::size_t at = 0; at + 1 < claim_.stops_ms.size(); at += 2) {
            allege("clock", {when(claim_.stops_ms[at]), when(claim_.stops_ms[at + 1])});
        }
        if (claim_.until_ms != 0) {
            allege("gained", {when(claim_.until_ms)});
        }
        if (claim_.term_ms != 0 && !held<wire::GrantRecord>(keys::grant(claim_.basis))) {
            allege("term", {when(claim_.term_ms)});
        }
        for (const std::string& fingerprint : claim_.delivered) {
            allege("delivered", {fingerprint});
        }
        if (claim_.grants_left_out != 0) {
            allege("others", {std::to_string(claim_.grants_left_out)});
        }
        if (claim_.hidden_records != 0) {
            allege("hidden", {std::to_string(claim_.hidden_records)});
        }
        if (claim_.basis.starts_with("G-")) {
            allege("complete");
        }
    }

    // SECURITY: anybody may choose any name, so the id stands beside it, and a name cannot close its quotation marks.
    [[nodiscard]] std::string named(const wire::Text& text, const std::string& id) const {
        std::string name = visible(
            (context_.chinese && !text.zh().empty()) || text.en().empty() ? text.zh() : text.en());
        constexpr std::string_view kClosing = "”";
        for (auto at = name.find(kClosing); at != std::string::npos; at = name.find(kClosing)) {
            name.replace(at, kClosing.size(), "'");
        }
        return name.empty() ? id : right_words(context_, "party", {name, id});
    }

    [[nodiscard]] std::string sentence() const {
        const auto party = held<wire::OrganisationRecord>(keys::organisation(claim_.holder));
        const auto dataset = held<wire::DatasetRecord>(keys::dataset(claim_.asset));
        std::string data = named(dataset ? dataset->dataset().title() : wire::Text(), claim_.asset);
        if (claim_.edition != 0) {
            data = right_words(context_, "subject", {data, std::to_string(claim_.edition)});
        } else if (!claim_.content.empty()) {
            data = right_words(context_, "file", {data, claim_.content});
        }
        const std::string by_grant = is_operator_ ? "OPERATOR" : "GRANT";
        const std::string way = claim_.basis.starts_with("G-") ? by_grant : claim_.basis;
        std::string reason =
            claim_.content.empty() ? "" : right_words(context_, "file_" + claim_.code);
        if (reason.empty()) {
            reason = right_words(context_, says_yes() ? way : claim_.code);
        }
        if (reason.empty()) {
            const auto code = find_code(claim_.code);
            reason =
                !code ? claim_.code
                      : std::string(context_.chinese ? info(*code).chinese : info(*code).english);
        }
        return right_words(context_, says_yes() ? "yes" : "no",
                           {time_text({claim_.time_ms}, context_.zone),
                            named(party ? party->name() : wire::Text(), claim_.holder), data}) +
               (context_.chinese ? "" : " ") + reason;
    }

    const Context& context_;
    const RightClaim& claim_;
    const std::vector<VerifiedFact>& facts_;
    RightReading reading_;
    bool is_contradicted_ = false;
    bool is_stopped_ = false;
    bool is_operator_ = false;  // the rules give it the file without the action USE
};

bool is_claimed_fingerprint(const std::string& hex) {
    return hex.size() == 2 * kDigestBytes &&
           hex.find_first_not_of("0123456789abcdef") == std::string::npos;
}

// Earlier proofs lack this attribute.
Status read_claimed_files(ByteView page, RightClaim& claim) {
    const auto at = page.find(kFilesAttribute);
    if (at == ByteView::npos) {
        return {};
    }
    page.remove_prefix(at + kFilesAttribute.size());
    if (page.find('"') > kRightClaimBytesMax) {
        return fail(Code::kBadEncoding);
    }
    std::istringstream words{std::string(page.substr(0, page.find('"')))};
    words >> claim.content >> claim.term_ms;
    while (words.good()) {
        words >> claim.delivered.emplace_back();
    }
    if (words.fail()) {
        return fail(Code::kBadEncoding);
    }
    if (claim.content == "-") {
        claim.content.clear();
    }
    return {};
}

bool is_well_formed(const RightClaim& claim) {
    const bool names_grant =
        claim.basis.starts_with("G-") &&
        claim.basis.find_first_not_of("0123456789abcdef", 2) == std::string::npos;
    return parse_asset_code(claim.asset) && check_organisation_id(claim.holder) &&
           claim.code.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_") == std::string::npos &&
           claim.edition <= UINT32_MAX &&
           (claim.content.empty() || is_claimed_fingerprint(claim.content)) &&
           std::ranges::all_of(claim.delivered, is_claimed_fingerprint) &&
           (names_grant || claim.basis == "OWNER" || claim.basis == "OPEN" ||
            (claim.basis == "NONE" && claim.code == "NO_RIGHT"));
}

}  // namespace

bool is_right_proof(ByteView page) { return page.find(kRightAttribute) != ByteView::npos; }

std::string right_claim_html(const RightClaim& claim) {
    std::vector numbers{claim.edition,  claim.height,          claim.time_ms,
                        claim.until_ms, claim.grants_left_out, claim.hidden_records};
    numbers.insert(numbers.end(), claim.stops_ms.begin(), claim.stops_ms.end());
    std::vector<std::string> files{claim.content.empty() ? "-" : claim.content,
                                   std::to_string(claim.term_ms)};
    files.insert(files.end(), claim.delivered.begin(), claim.delivered.end());
    return fmt::format("<div hidden {}1 {} {} {} {} {}\" {}{}\"></div>\n", kRightAttribute,
                       claim.asset, claim.holder, claim.code, claim.basis, fmt::join(numbers, " "),
                       kFilesAttribute, fmt::join(files, " "));
}

Result<RightClaim> read_right_claim(ByteView page) {
    if (!is_right_proof(page)) {
        return fail(Code::kBadEncoding);
    }
    RightClaim claim;
    SANQUAN_TRY(read_claimed_files(page, claim));
    page.remove_prefix(page.find(kRightAttribute) + kRightAttribute.size());
    if (page.find('"') > kRightClaimBytesMax) {
        return fail(Code::kBadEncoding);
    }
    std::istringstream words{std::string(page.substr(0, page.find('"')))};
    std::string format;
    words >> format >> claim.asset >> claim.holder >> claim.code >> claim.basis >> claim.edition >>
        claim.height >> claim.time_ms >> claim.until_ms >> claim.grants_left_out >>
        claim.hidden_records;
    while (words.good()) {
        words >> claim.stops_ms.emplace_back();
    }
    if (words.fail() || format != "1" || claim.stops_ms.size() % 2 != 0 || !is_well_formed(claim)) {
        return fail(Code::kBadEncoding);
    }
    return claim;
}

Result<RightReading> read_right(const Context& context, const RightClaim& claim,
                                const std::vector<VerifiedFact>& facts) {
    // SECURITY: a node's words go into the page unescaped.
    if (!is_well_formed(claim)) {
        return fail(Code::kBadAnswer, "the node named no valid grant or reason");
    }
    return RightReader(context, claim, facts).read();
}

}  // namespace sanquan::cli
