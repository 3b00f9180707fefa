#include "client/portal/mail_notices.h"

#include <boost/json/parse.hpp>
#include <utility>

#include "client/portal/mail_rounds.h"
#include "client/support/answer.h"
#include "client/support/time_source.h"
#include "ledger/model/key_possession.h"

namespace sanquan::portal {
namespace {

// SECURITY: it may reach a stranger, so it names the organisation only by its id.
notices::Notice confirmation_notice(const Language& language, const std::string& organisation,
                                    const std::string& link) {
    return {
        language.say("[Sanquan] Please confirm your e-mail address",
                     "【三权 Sanquan】请确认您的邮箱"),
        language.say(
            "Somebody at the organisation {0} has asked us to send its tasks to this address.\n\n"
            "If that was you, open this link within 24 hours and confirm:\n{1}\n\n"
            "Otherwise, ignore this mail. We will then forget your address.",
            "机构 {0} 的工作人员申请用本邮箱接收待办提醒。\n\n"
            "如系本人操作，请在 24 小时内打开以下链接确认：\n{1}\n\n"
            "如非本人操作，请忽略本邮件，本站届时将删除该邮箱地址。",
            organisation, link)};
}

class MailNotices final : public PortalExtension {
  public:
    explicit MailNotices(MailContext office)
        : office_(std::move(office)), subscribers_(office_.folder / "subscribers.json") {}

    Status load() { return subscribers_.load(); }

    Result<boost::json::object> answer(const ServerRequest& request,
                                       const std::optional<PortalMember>& member) override {
        const std::string path = request.path();
        const Language language{request.header("accept-language").starts_with("zh")};
        if (!member && (path == "/portal/notices" || path == "/portal/notices/leave")) {
            return fail(Code::kAuthenticationRequired,
                        language.say("sign in to manage your notices", "请先登录，再管理通知"));
        }
        if (request.method == "GET" && path == "/portal/notices") {
            return describe(*member);
        }
        boost::json::error_code error;
        const auto body = boost::json::parse(request.body, error);
        if (request.method != "POST" || !body.is_object()) {
            return fail(Code::kBadRequest, "send a JSON object with POST");
        }
        const Status done = act(path, body.get_object(), member);
        if (!done && done.error().code == Code::kIo) {
            office_.log("notice_failed", "", done);
            return fail(Code::kIo,
                        language.say("the portal cannot save this; please tell its operator",
                                     "门户无法保存；请告知门户运营方"));
        }
        SANQUAN_TRY(done);
        return boost::json::object();
    }

    void run(const std::stop_token& stop) override { run_mail_rounds(office_, subscribers_, stop); }

  private:
    Status act(const std::string& path, const boost::json::object& body,
               const std::optional<PortalMember>& member) {
        const TimeMs now = machine_time().wall();
        if (path == "/portal/notices") {
            return subscribe({member->key_id, member->organisation, member_text(body, "address"),
                              member_text(body, "language") != "en"},
                             now);
        }
        if (path == "/portal/notices/leave") {
            const auto own = subscribers_.find(member->key_id);
            return own ? subscribers_.end(own->token, now) : Status();
        }
        if (path == "/portal/notices/confirm") {
            return subscribers_.confirm(member_text(body, "token"), now);
        }
        if (path == "/portal/notices/stop") {
            return subscribers_.end(member_text(body, "token"), now);
        }
        return fail(Code::kNotFound, "notices have no such route");
    }

    Result<boost::json::object> describe(const PortalMember& member) const {
        client::LedgerClient ledger(office_.chain, office_.nodes);
        SANQUAN_TRY_ASSIGN(const auto reading,
                           office_.load_reading_key(ledger, member.organisation));
        const PublicKey& key = reading.key.public_key();
        const Bytes possession =
            reading.key.sign(possession_message(office_.chain, member.organisation, key));
        boost::json::object described;
        described["reader"] = {
            {"key_id", key.id().hex()},
            {"registered", reading.is_registered},
            {"algorithm", key.algorithm == KeyAlgorithm::kSm2 ? "SM2" : "ED25519"},
            {"key", to_hex(key.bytes)},
            {"possession", to_hex(possession)}};
        if (const auto own = subscribers_.find(member.key_id)) {
            described["subscription"] = {{"address", own->address},
                                         {"confirmed", own->is_confirmed}};
        }
        return described;
    }

    Status subscribe(const MailSubscriber& subscriber, TimeMs now) {
        const Language language{subscriber.chinese};
        SANQUAN_TRY(notices::check_mail_address(language, subscriber.address));
        SANQUAN_TRY_ASSIGN(const auto token, subscribers_.ask(subscriber, now));
        const Status sent = office_.mailer.send(
            {{subscriber.address}, office_.link("stop", token)},
            confirmation_notice(language, subscriber.organisation, office_.link("confirm", token)));
        office_.log(sent ? "confirmation_sent" : "notice_failed", subscriber.organisation, sent);
        if (sent) {
            return {};
        }
        SANQUAN_TRY(subscribers_.end(token, now));
        return fail(
            Code::kUnreachable,
            language.say("The mail could not be sent. Check the address, or try again later.",
                         "邮件未能发出。请核对邮箱地址，或稍后再试。"));
    }

    MailContext office_;
    MailSubscribers subscribers_;
};

}  // namespace

Result<std::unique_ptr<PortalExtension>> make_portal_notices(Session& session,
                                                             const PortalPlace& place) {
    if (place.mail.empty()) {
        return std::unique_ptr<PortalExtension>();
    }
    SANQUAN_TRY_ASSIGN(auto office, open_mail_office(session, place));
    auto notices = std::make_unique<MailNotices>(std::move(office));
    SANQUAN_TRY(notices->load());
    return std::unique_ptr<PortalExtension>(std::move(notices));
}

}  // namespace sanquan::portal
