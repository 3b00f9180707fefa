#include "client/trade/sell/product_sale.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/trade/sell/sale_records.h"
#include "client/trade/sell/sale_terms.h"
#include "ledger/base/amount.h"
#include "ledger/model/asset_code.h"

namespace sanquan::trade {
namespace {

std::set<std::string> named_sources(const Sale& sale) {
    const auto codes = comma_list(sale.options.from.text);
    return {codes.begin(), codes.end()};
}

Result<api::Provenance> load_source_graph(Ledger& ledger, const std::string& asset) {
    return api::get_provenance(ledger, asset);
}

// The newest that serves. A grant's constraints would bind the product's grant and listing, which a sale plans without any.
Result<std::string> find_source_grant(const Session& session, Ledger& ledger,
                                      const SellingParty& party, const std::string& asset,
                                      std::uint64_t term_ms) {
    SANQUAN_TRY_ASSIGN(const auto grants, load_list(ledger, api::GetRights(asset).holder(party.id),
                                                    &api::RightsPage::grants));
    const std::uint64_t now_ms = ledger.time().value;
    std::string lack = session.say("you hold no grant in force to make a product from {0}",
                                   "贵方没有可将 {0} 用于产品的有效授权", asset);
    for (const api::Grant& held : grants) {
        const api::GrantRecord grant = held.grant();
        if (held.state() != text(Code::kOk) ||
            std::ranges::count(grant.actions(), wire::Action_Name(wire::AGGREGATE)) == 0) {
            continue;
        }
        if (!grant.constraints().empty()) {
            lack = session.say(
                "your grant for {0} has constraints, which `sell` cannot pass on to a product",
                "贵方对 {0} 的授权附有约束条件，`sell` 无法将其沿用到产品", asset);
        } else if (std::max(grant.valid_until_ms(), now_ms) - now_ms <= term_ms) {
            lack = session.say("your grant for {0} ends before a licence of this --term would",
                               "贵方对 {0} 的授权短于 --term 指定的许可期限", asset);
        } else {
            return held.id();
        }
    }
    const std::string remedy =
        party.has_rules_6
            ? " sanquan provide FILE --asset " + asset +
                  " --entrust --share SHARE --term TERM --as OWNER"
            : " sanquan right grant --asset " + asset + " --holder " + party.id +
                  " --right OPERATION_MANAGEMENT --action AGGREGATE PROCESS LIST PRICE SUBLICENSE"
                  " --owners-share BASIS_POINTS --until DATE --as OWNER";
    return fail(Code::kLicenceMissing,
                lack + session.say(". Its owner can give one:", "。可请其所有权人授权：") + remedy);
}

Status add_product_source(Ledger& ledger, ProductSource source, Sale& sale) {
    const auto record = load_record_json(ledger, "revenue/" + source.grant);
    if (!record && record.error().code != Code::kForbidden) {
        return tl::unexpected(record.error());
    }
    if (record && !record->empty()) {
        SANQUAN_TRY(read_record(*record, source.terms.emplace()));
    }
    sale.sources.push_back(std::move(source));
    return {};
}

// A source may be a product itself, and the owners of its sources are paid too.
Status add_source_tree(Ledger& ledger, const std::string& asset, const std::string& grant,
                       Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto graph, load_source_graph(ledger, asset));
    const auto nodes = graph.nodes();
    SANQUAN_TRY(add_product_source(ledger, {asset, grant, nodes.front().asset()}, sale));
    for (const auto& node : nodes) {
        for (const auto& edge : node.sources()) {
            const auto input = nodes[edge.node()];
            SANQUAN_TRY(add_product_source(
                ledger, {input.code(), edge.grant(), input.asset(), node.code()}, sale));
        }
    }
    return {};
}

// A product is guarded as strictly as its strictest source.
void inherit_declarations(Sale& sale) {
    wire::Level level = wire::GENERAL;
    wire::AccessLevel access = wire::PUBLIC;
    bool has_public_data = false;
    for (const ProductSource& source : sale.sources) {
        const api::AssetRecord& record = source.record;
        if (wire::Level its = level; wire::Level_Parse(record.level_text(), &its)) {
            level = std::max(level, its);
        }
        if (wire::AccessLevel its = access; wire::AccessLevel_Parse(record.access_text(), &its)) {
            access = std::max(access, its);
        }
        if (source.through.empty() && record.source_class() == api::SourceClass::kPersonalData &&
            !record.desensitised()) {
            sale.options.source.set_default("PERSONAL_DATA");
        }
        // The rules take an imported entry without a class for public data.
        wire::SourceClass kind = wire::ENTERPRISE_DATA;
        wire::SourceClass_Parse(record.source_class_text(), &kind);
        has_public_data |= kind <= wire::PUBLIC_DATA;
    }
    if (has_public_data) {
        sale.options.source.set_default("PUBLIC_DATA");
    }
    sale.options.level.set_default(wire::Level_Name(level));
    sale.options.access.set_default(wire::AccessLevel_Name(access));
    sale.options.sector.set_default(
        std::string(sector_of(comma_list(sale.options.from.text).front())));
}

Status require_sources_minimum_prices(Session& session, const Sale& sale) {
    const wire::Money& price = sale.terms.price;
    for (const ProductSource& source : sale.sources) {
        if ((!sale.options.price.is_set && !sale.is_api()) || !source.terms ||
            !source.terms->has_price_min()) {
            continue;
        }
        const wire::Money& least = source.terms->price_min();
        const Amount amount = Amount::decode(least.amount()).value_or(Amount());
        if (price.currency() != least.currency() ||
            Amount::decode(price.amount()).value_or(Amount()) < amount) {
            return fail(
                Code::kBelowLeastPrice,
                session.say("the owners of {0} ask for a --price of at least {1}",
                            "{0} 的所有权人要求 --price 不低于 {1}", source.asset,
                            session.directory().money(amount.to_string(), least.currency())));
        }
    }
    return {};
}

Status require_payable_sources(const Session& session, const Sale& sale) {
    std::uint64_t total = std::uint64_t{sale.terms.fee} + sale.terms.tax.basis_points();
    for (const auto& [owner, due] : sale.way.dues) {
        total += due;
    }
    if (total <= kBasisPointsWhole) {
        return {};
    }
    return fail(
        Code::kSharesExceedPrice,
        session.say("the sources' shares, --fee and --tax add up to {0} of 10000 basis points; ask "
                    "the owners for lower shares",
                    "各来源的分成、--fee 与 --tax 合计为万分之 {0}；请与所有权人商定更低的分成",
                    total));
}

}  // namespace

Status read_product_sources(Session& session, Ledger& ledger, const SellingParty& party,
                            Sale& sale) {
    sale.sources.clear();
    if (!sale.options.from.is_set) {
        return {};
    }
    const auto codes = named_sources(sale);
    if (codes.empty() || (!sale.has_file() && !sale.is_api())) {
        return fail(Code::kBadRequest,
                    session.say("a product needs a file or --api NAME, and --from for each source",
                                "产品须有一个文件或 --api 名称，每个来源用一个 --from 指定"));
    }
    if (codes.size() == 1 && !party.has_rules_6) {
        return fail(Code::kBadRequest,
                    session.say("before rules version 6, a product needs two different sources",
                                "第 6 版规则之前，产品须有至少两个不同的来源"));
    }
    for (const std::string& code : codes) {
        SANQUAN_TRY_ASSIGN(const auto grant,
                           find_source_grant(session, ledger, party, code, sale.terms.term_ms));
        SANQUAN_TRY(add_source_tree(ledger, code, grant, sale));
    }
    inherit_declarations(sale);
    return require_sources_minimum_prices(session, sale);
}

Status read_product_preview(const Session& session, Ledger& ledger, Sale& sale) {
    // The node takes the caller for the sole owner and seller.
    if (sale.sources.empty() || sale.options.owner.is_set || sale.options.operated_by.is_set) {
        return {};
    }
    const wire::RegisterAsset& product = sale.registration;
    std::string codes;
    for (const std::string& code : named_sources(sale)) {
        codes += (codes.empty() ? "" : ",") + code;
    }
    auto request = api::PreviewProduct(codes)
                       .sector(product.sector())
                       .level(wire::Level_Name(product.level()))
                       .source(wire::SourceClass_Name(product.source_class()));
    set_listing_intent(sale, sale.terms, request);
    const auto answer = request.get(ledger);
    // An older node lacks the route, and could not show a provider its case.
    if (!answer && answer.error().code == Code::kNoSuchResource && !sale.options.provider.is_set) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(sale.preview, answer);
    for (const std::string& owner : sale.preview.dues().keys()) {
        sale.way.dues[owner] = sale.preview.dues().of(owner);
    }
    for (const api::SaleStep& step : sale.preview.steps()) {
        const Code code = find_code(step.refusal().code()).value_or(Code::kOk);
        if (code == Code::kProviderNotAccredited || code == Code::kProviderIsParty) {
            sale.refusal = step.refusal().json();
            return fail(code);
        }
    }
    return require_payable_sources(session, sale);
}

SaleMoves registration_moves(const Sale& sale) {
    SaleMoves moves;
    wire::Operation registration;
    *(sale.sources.empty() ? registration.mutable_register_asset()
                           : registration.mutable_aggregate_assets()->mutable_output()) =
        sale.registration;
    for (const ProductSource& source : sale.sources) {
        if (!source.through.empty()) {
            continue;
        }
        wire::AggregationInput& input = *registration.mutable_aggregate_assets()->add_inputs();
        input.set_asset(source.asset);
        input.set_grant(source.grant);
        // Data that was entrusted but never sold still lacks this stage.
        if (wire::Stage stage = wire::LICENSED;
            wire::Stage_Parse(source.record.stage_text(), &stage) && stage < wire::LICENSED) {
            moves.steps.emplace_back("license");
            wire::LicenseAsset& licensing =
                *moves.operations.emplace_back().mutable_license_asset();
            licensing.set_asset(source.asset);
            licensing.set_grant(source.grant);
        }
    }
    moves.steps.emplace_back("register");
    moves.operations.push_back(std::move(registration));
    return moves;
}

Status require_same_sources(const Session& session, Ledger& ledger, const Sale& sale) {
    if (!sale.options.from.is_stated || !sale.signed_steps.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto graph, load_source_graph(ledger, sale.file.asset));
    const api::DerivationRecord derivation = graph.nodes().front().derivation();
    std::set<std::string> registered;
    for (const auto& input : derivation.inputs()) {
        registered.insert(input.asset());
    }
    if (registered == named_sources(sale)) {
        return {};
    }
    return fail(Code::kBadInputs,
                session.say("{0} was not registered with these sources. Leave out --from, or make "
                            "a new product with --identifier",
                            "{0} 登记的来源与此不同。请去掉 --from，或用 --identifier 登记新产品",
                            sale.file.asset));
}

}  // namespace sanquan::trade
