#include "client/cli/operations/line_feed.h"

#include <utility>

#include "ledger/base/assert.h"

namespace sanquan::cli {
namespace {

// Waiting for other lines must not use up a line's validity.
constexpr auto kSignAgainAfter = std::chrono::seconds(1);

Claims claims_of_signed(const client::SignedTransaction& transaction) {
    wire::SignedTransaction envelope;
    wire::TransactionBody body;
    const bool parsed =
        envelope.ParseFromString(transaction.raw) && body.ParseFromString(envelope.body());
    SANQUAN_ASSERT(parsed);
    return claims_of(body);
}

}  // namespace

bool LineFeed::read_line() {
    std::string text;
    if (!failure_ || order_.unfinished() >= window_ || !std::getline(input_, text)) {
        return false;
    }
    ++lines_read_;
    if (text.find_first_not_of(" \t\r") == std::string::npos) {
        return true;
    }
    auto transaction = source_.sign_line(text);
    if (!transaction) {
        failure_ = fail(transaction.error().code,
                        "line " + std::to_string(lines_read_) + ": " + transaction.error().context);
        return false;
    }
    order_.add(lines_read_, keeps_order_ ? claims_of_signed(*transaction) : Claims());
    waiting_[lines_read_] = {std::move(text), std::move(*transaction),
                             std::chrono::steady_clock::now()};
    return true;
}

std::optional<client::SubmitTask> LineFeed::next(
    const std::function<void(const client::SubmitResult&)>& done) {
    do {
        while (const auto turn = order_.take()) {
            Waiting line = std::move(waiting_.at(turn->line));
            waiting_.erase(turn->line);
            if (!turn->blocked_by) {
                if (std::chrono::steady_clock::now() - line.signed_at > kSignAgainAfter) {
                    line.transaction = source_.sign_line(line.text).value_or(line.transaction);
                }
                return client::SubmitTask{turn->line, std::move(line.transaction)};
            }
            client::SubmitResult unsent;
            unsent.number = turn->line;
            unsent.id = line.transaction.id;
            unsent.response =
                fail(Code::kTimeout,
                     "not sent: it must follow line " + std::to_string(*turn->blocked_by) +
                         ", which has no outcome yet; check that line with sanquan explain ID");
            done(unsent);
        }
    } while (read_line());
    return std::nullopt;
}

}  // namespace sanquan::cli
