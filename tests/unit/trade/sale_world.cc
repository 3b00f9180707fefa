#include "tests/unit/trade/sale_world.h"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <fstream>
#include <map>
#include <utility>

#include "client/cli/sell/sale_text.h"
#include "client/lib/take_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/listing/listing_plan.h"
#include "contracts/core/records.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/state_record.h"
#include "node/gateway/views/assets/effective_status.h"
#include "node/gateway/views/assets/inspection_view.h"
#include "node/gateway/views/assets/series_view.h"
#include "node/gateway/views/assets/steps_view.h"
#include "node/gateway/views/market/agreed_price.h"
#include "node/gateway/views/market/holding_view.h"
#include "node/gateway/views/market/listing_about.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"
#include "tests/support/sample_genesis.h"

namespace sanquan::trade {
namespace {

namespace json = boost::json;
using contracts::testing::World;
using Parameters = std::map<std::string, std::string>;

const std::set<std::string>& sale_offices() {
    static const std::set<std::string> offices{"SA1", "KA", "CA", "EX"};
    return offices;
}

std::string percent_decoded(std::string text) {
    for (auto at = text.find('%'); at != std::string::npos; at = text.find('%', at + 1)) {
        text.replace(at, 3, 1, static_cast<char>(std::stoi(text.substr(at + 1, 2), nullptr, 16)));
    }
    return text;
}

// The rest of such an answer comes from the node's own code, so the views check that code too.
json::object stamped(json::object answer) {
    answer["stamp"] = api::completed(api::Stamp::kShape, {});
    return answer;
}

// As text, because a parser gives numbers another type than to_json does.
json::object as_received(const json::object& sent) {
    return parse_strict_json(json::serialize(sent)).value().as_object();
}

auto records_below(const World& world, const std::string& prefix) {
    return contracts::testing::scan_of(world.state())(prefix, "", 1'000);
}

json::object record_as_json(const World& world, const std::string& key) {
    return as_received(to_json(*decode_record(key, world.state().get(key).value_or(""))));
}

steps::Question question_about(const World& world, const std::string& asset,
                               const std::string& reader) {
    steps::Question question{
        world.state(), contracts::block_on(world.state(), world.chain(), Height{1}, world.time()),
        asset,         sale_offices(),
        reader,        reader == "PC" ? steps::Insight::kOwnGrant : steps::Insight::kWhole};
    for (const auto& [key, value] : records_below(world, "listing/")) {
        if (wire::ListingRecord one; one.ParseFromString(value) && one.terms().asset() == asset) {
            question.listings.push_back(one);
        }
    }
    std::ranges::sort(question.listings, std::greater(), &wire::ListingRecord::created_ms);
    return question;
}

json::object steps_answer(steps::Question question, Parameters asked) {
    question.intent.seller = asked["seller"];
    question.intent.term_ms = std::stoull('0' + asked["term_ms"]);
    question.intent.exchange = asked["exchange"];
    if (asked.contains("price")) {
        question.intent.price.set_currency("CNY");
        question.intent.price.set_amount(Amount(std::stoul(asked["price"])).encode());
    }
    json::object answer = node::way_json(question, steps::find_way(question));
    answer["stamp"] = api::completed(api::Stamp::kShape,
                                     {{"time_ms", std::to_string(question.block.time.value)}});
    return as_received(answer);
}

json::object listing_answer(const World& world, const wire::ListingRecord& record) {
    const node::StateSnapshot state{
        Height{0}, world.time(), {}, {&world.state(), [](const ReadView*) {}}, {}};
    json::object shown = to_json(record);
    node::EffectiveStatus(world.chain(), node::Viewer{}).add(state, record, shown);
    return {{"listing", as_received(shown)},
            {"about", node::listing_about(state, world.chain(), record)}};
}

json::object inspections_answer(const World& world, const std::string& asset,
                                const std::string& file, const std::string& reader) {
    const node::StateSnapshot state{
        Height{0}, world.time(), {}, {&world.state(), [](const ReadView*) {}}, {}};
    json::object answer;
    node::add_inspections(state, asset, from_hex(file).value(), node::Viewer{reader}, answer);
    node::add_related_inspections(state, asset, answer);
    return as_received(stamped(answer));
}

json::object listings_answer(const World& world) {
    json::array listings;
    for (const auto& [key, value] : records_below(world, "listing/")) {
        listings.push_back(record_as_json(world, key));
    }
    return stamped({{"listings", listings}});
}

// All editions on one page.
json::object editions_answer(const World& world, const std::string& asset) {
    const ReadView& view = world.state();
    const auto block = contracts::block_on(view, world.chain(), Height{1}, world.time());
    const std::uint32_t count = contracts::edition_count(view, asset);
    json::array editions;
    for (std::uint32_t number = 1; number <= count; ++number) {
        editions.push_back(to_json(contracts::find_edition(view, asset, number).value()));
    }
    return api::completed(api::EditionPage::kShape,
                          {{"count", count},
                           {"series", node::series_json(view, block, asset)},
                           {"editions", editions}});
}

json::object customers_answer(const World& world, const std::string& asset) {
    json::array customers;
    if (const auto licence =
            node::running_licence(world.state(), world.context(), asset, "OW2", "")) {
        customers.push_back(json::object{{"until_ms", std::to_string(licence->until_ms)}});
    }
    return api::completed(api::CustomerPage::kShape, {{"customers", customers}});
}

json::object records_answer(const World& world, const std::string& wanted) {
    json::array records;
    for (const auto& [key, value] : records_below(world, wanted)) {
        if (wanted.ends_with('/') || key == wanted) {
            json::object entry{{"key", key}, {"record", record_as_json(world, key)}};
            if (key.starts_with("negotiation/")) {
                node::add_offer_end(world.state(), key.substr(key.find('/') + 1), entry);
            }
            records.push_back(std::move(entry));
        }
    }
    return stamped({{"records", records}});
}

json::object statements_answer(const World& world, Parameters asked) {
    json::array statements;
    for (const auto& [key, value] : records_below(world, "statement/")) {
        const json::object one = record_as_json(world, key);
        if (member_text(one, "terms.subject") == asked["subject"] &&
            member_text(one, "terms.form") == asked["form"] &&
            (asked["status"].empty() || member_number(one, "ended_ms") == 0)) {
            statements.push_back(json::object{{"statement", one}});
        }
    }
    return api::completed(api::StatementPage::kShape, {{"statements", statements}});
}

void take_office_step(World& world, steps::Step step) {
    const Bytes evidence(kDigestBytes, 'e');
    if (step.operation.has_review_grading()) {
        step.operation.mutable_review_grading()->set_evidence(evidence);
    } else if (step.operation.has_record_review()) {
        step.operation.mutable_record_review()->set_evidence(evidence);
        step.operation.mutable_record_review()->set_valid_until_ms(world.time().value +
                                                                   300 * kSaleDayMs);
    }
    world.tick(step.not_before_ms - std::min(step.not_before_ms, world.time().value) + 1);
    REQUIRE(text(world.run(step.by.front(), {}, step.operation).code) == "OK");
}

}  // namespace

SaleWorld::SaleWorld() {
    client::Profile profile;
    profile.chain = world.chain();
    profile.nodes = {{"unused", "127.0.0.1", "1", std::string(64, '0'), ""}};
    profile.keys_dir = profile.passphrase_file = profile.genesis = "absent";
    context_.profile_dir = write_file("client.toml", client::profile_toml(profile));
    context_.directory().stay_offline(sanquan::testing::decoded_sample().chain.id,
                                      sanquan::testing::sample_genesis());
    world.role("PC", wire::EXCHANGE_MEMBER);
    request.party.id = "OW1";
    request.party.chain = world.chain();
    write_file(files.front(), "Monday,12 mm\n");
}

SaleChoices SaleWorld::first_terms(SaleChoices choices) {
    choices.insert({{"sector", "S01"}, {"price", "500.00:CNY"}, {"term", "90d"}});
    return choices;
}

std::string SaleWorld::write_file(const std::string& name, const std::string& content) const {
    std::ofstream(folder.path / name) << content;
    return folder.path / name;
}

Result<SaleOutcome> SaleWorld::try_sell(const SaleChoices& choices) {
    events.clear();
    preview.clear();
    SellingParty& party = request.party;
    member_ = {world.chain(), party.id};
    party.record =
        api::OrganisationRecord::read(record_as_json(world, keys::organisation(party.id))).value();
    party.folder = folder.path / party.id;
    request.sales.clear();
    const SaleOptions options = typed_options(choices);
    if (files.empty()) {
        request.sales.push_back({options.asset.text, {}, options});
    }
    for (const std::string& name : files) {
        request.sales.push_back(options.api.is_set ? sale_of_api(context_, options).value()
                                                   : Sale{name, {"", folder.path / name}, options});
    }
    return run_sales(context_, *this, *this, request, *this);
}

Sale SaleWorld::sell(const SaleChoices& choices) {
    const auto outcome = try_sell(choices);
    if (!outcome) {
        FAIL(to_string(outcome.error()));
    }
    const auto sales =
        cli::with_remedies(context_, request.party, request.party.id, outcome->sales);
    report = cli::sales_report(context_, request.party, sales);
    UNSCOPED_INFO(preview << report);
    return sales.front();
}

Sale SaleWorld::put_on_sale(const SaleChoices& choices) {
    request.waits = true;
    Sale sale = sell(first_terms(choices));
    request.waits = false;
    REQUIRE(sale.way.on_sale);
    return sale;
}

void SaleWorld::check_refused(const SaleChoices& choices, Code code, const std::string& remedy) {
    const Sale sale = sell(choices);
    const Error failure = sale.failure.value_or(Error{Code::kOk, {}});
    CHECK(text(failure.code) == text(code));
    CHECK_THAT(failure.context, Catch::Contains(remedy));
    CHECK(sale.signed_steps.empty());
}

std::string SaleWorld::act(const std::string& sender, const std::string& operation,
                           const std::set<std::string>& signers) {
    wire::Operation parsed;
    REQUIRE(google::protobuf::TextFormat::ParseFromString(operation, &parsed));
    world.tick(1);
    const auto ran = world.run(sender, signers, parsed);
    REQUIRE(text(ran.code) == "OK");
    return ran.subject;
}

void SaleWorld::decide() {
    for (const auto& [key, value] : records_below(world, "asset/")) {
        const std::string asset = key.substr(key.find('/') + 1);
        // The sector's authority comes twice: it grades, and then it certifies.
        for (const char* office : {"SA1", "SA1", "KA", "CA"}) {
            for (const steps::Step& step :
                 steps::office_steps(question_about(world, asset, office))) {
                take_office_step(world, step);
            }
        }
        for (const auto& one : question_about(world, asset, "EX").listings) {
            if (one.status() == wire::COMPLIANCE_CHECK) {
                act("EX", "change_listing { change: APPROVE listing: '" + one.id() + "' }");
            }
        }
    }
}

void SaleWorld::sign_draft(const std::string& id) {
    const auto record = contracts::load<wire::DraftRecord>(world.state(), keys::draft(id));
    wire::Operation operation;
    operation.mutable_sign_draft()->set_draft(id);
    operation.mutable_sign_draft()->set_content(
        Bytes(hash(HashAlgorithm::kSha256, {record.value().draft()}).bytes()));
    act("OW2", operation.DebugString());
}

void SaleWorld::delist(const std::string& id) {
    act("OW1", "change_listing { change: DELIST reason: 'too dear' listing: '" + id + "' }");
}

std::string SaleWorld::add_plan(const Sale& sale,
                                const std::function<void(wire::CreateListing&)>& change) {
    wire::Operation operation;
    wire::CreateListing& plan = *operation.mutable_create_listing();
    plan = sale.listed.value();
    plan.set_reference(world.next_id("L"));
    plan.mutable_price()->set_amount(Amount(200'000).encode());
    plan.set_licence_term_ms(365 * kSaleDayMs);
    plan.set_valid_until_ms(world.time().value + 30 * kSaleDayMs);
    if (change) {
        change(plan);
    }
    std::string id = act("OW1", operation.DebugString());
    decide();
    return id;
}

void SaleWorld::buy(const Sale& sale) {
    world.balance("OW2", "CNY", 1'000'000);
    wire::Operation operation;
    wire::PlaceOrder& placing = *operation.mutable_place_order();
    placing.set_client_reference(world.next_id("O"));
    placing.set_listing(sale.way.listing);
    *placing.mutable_price() = sale.listed.value().price();
    placing.set_delivery_deadline_ms(world.time().value + kSaleDayMs);
    placing.set_acceptance_deadline_ms(world.time().value + 5 * kSaleDayMs);
    const std::string order = act("OW2", operation.DebugString());
    operation.mutable_deliver()->set_order(order);
    operation.mutable_deliver()->set_delivered(sale.fingerprint);
    act(sale.terms.seller, operation.DebugString());
    operation.mutable_accept_delivery()->set_order(order);
    operation.mutable_accept_delivery()->set_received(sale.fingerprint);
    act("OW2", operation.DebugString());
    act("EX", "settle_order { order: '" + order + "' }");
}

wire::ListingRecord SaleWorld::listing(const std::string& id) const {
    return contracts::load<wire::ListingRecord>(world.state(), keys::listing(id)).value();
}

Result<json::object> SaleWorld::get(const std::string& target) {
    if (const auto code = std::exchange(next_read_fails, {})) {
        return fail(*code);
    }
    std::string_view query = target;
    const std::filesystem::path path = client::take_until(query, "?");
    Parameters asked;
    while (!query.empty()) {
        const std::string name(client::take_until(query, "="));
        asked[name] = percent_decoded(std::string(client::take_until(query, "&")));
    }
    const std::string last = path.filename();
    if (last == "steps") {
        return steps_answer(question_about(world, path.parent_path().filename(), member_.id),
                            asked);
    }
    if (last == "editions") {
        return editions_answer(world, path.parent_path().filename());
    }
    if (last == "inspections") {
        return inspections_answer(world, path.parent_path().filename(), asked["file"], member_.id);
    }
    if (last == "customers") {
        return customers_answer(world, path.parent_path().filename());
    }
    if (last == "listings") {
        return listings_answer(world);
    }
    if (last == "records") {
        return records_answer(world, asked["key"]);
    }
    if (last == "statements") {
        return statements_answer(world, asked);
    }
    if (path.parent_path() == "/v1/market/listings") {
        return stamped(listing_answer(world, listing(last)));
    }
    json::object entry = record_as_json(world, keys::dataset_details(last));
    entry["dataset"] = record_as_json(world, keys::dataset(last));
    return api::completed(api::Asset::kShape, entry);
}

Result<json::object> SaleWorld::post(const std::string& /*target*/, const json::object& body) {
    Submission dry_run;
    for (const auto& operation : member_objects(as_received(body), "operations")) {
        SANQUAN_TRY(from_json(operation, dry_run.operations.emplace_back()));
    }
    return api::completed(api::DryRun::kShape, run_atomically(dry_run, /*is_dry_run=*/true).answer);
}

Result<Sent> SaleWorld::send(const Submission& submission) {
    REQUIRE(submission.mode == wire::ATOMIC);
    REQUIRE_FALSE(preview.empty());
    return run_atomically(submission, /*is_dry_run=*/false);
}

Sent SaleWorld::run_atomically(const Submission& submission, bool is_dry_run) {
    Sent sent;
    json::array& results = sent.answer["receipt"].emplace_object()["results"].emplace_array();
    world.tick(1);
    world.state().begin();
    for (const wire::Operation& operation : submission.operations) {
        const auto ran = world.run(
            member_.id, {submission.cosigners.begin(), submission.cosigners.end()}, operation);
        const auto listed = [](const std::vector<contracts::Fact>& facts) {
            json::array list;
            for (const contracts::Fact& fact : facts) {
                list.push_back(json::object{{"name", fact.name}, {"value", fact.value}});
            }
            return list;
        };
        results.push_back(json::object{{"code", text(ran.code)},
                                       {"subject", ran.subject},
                                       {"facts", listed(ran.facts)},
                                       {"would_pass", listed(ran.would_pass)}});
        sent.refusal = ran.code;
        if (ran.code != Code::kOk) {
            break;
        }
    }
    if (is_dry_run || sent.refusal != Code::kOk) {
        world.state().rollback();
    } else {
        world.state().commit();
    }
    sent.answer = api::completed(api::Outcome::kShape, sent.answer);
    return sent;
}

void SaleWorld::on_planned(const std::vector<Sale>& sales) {
    events.emplace_back("planned");
    preview = cli::sales_preview(context_, request.party, sales);
}

bool SaleWorld::agrees() {
    events.emplace_back("asked");
    if (const auto meanwhile = std::exchange(while_asked, {})) {
        meanwhile();
    }
    return says_yes;
}

void SaleWorld::on_waiting(const std::vector<Sale>& sales, const Status& contact) {
    events.emplace_back(contact ? "waiting" : "no contact");
    if (events.size() > 12) {
        FAIL("the wait does not end: " << cli::sales_report(context_, request.party, sales));
    }
    while_waiting();
}

}  // namespace sanquan::trade
