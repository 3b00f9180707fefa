#include "client/cli/proofs/right_proof.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <chrono>
#include <set>
#include <sstream>

#include "client/api/answers.h"
#include "client/api/request.h"
#include "client/api/requests.h"
#include "client/cli/proofs/cover_sheet.h"
#include "client/support/aliases.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/write_file.h"
#include "client/trade/ledger.h"
#include "ledger/base/number.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/display/time_text.h"
#include "ledger/model/delivery_keys.h"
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
        SANQUAN_TRY_ASSIGN(const auto status, api::get_status(patient(ledger)));
        SANQUAN_TRY_ASSIGN(
            const auto found,
            api::get_block_at_time(patient(ledger), rfc3339_text(time, context.zone)));
        const std::uint64_t height = found.height();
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
        auto request = api::GetRights(claim.asset)
                           .holder(claim.holder)
                           .at(claim.height)
                           .edition(claim.edition)
                           .time_ms(claim.time_ms)
                           .content(claim.content)
                           .cursor(cursor);
        SANQUAN_TRY_ASSIGN(const auto page, request.get(patient(ledger)));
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
    // Another grant than today's may have been decisive then.
    if (ways.empty() || ways.front().basis() != claim.basis) {
        claim.basis = "NONE";
        claim.term_ms = 0;
    }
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

// Adds what the party's row of the trace says about its files and its term.
Status add_traced_row(Context& context, client::LedgerClient& ledger, RightClaim& claim) {
    const auto trace = api::Trace::read(get_indexed_page(
        context, ledger,
        api::GetTrace(claim.asset).party(claim.holder).content(claim.content).target()));
    if (!trace && trace.error().code == Code::kBadRequest) {
        // An older node knows only editions, so it cannot answer for any other file.
        if (!claim.content.empty() && claim.edition == 0) {
            return fail(Code::kUnsupported, "this node is too old; choose another with --node");
        }
        claim.content.clear();
        return {};
    }
    SANQUAN_TRY(trace);
    for (const auto& row : trace->asset().parties()) {
        claim.basis = row.basis();
        claim.term_ms = row.until_ms();
        for (const auto& file : row.delivered()) {
            claim.delivered.push_back(file.fingerprint());
        }
    }
    return {};
}

Result<SignerVouchers> load_signer_vouchers(client::LedgerClient& ledger,
                                            const trade::Member& member) {
    const auto load = [&](const Bytes& key) {
        return ask_patiently([&] { return ledger.get_file(api::ProveState(key).target()); });
    };
    SignerVouchers vouchers;
    SANQUAN_TRY_ASSIGN(vouchers.organisation, load(keys::organisation(member.id)));
    SANQUAN_TRY_ASSIGN(const VerifiedFact named,
                       verify_voucher(member.chain.id, vouchers.organisation));
    const Bytes id = member.key->id().bytes();
    wire::OrganisationRecord record;
    const bool is_ordinary =
        record.ParseFromString(named.value) && std::ranges::count(record.keys(), id) > 0;
    SANQUAN_TRY_ASSIGN(vouchers.key, load(is_ordinary ? keys::key(id) : keys::delivery_key(id)));
    return vouchers;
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
    Result<Enclosure> load(const api::Request& request) {
        SANQUAN_TRY_ASSIGN(Bytes voucher,
                           ask_patiently([&] { return ledger_.get_file(request.target()); }));
        SANQUAN_TRY_ASSIGN(VerifiedFact fact, verify_voucher(chain_, voucher));
        return Enclosure{std::move(voucher), std::move(fact)};
    }
    Result<Enclosure> load_block(std::uint64_t height) {
        return load(api::ProveCheckpoint().at(height));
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
        auto answer = load(api::ProveState(key).at(claim_.height));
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

// Also names the signer in `claim`.
Status save_right_page(Context& context, client::LedgerClient& ledger,
                       const RightQuestion& question, const RightEvidence& evidence,
                       RightClaim& claim) {
    SANQUAN_TRY_ASSIGN(const auto own,
                       trade::connect_ledger(context, question.as, kSealingPatience));
    const trade::Member& member = own->member();
    SANQUAN_TRY_ASSIGN(const auto vouchers, load_signer_vouchers(ledger, member));
    SANQUAN_TRY_ASSIGN(claim.signer, verify_signer(vouchers, [&](ByteView part) {
                           return verify_voucher(member.chain.id, part);
                       }));
    SANQUAN_TRY_ASSIGN(const RightReading reading, read_right(context, claim, evidence.facts()));
    Paper paper;
    paper.title = right_words(context, "title");
    paper.issuer = reading.issuer;
    paper.date = time_text(context.ledger_time(), context.zone);
    paper.conclusion = {reading.sentence, reading.standing};
    paper.body = paper_list(right_words(context, "proven"), reading.proven) +
                 paper_list(reading.unproven_title, reading.unproven) +
                 html_element("p", right_words(context, "limit"));
    const std::string page = voucher_paper(context, paper, evidence.facts().front()) +
                             right_claim_html(claim) + evidence.html();
    SANQUAN_TRY_ASSIGN(const auto file, seal_paper(page, vouchers, member.chain.id, *member.key));
    return replace_file(question.out, file);
}

}  // namespace

Result<std::string> provable_height(Context& context, client::LedgerClient& ledger,
                                    const std::string& at) {
    SANQUAN_TRY_ASSIGN(const AskedMoment moment, find_moment(context, ledger, at));
    return std::to_string(moment.height);
}

std::string right_reading_text(const Context& context, const RightReading& reading) {
    const auto section = [](const std::string& title, const std::vector<std::string>& lines) {
        std::string text = '\n' + title + '\n';
        for (const std::string& line : lines) {
            text += fmt::format("  {}\n", line);
        }
        return text;
    };
    return fmt::format("{}\n{}\n{}{}\n{}\n", reading.sentence, reading.standing,
                       section(right_words(context, "proven"), reading.proven),
                       section(reading.unproven_title, reading.unproven),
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
            {"content", claim.content},
            {"delivered", boost::json::array(claim.delivered.begin(), claim.delivered.end())},
            {"signed", claim.signer.has_value()},
            {"signer", claim.signer ? claim.signer->id : ""},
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
    SANQUAN_TRY(api::get_organisation(patient(ledger), claim.holder));
    SANQUAN_TRY_ASSIGN(const AskedMoment moment, find_moment(context, ledger, question.at));
    claim.asset = question.asset;
    claim.edition = question.edition;
    claim.height = moment.height;
    claim.time_ms = moment.time_ms;
    claim.content = question.content;
    SANQUAN_TRY(add_traced_row(context, ledger, claim));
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
    if (!question.out.empty()) {
        SANQUAN_TRY(save_right_page(context, ledger, question, evidence, claim));
    }
    SANQUAN_TRY_ASSIGN(const RightReading reading, read_right(context, claim, evidence.facts()));
    boost::json::object body{{"right", right_reading_json(claim, reading)}};
    std::string text = right_reading_text(context, reading);
    if (!question.out.empty()) {
        body["file"] = question.out;
        text += context.say("\nSigned and saved. Anyone can check it offline:\n",
                            "\n已签署并保存。任何人可离线验证：\n") +
                fmt::format("  sanquan verify {} --genesis-digest {}\n", shell_word(question.out),
                            chain.id.hex());
    }
    show(context, body, text);
    return {};
}

}  // namespace sanquan::cli
