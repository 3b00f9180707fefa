#include "client/trade/buy/fetch.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/ledger_client.h"
#include "client/seller/delivery/open_request.h"
#include "client/support/answer.h"
#include "client/trade/buy/edition_folder.h"
#include "client/trade/buy/editions.h"
#include "client/trade/buy/offer.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/crypto/random.h"
#include "ledger/model/fetch_reference.h"
#include "ledger/model/references.h"

namespace sanquan::trade {
namespace {

// BOUND: one request each, newest first.
constexpr std::size_t kLicencesTriedMax = 32;
constexpr std::size_t kUseReferenceBytes = 12;

// An answer of /v1/access.
struct Access {
    Code code = Code::kOk;
    client::Download what;
    Bytes content;
    std::uint32_t edition = 0;

    bool is_operators = false;

    [[nodiscard]] bool needs_use() const { return code == Code::kAccessUseNeeded; }
};

// What all questions about one download share.
struct Asking {
    const IncomingFile* file = nullptr;  // it may have noted a use
    std::uint32_t edition = 0;
};

Result<Access> load_access(Buyer& buyer, const Asking& asking, api::GetAccess question,
                           const std::string& use = {}) {
    if (asking.edition != 0) {
        question.edition(asking.edition);
    }
    SANQUAN_TRY_ASSIGN(const auto answer, question.use(use).get(buyer.ledger));
    Access access;
    access.code = find_code(answer.code()).value_or(Code::kBadAnswer);
    access.what.seller = answer.seller();
    access.what.asset = answer.asset();
    access.what.grant = answer.grant();
    access.what.order = access.what.grant.empty() ? answer.order() : "";
    access.content = from_hex(answer.fingerprint()).value_or(Bytes());
    access.what.edition = asking.edition;
    access.edition = static_cast<std::uint32_t>(answer.edition());
    const std::string noted =
        asking.file == nullptr ? std::string() : asking.file->use_under(access.what.grant);
    if (access.code != Code::kOk && use.empty() && !noted.empty()) {
        return load_access(buyer, asking, question, noted);
    }
    access.what.use = use;
    return access;
}

// A licence is not the answer for an asset that is stopped, or for its owner.
Result<Code> find_deeper_refusal(Buyer& buyer, const std::string& asset, Code code) {
    SANQUAN_TRY_ASSIGN(const auto rights, api::get_rights(buyer.ledger, asset));
    if (const std::string state = rights.state(); state != "OK") {
        return find_code(state).value_or(code);
    }
    const bool is_owner = std::ranges::any_of(
        rights.owners(), [&](const auto& owner) { return owner.organisation() == buyer.id(); });
    return is_owner ? Code::kOwnerHasNoDownload : code;
}

Result<Access> find_visitors_access(Buyer& buyer, const Asking& asking, const std::string& asset) {
    const auto file = api::OpenFileAnswer::read(
        buyer.ledger.get(seller::OpenRequest{asset, asking.edition}.node_target()));
    // An older node lacks the route.
    if (file ? find_code(file->code()) == Code::kAccessNotOpen
             : file.error().code == Code::kNotFound) {
        return fail(
            Code::kAuthenticationRequired,
            buyer.session.say("{0} is not open data, so it needs a member's key; name your "
                              "organisation with --as",
                              "{0} 不是无条件开放的数据，须凭会员密钥下载；请用 --as 指定本方机构",
                              asset));
    }
    SANQUAN_TRY(file);
    Access access;
    access.code = find_code(file->code()).value_or(Code::kBadAnswer);
    access.what.seller = file->seller();
    access.what.asset = file->asset();
    access.what.edition = access.edition = static_cast<std::uint32_t>(file->edition());
    access.content = from_hex(file->fingerprint()).value_or(Bytes());
    return access;
}

// Whether the owners have ever consented that this member receives the file.
bool was_named_recipient(Buyer& buyer, const std::string& asset) {
    const auto page = api::ListDataHolders(asset).limit(200).get(buyer.ledger);
    return page && std::ranges::any_of(page->holders(), [&](const api::DataHolder& one) {
               return one.holder() == buyer.id() && one.role_text() != "host";
           });
}

// Nothing unless the member can fetch as an operator, or needs the owners rather than a licence.
Result<std::optional<Access>> find_operators_access(Buyer& buyer, const Asking& asking,
                                                    const std::string& asset,
                                                    const api::RightsPage& rights) {
    std::optional<Access> newest;
    std::size_t tried = 0;
    for (const auto& grant : rights.grants()) {
        if (grant.grant().right() != api::Right::kOperationManagement ||
            grant.grant().grantor() == buyer.id() || ++tried > kLicencesTriedMax) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(Access access,
                           load_access(buyer, asking, api::GetAccess().grant(grant.id())));
        access.is_operators = true;
        if (access.code == Code::kOk) {
            return access;
        }
        if (!newest) {
            newest = std::move(access);
        }
    }
    if (!newest ||
        (newest->code != Code::kAccessRawPublicData && !was_named_recipient(buyer, asset))) {
        return std::nullopt;
    }
    if (lacks_licence(newest->code)) {
        newest->code = Code::kProvisionEnded;
    }
    return newest;
}

// Prefers a way that spends no use: the open channel, ownership, an unmetered licence, or a download that has begun.
Result<Access> find_access_to_asset(Buyer& buyer, const Asking& asking, const std::string& code) {
    if (buyer.is_visitor()) {
        return find_visitors_access(buyer, asking, code);
    }
    // An owner's download must be signed, so the ledger offers it only for a key.
    const SigningKey* key = buyer.ledger.member().key;
    SANQUAN_TRY_ASSIGN(
        Access best,
        load_access(buyer, asking,
                    api::GetAccess().asset(code).key(key == nullptr ? "" : key->id().hex())));
    if (best.code == Code::kOk) {
        return best;
    }
    SANQUAN_TRY_ASSIGN(const auto rights,
                       api::GetRights(code).holder(buyer.id()).get(buyer.ledger));
    std::size_t tried = 0;
    for (const auto& grant : rights.grants()) {
        if (grant.grant().right() != api::Right::kUsage || ++tried > kLicencesTriedMax) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(Access access,
                           load_access(buyer, asking, api::GetAccess().grant(grant.id())));
        if (access.code == Code::kOk) {
            return access;
        }
        if (best.what.grant.empty() || (access.needs_use() && !best.needs_use())) {
            best = std::move(access);
        }
    }
    SANQUAN_TRY_ASSIGN(const auto operated, find_operators_access(buyer, asking, code, rights));
    if (operated && (operated->code == Code::kOk || best.what.grant.empty())) {
        return *operated;
    }
    if (lacks_licence(best.code)) {
        SANQUAN_TRY_ASSIGN(best.code, find_deeper_refusal(buyer, code, best.code));
    }
    return best;
}

Result<Access> find_access(Buyer& buyer, const Asking& asking, std::string what) {
    if (buyer.is_visitor()) {
        return find_visitors_access(buyer, asking, what);
    }
    if (what.starts_with("L-")) {
        SANQUAN_TRY_ASSIGN(const Offer offer, load_offer(buyer, what));
        SANQUAN_TRY_ASSIGN(const auto own, load_own_purchase(buyer, what));
        // Whoever has renewed downloads under the newest licence, which includes the most.
        const bool is_by_order = !own.order().empty() && (own.grant().empty() || !offer.is_series);
        what = is_by_order ? own.order() : offer.terms.asset();
    }
    if (what.starts_with("O-") || what.starts_with("G-")) {
        return load_access(
            buyer, asking,
            what.starts_with("O-") ? api::GetAccess().order(what) : api::GetAccess().grant(what));
    }
    return find_access_to_asset(buyer, asking, what);
}

// The minimum price that the constraint lets one use have.
Result<wire::Money> price_of_use(const wire::Constraint& constraint) {
    SANQUAN_TRY_ASSIGN(Amount amount, Amount::parse(constraint.right_operand(0)));
    if (constraint.operator_() == "gt") {
        SANQUAN_TRY_ASSIGN(amount, amount.plus(Amount(1)));
    }
    wire::Money price;
    price.set_currency(constraint.unit());
    price.set_amount(amount.encode());
    return price;
}

// What the options leave out comes from the licence and its order.
Result<wire::RecordUse> make_use(Buyer& buyer, const FetchOptions& options,
                                 const std::string& grant) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::list_records(buyer.ledger, "grant/" + grant));
    wire::GrantRecord licence;
    for (const auto& found : answer.records()) {
        SANQUAN_TRY(from_json(found.record().json(), licence));
    }
    wire::RecordUse use;
    use.set_grant(grant);
    use.set_action(wire::USE);
    use.set_count(1);
    use.set_purpose(options.purpose);
    use.set_recipient(options.recipient);
    use.set_spatial(options.spatial);
    if (use.purpose().empty() && !licence.order().empty()) {
        SANQUAN_TRY_ASSIGN(const Order order, load_order(buyer, licence.order()));
        use.set_purpose(order.record.purpose());
    }
    for (const wire::Constraint& constraint : licence.constraints()) {
        if (constraint.left_operand() == "payAmount" && !use.has_paid()) {
            SANQUAN_TRY_ASSIGN(*use.mutable_paid(), price_of_use(constraint));
        }
        if (constraint.left_operand() == "purpose" && constraint.operator_() == "eq" &&
            use.purpose().empty()) {
            use.set_purpose(constraint.right_operand(0));
        }
    }
    if (options.pay) {
        use.mutable_paid()->set_currency(options.pay->currency);
        use.mutable_paid()->set_amount(options.pay->amount.encode());
    }
    return use;
}

// The reference reaches the disk first, so that a command that is killed here finds its use again.
Status spend_use(Buyer& buyer, const FetchOptions& options, IncomingFile& file, Access& access,
                 FetchListener& listener) {
    client::Download& what = access.what;
    wire::Operation operation;
    wire::RecordUse& use = *operation.mutable_record_use();
    SANQUAN_TRY_ASSIGN(use, make_use(buyer, options, what.grant));
    SANQUAN_TRY(check_max_price(buyer.session, options.max_price, use.paid()));
    SANQUAN_TRY(check_seller(buyer, what, access.content));
    SANQUAN_TRY(listener.confirm_use(use));
    if (what.use.empty()) {
        what.use = references::paid_fetch(to_hex(random_bytes(kUseReferenceBytes)));
        SANQUAN_TRY(file.note_use(what.grant, what.use));
    }
    use.set_reference(what.use);
    SANQUAN_TRY_ASSIGN(const Sent sent, buyer.ledger.send({{operation}}));
    return sent.refusal == Code::kOk || sent.refusal == Code::kReferenceUsed
               ? Status()
               : tl::unexpected(buyer.refusal_of(sent));
}

Status receive_by(Buyer& buyer, const FetchOptions& options, IncomingFile& file, Access& access,
                  FetchListener& listener) {
    if (access.needs_use()) {
        // An order has no licence to use until it is settled.
        SANQUAN_TRY(access.what.grant.empty() ? Status(fail(access.code))
                                              : spend_use(buyer, options, file, access, listener));
    }
    Status received = receive_file(buyer, options, file, access.what, access.content);
    if (received || access.what.use.empty()) {
        return received;
    }
    const auto obstacle =
        received.error().code == Code::kUseSpent ? BuyObstacle::kUseSpent : BuyObstacle::kUseKept;
    return with_advice(received.error(),
                       buyer.adviser.advise(obstacle, {file.beside(".part.json")}));
}

// The owners then see in their trace that the platform has this edition. The ledger takes each reference once.
void record_entrusted_fetch(Buyer& buyer, const FetchReport& report) {
    const client::Download& what = report.what;
    const api::Provision provision = find_provision_of(buyer, what.asset);
    if (!provision.has_entrusting() || !provision.held()) {
        return;
    }
    wire::Operation operation;
    wire::RecordUse& use = *operation.mutable_record_use();
    use.set_grant(provision.grant());
    use.set_action(wire::AGGREGATE);
    use.set_count(1);
    use.set_reference(fetch_reference(use.grant(), std::max(report.edition, 1U)));
    if (const auto known =
            api::list_records(buyer.ledger, "reference/" + buyer.id() + "/use/" + use.reference());
        known && !known->records().empty()) {
        return;
    }
    const auto sent =
        buyer.ledger.send({.operations = {operation}, .wait = client::Stage::kSealed});
    if (const Code code = sent ? sent->refusal : sent.error().code; code != Code::kOk) {
        buyer.session.warn(buyer.session.say(
            "You have the file, but its owners do not see that yet ({0}). Run this again.",
            "文件已下载，但所有权人尚看不到此次获取（{0}）。请重新执行本命令。", text(code)));
    }
}

Status fetch_by(FetchReport& report, Buyer& buyer, const FetchOptions& options, IncomingFile& file,
                Access access, FetchListener& listener) {
    if (lacks_licence(access.code)) {
        return buyer.stop(access.code, BuyObstacle::kNoLicence, {options.what});
    }
    if (access.is_operators &&
        (access.code == Code::kProvisionEnded || access.code == Code::kFranchiseRequired ||
         access.code == Code::kAccessRawPublicData)) {
        return fail(access.code,
                    buyer.session.say(
                        "{0} is not entrusted to you now. Its owner can entrust it with `sanquan "
                        "provide --entrust`",
                        "{0} 目前未授权贵方运营。所有权人可用 `sanquan provide --entrust` 授权",
                        options.what));
    }
    if (access.code != Code::kOk && !access.needs_use()) {
        return fail(access.code,
                    buyer.session.say("{0} cannot be downloaded", "无法下载 {0}", options.what));
    }
    client::Download& what = access.what;
    if (!options.from.empty()) {
        what.seller = options.from;
    }
    bool is_funded = false;
    if (!what.order.empty() && what.edition == 0) {
        SANQUAN_TRY_ASSIGN(const Order order, load_order(buyer, what.order));
        // After a withdrawal of consent, the ledger names the cleaned content instead of the delivered one.
        if (order.status() != wire::SETTLED || access.content == order.record.delivered()) {
            access.content =
                order.content;  // not the digest that the seller claims to have delivered
        }
        is_funded = order.status() == wire::FUNDED;
    }
    SANQUAN_TRY_ASSIGN(const bool is_present, check_output(buyer, options, file, access.content));
    Status received =
        is_present && !is_funded ? file.keep() : receive_by(buyer, options, file, access, listener);
    report.what = what;
    report.content = access.content;
    report.edition = access.edition;
    if (received && access.is_operators) {
        record_entrusted_fetch(buyer, report);
    }
    return received;
}

// An order that is named, or not settled yet, gives what it delivers.
Result<std::optional<Edition>> find_later_edition(Buyer& buyer, const FetchOptions& options,
                                                  const Access& access) {
    if (options.edition != 0 || buyer.is_visitor() || options.what.starts_with("O-") ||
        !access.what.order.empty() || access.what.asset.empty() || lacks_licence(access.code)) {
        return std::nullopt;
    }
    SANQUAN_TRY_ASSIGN(auto newest,
                       find_newest_edition(buyer, access.what.asset, access.what.grant));
    // A buyer keeps a withdrawn edition, but a recipient of provided data goes back to the one before.
    if (newest && newest->record.withdrawn_ms() != 0 &&
        find_provision_of(buyer, access.what.asset).held()) {
        SANQUAN_TRY_ASSIGN(newest, find_newest_edition(buyer, access.what.asset, {}));
    }
    return newest && newest->record.content() != access.content ? newest : std::nullopt;
}

Status fetch_into(FetchReport& report, Buyer& buyer, const FetchOptions& options,
                  FetchListener& listener) {
    SANQUAN_TRY_ASSIGN(const auto file, IncomingFile::open(buyer, options.out, options.size_max));
    SANQUAN_TRY_ASSIGN(Access access,
                       find_access(buyer, {file.get(), options.edition}, options.what));
    SANQUAN_TRY_ASSIGN(const auto later, find_later_edition(buyer, options, access));
    if (later) {
        SANQUAN_TRY_ASSIGN(access, find_access(buyer, {file.get(), later->number()}, options.what));
        Status fetched = fetch_by(report, buyer, options, *file, access, listener);
        // An older service knows no editions, and an older program records batches that nobody serves.
        const Code code = fetched ? Code::kOk : fetched.error().code;
        if (code != Code::kBadRequest &&
            (code != Code::kEditionNotServed || later->record.size() != 0)) {
            return fetched;
        }
        buyer.session.warn(buyer.session.say(
            "The seller's service does not have edition {0}, so this is the file that you bought.",
            "卖方的交付服务没有第 {0} 版，现下载本方购买时的文件。", later->number()));
        SANQUAN_TRY_ASSIGN(access, find_access(buyer, {file.get()}, options.what));
    }
    return fetch_by(report, buyer, options, *file, std::move(access), listener);
}

}  // namespace

bool lacks_licence(Code code) {
    return code == Code::kAccessNotOpen || code == Code::kGrantExpired ||
           code == Code::kGrantRevoked || code == Code::kUseCountExceeded;
}

// A stop may concern only the edition that this question is about, so each download reports its own.
Status check_right_to_download(Buyer& buyer, const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const Access access, find_access_to_asset(buyer, {}, asset));
    if (lacks_licence(access.code)) {
        return buyer.stop(access.code, BuyObstacle::kNoLicence, {asset});
    }
    return access.code == Code::kOwnerHasNoDownload || access.what.asset.empty()
               ? fail(access.code, asset)
               : Status();
}

Result<std::string> find_asset_of(Buyer& buyer, const std::string& what) {
    if (what.starts_with("L-")) {
        SANQUAN_TRY_ASSIGN(const Offer offer, load_offer(buyer, what));
        return offer.terms.asset();
    }
    if (!what.starts_with("O-") && !what.starts_with("G-")) {
        return what;
    }
    SANQUAN_TRY_ASSIGN(const Access access, find_access(buyer, {}, what));
    return access.what.asset.empty() ? fail(access.code, what)
                                     : Result<std::string>(access.what.asset);
}

bool is_taken_back(Code code) {
    return code == Code::kEditionReplaced || code == Code::kEditionWithdrawn;
}

api::Provision find_provision_of(Buyer& buyer, const std::string& asset) {
    const auto answer = api::get_provision(buyer.ledger, asset);
    return answer ? answer->provision() : api::Provision();
}

Result<std::string> find_file_name(Buyer& buyer, const FetchOptions& options) {
    SANQUAN_TRY_ASSIGN(const std::string asset, find_asset_of(buyer, options.what));
    // Whoever may not read these names is told why by the fetch itself.
    const auto edition =
        options.edition == 0
            ? find_newest_edition(buyer, asset, {}).value_or(std::nullopt).value_or(Edition())
            : load_edition(buyer, asset, options.edition).value_or(Edition());
    std::string name = edition.record.name();
    if (name.empty()) {
        name = find_provision_of(buyer, asset).file_name();
    }
    name = safe_file_name(name);
    name.erase(0, name.find_first_not_of(".-"));
    return name.empty() ? safe_file_name(asset) : name;
}

FetchReport fetch(Buyer& buyer, const FetchOptions& options, FetchListener& listener) {
    FetchReport report;
    report.outcome = fetch_into(report, buyer, options, listener);
    if (!report.what.order.empty()) {
        const auto order = load_order(buyer, report.what.order);
        if (order && order->status() == wire::DELIVERED) {
            report.unaccepted = *order;
        }
    }
    return report;
}

}  // namespace sanquan::trade
