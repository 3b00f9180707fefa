#include "ledger/proof/trade_voucher.h"

#include <map>
#include <set>

#include "ledger/codec/canonical.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/proof/merkle.h"
#include "ledger/proof/merkle_path.h"

namespace sanquan {
namespace {

constexpr std::uint32_t kTradeFormat = 2;
constexpr ByteView kTradeFormatBytes = "\x08\x02";
constexpr ByteView kTradesPrefix = "trades/";
constexpr int kTradeClaimsMax = 1'024;

auto not_a_trade(const std::string& why) { return fail(Code::kProofInvalid, why); }

template <typename Record>
Result<Record> record_in(const VerifiedFact& fact) {
    if (fact.kind != FactKind::kHeld) {
        return not_a_trade("a part of the voucher shows no record");
    }
    return decode<Record>(fact.value, limits::kStateValueBytesMax);
}

Status read_settled_order(VerifiedTrade& trade) {
    SANQUAN_TRY_ASSIGN(const auto order, record_in<wire::OrderRecord>(trade.basis));
    if (order.status() != wire::SETTLED) {
        return not_a_trade("the order is not settled");
    }
    trade.type = order.usage_grant().empty() ? TradeType::kSale : TradeType::kLicence;
    trade.is_deposit = order.has_price() && order.paid().empty();
    trade.id = order.id();
    trade.time.value = order.settled_ms();
    trade.asset = order.asset();
    trade.currency = order.price().currency();
    SANQUAN_TRY_ASSIGN(const Amount price, Amount::decode(order.price().amount()));
    trade.terms = {{order.seller()}, {order.buyer()}, price, order.usage_grant()};
    for (const wire::SettlementPart& part : order.paid()) {
        SANQUAN_TRY_ASSIGN(const Amount amount, Amount::decode(part.amount()));
        trade.payments.push_back({{part.organisation()}, amount});
    }
    return {};
}

Status read_claim(const wire::TradeClaim& claim, const wire::TradesRecord& block,
                  VerifiedTrade& trade) {
    const HashAlgorithm algorithm = trade.basis.chain.hash;
    SANQUAN_TRY_ASSIGN(
        const MerkleRoot root,
        follow_path(algorithm, merkle_leaf_hash(algorithm, claim.leaf()), claim.path()));
    if (root.view() != block.root()) {
        return not_a_trade("the trade does not lead to the root of its block's trades");
    }
    SANQUAN_TRY_ASSIGN(const auto leaf, decode<wire::TradeLeaf>(claim.leaf(), kVoucherBytesMax));
    if (leaf.kind() != wire::TRADE_SALE && leaf.kind() != wire::TRADE_PAID_USE) {
        return fail(Code::kUnsupported, "this kind of trade needs a newer program");
    }
    std::string id = trade.basis.key.substr(kTradesPrefix.size());
    for (const std::uint32_t number : {leaf.transaction(), leaf.operation(), leaf.step()}) {
        id.append(".").append(std::to_string(number));
    }
    // The terms have no payee, so they sort first.
    const std::string previous = trade.payments.empty() ? "" : trade.payments.back().payee.id;
    if (!trade.id.empty() && (id != trade.id || leaf.payee() <= previous)) {
        return not_a_trade("the parts are of different trades, or out of order");
    }
    trade.id = id;
    trade.type = leaf.kind() == wire::TRADE_SALE ? TradeType::kSale : TradeType::kPaidUse;
    trade.asset = leaf.asset();
    trade.currency = leaf.money().currency();
    SANQUAN_TRY_ASSIGN(const Amount amount, Amount::decode(leaf.money().amount()));
    if (leaf.payee().empty()) {
        trade.terms = {{leaf.seller()}, {leaf.buyer()}, amount, leaf.grant()};
    } else {
        trade.payments.push_back({{leaf.payee()}, amount});
    }
    return {};
}

// The trade, still without names.
Result<VerifiedTrade> read_trade(VerifiedFact basis, const wire::TradeVoucher& voucher) {
    VerifiedTrade trade;
    trade.basis = std::move(basis);
    if (trade.basis.key.starts_with(keys::order("")) && voucher.claims().empty()) {
        SANQUAN_TRY(read_settled_order(trade));
        return trade;
    }
    if (!trade.basis.key.starts_with(kTradesPrefix) || voucher.claims().empty() ||
        voucher.claims_size() > kTradeClaimsMax) {
        return not_a_trade("the voucher shows no trade");
    }
    SANQUAN_TRY_ASSIGN(const auto block, record_in<wire::TradesRecord>(trade.basis));
    trade.time.value = block.time_ms();
    for (const wire::TradeClaim& claim : voucher.claims()) {
        SANQUAN_TRY(read_claim(claim, block, trade));
    }
    return trade;
}

std::vector<NamedParty*> parties_in(VerifiedTrade& trade) {
    std::vector<NamedParty*> parties;
    if (trade.terms) {
        parties = {&trade.terms->seller, &trade.terms->buyer};
    }
    for (TradePayment& payment : trade.payments) {
        parties.push_back(&payment.payee);
    }
    return parties;
}

std::set<Bytes> naming_keys(VerifiedTrade& trade) {
    std::set<Bytes> found{keys::dataset(trade.asset)};
    if (!trade.currency.empty()) {
        found.insert(keys::currency(trade.currency));
    }
    for (const NamedParty* party : parties_in(trade)) {
        found.insert(keys::organisation(party->id));
    }
    return found;
}

// SECURITY: the reader is told the assumptions of one record, so a name must not rest on others.
bool has_same_assumptions(const VerifiedFact& one, const VerifiedFact& other) {
    return one.epoch == other.epoch && one.restarts == other.restarts;
}

Status add_names(const std::map<Bytes, VerifiedFact>& facts, VerifiedTrade& trade) {
    SANQUAN_TRY_ASSIGN(const auto dataset,
                       record_in<wire::DatasetRecord>(facts.at(keys::dataset(trade.asset))));
    trade.title = dataset.dataset().title();
    if (!trade.currency.empty()) {
        SANQUAN_TRY_ASSIGN(const auto currency, record_in<wire::CurrencyRecord>(
                                                    facts.at(keys::currency(trade.currency))));
        trade.exponent = currency.exponent();
    }
    for (NamedParty* party : parties_in(trade)) {
        SANQUAN_TRY_ASSIGN(const auto organisation, record_in<wire::OrganisationRecord>(
                                                        facts.at(keys::organisation(party->id))));
        party->name = organisation.name();
    }
    return {};
}

}  // namespace

std::string_view name(TradeType type) {
    switch (type) {
        case TradeType::kLicence:
            return "licence";
        case TradeType::kSale:
            return "sale";
        case TradeType::kPaidUse:
            return "paid-use";
    }
    return "";
}

bool is_trade_voucher(ByteView file) { return file.starts_with(kTradeFormatBytes); }

Result<VerifiedTrade> verify_trade_voucher(ByteView file, const VoucherCheck& check) {
    SANQUAN_TRY_ASSIGN(const auto voucher, decode<wire::TradeVoucher>(file, kVoucherBytesMax));
    if (voucher.format() != kTradeFormat || voucher.records().empty()) {
        return not_a_trade("the voucher shows no trade");
    }
    SANQUAN_TRY_ASSIGN(VerifiedFact basis, check(voucher.records(0)));
    SANQUAN_TRY_ASSIGN(VerifiedTrade trade, read_trade(std::move(basis), voucher));
    const std::set<Bytes> wanted = naming_keys(trade);
    if (wanted.size() + 1 != static_cast<std::size_t>(voucher.records_size())) {
        return not_a_trade("the voucher lacks a name, or has one too many");
    }
    std::map<Bytes, VerifiedFact> facts;
    int next = 1;
    for (const Bytes& key : wanted) {
        SANQUAN_TRY_ASSIGN(VerifiedFact fact, check(voucher.records(next++)));
        if (fact.key != key || !has_same_assumptions(fact, trade.basis)) {
            return not_a_trade("a name does not belong to this trade's voucher");
        }
        facts.emplace(key, std::move(fact));
    }
    SANQUAN_TRY(add_names(facts, trade));
    return trade;
}

Result<VerifiedTrade> verify_trade_voucher(const ChainId& genesis, ByteView file) {
    return verify_trade_voucher(file,
                                [&](ByteView voucher) { return verify_voucher(genesis, voucher); });
}

Status complete_trade_voucher(const Bytes& key, const RecordProver& prove,
                              wire::TradeVoucher& voucher) {
    voucher.set_format(kTradeFormat);
    SANQUAN_TRY_ASSIGN(ProvenRecord basis, prove(key));
    voucher.add_records(std::move(basis.voucher));
    SANQUAN_TRY_ASSIGN(VerifiedTrade trade, read_trade(std::move(basis.fact), voucher));
    for (const Bytes& naming : naming_keys(trade)) {
        SANQUAN_TRY_ASSIGN(ProvenRecord record, prove(naming));
        if (!has_same_assumptions(record.fact, trade.basis)) {
            return fail(Code::kNotSealed, "the validators changed meanwhile; ask again");
        }
        voucher.add_records(std::move(record.voucher));
    }
    return {};
}

}  // namespace sanquan
