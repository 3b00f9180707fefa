// Who gets the portal's mail. Every change is saved before it counts. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan::portal {

struct MailSubscriber {
    std::string key_id;  // each key has at most one subscription
    std::string organisation;
    std::string address;
    bool chinese = true;
    // SECURITY: it confirms and ends the subscription, so it is sent only to the address.
    std::string token = {};
    std::uint64_t asked_ms = 0;
    bool is_confirmed = false;
    std::uint64_t told_restore_ms = 0;  // the last restore of the portal that it has heard of

    bool operator==(const MailSubscriber&) const = default;
};

// Each change may fail with kIo.
class MailSubscribers {
  public:
    explicit MailSubscribers(std::filesystem::path file) : file_(std::move(file)) {}

    // kBadConfig if the file is damaged.
    Status load();

    // Replaces the key's subscription by an unconfirmed one, and returns its token. kRateLimited.
    Result<std::string> ask(MailSubscriber subscriber, TimeMs now);
    // kNotFound.
    Status confirm(const std::string& token, TimeMs now);
    // Forgets the address. An unknown token changes nothing.
    Status end(const std::string& token, TimeMs now);
    Status note_told(const std::string& token, TimeMs restore, TimeMs now);
    // Forgets the addresses that were not confirmed within a day.
    Status tidy(TimeMs now);

    [[nodiscard]] std::optional<MailSubscriber> find(const std::string& key_id) const;
    [[nodiscard]] std::vector<MailSubscriber> confirmed() const;

  private:
    // A mail to an unconfirmed address. It outlives its subscription, so that leaving resets no limit.
    struct Request {
        std::string organisation;
        std::string mailbox;  // a digest
        std::uint64_t asked_ms = 0;

        bool operator==(const Request&) const = default;
    };
    struct Book {
        std::vector<MailSubscriber> subscribers;
        std::vector<Request> requests;

        bool operator==(const Book&) const = default;
    };

    static boost::json::object book_json(const Book& book);
    [[nodiscard]] bool knows(const std::string& token) const;
    Status change(TimeMs now, const std::function<Status(Book&)>& edit);

    std::filesystem::path file_;
    mutable std::mutex mutex_;
    Book book_;
};

}  // namespace sanquan::portal
