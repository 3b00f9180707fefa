#include "client/cli/sell/selling.h"

#include <algorithm>
#include <array>

#include "client/cli/operations/send_transaction.h"
#include "client/cli/sell/later_choices.h"
#include "client/cli/sell/publicity.h"
#include "client/cli/sell/sealed_offer.h"
#include "client/support/answer.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "ledger/codec/json_format.h"
#include "ledger/crypto/digest.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// BOUND: the weight and the size of one transaction.
constexpr std::size_t kSalesPerTransaction = 16;
constexpr int kStaleAnswersMax = 100;
constexpr std::uint64_t kSaleDraftMs = 30ULL * 86'400'000;
constexpr std::size_t kDraftReferenceDigits = 32;

// The ledger answers so when another run, or the transaction of a killed one, came first.
constexpr auto kOvertakenCodes = std::to_array(
    {Code::kDuplicateDataset, Code::kStageOrder, Code::kReferenceUsed, Code::kListingStatus});

std::string result_fact(const json::object& result, std::string_view name) {
    for (const auto& fact : member_objects(result, "facts")) {
        if (member_text(fact, "name") == name) {
            return member_text(fact, "value");
        }
    }
    return {};
}

Code result_code(const json::object& result) {
    return find_code(member_text(result, "code")).value_or(Code::kBadAnswer);
}

std::string steps_target(const Sale& sale) {
    const SaleTerms& terms = sale.terms;
    std::string target = "/v1/assets/" + client::percent_encode(sale.file.asset) +
                         "/steps?seller=" + client::percent_encode(terms.seller);
    const auto add = [&](const char* name, const std::string& value) {
        target += value.empty() ? "" : name + client::percent_encode(value);
    };
    if (sale.choices.contains("price")) {
        add("&price=", member_text(to_json(terms.price), "amount") + ':' + terms.price.currency());
    }
    add("&term_ms=", terms.term_ms == 0 ? "" : std::to_string(terms.term_ms));
    std::string purposes;
    for (const std::string& purpose : terms.purposes) {
        purposes += (purposes.empty() ? "" : ",") + purpose;
    }
    add("&purpose=", purposes);
    add("&exchange=", terms.exchange);
    return target;
}

bool has_asset_ended(const Sale& sale) {
    const std::string status = member_text(member_object(sale.way, "asset"), "status");
    return status == "ASSET_REFUSED" || status == "ASSET_CANCELLED";
}

}  // namespace

// Trouble with the network or the disk ends the whole run, because the next sale would meet it too.
Status Selling::note_failure(Sale& sale, const Status& status) {
    if (status || info(status.error().code).group == CodeGroup::kOperating) {
        return status;
    }
    sale.failure = status.error();
    return {};
}

// The ledger registers a catalogue's identifier once, so a trial registration finds the asset without any local state.
Status Selling::find_asset(Sale& sale) {
    const json::object trial{
        {"sender", party_.id},
        {"operations", json::array{json::object{{"register_asset", to_json(sale.registration)}}}}};
    SANQUAN_TRY_ASSIGN(const auto answer, ask_patiently([&] {
                           return ledger_.post("/v1/transactions:dry-run", trial);
                       }));
    for (const auto& result : member_objects(member_object(answer, "receipt"), "results")) {
        const Code code = result_code(result);
        if (code == Code::kDuplicateDataset) {
            sale.file.asset = result_fact(result, "asset");
        } else if (code != Code::kOk && code != Code::kOwnerSignatureMissing) {
            sale.refusal = result;
            return fail(code);
        }
        sale.same_content_as = result_fact(result, "same_content_as");
    }
    return {};
}

Status Selling::read_way(Sale& sale) {
    const Wait wait("waiting for the node to show your last transaction",
                    "正在等待节点同步到贵方最近一次提交");
    for (int answers = 0;; ++answers) {
        auto way = get_page(ledger_, steps_target(sale));
        if (way && member_number(member_object(*way, "stamp"), "height") >= height_) {
            sale.way = *std::move(way);
            break;
        }
        const bool may_be_behind = way || (height_ > 0 && way.error().code == Code::kNotFound);
        if (!may_be_behind || answers == kStaleAnswersMax) {
            return tl::unexpected(way ? Error{Code::kTimeout, "the node is behind"} : way.error());
        }
        std::this_thread::sleep_for(kRetryPause);
    }
    sale.listed.reset();
    sale.sealed = {};
    if (const std::string id = member_text(sale.way, "listing"); !id.empty()) {
        SANQUAN_TRY_ASSIGN(const auto answer,
                           get_page(ledger_, "/v1/market/listings/" + client::percent_encode(id)));
        const json::object& listing = member_object(answer, "listing");
        SANQUAN_TRY(from_json(member_object(listing, "terms"), sale.listed.emplace()));
        if (listing.contains("calls")) {
            SANQUAN_TRY(from_json(member_object(listing, "calls"), *sale.listed->mutable_calls()));
        }
        const json::value* is_public = member_object(answer, "about").if_contains("public");
        sale.is_public = is_public != nullptr && *is_public == true;
        sale.sealed.state = member_text(member_object(answer, "about"), "sealed");
    }
    sale.granted.reset();
    if (const std::string grant = binding_grant(party_, sale); !grant.empty()) {
        SANQUAN_TRY_ASSIGN(const auto record, record_at("revenue/" + grant));
        SANQUAN_TRY(record.empty() ? Status() : from_json(record, sale.granted.emplace()));
    }
    SANQUAN_TRY(read_sealed_offer(ledger_, sale));
    return read_consents(ledger_, sale);
}

Status Selling::look_at(Sale& sale) {
    SANQUAN_TRY(sale.file.asset.empty() ? find_asset(sale) : Status());
    if (sale.file.asset.empty()) {
        return {};
    }
    SANQUAN_TRY(read_way(sale));
    if (!has_asset_ended(sale)) {
        return check_later_choices(context_, party_, ledger_, sale);
    }
    if (!party_.again) {
        return fail(Code::kSaleEnded,
                    context_.say("asset {0} has ended; see `sanquan asset history {0} --as {1}`",
                                 "资产 {0} 已终止；见 `sanquan asset history {0} --as {1}`",
                                 sale.file.asset, shell_word(party_.as)));
    }
    sale.file.asset.clear();
    sale.way.clear();
    SANQUAN_TRY(describe_sale(context_, party_, sale));
    SANQUAN_TRY(find_asset(sale));
    return sale.file.asset.empty() ? Status() : read_way(sale);
}

Status Selling::look(std::vector<Sale>& sales) {
    Progress progress(context_, context_.say("asking the ledger", "正在查询账本"));
    for (Sale& sale : sales) {
        progress.update(visible(sale.name));
        SANQUAN_TRY(sale.failure ? Status() : note_failure(sale, look_at(sale)));
    }
    return {};
}

Result<json::object> Selling::record_at(const std::string& key) {
    const auto answer = get_page(ledger_, "/v1/records?key=" + client::percent_encode(key));
    if (!answer && answer.error().code != Code::kNotFound) {
        return tl::unexpected(answer.error());
    }
    const auto found = member_objects(answer.value_or(json::object()), "records");
    return found.empty() ? json::object() : member_object(found.front(), "record");
}

// Wraps the moves into a draft that the other owners sign on their own machines, or drops them if one is open.
Status Selling::ask_co_owners(Sale& sale, SaleMoves& moves) {
    const Bytes matter = (sale.file.asset.empty() ? sale.choice("identifier") : sale.file.asset) +
                         '\n' + moves.steps.front() + '\n' + sale.fingerprint;
    const std::string stem =
        "sell/" + hash(HashAlgorithm::kSha256, {matter}).hex().substr(0, kDraftReferenceDigits);
    const std::uint64_t now_ms = context_.ledger_time().value;
    wire::Operation wrapped;
    wire::SubmitDraft& draft = *wrapped.mutable_submit_draft();
    std::string lapsed;
    for (int number = 1;; ++number) {
        draft.set_reference(stem + '/' + std::to_string(number));
        SANQUAN_TRY_ASSIGN(const auto used,
                           record_at("reference/" + party_.id + "/draft/" + draft.reference()));
        const std::string id = member_text(used, "subject");
        if (id.empty()) {
            break;
        }
        SANQUAN_TRY_ASSIGN(const auto record, record_at("draft/" + id));
        const std::string status = member_text(record, "status");
        if (status == "DRAFT_OPEN" &&
            now_ms < member_number(record, "submitted_ms") + kSaleDraftMs) {
            SANQUAN_TRY(check_open_draft(context_, party_, id, record, moves.operations.front()));
            sale.draft = id;
            moves = {};
            return {};
        }
        lapsed = status == "DRAFT_DONE" ? "" : id;
    }
    if (!lapsed.empty() && !party_.again) {
        return fail(Code::kSaleEnded,
                    context_.say("the other owners did not sign; see `sanquan draft show {0}`",
                                 "其他所有权人未签署；见 `sanquan draft show {0}`", lapsed));
    }
    draft.mutable_signers()->Add(moves.co_owners.begin(), moves.co_owners.end());
    draft.mutable_operations()->Add(moves.operations.begin(), moves.operations.end());
    draft.set_expires_ms(now_ms + kSaleDraftMs);
    moves = {{"draft"}, {std::move(wrapped)}, {}};
    return {};
}

Result<SaleMoves> Selling::moves_of(Sale& sale) {
    sale.draft.clear();
    SANQUAN_TRY_ASSIGN(SaleMoves moves, next_moves(context_, party_, sale));
    if (!std::ranges::includes(party_.also, moves.co_owners)) {
        SANQUAN_TRY(ask_co_owners(sale, moves));
    }
    return moves;
}

Status Selling::send(std::span<Turn> turns) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
    client::TransactionBuilder builder(profile->chain, party_.id);
    builder.ledger_time(context_.ledger_time()).mode(wire::ATOMIC);
    std::set<std::string> signers{party_.id};
    std::vector<Sale*> sale_of_operation;
    for (const Turn& turn : turns) {
        for (const std::string& owner : turn.moves.co_owners) {
            builder.cosigner(*signers.insert(owner).first);
        }
        for (const wire::Operation& operation : turn.moves.operations) {
            builder.add(operation);
            sale_of_operation.push_back(turn.sale);
        }
    }
    SANQUAN_TRY_ASSIGN(const auto built, builder.build());
    SANQUAN_TRY_ASSIGN(const auto whole,
                       sign_whole(context_, built, {signers.begin(), signers.end()}));
    SANQUAN_TRY_ASSIGN(const auto answer, ask_patiently([&] {
                           return ledger_.submit(whole, client::Stage::kSealed);
                       }));
    height_ = answer.height;
    const auto results = member_objects(member_object(answer.body, "receipt"), "results");
    if (results.empty() || results.size() > sale_of_operation.size()) {
        return fail(result_code(member_object(answer.body, "receipt")), whole.id.hex());
    }
    if (!answer.accepted) {
        // The results end with the refused operation. The other sales try again in the next round.
        Sale& sale = *sale_of_operation[results.size() - 1];
        const Code code = result_code(results.back());
        if (std::ranges::count(kOvertakenCodes, code) > 0 &&
            overtaken_.emplace(&sale, code).second) {
            for (const Turn& turn : turns) {
                SANQUAN_TRY(note_failure(*turn.sale, look_at(*turn.sale)));
            }
            return {};
        }
        sale.refusal = results.back();
        sale.failure = Error{code, {}};
        return {};
    }
    for (const Turn& turn : turns) {
        Sale& sale = *turn.sale;
        sale.signed_steps.insert(sale.signed_steps.end(), turn.moves.steps.begin(),
                                 turn.moves.steps.end());
        const auto first = std::ranges::find(sale_of_operation, &sale) - sale_of_operation.begin();
        if (turn.moves.steps.front() == "register" && first < std::ssize(results)) {
            sale.file.asset = member_text(results[static_cast<std::size_t>(first)], "subject");
        }
        SANQUAN_TRY(note_failure(sale, look_at(sale)));
    }
    return {};
}

Status Selling::advance(std::vector<Sale>& sales) {
    // BOUND: a sale takes a few turns, so a node that keeps asking for more is wrong.
    constexpr std::size_t kSignedStepsMax = 24;
    Progress progress(context_, context_.say("signing", "正在签署"));
    while (true) {
        std::vector<Turn> turns;
        for (Sale& sale : sales) {
            auto moves = sale.failure ? Result<SaleMoves>() : moves_of(sale);
            if (!moves || sale.signed_steps.size() > kSignedStepsMax) {
                SANQUAN_TRY(note_failure(sale, moves ? fail(Code::kBadAnswer, "steps do not end")
                                                     : tl::unexpected(moves.error())));
            } else if (!moves->operations.empty()) {
                turns.push_back({&sale, *std::move(moves)});
            }
        }
        if (turns.empty()) {
            return {};
        }
        for (std::size_t at = 0; at < turns.size(); at += kSalesPerTransaction) {
            progress.update(visible(turns[at].sale->name));
            SANQUAN_TRY(send(
                std::span(turns).subspan(at, std::min(kSalesPerTransaction, turns.size() - at))));
        }
    }
}

}  // namespace sanquan::cli
