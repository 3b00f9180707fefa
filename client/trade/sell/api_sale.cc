#include "client/trade/sell/api_sale.h"

#include <algorithm>
#include <array>
#include <numeric>

#include "client/lib/take_text.h"
#include "client/seller/served_apis.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/base/number.h"
#include "ledger/codec/split.pb.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::trade {
namespace {

constexpr std::uint32_t kUsualWindow = 100;
// The ledger's own bounds. Checking them here saves the seller the reviews of an asset that it cannot list.
constexpr std::uint32_t kWindowMax = 100'000;
constexpr std::size_t kApiRoutesMax = 32;
constexpr std::size_t kApiRouteNameBytesMax = 64;
constexpr std::size_t kApiAboutBytesMax = 200;
// A call may cost a millionth of a minor unit.
constexpr unsigned kCallPriceDigits = 6;
constexpr std::uint64_t kCallPriceScale = 1'000'000;

constexpr std::array kApiOptions{"url", "route", "call-price", "window", "header-file", "ca-file"};
constexpr std::array kFileOptions{"salt", "sealed"};

struct TypedRoute {
    wire::CallRoute offered;
    std::string path;
};

bool is_api_route_name(std::string_view name) {
    return !name.empty() && name.size() <= kApiRouteNameBytesMax && name.front() != '-' &&
           name.front() != '_' &&
           name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") == std::string::npos;
}

// One line for each route: [NAME=]METHOD /PATH [ABOUT].
Result<std::vector<TypedRoute>> typed_routes(const Session& session, std::string_view lines) {
    std::vector<TypedRoute> routes;
    std::set<std::string> names;
    while (!lines.empty()) {
        const std::string line(client::take_until(lines, "\n"));
        std::string_view rest = line;
        std::string_view method = client::take_until(rest, " ");
        const std::string_view path = client::take_until(rest, " ");
        const std::string name(method.find('=') == std::string_view::npos
                                   ? path.substr(path.rfind('/') + 1)
                                   : client::take_until(method, "="));
        if (!is_api_route_name(name) || !names.insert(name).second ||
            names.size() > kApiRoutesMax || rest.size() > kApiAboutBytesMax) {
            return fail(Code::kBadRequest,
                        session.say("--route '{0}': write 'NAME=GET /PATH' or 'NAME=POST /PATH', "
                                    "perhaps with a short description. Give at most 32 routes, "
                                    "each with its own NAME of a-z, 0-9, - and _",
                                    "--route '{0}'：请写作 '名称=GET /路径' 或 '名称=POST /路径'，"
                                    "其后可加简短说明。路由至多 32 条，名称不得重复，"
                                    "限用 a-z、0-9、- 和 _",
                                    line));
        }
        TypedRoute& route = routes.emplace_back();
        route.offered.set_name(name);
        route.offered.set_method(std::string(method));
        route.offered.set_about(std::string(rest));
        route.path = path;
    }
    return routes;
}

// "0.002:CNY" becomes one fen for five calls.
Status read_call_price(Session& session, const std::string& typed, wire::CallOffer& offer) {
    std::string_view currency = typed;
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
    const bool has_price = sale.choices.contains("price");
    if (!party.has_rules_4 && !has_price &&
        (sale.choices.contains("fee") || sale.choices.contains("tax"))) {
        return fail(Code::kBadRequest, session.say("--fee and --tax are shares of --price; before "
                                                   "rules version 4, calls pay only the owners "
                                                   "and the operator",
                                                   "--fee 与 --tax 从 --price 中分出；在第 4 "
                                                   "版规则之前，调用费只分给所有权人和经营方"));
    }
    if (!sale.choices.contains("call-price") &&
        ((!has_price && !sale.choices.contains("trial")) || sale.terms.uses == 0) &&
        sale.file.asset.empty()) {
        return fail(Code::kBadRequest,
                    session.say("give --call-price 0.002:CNY, or a package: --price 50.00:CNY "
                                "--uses 1000",
                                "请指定 --call-price 0.002:CNY，或按套餐出售：--price 50.00:CNY "
                                "--uses 1000"));
    }
    return {};
}

// The served API's text, with this run's choices in it.
Result<seller::ApiText> planned_api(const Session& session, const SellingParty& party,
                                    const Sale& sale) {
    const bool is_listed = seller::has_served_api(party.folder, sale.file.asset);
    SANQUAN_TRY_ASSIGN(
        seller::ApiText text,
        is_listed ? seller::load_api_text(party.folder, sale.file.asset) : seller::ApiText());
    const auto applies = [&](const char* option) {
        return is_listed ? sale.stated.contains(option) : sale.choices.contains(option);
    };
    for (const auto& [option, member] : {std::pair{"url", &seller::ApiText::url},
                                         {"header-file", &seller::ApiText::header_file},
                                         {"ca-file", &seller::ApiText::ca_file}}) {
        if (applies(option)) {
            text.*member = sale.choice(option);
        }
    }
    // Earlier buyers keep the routes of their own listing, so none is removed.
    SANQUAN_TRY_ASSIGN(const auto routes,
                       typed_routes(session, applies("route") ? sale.choice("route") : ""));
    for (const TypedRoute& route : routes) {
        text.routes[route.offered.name()] = route.offered.method() + ' ' + route.path;
    }
    if (text.url.empty() || text.routes.empty()) {
        return fail(Code::kBadRequest,
                    session.say("a new API needs --url and --route; see `sanquan sell --help`",
                                "首次出售接口须指定 --url 与 --route；见 `sanquan sell --help`"));
    }
    SANQUAN_TRY(seller::open_api(party.folder, text));
    return text;
}

}  // namespace

Result<Sale> sale_of_api(const Session& session, const SaleChoices& choices) {
    Sale sale{choices.at("api"), {}, choices};
    if (sale.name.find('/') != std::string::npos) {
        return fail(Code::kBadRequest,
                    session.say("--api takes a name, and --url the address: --api weather --url "
                                "http://127.0.0.1:8080",
                                "--api 后写名称，--url 后写地址：--api weather --url "
                                "http://127.0.0.1:8080"));
    }
    sale.file.object = sale.name;
    for (const char* option : {"header-file", "ca-file"}) {
        if (std::error_code ignored; choices.contains(option)) {
            sale.choices[option] = std::filesystem::absolute(choices.at(option), ignored).string();
        }
    }
    return sale;
}

Status read_api_terms(Session& session, const SellingParty& party, Sale& sale) {
    const auto is_chosen = [&sale](const char* option) { return sale.choices.contains(option); };
    if (!sale.is_api()) {
        const auto* option = std::ranges::find_if(kApiOptions, is_chosen);
        return option == kApiOptions.end()
                   ? Status()
                   : fail(Code::kBadRequest,
                          session.say("--{0} needs --api", "--{0} 须与 --api 同时使用", *option));
    }
    if (const auto* option = std::ranges::find_if(kFileOptions, is_chosen);
        option != kFileOptions.end()) {
        return fail(Code::kBadRequest,
                    session.say("--{0} is for files", "--{0} 只适用于文件", *option));
    }
    wire::CallOffer& offer = sale.terms.calls;
    SANQUAN_TRY_ASSIGN(const auto routes, typed_routes(session, sale.choice("route")));
    for (const TypedRoute& route : routes) {
        *offer.add_routes() = route.offered;
    }
    offer.set_window(is_chosen("window")
                         ? parse_whole<std::uint32_t>(sale.choice("window")).value_or(0)
                         : kUsualWindow);
    if (offer.window() == 0 || offer.window() > kWindowMax) {
        return fail(Code::kBadRequest,
                    session.say("--window: write 1 to 100000", "--window：请填写 1 至 100000"));
    }
    if (is_chosen("call-price")) {
        SANQUAN_TRY(read_call_price(session, sale.choice("call-price"), offer));
    }
    SANQUAN_TRY(check_api_prices(session, party, sale));
    // An owner that leaves the selling to an operator serves nothing itself.
    if (sale.terms.seller == party.id) {
        SANQUAN_TRY_ASSIGN(sale.api, planned_api(session, party, sale));
    }
    sale.fingerprint = api_fingerprint(party.chain, party.id, sale.name);
    return {};
}

Status save_api(const SellingParty& party, const Sale& sale) {
    const auto present = seller::load_api_text(party.folder, sale.file.asset);
    return present && *present == sale.api
               ? Status()
               : seller::save_api_text(party.folder, sale.file.asset, sale.api);
}

Status read_least_call_price(Ledger& ledger, const SellingParty& party, Sale& sale) {
    sale.least_call_price.reset();
    const std::string grant = binding_grant(party, sale);
    const bool sells_calls = sale.is_api() || (sale.listed && sale.listed->has_calls());
    if (!party.has_rules_4 || !sells_calls || grant.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto record, load_record(ledger, "revenue-promise/" + grant));
    wire::PromiseRecord promise;
    SANQUAN_TRY(read_record(record, promise));
    if (promise.has_call_price_min()) {
        *sale.least_call_price.emplace().mutable_price() = promise.call_price_min();
        sale.least_call_price->set_per_calls(std::max(promise.per_calls(), 1U));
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
