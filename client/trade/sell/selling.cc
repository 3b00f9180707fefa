#include "client/trade/sell/selling.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <span>
#include <vector>

#include "client/api/requests.h"
#include "client/lib/ledger_client.h"
#include "client/support/answer.h"
#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/support/quota_dry_run.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/api/route_review.h"
#include "client/trade/sell/co_owner_draft.h"
#include "client/trade/sell/files/file_inspection.h"
#include "client/trade/sell/files/sale_inspection.h"
#include "client/trade/sell/files/sealed_offer.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/later_choices.h"
#include "client/trade/sell/listing/grant_plan.h"
#include "client/trade/sell/listing/listing_choice.h"
#include "client/trade/sell/listing/listing_plan.h"
#include "client/trade/sell/listing/listing_vat.h"
#include "client/trade/sell/listing/publicity.h"
#include "client/trade/sell/listing/sale_fee.h"
#include "client/trade/sell/product_sale.h"
#include "client/trade/sell/provision_plan.h"
#include "client/trade/sell/sale_note.h"
#include "client/trade/sell/sale_quotas.h"
#include "client/trade/sell/sale_records.h"
#include "client/trade/sell/sale_terms.h"
#include "ledger/base/amount.h"
#include "ledger/codec/json_format.h"

namespace sanquan::trade {
namespace {

namespace json = boost::json;

// BOUND: the weight and the size of one transaction.
constexpr std::size_t kSalesPerTransaction = 16;
constexpr std::size_t kJoinedMovesMax = 12;
constexpr std::chrono::seconds kLaggingNodeWait{10};
// No grant lasts so long, so the node answers with the latest end of a new one.
constexpr std::uint64_t kEndlessTermMs = 1'000 * kOfferMs;

// The ledger answers so when another run, or the transaction of a killed one, came first.
constexpr auto kOvertakenCodes = std::to_array(
    {Code::kDuplicateDataset, Code::kStageOrder, Code::kReferenceUsed, Code::kListingStatus});

std::string result_fact(const api::OperationResult& result, std::string_view name) {
    for (const auto& fact : result.facts()) {
        if (fact.name() == name) {
            return fact.value();
        }
    }
    return {};
}

Code result_code(const api::OperationResult& result) {
    return find_code(result.code()).value_or(Code::kBadAnswer);
}

// The steps of a provision follow the owners' statement.
api::GetSteps steps_request(const SellingParty& party, const Sale& sale, const SaleTerms& terms) {
    auto request = api::GetSteps(sale.file.asset).seller(terms.seller);
    if (!sale.is_provided) {
        set_listing_intent(sale, terms, request);
        request.calls(party.has_rules_6 && sale.is_api());
    }
    return request;
}

// Trouble with the network or the disk ends the whole run, because the next sale would meet it too.
Status note_failure(Sale& sale, const Status& status) {
    if (status || info(status.error().code).group == CodeGroup::kOperating) {
        return status;
    }
    sale.failure = status.error();
    return {};
}

void note_signed(const std::string& step, const std::string& subject, Sale& sale) {
    // Scripts compare the list of signed steps, so these stay out of it.
    if (note_inspection_step(step, sale) || (step == kRoutesStep && sale.has_signed(step))) {
        return;
    }
    sale.signed_steps.push_back(step);
    if (step == "register") {
        sale.file.asset = subject;
    } else if (step == "offer") {
        sale.chosen.shown = subject;
    }
}

}  // namespace

// One dry run judges hundreds of registrations. Any result but a plain one is left to find_asset, and the quotas to foresee_quotas.
void Selling::find_new_files(const std::vector<Sale*>& sales) {
    new_files_.clear();
    std::vector<const Sale*> unknown;
    std::ranges::copy_if(sales, std::back_inserter(unknown), [](const Sale* sale) {
        return sale->file.asset.empty() && sale->sources.empty();
    });
    for (std::span left(unknown); left.size() > 1;) {
        DryRun dry_run;
        for (const Sale* sale : left) {
            wire::Operation operation;
            *operation.mutable_register_asset() = sale->registration;
            if (!dry_run.add(operation)) {
                break;
            }
        }
        const auto answer = api::DryRun::read(
            ledger_.post(api::DryRunTransaction::kPath, dry_run.request(party_.id)));
        const auto results = answer.value_or(api::DryRun()).receipt().results();
        if (results.empty() || results.size() > dry_run.size()) {
            return;
        }
        for (std::size_t at = 0; at < results.size(); ++at) {
            const Code code = result_code(results[at]);
            if ((code == Code::kOk || quota_conflict(code, "register")) &&
                result_fact(results[at], "same_content_as").empty()) {
                new_files_.insert(left[at]);
            }
        }
        left = left.subspan(dry_run.size());
    }
}

// The ledger registers a catalogue's identifier once, so a dry run of the registration finds the asset without any local state.
Status Selling::find_asset(Sale& sale) {
    if (new_files_.erase(&sale) > 0) {
        return {};
    }
    const SaleMoves moves = registration_moves(sale);
    json::array operations;
    for (const wire::Operation& operation : moves.operations) {
        operations.emplace_back(to_json(operation));
    }
    const json::object dry_run{{"sender", party_.id}, {"operations", std::move(operations)}};
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::DryRun::read(ledger_.post(api::DryRunTransaction::kPath, dry_run)));
    for (const auto& result : answer.receipt().results()) {
        const Code code = result_code(result);
        if (code == Code::kDuplicateDataset) {
            sale.file.asset = result_fact(result, "asset");
        } else if (const auto conflict = quota_conflict(code, "register")) {
            sale.stop_at(*conflict);
        } else if (code != Code::kOk && code != Code::kOwnerSignatureMissing) {
            sale.refusal = result.json();
            return fail(code);
        }
        sale.same_content_as = result_fact(result, "same_content_as");
    }
    return {};
}

// A node that lags does not know an asset that this run has just registered.
Result<api::AssetSteps> Selling::load_steps(const Sale& sale, const SaleTerms& terms) {
    const Wait wait("waiting for the node to show your last transaction",
                    "正在等待节点同步到贵方最近一次提交");
    for (const Poll poll(time_, kLaggingNodeWait);;) {
        auto answer = steps_request(party_, sale, terms).get(ledger_);
        if (answer || answer.error().code != Code::kNotFound || !has_sent_ || !poll.again()) {
            return answer;
        }
    }
}

Status Selling::read_listing(Sale& sale) {
    ListingChooser chooser(ledger_, market_, sale);
    SANQUAN_TRY(chooser.find_named(session_, party_.again));
    const auto choose = [&]() -> Status {
        SANQUAN_TRY_ASSIGN(const auto answer, load_steps(sale, sale.terms));
        sale.way = read_sale_way(answer);
        return chooser.choose();
    };
    SANQUAN_TRY(choose());
    // Without a term, the node names the listing's grant rather than the newest.
    if (sale.terms.term_ms == 0 && sale.listed && asks_for_later_end(sale)) {
        sale.terms.term_ms = sale.listed->licence_term_ms();
        SANQUAN_TRY(choose());
    }
    SANQUAN_TRY(read_series(party_, ledger_, sale));
    SANQUAN_TRY(read_grants(sale));
    SANQUAN_TRY(read_tariff(sale));
    return states_listing_terms(sale) && (will_replace_listing(session_, sale) || changes_vat(sale))
               ? chooser.require_one_meaning()
               : Status();
}

// A run reads the tariffs once, so that it never signs another fee than the one that it has shown.
Status Selling::read_tariff(Sale& sale) {
    if (!party_.has_rules_4 || sale.is_provided || sale.terms.seller != party_.id) {
        return {};
    }
    if (!tariffs_) {
        const auto get = [&](const std::string& target) { return ledger_.get(target); };
        SANQUAN_TRY_ASSIGN(tariffs_, load_tariffs(get));
    }
    follow_tariff(session_, *tariffs_, sale);
    return {};
}

Status Selling::read_grants(Sale& sale) {
    sale.latest_grant_end_ms = 0;
    if (asks_for_later_end(sale) && !sale.way.grant.empty() && !sale.has_signed("grant") &&
        sale.way.owners.contains(party_.id)) {
        SaleTerms endless = sale.terms;
        endless.term_ms = kEndlessTermMs;
        SANQUAN_TRY_ASSIGN(const auto answer, load_steps(sale, endless));
        sale.latest_grant_end_ms = answer.grant_until_ms();
    }
    sale.granted.reset();
    if (const std::string grant = binding_grant(party_, sale); !grant.empty()) {
        SANQUAN_TRY_ASSIGN(const auto record, load_record_json(ledger_, "revenue/" + grant));
        SANQUAN_TRY(record.empty() ? Status() : from_json(record, sale.granted.emplace()));
    }
    return read_minimum_call_price(ledger_, party_, sale);
}

// What the seller must know before a change. It is read once, before the first signature.
Status Selling::read_effects(Sale& sale) {
    if (!sale.customers.asset.empty() || !sale.signed_steps.empty()) {
        return {};
    }
    const bool replaces = will_replace_listing(session_, sale);
    if (!sale.earlier_asset.empty()) {
        SANQUAN_TRY_ASSIGN(sale.customers, load_customers(ledger_, sale.earlier_asset));
    } else if (replaces || sale.is_changed || will_revise_frequency(sale)) {
        SANQUAN_TRY_ASSIGN(sale.customers, load_customers(ledger_, sale.file.asset));
    }
    if (replaces) {
        const std::string& old = sale.chosen.is_waiting ? sale.chosen.replaces : sale.way.listing;
        SANQUAN_TRY_ASSIGN(sale.chosen.agreed_prices, market_.count_agreed_prices(old));
    }
    return {};
}

Status Selling::read_way(Sale& sale) {
    if (sale.is_provided) {
        SANQUAN_TRY_ASSIGN(const auto answer, load_steps(sale, sale.terms));
        sale.way = read_sale_way(answer);
        SANQUAN_TRY(read_series(party_, ledger_, sale));
        note_first_edition(session_, ledger_.time(), sale);
        return read_provision(ledger_, sale);
    }
    SANQUAN_TRY(read_listing(sale));
    note_first_edition(session_, ledger_.time(), sale);
    const bool replaces = will_replace_listing(session_, sale);
    // The offer to seal ends with its listing, so a replacement must repeat it.
    if (sale.sealed.state == text(Code::kOk) && replaces) {
        sale.options.sealed.set_default("yes");
    }
    // A racing run may have listed the very terms that the user saw.
    if (has_own_listing(sale) && !replaces) {
        sale.chosen.shown = sale.way.listing;
    }
    if (!replaces || awaits_series_approval(sale) || awaits_route_review(sale)) {
        note_waiting_terms(replaces, sale);
    }
    if (const auto& ended = sale.chosen.ended_change; ended && sale.has_signed("offer")) {
        sale.stop_at({SaleConflict::Kind::kChangeEnded, ended->listing});
    }
    SANQUAN_TRY(read_effects(sale));
    SANQUAN_TRY(read_sealed_offer(ledger_, sale));
    return read_consents(ledger_, sale);
}

Status Selling::read_sale(Sale& sale) {
    SANQUAN_TRY(sale.file.asset.empty() ? find_asset(sale) : Status());
    if (sale.file.asset.empty()) {
        note_first_edition(session_, ledger_.time(), sale);
        SANQUAN_TRY(read_tariff(sale));
        SANQUAN_TRY(read_product_preview(session_, ledger_, sale));
        if (const auto conflict = find_plan_conflict(session_, sale)) {
            sale.stop_at(*conflict);
        }
        return read_effects(sale);
    }
    SANQUAN_TRY(read_way(sale));
    if (!is_ended_asset(sale.way.asset)) {
        SANQUAN_TRY(require_same_sources(session_, ledger_, sale));
        SANQUAN_TRY_ASSIGN(const auto conflict,
                           find_sale_conflict(session_, party_, ledger_, sale));
        if (conflict) {
            sale.stop_at(*conflict);
        }
        return {};
    }
    if (!party_.again || (!sale.has_file() && !sale.is_api())) {
        sale.stop_at({SaleConflict::Kind::kAssetEnded});
        return {};
    }
    sale.file.asset.clear();
    sale.way = {};
    sale.series = {};
    sale.provision = {};
    sale.is_changed = false;
    sale.listed.reset();
    SANQUAN_TRY(read_product_sources(session_, ledger_, party_, sale));
    SANQUAN_TRY(describe_sale(session_, party_, sale));
    SANQUAN_TRY(find_asset(sale));
    if (!sale.file.asset.empty()) {
        return read_way(sale);
    }
    SANQUAN_TRY(read_tariff(sale));
    return read_product_preview(session_, ledger_, sale);
}

Status Selling::look_at(Sale& sale) {
    SANQUAN_TRY(read_sale(sale));
    if (sale.failure && !waits_for_quota(sale)) {
        return {};
    }
    Status judged = read_inspections_of_sale(session_, party_, ledger_, sale);
    if (!judged) {
        sale.conflict.reset();
    }
    return judged;
}

Status Selling::look(std::vector<Sale>& sales, bool (*is_finished)(const Sale&)) {
    Progress progress(session_, session_.say("asking the ledger", "正在查询账本"));
    market_.expect_many_assets(!sales.empty() && sales.front().name != sales.back().name);
    std::vector<Sale*> open;
    for (Sale& sale : sales) {
        if (!sale.failure && (is_finished == nullptr || !is_finished(sale))) {
            open.push_back(&sale);
        }
    }
    find_new_files(open);
    for (Sale* sale : open) {
        progress.update(visible(sale->name));
        SANQUAN_TRY(note_failure(*sale, look_at(*sale)));
    }
    return {};
}

Result<SaleMoves> Selling::moves_of(Sale& sale) {
    sale.draft.clear();
    SANQUAN_TRY_ASSIGN(SaleMoves moves, next_moves(session_, party_, sale));
    // A run changes no listing but the one that the user saw, or that it has made itself.
    if (!moves.changed_listing.empty() && moves.changed_listing != sale.chosen.shown) {
        moves.conflict = {SaleConflict::Kind::kListingNotShown, moves.changed_listing};
    }
    if (moves.conflict) {
        sale.stop_at(*moves.conflict);
        return SaleMoves();
    }
    SANQUAN_TRY(add_price_setters(ledger_, party_, sale, moves));
    if (!std::ranges::includes(party_.also, moves.co_owners)) {
        SANQUAN_TRY(ask_co_owners(ledger_, party_, sale, moves));
    }
    return moves;
}

Status Selling::send(std::span<SaleTurn> left, std::size_t count) {
    const auto turns = left.first(count);
    Submission submission{.operations = {}, .mode = wire::ATOMIC, .wait = client::Stage::kSealed};
    std::vector<Sale*> sale_of_operation;
    std::vector<std::string> steps;
    for (const SaleTurn& turn : turns) {
        std::ranges::copy(turn.moves.steps, std::back_inserter(steps));
        std::ranges::copy(turn.moves.co_owners, std::back_inserter(submission.cosigners));
        std::ranges::copy(turn.moves.operations, std::back_inserter(submission.operations));
        sale_of_operation.resize(submission.operations.size(), turn.sale);
    }
    SANQUAN_TRY_ASSIGN(const Sent sent, ledger_.send(submission));
    has_sent_ = true;
    SANQUAN_TRY_ASSIGN(const auto outcome, api::Outcome::read(sent.answer));
    const auto results = outcome.receipt().results();
    const bool is_accepted = sent.refusal == Code::kOk;
    if (results.empty() || results.size() > sale_of_operation.size() ||
        (is_accepted && results.size() < sale_of_operation.size())) {
        return fail(is_accepted ? Code::kBadAnswer : sent.refusal, outcome.id());
    }
    if (!is_accepted) {
        // The results end with the refused operation. The other sales try again in the next round.
        Sale& sale = *sale_of_operation[results.size() - 1];
        const Code code = result_code(results.back());
        if (std::ranges::count(kOvertakenCodes, code) > 0 &&
            overtaken_.emplace(&sale, code).second) {
            return look_again(turns);
        }
        const auto refused = std::ranges::find(left, &sale, &SaleTurn::sale);
        if (hold_back_turns(code, left.subspan(static_cast<std::size_t>(refused - left.begin())))) {
            return {};
        }
        // A sale needs no inspection, but an explanation of identifiers must reach the offices.
        if (steps[results.size() - 1] == "inspection" && sale.inside.explanations.empty()) {
            sale.inside.stays_unsigned = true;
            warn_of_unsigned_inspection(session_, sale.name, code);
            return {};
        }
        for (const SaleTurn& turn : turns) {
            sent_alone_.insert(turn.sale);
        }
        sale.refusal = results.back().json();
        sale.failure = Error{code, {}};
        return {};
    }
    auto result = results.begin();
    for (const SaleTurn& turn : turns) {
        for (const std::string& step : turn.moves.steps) {
            note_signed(step, (*result++).subject(), *turn.sale);
        }
    }
    return look_again(turns);
}

Status Selling::send_round(std::span<SaleTurn> left, Progress& progress) {
    const auto may_join = [&](const SaleTurn& turn) {
        return !turn.sale->failure && turn.moves.steps.size() <= kJoinedMovesMax &&
               !sent_alone_.contains(turn.sale);
    };
    while (!left.empty()) {
        std::size_t count = 1;
        while (count < std::min(kSalesPerTransaction, left.size()) && may_join(left.front()) &&
               may_join(left[count])) {
            ++count;
        }
        progress.update(visible(left.front().sale->name));
        SANQUAN_TRY(left.front().sale->failure ? Status() : send(left, count));
        left = left.subspan(count);
    }
    return {};
}

Status Selling::look_again(std::span<SaleTurn> turns) {
    for (const SaleTurn& turn : turns) {
        SANQUAN_TRY(note_failure(*turn.sale, look_at(*turn.sale)));
    }
    return {};
}

Status Selling::advance(std::vector<Sale>& sales) {
    // BOUND: a sale takes a few turns, so a node that keeps asking for more is wrong.
    constexpr std::size_t kSignedStepsMax = 24;
    Progress progress(session_, session_.say("signing", "正在签署"));
    while (true) {
        std::vector<SaleTurn> turns;
        // The plans of one asset share its grant and its stages, so they take turns.
        std::set<std::string> moving;
        std::vector<Sale*> held;
        for (Sale& sale : sales) {
            if (!sale.failure && moving.contains(sale.name)) {
                held.push_back(&sale);
                continue;
            }
            auto moves = sale.failure ? Result<SaleMoves>() : moves_of(sale);
            const std::size_t offices =
                sale.provision.stated.value_or(ProvisionTerms()).offices.size();
            if (!moves || sale.signed_steps.size() > kSignedStepsMax + 2 * offices) {
                SANQUAN_TRY(note_failure(sale, moves ? fail(Code::kBadAnswer, "steps do not end")
                                                     : tl::unexpected(moves.error())));
            } else if (!moves->operations.empty()) {
                turns.push_back({&sale, *std::move(moves)});
                moving.insert(sale.name);
            }
        }
        if (turns.empty()) {
            return {};
        }
        SANQUAN_TRY(send_round(turns, progress));
        for (Sale* sale : held) {
            SANQUAN_TRY(note_failure(*sale, look_at(*sale)));
        }
    }
}

}  // namespace sanquan::trade
