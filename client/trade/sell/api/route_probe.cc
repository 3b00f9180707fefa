#include "client/trade/sell/api/route_probe.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "client/import/catalogues/text.h"
#include "client/lib/call_headers.h"
#include "client/lib/call_protocol.h"
#include "client/seller/calls/links.h"
#include "client/seller/calls/relay.h"
#include "client/seller/calls/success_mark.h"
#include "client/support/shell_word.h"
#include "client/support/wait_notice.h"
#include "ledger/base/text.h"
#include "ledger/crypto/random.h"

namespace sanquan::trade {
namespace {

constexpr std::ptrdiff_t kMemberDigitsMax = 4;
constexpr std::int64_t kFirstFailureCode = 400;
constexpr std::int64_t kLastFailureCode = 599;

// Some services use telephone numbers, ID numbers or mail addresses as keys.
bool may_be_data(std::string_view name) {
    const auto is_digit = [](char one) { return one >= '0' && one <= '9'; };
    return !check_name(name) || name.find('@') != std::string_view::npos ||
           std::ranges::count_if(name, is_digit) > kMemberDigitsMax;
}

// BOUND: the parser limits the depth.
std::string without_values(const boost::json::value& value) {
    std::vector<std::string> parts;
    if (const auto* list = value.if_array()) {
        // The longest entry shows the most members.
        std::string longest;
        for (const auto& entry : *list) {
            longest = std::ranges::max(longest, without_values(entry), {}, &std::string::size);
        }
        return list->size() > 1 ? fmt::format("[{} ×{}]", longest, list->size())
                                : fmt::format("[{}]", longest);
    }
    if (const auto* object = value.if_object()) {
        for (const auto& member : *object) {
            const std::string_view name = member.key();
            parts.push_back(fmt::format("\"{}\": {}", may_be_data(name) ? "***" : name,
                                        without_values(member.value())));
        }
        return fmt::format("{{{}}}", fmt::join(parts, ", "));
    }
    if (value.is_string()) {
        return "\"***\"";
    }
    return value.is_number() ? "***" : boost::json::serialize(value);
}

// JSON with stars for every text and number, and with one entry of each list. Empty if the body is not JSON.
// SECURITY: the result goes onto the ledger, which must not hold the data.
std::string hide_answer_values(std::string_view body) {
    const auto document = seller::parse_service_json(body);
    return document ? without_values(*document) : "";
}

// A member that usually means failure, such as "code=500"; otherwise empty.
std::string sign_of_failure(std::string_view body) {
    const auto document = seller::parse_service_json(body);
    if (!document || !document->is_object()) {
        return {};
    }
    for (const char* name : {"code", "status", "ok", "success"}) {
        const auto* member = document->get_object().if_contains(name);
        if (member == nullptr) {
            continue;
        }
        const std::int64_t code = member->is_int64() ? member->get_int64() : 0;
        if ((member->is_bool() && !member->get_bool()) ||
            (code >= kFirstFailureCode && code <= kLastFailureCode)) {
            return fmt::format("{}={}", name, boost::json::serialize(*member));
        }
    }
    return {};
}

constexpr std::chrono::seconds kProbeConnectMax{3};
constexpr std::chrono::seconds kProbesTimeMax{30};

class RouteProbe {
  public:
    RouteProbe(const Session& session, const seller::ServedApi& api, Sale& sale,
               const ProbeSender& send)
        : session_(session), api_(api), sale_(sale), send_(send) {}

    void run(const std::vector<std::string>& names) {
        const auto end = std::chrono::steady_clock::now() + kProbesTimeMax;
        for (const std::string& name : names) {
            name_ = name;
            if (is_unreachable_) {
                return;
            }
            if (std::chrono::steady_clock::now() > end) {
                note("untried", session_.say("not tried, because the others took too long",
                                             "其他路由耗时过长，未作检查"));
            } else if (const auto target = safe_target()) {
                try_target(*target);
            }
        }
        if (!has_asked_) {
            if (const auto answer = ask("/", CurlRequest::Method::kHead); !answer) {
                note_unreachable(answer.error());
            }
        }
    }

  private:
    void note(const char* kind, std::string sentence) {
        const auto is_same = [&](const RouteFinding& one) {
            return one.route == name_ && one.sentence == sentence;
        };
        if (std::ranges::none_of(sale_.findings, is_same)) {
            sale_.findings.push_back({name_, kind, std::move(sentence)});
        }
    }

    void note_unreachable(const Error& error) {
        is_unreachable_ = true;
        name_.clear();
        note("unreachable",
             session_.say("{0} cannot be reached ({1}); start it, or correct --url or --ca-file",
                          "无法访问 {0}（{1}）；请启动该服务，或更正 --url、--ca-file",
                          sale_.api.url, error.context));
    }

    std::optional<std::string> safe_target() {
        const seller::ServedRoute& route = api_.routes.at(name_);
        if (route.method != "GET") {
            note("untried", session_.say("not tried, because a POST may change something",
                                         "POST 可能改动数据，未作检查"));
            return std::nullopt;
        }
        auto guide = sale_.guides.contains(name_) ? sale_.guides.at(name_) : seller::RouteGuide();
        guide.fit_to(sale_.api.routes.at(name_));
        const std::string example = guide.example_call(name_);
        for (const seller::RouteParameter& parameter : guide.parameters) {
            if (parameter.is_required && parameter.example.empty() && parameter.place != "header") {
                note("untried", session_.say("not tried without a value for {0}; fill in{1}",
                                             "缺少 {0} 的值，未作检查；请填写{1}", parameter.name,
                                             flag_with("example", example)));
                return std::nullopt;
            }
        }
        client::CallText call;
        call.route = std::string_view(example).substr(0, example.find('?'));
        call.query = std::string_view(example).substr(call.route.size());
        auto target = seller::origin_target(api_, "GET", call);
        if (!target) {
            note("example", session_.say("`serve` would refuse {0} ({1}); give another --example",
                                         "`serve` 会拒绝 {0}（{1}）；请用 --example 另给示例",
                                         example, target.error().context));
            return std::nullopt;
        }
        return *std::move(target);
    }

    Result<OriginAnswer> ask(const std::string& target,
                             CurlRequest::Method method = CurlRequest::Method::kGet) {
        const std::string& url = sale_.api.url;
        CurlRequest request{url.substr(0, url.find('/', url.find("://") + 3)) + target, method};
        // The secrets go only to the paths that they are meant for.
        if (method == CurlRequest::Method::kGet) {
            request.headers = imports::forms::split(api_.header_lines, {"\r\n"});
        }
        request.headers.insert(
            request.headers.end(),
            {"User-Agent:", "Accept-Encoding: identity", "X-Sanquan-Buyer: " + sale_.terms.seller,
             "Idempotency-Key: " + to_hex(random_bytes(16))});
        request.ca_file = api_.origin.ca_file;
        request.connect_timeout = kProbeConnectMax;
        request.timeout = api_.timeout;
        has_asked_ = true;
        return send_(request);
    }

    void try_target(std::string target) {
        const ServerRequest request{"", "GET", ""};
        const seller::BuyerWishes wishes{.takes_headers = true};
        auto answer = ask(target);
        if (auto corrected =
                answer ? seller::corrected_target({api_, request, wishes, target}, *answer)
                       : std::nullopt) {
            target = *std::move(corrected);
            answer = ask(target);
        }
        if (!answer) {
            note_no_answer(answer.error());
        } else if (answer->status / 100 != 2) {
            note_status(target, *answer);
        } else {
            note_links(target, *answer);
            note_content({api_, request, wishes, target, name_}, *answer);
        }
        if (!is_unreachable_ &&
            std::ranges::count(sale_.findings, name_, &RouteFinding::route) == 0) {
            note("works", session_.say("GET {0} works", "GET {0} 正常", target));
        }
    }

    void note_no_answer(const Error& error) {
        if (error.code == Code::kTooLong) {
            note("large", session_.say("its answer is above the limit of 4 MiB; let buyers ask for "
                                       "pages, or sell it as a file",
                                       "应答超过 4 MiB 的上限；请支持分页，或改为按文件出售"));
        } else if (error.code == Code::kTimeout) {
            note("slow",
                 session_.say("its answer did not end within {0} ms, so such calls fail",
                              "应答未在 {0} 毫秒内结束，此类调用将失败", api_.timeout.count()));
        } else if (error.code == Code::kCallFailed) {
            note("failed",
                 session_.say("its answer broke off ({0})", "应答中断（{0}）", error.context));
        } else {
            note_unreachable(error);
        }
    }

    void note_status(const std::string& target, const OriginAnswer& answer) {
        const unsigned status = answer.status;
        const std::string_view location = client::header_value(answer.headers, "Location");
        if (status == 401 || status == 403 || status == 407) {
            note("login",
                 session_.say("it answers {0}, so every call would fail; put the service's "
                              "credentials into --header-file",
                              "服务返回 {0}，所有调用都将失败；请将该服务的凭据写入 --header-file",
                              status));
        } else if (status / 100 == 3 && !location.empty()) {
            if (!seller::buyers_link(api_, target, location).value_or("").starts_with('/') ||
                location.ends_with(target)) {
                note("redirect",
                     session_.say("it redirects to {0}, where buyers cannot follow; sell that "
                                  "route, or correct --url",
                                  "服务重定向到 {0}，买方无法跟随；请出售该路由，或更正 --url",
                                  location.substr(0, location.find('?'))));
            }
        } else if (status / 100 == 4 && status != 408 && status != 429) {
            note("refused",
                 session_.say("GET {0} answers {1}; correct the route or --url, or give its "
                              "parameters with --example",
                              "GET {0} 返回 {1}；请更正路由或 --url，或用 --example 给出参数",
                              target, status));
        } else {
            note("failed", session_.say("GET {0} answers {1}; see your service's log",
                                        "GET {0} 返回 {1}；请查看本方服务的日志", target, status));
        }
    }

    void note_links(const std::string& target, const OriginAnswer& answer) {
        for (const auto& header : answer.headers) {
            const auto check = [&](std::string_view link) {
                auto changed = seller::buyers_link(api_, target, link);
                if (!changed) {
                    note("link", session_.say("its header {0} leads to {1}, which is not sold, so "
                                              "buyers do not get that link",
                                              "响应头 {0} 指向未出售的 {1}，买方得不到该链接",
                                              header.first, link.substr(0, link.find('?'))));
                }
                return changed;
            };
            if (client::is_link_header(header.first)) {
                client::change_links(header.first, header.second, check);
            }
        }
    }

    void note_content(const seller::RelayedCall& call, OriginAnswer& answer) {
        if (std::exchange(answer.may_be_cut, false) && !api_.allows_cut_answers) {
            note("no-length",
                 session_.say("its answer has neither a length nor chunks, so `serve` withholds "
                              "it; send Content-Length, or give --allow-cut-answers",
                              "应答既无长度也未分块，`serve` 将不予转发；请发送 "
                              "Content-Length，或加 --allow-cut-answers"));
        }
        if (const Status passed = seller::prepare_answer(call, answer); !passed) {
            note("failed", session_.say("`serve` would withhold its answer ({0})",
                                        "`serve` 将不予转发该应答（{0}）", passed.error().context));
            return;
        }
        if (answer.status / 100 != 2) {
            note("unsuccessful",
                 session_.say("its answer does not have {0}, so this call would be free; correct "
                              "--success or --example",
                              "应答不符合 {0}，此次调用将不计费；请更正 --success 或 --example",
                              sale_.api.success_of(name_)));
            return;
        }
        sale_.probed_answers[name_] = hide_answer_values(answer.body);
        if (const std::string sign = sign_of_failure(answer.body);
            !sign.empty() && sale_.api.success_of(name_).empty()) {
            note("unmarked",
                 session_.say("its answer has {0}, but would be charged; name what success looks "
                              "like, as in --success code=200",
                              "应答含有 {0}，但仍会计费；请指定成功标志，如 --success code=200",
                              sign));
        }
        if (seller::shows_address(api_, answer.body)) {
            note("address", session_.say("its answer shows buyers your service's address",
                                         "应答正文会向买方暴露本方服务的地址"));
        }
    }

    const Session& session_;
    const seller::ServedApi& api_;
    Sale& sale_;
    const ProbeSender& send_;
    std::string name_;  // of the route that is being tried
    bool has_asked_ = false;
    bool is_unreachable_ = false;
};

}  // namespace

Result<OriginAnswer> send_probe(const CurlRequest& request) {
    OriginAnswer answer;
    const auto keep = [&answer](ByteView piece) -> Status {
        if (answer.body.size() + piece.size() > client::kCallAnswerBytesMax) {
            return fail(Code::kTooLong);
        }
        answer.body += piece;
        return {};
    };
    Curl curl;
    // libcurl may give up a moment early.
    const auto late = std::chrono::steady_clock::now() + request.timeout * 9 / 10;
    const auto reword = [&](const Error& failure) {
        const Code code =
            std::chrono::steady_clock::now() >= late ? Code::kTimeout : Code::kCallFailed;
        return Error{curl.sendings() == 0 ? failure.code : code, failure.context};
    };
    SANQUAN_TRY_ASSIGN(answer.status, curl.perform(request, {.on_data = keep, .reword = reword}));
    answer.headers = curl.headers();
    answer.content_type = client::header_value(answer.headers, "Content-Type");
    answer.may_be_cut = answer.status != 204 &&
                        client::header_value(answer.headers, "Content-Length").empty() &&
                        client::header_value(answer.headers, "Transfer-Encoding").empty();
    return answer;
}

void probe_routes(const Session& session, const SellingParty& party, Sale& sale,
                  const ProbeSender& send) {
    const auto api = seller::open_api(party.folder, sale.api);
    if (!api) {
        return;  // An owner with an operator has no service of its own.
    }
    const auto& offered = sale.terms.calls.routes();
    std::vector<std::string> names;
    for (const auto& route : sale.api.routes) {
        if (offered.empty() ||
            std::ranges::count(offered, route.first, &wire::CallRoute::name) > 0) {
            names.push_back(route.first);
        }
    }
    const Wait wait("trying your service's routes; --no-probe skips this",
                    "正在检查本方服务的路由；加 --no-probe 可跳过");
    RouteProbe(session, *api, sale, send).run(names);
}

}  // namespace sanquan::trade
