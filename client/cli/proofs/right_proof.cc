#include "client/cli/proofs/right_proof.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <chrono>
#include <set>
#include <sstream>

#include "client/api/answers.h"
#include "client/cli/proofs/cover_sheet.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/write_file.h"
#include "ledger/base/number.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/display/time_text.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/state_keys.h"
#include "ledger/proof/state_proof.h"

namespace sanquan::cli {
namespace {

// BOUND: more would not fit on one sheet of paper.
constexpr std::size_t kGrantsEnclosedMax = 3;
// A block with transactions is followed at once by the one that proves it. None follows an empty block.
constexpr auto kSealingPatience = std::chrono::seconds(1);

constexpr std::string_view kRightStyles = R"(<style>
body { font-size: 14px; line-height: 1.5 }
h1 { font-size: 1.6em; margin: 0; padding-bottom: .3em; border-bottom: 3px solid #12294a }
h2 { font-size: 1.1em; margin: 1.1em 0 .3em }
ul, ol, dl, p { margin: .5em 0 }
dt, dd { padding-block: .2em }
aside { margin-top: 1em; padding: .7em 1em .2em; border-width: 1px; break-inside: avoid }
.yes, .no { font-size: 1.25em; font-weight: 600; margin-top: 1em; padding: .6em .8em; border-left: 5px solid #1d6b3c; background: #f4f6f8 }
.no { border-color: #a32020 }
@page { size: A4; margin: 14mm }
@media print { body { font-size: 9pt; margin: 0; max-width: none } }
</style>
)";

struct AskedMoment {
    std::uint64_t height = 0;
    std::uint64_t time_ms = 0;    // 0: the block's own
    bool is_before_head = false;  // the newest block belongs to the moment too, but is not provable
};

Result<AskedMoment> find_moment(Context& context, client::LedgerClient& ledger,
                                const std::string& at) {
    if (const auto height = parse_whole<std::uint64_t>(at)) {
        return AskedMoment{.height = *height};
    }
    const auto now = [&] { return context.ledger_time(); };
    TimeMs time = now();
    if (!at.empty()) {
        SANQUAN_TRY_ASSIGN(const TimeMs start, parse_time(at, context.zone, DayEdge::kStart, now));
        SANQUAN_TRY_ASSIGN(const TimeMs end, parse_time(at, context.zone, DayEdge::kEnd, now));
        if (start > now()) {
            return fail(Code::kBadRequest,
                        context.say("--at lies in the future; give today or an earlier day",
                                    "--at 所指时间尚未到来；请指定今天或更早的日期"));
        }
        time = std::min(time, end);
    }
    for (const Poll poll(kSealingPatience);;) {
        SANQUAN_TRY_ASSIGN(const auto status,
                           api::NodeStatus::read(get_page(ledger, "/v1/status")));
        SANQUAN_TRY_ASSIGN(const auto found,
                           get_page(ledger, "/v1/time/" + client::percent_encode(
                                                              rfc3339_text(time, context.zone))));
        const std::uint64_t height = member_number(found, "height");
        if (height == 0) {
            return fail(Code::kNotFound,
                        context.say("the ledger had not begun then; give a later day",
                                    "当时账本尚未启用；请指定之后的日期"));
        }
        if (height < status.height()) {
            return AskedMoment{height, time.value, false};
        }
        if (!poll.again()) {
            return AskedMoment{height - 1, time.value, true};
        }
    }
}

// The way that comes nearest to a right explains the answer best.
int distance_from_use(const api::WayToUse& way) {
    if (way.code() == "OK") {
        return 0;
    }
    return way.code() == "GRANT_REVOKED" || way.code() == "GRANT_EXPIRED" ? 2 : 1;
}

// Fills in the node's answer, and returns the holder's grants with the decisive one first.
Result<std::vector<std::string>> ask_about_use(client::LedgerClient& ledger, RightClaim& claim) {
    std::vector<api::WayToUse> ways;
    std::string cursor;
    do {
        const std::string target =
            fmt::format("/v1/rights?asset={}&holder={}&at={}&edition={}&time_ms={}{}{}",
                        client::percent_encode(claim.asset), client::percent_encode(claim.holder),
                        claim.height, claim.edition, claim.time_ms,
                        cursor.empty() ? "" : "&cursor=", client::percent_encode(cursor));
        SANQUAN_TRY_ASSIGN(const auto page, api::RightsPage::read(get_page(ledger, target)));
        if (!page.has_use()) {
            return fail(Code::kUnsupported, "this node is too old; choose another with --node");
        }
        claim.edition = page.use().edition();
        claim.time_ms = page.use().time_ms();
        for (const auto& way : page.use().ways()) {
            ways.push_back(way);
        }
        cursor = page.next_cursor();
    } while (!cursor.empty());
    std::ranges::stable_sort(ways, {}, distance_from_use);
    if (!ways.empty()) {
        claim.code = ways.front().code();
        claim.basis = ways.front().basis();
        claim.until_ms = ways.front().until_ms();
        claim.stops_ms = ways.front().stops_ms();
    }
    std::vector<std::string> grants;
    for (const auto& way : ways) {
        if (way.basis().starts_with("G-") && std::ranges::count(grants, way.basis()) == 0) {
            grants.push_back(way.basis());
        }
    }
    return grants;
}

// SECURITY: a state proof shows the keys beside its own, and the key beside a holder's is the next customer's.
// Other tables beside the enclosed records show only that somebody is a member or has an account.
Result<bool> names_third_party(ByteView file, const RightClaim& claim) {
    SANQUAN_TRY_ASSIGN(const auto voucher, decode<wire::Voucher>(file, kVoucherBytesMax));
    SANQUAN_TRY_ASSIGN(const StateProof proof, decode_state_proof(voucher.state().proof()));
    for (const StatePlace* place :
         {&proof.place, proof.follower ? &*proof.follower : &proof.place}) {
        ByteView bytes = place->head;
        SANQUAN_TRY_ASSIGN(const EntryHead head, take_head(bytes));
        for (const ByteView key : {head.key, head.next_key}) {
            const bool is_telling = key.starts_with("right/") || key.starts_with("revocation/") ||
                                    key.starts_with("stops/") || key.starts_with("freeze/");
            std::istringstream parts{std::string(is_telling ? key : ByteView())};
            for (std::string id; std::getline(parts, id, '/');) {
                if (id != claim.holder && id != claim.asset && check_organisation_id(id)) {
                    return true;
                }
            }
        }
    }
    return false;
}

// Collects the vouchers of one height.
class RightEvidence {
  public:
    RightEvidence(client::LedgerClient& ledger, const ChainId& chain, RightClaim& claim)
        : ledger_(ledger), chain_(chain), claim_(claim) {}

    Status gather(const std::vector<std::string>& grants) {
        SANQUAN_TRY_ASSIGN(const Enclosure block, load_block(claim_.height));
        enclose(block);
        // The next block shows that this one was the last, if it is provable yet.
        if (const auto next = load_block(claim_.height + 1);
            next && next->fact.time.value > claim_.time_ms) {
            enclose(*next);
        }
        const Bytes asset = keys::asset(claim_.asset);
        for (const Bytes& key :
             {asset, keys::dataset(claim_.asset), keys::organisation(claim_.holder),
              keys::edition(claim_.asset, static_cast<std::uint32_t>(claim_.edition)),
              keys::freeze(asset), keys::stops(asset)}) {
            SANQUAN_TRY(add(key));
        }
        if (grants.empty()) {
            SANQUAN_TRY(add(keys::right(claim_.asset, claim_.holder)));
        }
        const std::size_t shown = std::min(grants.size(), kGrantsEnclosedMax);
        claim_.grants_left_out = grants.size() - shown;
        for (std::size_t index = 0; index < shown; ++index) {
            SANQUAN_TRY(add_grant(grants[index]));
        }
        return {};
    }

    [[nodiscard]] const std::vector<VerifiedFact>& facts() const { return facts_; }
    [[nodiscard]] const std::string& html() const { return html_; }

  private:
    Result<Enclosure> load(const std::string& target) {
        SANQUAN_TRY_ASSIGN(Bytes voucher, ask_patiently([&] { return ledger_.get_file(target); }));
        SANQUAN_TRY_ASSIGN(VerifiedFact fact, verify_voucher(chain_, voucher));
        return Enclosure{std::move(voucher), std::move(fact)};
    }
    Result<Enclosure> load_block(std::uint64_t height) {
        return load(fmt::format("/v1/proofs/checkpoint?at={}", height));
    }
    void enclose(const Enclosure& found) {
        html_ += enclosure_html(found.voucher);
        facts_.push_back(found.fact);
    }

    // Returns the record, which is empty if it is absent or hidden.
    Result<Bytes> add(const Bytes& key) {
        if (!asked_.insert(key).second) {
            return Bytes();
        }
        const bool absence_matters = key.starts_with("right/");
        auto answer = load(fmt::format("/v1/proofs/state?key={}&at={}", client::percent_encode(key),
                                       claim_.height));
        if (!answer && answer.error().code == Code::kForbidden) {
            const bool is_absent =
                answer.error().context.find("no such record") != std::string::npos;
            claim_.hidden_records += is_absent && !absence_matters ? 0U : 1U;
            return Bytes();
        }
        SANQUAN_TRY_ASSIGN(const Enclosure found, std::move(answer));
        if (found.fact.key != key) {
            return fail(Code::kProofInvalid, "the node's voucher shows another record than " + key);
        }
        if (found.fact.kind == FactKind::kHeldAt || absence_matters) {
            SANQUAN_TRY_ASSIGN(const bool exposes, names_third_party(found.voucher, claim_));
            if (exposes) {
                ++claim_.hidden_records;
            } else {
                enclose(found);
            }
        }
        return found.fact.value;
    }

    Status add_grant(const std::string& id) {
        SANQUAN_TRY_ASSIGN(const Bytes granted, add(keys::grant(id)));
        wire::GrantRecord grant;
        if (!grant.ParseFromString(granted) || grant.order().empty()) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const Bytes ordered, add(keys::order(grant.order())));
        wire::OrderRecord order;
        if (order.ParseFromString(ordered) && order.has_price()) {
            for (const Bytes& key : {keys::currency(order.price().currency()),
                                     keys::refund(order.id()), keys::deposit(order.id())}) {
                SANQUAN_TRY(add(key));
            }
        }
        return {};
    }

    client::LedgerClient& ledger_;
    const ChainId& chain_;
    RightClaim& claim_;
    std::set<Bytes> asked_;
    std::vector<VerifiedFact> facts_;
    std::string html_;
};

std::string right_page(const Context& context, const RightClaim& claim, const RightReading& reading,
                       const RightEvidence& evidence) {
    const auto section = [&](std::string_view name, const std::vector<std::string>& lines) {
        std::string html = html_element("h2", right_words(context, name)) + "<ul>\n";
        for (const std::string& line : lines) {
            html += html_element("li", line);
        }
        return html + "</ul>\n";
    };
    return page_opening(context, right_words(context, "title"), kRightStyles) +
           html_element("p", reading.sentence, claim.code == "OK" ? "yes" : "no") +
           html_element("p", reading.standing) + section("proven", reading.proven) +
           section("unproven", reading.unproven) +
           html_element("p", right_words(context, "limit")) +
           voucher_notice(context, evidence.facts().front()) + right_claim_html(claim) +
           evidence.html() + "</html>\n";
}

}  // namespace

Result<std::string> provable_height(Context& context, client::LedgerClient& ledger,
                                    const std::string& at) {
    SANQUAN_TRY_ASSIGN(const AskedMoment moment, find_moment(context, ledger, at));
    return std::to_string(moment.height);
}

std::string right_reading_text(const Context& context, const RightReading& reading) {
    const auto section = [&](std::string_view name, const std::vector<std::string>& lines) {
        std::string text = '\n' + right_words(context, name) + '\n';
        for (const std::string& line : lines) {
            text += fmt::format("  {}\n", line);
        }
        return text;
    };
    return fmt::format("{}\n{}\n{}{}\n{}\n", reading.sentence, reading.standing,
                       section("proven", reading.proven), section("unproven", reading.unproven),
                       right_words(context, "limit"));
}

boost::json::object right_reading_json(const RightClaim& claim, const RightReading& reading) {
    return {{"asset", claim.asset},
            {"holder", claim.holder},
            {"edition", claim.edition},
            {"at", std::to_string(claim.height)},
            {"time_ms", std::to_string(claim.time_ms)},
            {"claimed",
             boost::json::object{
                 {"could_use", claim.code == "OK"}, {"code", claim.code}, {"basis", claim.basis}}},
            {"supported", reading.is_supported},
            {"sentence", reading.sentence},
            {"proven", boost::json::array(reading.proven.begin(), reading.proven.end())},
            {"unproven", boost::json::array(reading.unproven.begin(), reading.unproven.end())}};
}

Status prove_right(Context& context, const RightQuestion& question) {
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, question.as));
    RightClaim claim;
    SANQUAN_TRY_ASSIGN(claim.holder, organisation_named(context, question.holder));
    // A misspelt id never has a right, and must not read as a statement about the real party.
    SANQUAN_TRY(get_page(ledger, "/v1/organisations/" + client::percent_encode(claim.holder)));
    SANQUAN_TRY_ASSIGN(const AskedMoment moment, find_moment(context, ledger, question.at));
    claim.asset = question.asset;
    claim.edition = question.edition;
    claim.height = moment.height;
    claim.time_ms = moment.time_ms;
    RightClaim newest = claim;
    SANQUAN_TRY_ASSIGN(const auto grants, ask_about_use(ledger, claim));
    if (moment.is_before_head) {
        ++newest.height;
        SANQUAN_TRY(ask_about_use(ledger, newest));
        if (newest.code != claim.code || newest.edition != claim.edition) {
            return fail(Code::kNotSealed,
                        context.say("the answer has just changed; try again shortly",
                                    "情况刚刚发生变化；请稍后重试"));
        }
    }
    RightEvidence evidence(ledger, chain.id, claim);
    SANQUAN_TRY(evidence.gather(grants));
    SANQUAN_TRY_ASSIGN(const RightReading reading, read_right(context, claim, evidence.facts()));
    boost::json::object body{{"right", right_reading_json(claim, reading)}};
    std::string text = right_reading_text(context, reading);
    if (!question.out.empty()) {
        SANQUAN_TRY(replace_file(question.out, right_page(context, claim, reading, evidence)));
        body["file"] = question.out;
        text += context.say("\nAnyone can check it offline:\n", "\n任何人可离线验证：\n") +
                fmt::format("  sanquan verify {} --genesis-digest {}\n", shell_word(question.out),
                            chain.id.hex());
    }
    show(context, body, text);
    return {};
}

}  // namespace sanquan::cli
