#include "client/portal/local/paper_client.h"

#include "client/api/requests.h"
#include "client/lib/download_request.h"
#include "client/lib/ledger_client.h"
#include "client/lib/transaction_builder.h"
#include "client/support/signing_keys.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::portal {
namespace {

constexpr std::string_view kOrderTopic = "order/";

Result<boost::json::object> paper_answer(const Result<Bytes>& body) {
    SANQUAN_TRY(body);
    const auto value = parse_strict_json(*body, kPaperBytesMax);
    if (!value || !value->is_object()) {
        return fail(Code::kBadAnswer);
    }
    return value->get_object();
}

std::string path_in_topic(const api::Paper& paper) {
    return '/' + client::encode_segment(paper.sender()) + '/' +
           client::encode_segment(paper.name());
}

}  // namespace

Result<PaperClient> PaperClient::open(Session& session, const std::string& as,
                                      const std::string& portal) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SANQUAN_TRY_ASSIGN(auto post, PaperProxy::open(session, portal));
    return PaperClient(session, profile->organisation_id(as), std::move(post));
}

Result<std::string> PaperClient::sign(const ServerRequest& request) const {
    if (key_ == nullptr) {
        SANQUAN_TRY_ASSIGN(const auto held, signing_keys(session_)(organisation_));
        key_ = held.front();
    }
    const std::string time = std::to_string(client::now_ms().value);
    SANQUAN_TRY_ASSIGN(const Bytes signature,
                       key_->try_sign(make_request_message(post_.chain(), request, time)));
    return fmt::format("Sanquan key={}, ts={}, signature={}", key_->id().hex(), time,
                       to_hex(signature));
}

Result<Bytes> PaperClient::ask(const char* method, const std::string& topic,
                               const std::string& rest, const Bytes& body) const {
    ServerRequest request{"",
                          method,
                          fmt::format("{}/{}{}", kPapersPath, client::percent_encode(topic), rest),
                          {},
                          body};
    SANQUAN_TRY_ASSIGN(const std::string signature, sign(request));
    request.headers = {{"authorization", signature}, {"accept-language", session_.say("en", "zh")}};
    if (topic.starts_with(kOrderTopic)) {
        const std::string order = topic.substr(kOrderTopic.size());
        SANQUAN_TRY_ASSIGN(const std::string standing,
                           sign({"", "GET", api::GetOrder(order).target()}));
        request.headers.emplace_back(kStandingHeader, standing);
    }
    SANQUAN_TRY_ASSIGN(auto response, post_.ask(request));
    return std::move(response.body);
}

Result<api::ListOfPaper> PaperClient::list(const std::string& topic) const {
    SANQUAN_TRY_ASSIGN(const auto found,
                       api::PaperList::read(paper_answer(ask("GET", topic, "", ""))));
    // SECURITY: a paper's topic decides what is signed and checked when it is read.
    for (const auto& paper : found.papers()) {
        if (paper.topic() != topic) {
            return fail(Code::kBadAnswer, post_.url());
        }
    }
    return found.papers();
}

Result<api::Paper> PaperClient::send(const std::string& topic, const std::string& file,
                                     const Bytes& content) const {
    return api::Paper::read(
        paper_answer(ask("POST", topic, "?file=" + client::encode_segment(file), content)));
}

Result<Bytes> PaperClient::read(const api::Paper& paper) const {
    SANQUAN_TRY_ASSIGN(Bytes content, ask("GET", paper.topic(), path_in_topic(paper), ""));
    if (paper.topic().starts_with(kOrderTopic) &&
        hash(post_.chain().content_hash(), {content}).hex() != paper.name()) {
        return fail(Code::kBadAnswer,
                    session_.say("{0} does not match its fingerprint; ask its sender for it again",
                                 "{0} 与其指纹不符；请提交方重新发送", paper.file()));
    }
    return content;
}

Status PaperClient::answer(const api::Paper& paper, const char* action,
                           const std::string& reason) const {
    SANQUAN_TRY(ask("POST", paper.topic(), path_in_topic(paper) + '/' + action, reason));
    return {};
}

}  // namespace sanquan::portal
