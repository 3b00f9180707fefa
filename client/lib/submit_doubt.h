// Keeps a refusal from hiding an earlier attempt at the same transaction that may have taken effect.
#pragma once

#include "client/lib/http_client.h"

namespace sanquan::client {

bool is_submission(const HttpRequest& request);

// For all attempts to send the same bytes. Afterwards an error of CodeGroup::kOperating, or a status of 500 and above, means
// that the outcome may be open. Every other failure means that no attempt was admitted.
class SubmitDoubt {
  public:
    // Takes every attempt. The caller returns a receipt as it is, so a success counts as an answer that was not understood.
    void note(const Result<HttpResponse>& attempt);
    // `last`, or kTimeout if it would pass for a refusal although an attempt may have been admitted.
    [[nodiscard]] Result<HttpResponse> settle(Result<HttpResponse> last) const;

    // The same for callers that get a refusal as an error.
    void note(const Error& error);
    [[nodiscard]] Error settle(Error last) const;

  private:
    bool is_open_ = false;
};

}  // namespace sanquan::client
