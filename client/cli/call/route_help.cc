#include "client/cli/call/route_help.h"

#include <fmt/format.h>

#include <chrono>
#include <map>
#include <vector>

#include "client/api/services.h"
#include "client/cli/call/call_dialogue.h"
#include "client/lib/download_request.h"
#include "client/lib/ledger_client.h"
#include "client/lib/route_path.h"
#include "client/seller/apis/route_guide.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"

namespace sanquan::cli::call {
namespace {

constexpr std::chrono::seconds kRouteHelpSilenceMax{5};

Result<seller::RouteGuides> ask_for_guides(trade::Buyer& buyer, const trade::Service& service,
                                           const client::HttpRequest& request) {
    std::string body;
    auto heard = buyer.time.steady();
    const trade::TransferHooks hooks{
        .on_head = [](unsigned /*status*/, const trade::HeaderOf& /*header*/) { return Status(); },
        .on_data = [&](ByteView piece) -> Status {
            if (body.size() + piece.size() > seller::kRouteGuidesBytesMax) {
                return fail(Code::kSellerAnswerInvalid);
            }
            heard = buyer.time.steady();
            body += piece;
            return {};
        },
        .on_tick =
            [&] {
                return buyer.time.steady() - heard < kRouteHelpSilenceMax
                           ? Status()
                           : fail(Code::kSellerUnreachable);
            }};
    SANQUAN_TRY_ASSIGN(const auto response, buyer.link.transfer(service, request, hooks));
    if (response.status != 200) {
        return tl::unexpected(client::problem_error(response));
    }
    return seller::parse_route_guides(body);
}

// The buyer says who it is only if a visitor is refused.
Result<seller::RouteGuides> load_published_guides(trade::Buyer& buyer, const trade::Offer& offer) {
    SANQUAN_TRY_ASSIGN(const auto service, trade::load_service(buyer, offer.seller));
    const Wait wait("asking the seller for the routes' parameters", "正在向卖方查询接口参数");
    client::HttpRequest request;
    request.target =
        fmt::format("{}{}?listing={}", seller::kRoutesPath,
                    client::encode_segment(offer.terms.asset()), client::encode_segment(offer.id));
    auto guides = ask_for_guides(buyer, service, request);
    const SigningKey* key = buyer.ledger.member().key;
    if (guides || guides.error().code != Code::kForbidden || key == nullptr) {
        return guides;
    }
    SANQUAN_TRY_ASSIGN(const auto signature,
                       client::sign_download(buyer.chain().id, {offer.seller, request.target, {}},
                                             *key, buyer.time.wall()));
    request.headers.emplace_back("Authorization", signature);
    return ask_for_guides(buyer, service, request);
}

std::vector<std::string> parameter_row(const Context& context,
                                       const seller::RouteParameter& parameter) {
    const std::map<std::string, std::string> chinese{
        {"path", "路径"}, {"query", "查询参数"}, {"header", "请求头"}, {"body", "请求正文"}};
    std::string meaning = parameter.description;
    if (!parameter.values.empty()) {
        meaning +=
            fmt::format("{}[{}]", meaning.empty() ? "" : " ", fmt::join(parameter.values, " | "));
    }
    return {visible(parameter.name),
            context.chinese && chinese.contains(parameter.place) ? chinese.at(parameter.place)
                                                                 : visible(parameter.place),
            visible(parameter.type),
            parameter.is_required ? context.say("required", "必填") : visible(parameter.usual),
            visible(meaning)};
}

std::string route_guide_text(const Context& context, const seller::RouteGuide& guide) {
    std::string text = guide.description.empty() ? "" : visible(guide.description) + '\n';
    if (!guide.success.empty()) {
        text += context.say("You pay only for answers with {0}.\n", "仅对 {0} 的应答计费。\n",
                            visible(guide.success));
    }
    std::vector<std::vector<std::string>> rows{
        {context.say("parameter", "参数"), context.say("in", "位置"), context.say("type", "类型"),
         context.say("default", "默认值"), context.say("meaning", "说明")}};
    for (const seller::RouteParameter& parameter : guide.parameters) {
        rows.push_back(parameter_row(context, parameter));
    }
    return rows.size() > 1 ? text + table(context, rows) : text;
}

// `call` encodes Chinese by itself, so the example can stay readable.
std::string with_plain_chinese(std::string_view call) {
    constexpr std::size_t kEncodedBytes = 9;
    std::string plain;
    while (!call.empty()) {
        const bool is_chinese = call >= "%E4" && call < "%EA";
        const std::string_view piece = call.substr(0, is_chinese ? kEncodedBytes : 1);
        plain += client::decode_escapes(piece);
        call.remove_prefix(piece.size());
    }
    return plain;
}

std::string example_words(const std::string& name, const seller::RouteGuide& guide) {
    std::string words = shell_word(with_plain_chinese(guide.example_call(name)));
    if (!guide.body_type.empty()) {
        // SECURITY: the seller writes the example, and --data @FILE would send it a file of the buyer.
        const bool is_text = !guide.body_example.empty() && !guide.body_example.starts_with('@');
        words += flag_with("header", "Content-Type: " + guide.body_type) +
                 flag_with("data", is_text ? guide.body_example : "@FILE");
    }
    return words;
}

}  // namespace

void show_call_offer(const Context& context, trade::Buyer& buyer, const trade::Offer& offer,
                     const std::string& as) {
    auto published = load_published_guides(buyer, offer);
    const bool is_free = !offer.calls->has_price() && !offer.terms.has_price();
    const std::string options =
        (is_free ? "" : context.say(" --limit MONEY", " --limit 金额")) + flag_with("as", as);
    std::string lines = listing_text(context, offer);
    std::string commands;
    seller::RouteGuides guides;
    for (const wire::CallRoute& route : offer.calls->routes()) {
        const auto& guide = guides[route.name()] =
            published ? (*published)[route.name()] : seller::RouteGuide();
        if (const std::string help = route_guide_text(context, guide); !help.empty()) {
            lines += fmt::format("\n{}\n{}",
                                 paint(context, 'b', visible(route.method() + ' ' + route.name())),
                                 help);
        }
        commands += "\n    " + visible(fmt::format("sanquan call {} {}{}", shell_word(offer.id),
                                                   example_words(route.name(), guide), options));
    }
    boost::json::object shown = offer.listing.json();
    if (published) {
        shown["routes"] =
            api::PublishedRoutes(api::Part::unchecked(seller::route_guides_json(guides)))
                .routes()
                .json();
    } else if (published.error().code != Code::kNoSuchResource) {
        lines +=
            context.say("The seller's service did not tell the routes' parameters ({0}).\n",
                        "卖方的交付服务未提供接口参数（{0}）。\n", text(published.error().code));
    }
    show(context, shown, lines + context.say("\nTo call:{0}", "\n调用命令：{0}", commands));
}

}  // namespace sanquan::cli::call
