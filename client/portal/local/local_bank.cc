#include "client/portal/local/local_bank.h"

#include <boost/json/serialize.hpp>
#include <chrono>

#include "client/portal/local/bank_jobs.h"
#include "client/portal/site.h"
#include "client/support/answer.h"
#include "client/support/error_text.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::portal {
namespace {

constexpr std::string_view kBankReplyPath = "/bank/replies/";
constexpr int kBankReplySecondsMax = 120;

bool send_job_line(LocalConnection& browser, const boost::json::object& line) {
    return browser.write(boost::json::serialize(line) + '\n');
}

// Each job has its own, because a session belongs to one thread and speaks one language.
class PageSession final : public Session {
  public:
    PageSession(const Session& console, LocalConnection& browser) : browser_(browser) {
        zone = console.zone;
        profile_dir = console.profile_dir;
        node = console.node;
    }

    [[nodiscard]] bool draws_progress() const override { return true; }
    void draw_progress(const std::string& line) const override {
        send_job_line(browser_, {{"progress", line}});
    }

  private:
    LocalConnection& browser_;
};

}  // namespace

void LocalBank::answer(const ServerRequest& request, LocalConnection& browser) {
    const Status answered = request.path().starts_with(kBankReplyPath)
                                ? take_reply(request, browser)
                                : run(request, browser);
    if (!answered) {
        browser.refuse(400, answered.error());
    }
}

Status LocalBank::run(const ServerRequest& request, LocalConnection& browser) {
    SANQUAN_TRY_ASSIGN(const auto arguments, parse_strict_json(request.body));
    if (!arguments.is_object()) {
        return fail(Code::kBadRequest, "a job's arguments are a JSON object");
    }
    PageSession session(console_, browser);
    session.chinese = member_text(arguments.get_object(), "language") == "zh";
    browser.answer(200, {{"Content-Type", "application/x-ndjson"}}, std::nullopt);
    auto done = run_bank_job(session, folder_,
                             {request.path().substr(kBankPath.size()), arguments.get_object(),
                              [&](const std::string& target) { return ask(target, browser); }});
    if (done) {
        send_job_line(browser, {{"done", std::move(*done)}});
    } else {
        send_job_line(browser, {{"code", info(done.error().code).text},
                                {"detail", translated(session, done.error().context)}});
    }
    return {};
}

Result<std::string> LocalBank::ask(const std::string& target, LocalConnection& browser) {
    std::unique_lock lock(mutex_);
    const std::string path = std::string(kBankReplyPath) + std::to_string(++questions_);
    const Reply& awaited = replies_[path];
    boost::json::object line{{"ask", target}, {"reply", path}};
    // An empty object each second notices a closed page, whose job would otherwise keep the folder locked.
    for (int seconds = 0; seconds < kBankReplySecondsMax; ++seconds, line.clear()) {
        lock.unlock();
        const bool is_heard = send_job_line(browser, line);
        lock.lock();
        if (!is_heard ||
            replied_.wait_for(lock, std::chrono::seconds(1), [&] { return awaited.is_whole; })) {
            break;
        }
    }
    Reply reply = std::move(replies_.extract(path).mapped());
    if (!reply.is_whole) {
        return fail(Code::kTimeout);
    }
    return std::move(reply.bytes);
}

Status LocalBank::take_reply(const ServerRequest& request, LocalConnection& browser) {
    const std::string path = request.path();
    {
        const std::scoped_lock lock(mutex_);
        const auto found = replies_.find(path.substr(0, path.rfind('/')));
        if (found == replies_.end() || found->second.is_whole) {
            return fail(Code::kNotFound, "no job waits for this reply");
        }
        Reply& reply = found->second;
        if (path.ends_with("/refused")) {
            reply.bytes = fail(find_code(request.body).value_or(Code::kUnreachable));
        } else if (reply.bytes->size() + request.body.size() > kBankReplyBytesMax) {
            reply.bytes = fail(Code::kTooLong);
        } else {
            reply.bytes->append(request.body);
        }
        reply.is_whole = !reply.bytes || path.ends_with("/last");
    }
    replied_.notify_all();
    return answer_json(boost::json::object(), browser);
}

}  // namespace sanquan::portal
