#include "client/portal/mail_subscribers.h"

#include <openssl/crypto.h>

#include <algorithm>
#include <boost/json/parse.hpp>
#include <cctype>
#include <iterator>

#include "client/notices/watch_state.h"
#include "client/support/answer.h"
#include "client/support/language.h"
#include "client/support/read_file.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"

namespace sanquan::portal {
namespace {

constexpr std::uint64_t kConfirmWithinMs = 86'400'000;
// BOUND: within that day, members can make the portal send only so many mails to addresses that have not agreed.
constexpr std::ptrdiff_t kRequestsPerMailboxMax = 3;
constexpr std::ptrdiff_t kRequestsPerOrganisationMax = 20;
constexpr std::size_t kMailRequestsMax = 2'000;
constexpr std::size_t kMailSubscribersMax = 10'000;
constexpr std::size_t kSubscribersFileBytesMax = 16U << 20U;

// Many providers ignore capitals, dots and a +tag, so these spellings share one limit.
std::string mailbox_digest(const std::string& address) {
    std::string mailbox = address.substr(0, address.find_first_of("+@"));
    std::erase(mailbox, '.');
    mailbox += address.substr(address.find('@'));
    std::ranges::transform(mailbox, mailbox.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return hash(HashAlgorithm::kSha256, {mailbox}).hex();
}

auto has_mail_token(const std::string& token) {
    return [&token](const MailSubscriber& subscriber) {
        return token.size() == subscriber.token.size() &&
               CRYPTO_memcmp(token.data(), subscriber.token.data(), token.size()) == 0;
    };
}

}  // namespace

Status MailSubscribers::load() {
    if (std::error_code error; !std::filesystem::exists(file_, error) && !error) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file_, kSubscribersFileBytesMax));
    boost::json::error_code error;
    const auto saved = boost::json::parse(text, error);
    if (!saved.is_object()) {
        return fail(
            Code::kBadConfig,
            file_.string() + " is damaged; restore it, or remove it to end all subscriptions");
    }
    const std::lock_guard lock(mutex_);
    for (const auto& row : member_objects(saved.get_object(), "subscribers")) {
        book_.subscribers.push_back({member_text(row, "key_id"), member_text(row, "organisation"),
                                     member_text(row, "address"), member_is_true(row, "chinese"),
                                     member_text(row, "token"), member_number(row, "asked_ms"),
                                     member_is_true(row, "confirmed"),
                                     member_number(row, "told_restore_ms")});
    }
    for (const auto& row : member_objects(saved.get_object(), "requests")) {
        book_.requests.push_back({member_text(row, "organisation"), member_text(row, "mailbox"),
                                  member_number(row, "asked_ms")});
    }
    return {};
}

boost::json::object MailSubscribers::book_json(const Book& book) {
    boost::json::array subscribers;
    for (const MailSubscriber& one : book.subscribers) {
        subscribers.push_back(
            boost::json::object{{"key_id", one.key_id},
                                {"organisation", one.organisation},
                                {"address", one.address},
                                {"chinese", one.chinese},
                                {"token", one.token},
                                {"asked_ms", std::to_string(one.asked_ms)},
                                {"told_restore_ms", std::to_string(one.told_restore_ms)},
                                {"confirmed", one.is_confirmed}});
    }
    boost::json::array requests;
    for (const Request& one : book.requests) {
        requests.push_back(boost::json::object{{"organisation", one.organisation},
                                               {"mailbox", one.mailbox},
                                               {"asked_ms", std::to_string(one.asked_ms)}});
    }
    return {{"subscribers", std::move(subscribers)}, {"requests", std::move(requests)}};
}

Status MailSubscribers::change(TimeMs now, const std::function<Status(Book&)>& edit) {
    const std::lock_guard lock(mutex_);
    Book next = book_;
    const auto is_old = [&](const auto& one) {
        return one.asked_ms + kConfirmWithinMs <= now.value;
    };
    std::erase_if(next.requests, is_old);
    std::erase_if(next.subscribers,
                  [&](const auto& one) { return !one.is_confirmed && is_old(one); });
    SANQUAN_TRY(edit(next));
    if (next != book_) {
        SANQUAN_TRY(notices::save_private_json(file_, book_json(next)));
        book_ = std::move(next);
    }
    return {};
}

Result<std::string> MailSubscribers::ask(MailSubscriber subscriber, TimeMs now) {
    subscriber.token = to_hex(random_bytes(16));
    subscriber.asked_ms = now.value;
    subscriber.is_confirmed = false;
    const Language language{subscriber.chinese};
    const Request request{subscriber.organisation, mailbox_digest(subscriber.address), now.value};
    const auto add = [&](Book& book) -> Status {
        if (book.requests.size() >= kMailRequestsMax ||
            std::ranges::count(book.requests, request.mailbox, &Request::mailbox) >=
                kRequestsPerMailboxMax ||
            std::ranges::count(book.requests, request.organisation, &Request::organisation) >=
                kRequestsPerOrganisationMax) {
            return fail(Code::kRateLimited,
                        language.say("Too many confirmations were requested. Use the newest mail, "
                                     "or try again tomorrow.",
                                     "确认邮件发送次数过多。请使用最近收到的一封，或明天再试。"));
        }
        std::erase_if(book.subscribers,
                      [&](const auto& one) { return one.key_id == subscriber.key_id; });
        if (book.subscribers.size() >= kMailSubscribersMax) {
            return fail(
                Code::kRateLimited,
                language.say("This portal takes no more subscribers. Please tell its operator.",
                             "本站订阅人数已满，请联系运营方。"));
        }
        book.requests.push_back(request);
        book.subscribers.push_back(subscriber);
        return {};
    };
    SANQUAN_TRY(change(now, add));
    return subscriber.token;
}

// Anybody may send a token, so a wrong one must not cost a copy of the book.
bool MailSubscribers::knows(const std::string& token) const {
    const std::lock_guard lock(mutex_);
    return std::ranges::any_of(book_.subscribers, has_mail_token(token));
}

Status MailSubscribers::confirm(const std::string& token, TimeMs now) {
    const auto expired = []() -> Status {
        return fail(Code::kNotFound, "this link has expired; ask for a new one in the console");
    };
    const auto mark = [&](Book& book) -> Status {
        const auto found = std::ranges::find_if(book.subscribers, has_mail_token(token));
        if (found == book.subscribers.end()) {
            return expired();
        }
        found->is_confirmed = true;
        return {};
    };
    return knows(token) ? change(now, mark) : expired();
}

Status MailSubscribers::end(const std::string& token, TimeMs now) {
    const auto erase = [&](Book& book) {
        std::erase_if(book.subscribers, has_mail_token(token));
        return Status();
    };
    return knows(token) ? change(now, erase) : Status();
}

Status MailSubscribers::note_told(const std::string& token, TimeMs restore, TimeMs now) {
    return change(now, [&](Book& book) {
        const auto found = std::ranges::find_if(book.subscribers, has_mail_token(token));
        if (found != book.subscribers.end()) {
            found->told_restore_ms = restore.value;
        }
        return Status();
    });
}

Status MailSubscribers::tidy(TimeMs now) {
    return change(now, [](Book&) { return Status(); });
}

std::optional<MailSubscriber> MailSubscribers::find(const std::string& key_id) const {
    const std::lock_guard lock(mutex_);
    const auto found = std::ranges::find(book_.subscribers, key_id, &MailSubscriber::key_id);
    return found == book_.subscribers.end() ? std::nullopt : std::optional(*found);
}

std::vector<MailSubscriber> MailSubscribers::confirmed() const {
    const std::lock_guard lock(mutex_);
    std::vector<MailSubscriber> found;
    std::ranges::copy_if(book_.subscribers, std::back_inserter(found),
                         &MailSubscriber::is_confirmed);
    return found;
}

}  // namespace sanquan::portal
