#include "client/lib/submit_doubt.h"

#include <string>
#include <string_view>
#include <utility>

#include "client/lib/ledger_client.h"

namespace sanquan::client {
namespace {

bool mentions(const Error& error, std::string_view words) {
    return error.context.find(words) != std::string::npos;
}

bool leaves_doubt(const Error& error) {
    // Released nodes also answer so when they have no room for a receipt. Only this sentence precedes admission.
    if (error.code == Code::kRateLimited) {
        return !mentions(error, "requests from ");
    }
    // network_error names the step that failed. The other steps precede the request's first byte.
    if (error.code == Code::kUnreachable) {
        return mentions(error, "), sending: ") || mentions(error, "), receiving: ");
    }
    return error.code == Code::kDuplicate || error.code == Code::kNotFound ||
           info(error.code).group == CodeGroup::kOperating;
}

}  // namespace

bool is_submission(const HttpRequest& request) {
    const std::string path = request.target.substr(0, request.target.find('?'));
    return request.method == "POST" &&
           (path == "/v1/transactions" || path == "/v1/transactions:bundle");
}

void SubmitDoubt::note(const Error& error) { is_open_ = is_open_ || leaves_doubt(error); }

void SubmitDoubt::note(const Result<HttpResponse>& attempt) {
    if (attempt && (attempt->status < 400 || attempt->status >= 500)) {
        is_open_ = true;
    } else {
        note(attempt ? problem_error(*attempt) : attempt.error());
    }
}

Error SubmitDoubt::settle(Error last) const {
    const bool says_so = info(last.code).group == CodeGroup::kOperating && leaves_doubt(last);
    if (!is_open_ || says_so) {
        return last;
    }
    return {Code::kTimeout,
            "the outcome is unknown, so send the same bytes again or ask by the id; last answer: " +
                to_string(last)};
}

Result<HttpResponse> SubmitDoubt::settle(Result<HttpResponse> last) const {
    if (!is_open_ || (last && (last->status < 400 || last->status >= 500))) {
        return last;
    }
    return tl::unexpected(settle(last ? problem_error(*last) : std::move(last).error()));
}

}  // namespace sanquan::client
