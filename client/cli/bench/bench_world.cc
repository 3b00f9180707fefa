#include "client/cli/bench/bench_world.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <chrono>
#include <iterator>
#include <random>

#include "client/cli/founding/protections.h"
#include "client/support/answer.h"
#include "client/support/patience.h"
#include "client/support/signing_keys.h"
#include "client/support/wait_notice.h"
#include "ledger/base/amount.h"
#include "ledger/base/bytes.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/mandate_limits.h"
#include "ledger/model/suite.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr const char* kExchangeAlias = "data-exchange";
constexpr const char* kBankAlias = "settlement-bank";
constexpr const char* kAuthorityAlias = "sector-authority";
constexpr const char* kSectorCode = "S08";
constexpr std::size_t kChunk = 200;         // operations of one transaction of the preparation
constexpr std::size_t kGradingChunk = 100;  // gradings and certificates of one; gradings weigh more
constexpr std::size_t kPartyChunk = 50;
constexpr std::size_t kChunksInFlight = 16;
constexpr std::chrono::seconds kNoticeDeadline{30};
constexpr std::chrono::milliseconds kNoticePoll{250};
constexpr std::uint64_t kMandateTermMs = 30ULL * 24 * 3'600 * 1'000;

wire::Operation with_money(const std::string& to, const std::string& currency) {
    wire::Operation operation;
    auto& issue = *operation.mutable_issue_money();
    issue.set_to(to);
    issue.mutable_money()->set_currency(currency);
    issue.mutable_money()->set_amount(Amount(1'000'000'000).encode());
    issue.set_reference("bench-" + currency + "-" + to);
    return operation;
}

}  // namespace

Status collect_subjects(const client::HttpResponse& response, std::vector<std::string>& subjects) {
    SANQUAN_TRY_ASSIGN(const auto answer, client::parse_submit_answer(response));
    const auto& results = member_list(answer.body, "receipt.results");
    if (results.empty()) {
        return fail(Code::kBadAnswer, "an answer without a receipt");
    }
    for (const auto& result : results) {
        const auto& object = result.as_object();
        if (object.at("code").as_string() != "OK") {
            return fail(Code::kRefusedByLedger, json::serialize(result));
        }
        subjects.emplace_back(object.at("subject").as_string());
    }
    return {};
}

BenchWorld::BenchWorld(const client::Profile& profile, const BenchSizes& sizes, Progress& progress)
    : profile_(profile), sizes_(sizes), progress_(progress), run_(to_hex(random_bytes(5))) {
    for (char& letter : run_) {
        letter = letter >= 'a' ? static_cast<char>(letter - 'a' + 'A') : letter;
    }
}

Result<std::unique_ptr<BenchWorld>> BenchWorld::make(Context& context, const BenchSizes& sizes,
                                                     Progress& progress) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    std::unique_ptr<BenchWorld> world(new BenchWorld(*profile, sizes, progress));
    SANQUAN_TRY(world->prepare(context));
    return world;
}

std::string BenchWorld::party(std::size_t index) const {
    // A pseudonym has at least 20 digits, and the run gives ten.
    return "X-P" + run_ + std::to_string(1'000'000'000 + index);
}

BenchWorld::Sender BenchWorld::as_party(std::size_t index) const {
    return {party(index), {&parties_[index]}};
}

BenchWorld::Sender BenchWorld::as_exchange() const {
    return {profile_.organisation_id(kExchangeAlias), exchange_keys_};
}

Bytes BenchWorld::content_of(const std::string& prefix, std::size_t index) const {
    return hash(profile_.chain.content_hash(), {run_ + prefix + std::to_string(index)}).bytes();
}

void BenchWorld::announce(std::string stage) {
    stage_ = std::move(stage);
    progress_.update(stage_);
}

Status BenchWorld::prepare(Context& context) {
    SANQUAN_TRY_ASSIGN(nodes_, context.nodes());
    ledger_time_ = context.ledger_time();
    const auto keys_of = signing_keys(context);
    SANQUAN_TRY_ASSIGN(exchange_keys_, keys_of(profile_.organisation_id(kExchangeAlias)));
    SANQUAN_TRY_ASSIGN(region_, region_of(context, profile_.organisation_id(kExchangeAlias)));
    SANQUAN_TRY_ASSIGN(bank_keys_, keys_of(profile_.organisation_id(kBankAlias)));
    SANQUAN_TRY_ASSIGN(authority_keys_, keys_of(profile_.organisation_id(kAuthorityAlias)));
    client::LedgerClient ledger(profile_.chain, nodes_);
    SANQUAN_TRY_ASSIGN(const bool needs_limits, is_switched_on(ledger, "mandate.limits_required"));
    if (needs_limits) {
        sizes_.pairs =
            std::max(sizes_.pairs, (sizes_.assets + kMandateAssetsMax - 1) / kMandateAssetsMax);
    }
    announce(context.say("parties", "主体"));
    SANQUAN_TRY(register_parties());
    singles_.resize(sizes_.assets);
    for (std::size_t i = 0; i < singles_.size(); ++i) {
        singles_[i].owner = i % (2 * sizes_.pairs);
    }
    grouped_.resize(sizes_.signed_groups * sizes_.batch);
    for (std::size_t i = 0; i < grouped_.size(); ++i) {
        grouped_[i].owner = i / sizes_.batch % sizes_.pairs * 2;
    }
    listed_.resize(std::max(sizes_.market ? parties_.size() : 0,
                            (sizes_.licences + kLicencesPerListing - 1) / kLicencesPerListing));
    for (std::size_t i = 0; i < listed_.size(); ++i) {
        listed_[i].owner = i % parties_.size();
    }
    announce(context.say("assets", "资产"));
    SANQUAN_TRY(register_assets(singles_, "single-"));
    SANQUAN_TRY(register_assets(grouped_, "group-"));
    SANQUAN_TRY(register_assets(listed_, kListedPrefix));
    announce(context.say("notice period and certificates", "公示与发证"));
    SANQUAN_TRY(certify(singles_));
    SANQUAN_TRY(certify(grouped_));
    SANQUAN_TRY(certify(listed_));
    announce(context.say("mandates", "委托"));
    SANQUAN_TRY(grant_mandates(needs_limits));
    if (sizes_.scattered) {
        std::shuffle(singles_.begin(), singles_.end(), std::mt19937_64(ledger_time_.value));
    }
    return listed_.empty() ? Status() : create_listings(context);
}

Result<client::SignedTransaction> BenchWorld::sign(
    client::TransactionBuilder& builder, const std::vector<const SigningKey*>& keys) const {
    SANQUAN_TRY_ASSIGN(const auto unsigned_one, builder.ledger_time(ledger_time_).build());
    return client::sign_transaction(unsigned_one, keys);
}

Status BenchWorld::send_all(std::size_t count, std::size_t connections, const MakeNumbered& make,
                            std::vector<std::string>* subjects) {
    std::vector<std::vector<std::string>> parts(count);
    Status status;
    std::size_t next = 0;
    client::BulkOptions options;
    options.connections = std::min(count, connections);
    SANQUAN_TRY(client::submit_all(
        nodes_, options,
        [&]() -> std::optional<client::SubmitTask> {
            if (next == count || !status) {
                return std::nullopt;
            }
            progress_.update(stage_ + " " + std::to_string(100 * next / count) + " %");
            auto made = make(next);
            if (!made) {
                status = tl::unexpected(made.error());
                return std::nullopt;
            }
            return client::SubmitTask{next++, std::move(*made)};
        },
        [&](const client::SubmitResult& sent) {
            if (status && (subjects != nullptr || !is_accepted(sent))) {
                status = sent.response ? collect_subjects(*sent.response, parts[sent.number])
                                       : tl::unexpected(sent.response.error());
            }
        }));
    if (subjects != nullptr) {
        for (auto& part : parts) {
            std::move(part.begin(), part.end(), std::back_inserter(*subjects));
        }
    }
    return status;
}

Status BenchWorld::accepted(std::vector<client::SignedTransaction> all, std::size_t connections) {
    return send_all(
        all.size(), connections, [&](std::size_t at) { return std::move(all[at]); }, nullptr);
}

Status BenchWorld::register_parties() {
    std::vector<client::SignedTransaction> all;
    std::vector<client::SignedTransaction> money;
    for (std::size_t first = 0; first < 2 * sizes_.pairs; first += kPartyChunk) {
        client::TransactionBuilder registrations(profile_.chain,
                                                 profile_.organisation_id(kExchangeAlias));
        client::TransactionBuilder issues(profile_.chain, profile_.organisation_id(kBankAlias));
        for (std::size_t i = first; i < std::min(first + kPartyChunk, 2 * sizes_.pairs); ++i) {
            parties_.push_back(SigningKey::generate(key_algorithm(profile_.chain.suite)));
            const SigningKey& key = parties_.back();
            wire::Operation operation;
            auto& one = *operation.mutable_register_organisation();
            one.set_id(party(i));
            one.set_kind(wire::INDIVIDUAL);
            one.set_region(region_);
            one.set_threshold(1);
            auto& registration = *one.add_keys();
            *registration.mutable_key() = to_wire(key.public_key());
            registration.set_possession(
                key.sign(possession_message(profile_.chain, party(i), key.public_key())));
            registrations.add(std::move(operation));
            issues.add(with_money(party(i), "XTS"));
            if (sizes_.licences > 0 || sizes_.market) {
                issues.add(with_money(party(i), "CNY"));
            }
        }
        SANQUAN_TRY_ASSIGN(auto registered, sign(registrations, exchange_keys_));
        all.push_back(std::move(registered));
        SANQUAN_TRY_ASSIGN(auto issued, sign(issues, bank_keys_));
        money.push_back(std::move(issued));
    }
    SANQUAN_TRY(accepted(std::move(all), kChunksInFlight));
    return accepted(std::move(money), kChunksInFlight);
}

// A party and its partner sell their assets back and forth, so both name all of them.
void BenchWorld::add_limits(std::size_t party, wire::GrantMandate& mandate) const {
    *mandate.mutable_price_min() = mandate.price_max();
    mandate.mutable_price_min()->set_amount(Amount(1).encode());
    *mandate.mutable_total() = mandate.price_max();
    mandate.mutable_total()->set_amount(Amount(1'000'000'000).encode());
    for (const Asset& asset : singles_) {
        if (asset.owner / 2 == party / 2) {
            mandate.add_assets(asset.code);
        }
    }
    std::sort(mandate.mutable_assets()->begin(), mandate.mutable_assets()->end());
}

Status BenchWorld::grant_mandates(bool with_limits) {
    std::vector<client::SignedTransaction> all;
    for (std::size_t i = 0; i < parties_.size(); ++i) {
        client::TransactionBuilder builder(profile_.chain, party(i));
        wire::Operation operation;
        auto& mandate = *operation.mutable_grant_mandate();
        mandate.set_reference("bench");
        mandate.set_broker(profile_.organisation_id(kExchangeAlias));
        mandate.set_may_buy(true);
        mandate.set_may_sell(true);
        mandate.mutable_price_max()->set_currency("XTS");
        mandate.mutable_price_max()->set_amount(Amount(1'000).encode());
        mandate.set_valid_until_ms(ledger_time_.value + kMandateTermMs);
        if (with_limits) {
            add_limits(i, mandate);
            if (mandate.assets().empty()) {
                continue;  // with more parties than assets, this pair has nothing to sell
            }
        }
        builder.add(std::move(operation));
        SANQUAN_TRY_ASSIGN(auto one, sign(builder, {&parties_[i]}));
        all.push_back(std::move(one));
    }
    return accepted(std::move(all), kStepsInFlight);
}

Status BenchWorld::register_assets(std::vector<Asset>& assets, const std::string& prefix) {
    if (assets.empty()) {
        return {};
    }
    const auto chunk = [&](std::size_t number) {
        const std::size_t first = number * kChunk;
        client::TransactionBuilder builder(profile_.chain,
                                           profile_.organisation_id(kExchangeAlias));
        for (std::size_t i = first; i < std::min(first + kChunk, assets.size()); ++i) {
            wire::Operation operation;
            auto& asset = *operation.mutable_register_asset();
            auto& dataset = *asset.mutable_dataset();
            dataset.set_identifier(prefix + std::to_string(i));
            dataset.set_catalogue("bench-" + run_);
            dataset.mutable_title()->set_en("Measured asset " + std::to_string(i));
            dataset.set_publisher("bench");
            dataset.set_media_type("text/csv");
            dataset.set_access(wire::PUBLIC);
            auto& owner = *asset.add_owners();
            owner.set_organisation(party(assets[i].owner));
            owner.set_basis_points(10'000);
            if (prefix == kListedPrefix) {
                asset.set_responsible_officer(owner.organisation());
            }
            asset.set_sector(kSectorCode);
            asset.set_region(region_);
            asset.set_level(wire::GENERAL);
            asset.set_source_class(wire::ENTERPRISE_DATA);
            asset.set_content(content_of(prefix, i));
            builder.add(std::move(operation));
        }
        return sign(builder, exchange_keys_);
    };
    std::vector<std::string> codes;
    // Chunks in flight overtake one another, and certify() needs the last asset's notice to end last.
    const std::size_t last = (assets.size() - 1) / kChunk;
    SANQUAN_TRY(send_all(last, kChunksInFlight, chunk, &codes));
    SANQUAN_TRY(send_all(1, 1, [&](std::size_t) { return chunk(last); }, &codes));
    SANQUAN_ASSERT(codes.size() == assets.size());
    for (std::size_t i = 0; i < codes.size(); ++i) {
        assets[i].code = std::move(codes[i]);
    }
    return {};
}

Status BenchWorld::certify(const std::vector<Asset>& assets) {
    if (assets.empty()) {
        return {};
    }
    const auto batch = [&](std::size_t first, std::size_t last) {
        client::TransactionBuilder builder(profile_.chain,
                                           profile_.organisation_id(kAuthorityAlias));
        for (std::size_t i = first; i < last; ++i) {
            wire::Operation grading;
            auto& review = *grading.mutable_review_grading();
            review.set_asset(assets[i].code);
            review.set_level(wire::GENERAL);
            review.set_evidence(hash(profile_.chain.content_hash(), {assets[i].code}).bytes());
            builder.add(std::move(grading));
            wire::Operation certificate;
            certificate.mutable_certify_asset()->set_asset(assets[i].code);
            builder.add(std::move(certificate));
        }
        return sign(builder, authority_keys_);
    };
    // The last asset's notice ends last: once it is certified, so can all others be.
    const Poll poll(kNoticeDeadline, kNoticePoll);
    for (const Wait wait("waiting for the public notice to end", "正在等待公示期满");;) {
        SANQUAN_TRY_ASSIGN(auto last, batch(assets.size() - 1, assets.size()));
        std::vector<client::SignedTransaction> one;
        one.push_back(std::move(last));
        const auto done = accepted(std::move(one), 1);
        if (done) {
            break;
        }
        if (!poll.again()) {
            return fail(done.error().code,
                        done.error().context +
                            "; bench needs a network of the profile `demo`, whose notice period "
                            "lasts seconds");
        }
    }
    const std::size_t rest = assets.size() - 1;
    const auto chunk = [&](std::size_t number) {
        return batch(number * kGradingChunk, std::min((number + 1) * kGradingChunk, rest));
    };
    return send_all((rest + kGradingChunk - 1) / kGradingChunk, kChunksInFlight, chunk, nullptr);
}

wire::Operation BenchWorld::sale(Asset& asset) {
    const std::size_t buyer = asset.owner ^ 1U;
    wire::Operation operation;
    auto& trade = *operation.mutable_trade_ownership();
    trade.set_asset(asset.code);
    trade.set_seller(party(asset.owner));
    trade.set_buyer(party(buyer));
    trade.mutable_price()->set_currency("XTS");
    trade.mutable_price()->set_amount(Amount(1).encode());
    trade.set_client_reference("bench-" + run_ + "-" + std::to_string(next_reference_++));
    asset.owner = buyer;
    return operation;
}

BenchWorld::Asset* BenchWorld::next_singles(std::size_t operations) {
    std::size_t first = (next_single_ + operations - 1) / operations * operations;
    first = first + operations > singles_.size() ? 0 : first;
    next_single_ = first + operations;
    return &singles_[first];
}

Result<client::SignedTransaction> BenchWorld::under_mandates(std::size_t operations) {
    client::TransactionBuilder builder(profile_.chain, profile_.organisation_id(kExchangeAlias));
    Asset* first = next_singles(operations);
    for (std::size_t i = 0; i < operations; ++i) {
        builder.add(sale(first[i]));
    }
    return sign(builder, exchange_keys_);
}

Result<client::SignedTransaction> BenchWorld::signed_by_both(std::size_t operations) {
    Asset* first = operations == 1 ? next_singles(1) : &grouped_[next_group_ * sizes_.batch];
    if (operations != 1) {
        next_group_ = (next_group_ + 1) % sizes_.signed_groups;
    }
    return sign_sales(first, operations);
}

Result<client::SignedTransaction> BenchWorld::sign_sales(Asset* first, std::size_t operations) {
    const std::size_t seller = first->owner;
    client::TransactionBuilder builder(profile_.chain, party(seller));
    builder.cosigner(party(seller ^ 1U));
    for (std::size_t i = 0; i < operations; ++i) {
        builder.add(sale(first[i]));
    }
    return sign(builder, {&parties_[seller], &parties_[seller ^ 1U]});
}

}  // namespace sanquan::cli
