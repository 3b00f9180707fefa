#include "client/seller/service_problem.h"

#include <map>

#include "client/lib/call_protocol.h"
#include "client/support/problem_document.h"

namespace sanquan::seller {

unsigned delivery_status(Code code) {
    static const std::map<Code, unsigned> statuses{
        {Code::kBadRequest, 400},       {Code::kAuthenticationRequired, 401},
        {Code::kRequestStale, 401},     {Code::kAuthenticationFailed, 401},
        {Code::kRequestReplayed, 401},  {Code::kCallTotalNeeded, 402},
        {Code::kNoSuchResource, 404},   {Code::kFileNotServed, 404},
        {Code::kApiNotServed, 404},     {Code::kCallRouteUnknown, 404},
        {Code::kMethodNotAllowed, 405}, {Code::kFileChanged, 409},
        {Code::kCallIdUsed, 409},       {Code::kCallAnswerGone, 410},
        {Code::kRangeInvalid, 416},     {Code::kRateLimited, 429},
        {Code::kCallFailed, 502},       {Code::kEditionNotServed, 404},
        {Code::kHostQuotaFull, 413},    {Code::kWrongContent, 409},
        {Code::kTooLong, 413},          {Code::kEditionReplaced, 410},
        {Code::kEditionWithdrawn, 410}, {Code::kProvisionEnded, 410}};
    if (const auto found = statuses.find(code); found != statuses.end()) {
        return found->second;
    }
    return info(code).group == CodeGroup::kOperating ? 503 : 403;
}

ServerResponse plain_response(std::string text) {
    return {200, {{"Content-Type", "text/plain; charset=utf-8"}}, std::move(text)};
}

ServerResponse delivery_problem(const ServerRequest& request, const Error& error,
                                boost::json::object members) {
    const unsigned status = delivery_status(error.code);
    const bool is_call = request.target.starts_with(client::kCallsPath);
    ServerResponse response{
        status,
        {{"Content-Type", "application/problem+json"}},
        problem_document(error, status, request.header("Accept-Language").starts_with("zh"),
                         std::move(members))};
    if (status == 429 || status == 503) {
        response.headers.emplace_back("Retry-After", "1");
    } else if (status == 401) {
        response.headers.emplace_back("WWW-Authenticate",
                                      is_call ? "Sanquan-Call" : "Sanquan-Download");
    } else if (status == 405 && !is_call) {
        response.headers.emplace_back("Allow",
                                      request.has_header("Authorization") ? "GET" : "GET, HEAD");
    }
    return response;
}

}  // namespace sanquan::seller
