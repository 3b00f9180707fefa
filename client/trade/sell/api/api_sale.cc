#include "client/trade/sell/api/api_sale.h"

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>
#include <numeric>

#include "client/lib/call_headers.h"
#include "client/lib/take_text.h"
#include "client/seller/apis/served_apis.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/typed_yuan.h"
#include "client/trade/sell/api/route_review.h"
#include "client/trade/sell/api/typed_routes.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/base/number.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/strict_json.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::trade {
namespace {

constexpr std::uint32_t kUsualWindow = 100;
// The ledger's own bound. Checking it here saves the seller the reviews of an asset that it cannot list.
constexpr std::uint32_t kWindowMax = 100'000;
// A call may cost a millionth of a minor unit.
constexpr unsigned kCallPriceDigits = 6;
constexpr std::uint64_t kCallPriceScale = 1'000'000;

constexpr std::array kServedApiOptions{&SaleOptions::url,         &SaleOptions::route,
                                       &SaleOptions::header_file, &SaleOptions::ca_file,
                                       &SaleOptions::openapi,     &SaleOptions::example,
                                       &SaleOptions::success,     &SaleOptions::allow_cut_answers};

// "0.002:CNY" becomes one fen for five calls.
Status read_call_price(Session& session, const std::string& typed, wire::CallOffer& offer) {
    const std::string coded = with_currency_code(typed);
    std::string_view currency = coded;
    const std::string_view number = client::take_until(currency, ":");
    const auto exponent = session.directory().exponent(std::string(currency));
    const auto scaled = parse_decimal(number, exponent.value_or(0) + kCallPriceDigits);
    const std::uint64_t parts =
        scaled ? parse_whole<std::uint64_t>(scaled->to_string()).value_or(0) : 0;
    if (!exponent || parts == 0 || (*exponent > 0 && number.find('.') == std::string_view::npos)) {
        return fail(
            Code::kBadAmount,
            session.say("--call-price '{0}': write an amount above zero with a decimal "
                        "point, such as 0.002:CNY",
                        "--call-price '{0}'：请写作带小数点的正数金额，如 0.002:CNY", typed));
    }
    const std::uint64_t common = std::gcd(parts, kCallPriceScale);
    offer.mutable_price()->set_currency(std::string(currency));
    offer.mutable_price()->set_amount(Amount(parts / common).encode());
    offer.set_per_calls(static_cast<std::uint32_t>(kCallPriceScale / common));
    return {};
}

Status check_api_prices(const Session& session, const SellingParty& party, const Sale& sale) {
    const bool has_price = sale.options.price.is_set;
    if (!party.has_rules_4 && !has_price && (sale.options.fee.is_set || sale.options.tax.is_set)) {
        return fail(Code::kBadRequest, session.say("--fee and --tax are shares of --price; before "
                                                   "rules version 4, calls pay only the owners "
                                                   "and the operator",
                                                   "--fee 与 --tax 从 --price 中分出；在第 4 "
                                                   "版规则之前，调用费只分给所有权人和经营方"));
    }
    if (!sale.options.call_price.is_set &&
        ((!has_price && !sale.options.trial.is_set) || sale.terms.uses == 0) &&
        sale.file.asset.empty()) {
        return fail(Code::kBadRequest,
                    session.say("give --call-price 0.002:CNY, or a package: --price 50.00:CNY "
                                "--uses 1000",
                                "请指定 --call-price 0.002:CNY，或按套餐出售：--price 50.00:CNY "
                                "--uses 1000"));
    }
    return {};
}

// Once the API has its file, only what this run states may replace what the seller has edited.
std::optional<std::string> api_choice(const SellingParty& party, const Sale& sale,
                                      const SaleOption& option) {
    const bool applies =
        seller::has_served_api(party.folder, sale.file.asset) ? option.is_stated : option.is_set;
    return applies ? std::optional(option.text) : std::nullopt;
}

// One line for each mark: [ROUTE:]MEMBER=VALUE, or [ROUTE:]none. One without a route replaces those of earlier runs.
void take_success_marks(std::string_view lines, seller::ApiText& text) {
    decltype(text.success) marks;
    while (!lines.empty()) {
        std::string_view mark = client::take_until(lines, "\n");
        const std::string route(mark.find(':') < mark.find('=') ? client::take_until(mark, ":")
                                                                : seller::kEveryRoute);
        marks[route] = mark.empty() ? seller::kNoSuccessMark : client::without_blanks(mark);
    }
    if (!marks.contains(seller::kEveryRoute)) {
        marks.merge(text.success);
    }
    text.success = std::move(marks);
}

Status take_document_facts(const std::string& noted, Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto parsed, parse_strict_json(noted, noted.size()));
    const auto facts = parsed.is_object() ? parsed.get_object() : boost::json::object();
    for (auto& [name, guide] : seller::read_route_guides(facts)) {
        sale.guides[name] = std::move(guide);
    }
    for (const auto& [key, list] : {std::pair{"unsold_paths", &sale.api.unsold_paths},
                                    {"answer_headers", &sale.api.answer_headers}}) {
        for (const std::string& entry : member_texts(facts, key)) {
            if (std::ranges::count(*list, entry) == 0) {
                list->push_back(entry);
            }
        }
    }
    return {};
}

Status plan_served_api(const Session& session, const SellingParty& party, Sale& sale) {
    SANQUAN_TRY_ASSIGN(sale.api, chosen_api_text(session, party, sale));
    if (sale.api.url.empty() || sale.api.routes.empty()) {
        return fail(
            Code::kBadRequest,
            session.say(
                "a new API needs --url and --route, or --url and --openapi; see `sanquan sell "
                "--help`",
                "首次出售接口须指定 --url，以及 --route 或 --openapi；见 `sanquan sell --help`"));
    }
    const auto stored = seller::load_route_guides(party.folder, sale.file.asset);
    if (!stored) {
        session.warn(session.say("apis/{0}.json is damaged; --openapi or --example writes it anew.",
                                 "apis/{0}.json 已损坏；指定 --openapi 或 --example 即可重新生成。",
                                 sale.file.asset));
    }
    sale.guides = stored.value_or(seller::RouteGuides());
    const auto facts = api_choice(party, sale, sale.options.openapi_facts);
    SANQUAN_TRY(facts ? take_document_facts(*facts, sale) : Status());
    SANQUAN_TRY(seller::open_api(party.folder, sale.api));
    if (facts || api_choice(party, sale, sale.options.example)) {
        // A remembered example may no longer fit its route, which is no mistake of this run.
        const Status taken =
            take_examples(session, sale.options.example.text, sale.api.routes, sale.guides);
        SANQUAN_TRY(sale.options.example.is_stated ? taken : Status());
    }
    return boost::json::serialize(seller::route_guides_json(sale.guides)).size() <
                   seller::kRouteGuidesBytesMax
               ? Status()
               : too_many_parameters(session);
}

}  // namespace

Result<seller::ApiText> chosen_api_text(const Session& session, const SellingParty& party,
                                        const Sale& sale) {
    SANQUAN_TRY_ASSIGN(seller::ApiText text,
                       seller::has_served_api(party.folder, sale.file.asset)
                           ? seller::load_api_text(party.folder, sale.file.asset)
                           : seller::ApiText());
    text.url = api_choice(party, sale, sale.options.url).value_or(text.url);
    text.header_file = api_choice(party, sale, sale.options.header_file).value_or(text.header_file);
    text.ca_file = api_choice(party, sale, sale.options.ca_file).value_or(text.ca_file);
    if (const auto allows = api_choice(party, sale, sale.options.allow_cut_answers)) {
        text.allow_cut_answers = *allows == "yes";
    }
    // Earlier buyers keep the routes of their own listing, so none is removed.
    SANQUAN_TRY_ASSIGN(
        const auto routes,
        typed_routes(session, api_choice(party, sale, sale.options.route).value_or("")));
    for (const TypedRoute& route : routes) {
        text.routes[route.name] = route.target();
    }
    take_success_marks(api_choice(party, sale, sale.options.success).value_or(""), text);
    return text;
}

bool states_served_api(const Sale& sale) {
    return std::ranges::any_of(kServedApiOptions,
                               [&sale](auto option) { return (sale.options.*option).is_stated; });
}

tl::unexpected<Error> too_many_parameters(const Session& session) {
    return fail(
        Code::kTooLong,
        session.say(
            "the routes' parameters take more than 256 KiB; sell fewer routes under each --api",
            "各路由的参数说明合计超过 256 KiB；请减少每个 --api 下的路由"));
}

Result<Sale> sale_of_api(const Session& session, const SaleOptions& options) {
    Sale sale{options.api.text, {}, options};
    if (sale.name.find('/') != std::string::npos) {
        return fail(Code::kBadRequest,
                    session.say("--api takes a name, and --url the address: --api weather --url "
                                "http://127.0.0.1:8080",
                                "--api 后写名称，--url 后写地址：--api weather --url "
                                "http://127.0.0.1:8080"));
    }
    sale.file.object = sale.name;
    for (auto* option : {&sale.options.header_file, &sale.options.ca_file}) {
        if (std::error_code ignored; option->is_set) {
            option->set(std::filesystem::absolute(option->text, ignored).string());
        }
    }
    return sale;
}

Status read_api_terms(Session& session, const SellingParty& party, Sale& sale) {
    const SaleOptions& options = sale.options;
    if (!sale.is_api()) {
        for (const auto* option :
             {&options.url, &options.route, &options.call_price, &options.window,
              &options.header_file, &options.ca_file, &options.openapi, &options.pick,
              &options.example, &options.example_answer, &options.success,
              &options.allow_cut_answers}) {
            if (option->is_set) {
                return fail(
                    Code::kBadRequest,
                    session.say("--{0} needs --api", "--{0} 须与 --api 同时使用", option->name));
            }
        }
        return {};
    }
    for (const auto* option : {&options.salt, &options.sealed}) {
        if (option->is_set) {
            return fail(Code::kBadRequest,
                        session.say("--{0} is for files", "--{0} 只适用于文件", option->name));
        }
    }
    wire::CallOffer& offer = sale.terms.calls;
    SANQUAN_TRY_ASSIGN(const auto routes, typed_routes(session, sale.options.route.text));
    for (const TypedRoute& route : routes) {
        wire::CallRoute& offered = *offer.add_routes();
        offered.set_name(route.name);
        offered.set_method(route.method);
        offered.set_about(route.about);
    }
    offer.set_window(options.window.is_set
                         ? parse_whole<std::uint32_t>(sale.options.window.text).value_or(0)
                         : kUsualWindow);
    if (offer.window() == 0 || offer.window() > kWindowMax) {
        return fail(Code::kBadRequest,
                    session.say("--window: write 1 to 100000", "--window：请填写 1 至 100000"));
    }
    if (options.call_price.is_set) {
        SANQUAN_TRY(read_call_price(session, sale.options.call_price.text, offer));
    }
    SANQUAN_TRY(check_api_prices(session, party, sale));
    // An owner that leaves the selling to an operator serves nothing itself.
    if (sale.terms.seller == party.id) {
        SANQUAN_TRY(plan_served_api(session, party, sale));
        SANQUAN_TRY(read_given_answers(session, sale));
    }
    sale.fingerprint = api_fingerprint(party.chain, party.id, sale.name);
    return {};
}

Status save_api(const SellingParty& party, const Sale& sale) {
    const auto present = seller::load_api_text(party.folder, sale.file.asset);
    // A plan that goes on beside the sale's own must not undo what this run has stated.
    if (present && !states_served_api(sale)) {
        return {};
    }
    if (!present || *present != sale.api) {
        SANQUAN_TRY(seller::save_api_text(party.folder, sale.file.asset, sale.api));
    }
    const auto guides = seller::load_route_guides(party.folder, sale.file.asset);
    return sale.guides.empty() || (guides && *guides == sale.guides)
               ? Status()
               : seller::save_route_guides(party.folder, sale.file.asset, sale.guides);
}

Status read_minimum_call_price(Ledger& ledger, const SellingParty& party, Sale& sale) {
    sale.minimum_call_price.reset();
    const std::string grant = binding_grant(party, sale);
    const bool sells_calls = sale.is_api() || (sale.listed && sale.listed->has_calls());
    if (!party.has_rules_4 || !sells_calls || grant.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto record, load_record_json(ledger, "revenue-promise/" + grant));
    wire::PromiseRecord promise;
    SANQUAN_TRY(read_record(record, promise));
    if (promise.has_call_price_min()) {
        *sale.minimum_call_price.emplace().mutable_price() = promise.call_price_min();
        sale.minimum_call_price->set_per_calls(std::max(promise.per_calls(), 1U));
    }
    return {};
}

bool undercuts(const wire::CallOffer& offer, const wire::CallOffer& least) {
    const auto scaled = [](const wire::CallOffer& one, std::uint32_t factor) {
        return Amount::decode(one.price().amount())
            .value_or(Amount())
            .times(factor)
            .value_or(Amount());
    };
    return offer.price().currency() != least.price().currency() ||
           scaled(offer, least.per_calls()) < scaled(least, offer.per_calls());
}

}  // namespace sanquan::trade
