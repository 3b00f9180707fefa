// The delivery service's questions to the ledger, and the transactions that it sends. Calls block; any thread.
//
// It believes only a node whose newest block is recent, and not older than one that it has already seen.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <boost/json/object.hpp>
#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/lib/download_request.h"
#include "client/lib/ledger_client.h"
#include "client/support/http/server.h"

namespace sanquan::seller {

struct AccessQuestion {
    client::Download download;
    std::optional<KeyId> key;  // that signed the request
    bool is_sample = false;
    std::string meter = {};       // instead of a download
    std::string hosted_for = {};  // the seller, if this service is its host
    // Set if that seller itself asks: the fingerprint of what it uploads, or empty if it adds nothing.
    std::optional<std::string> upload = {};
    bool removes = false;  // the host may have the only copy, so the power to publish is not enough
};

// What the service concludes from the node's answer.
struct AccessAnswer {
    Code code = Code::kOk;
    std::string signer;  // the organisation whose live key signed, if any
    std::string grant;
    std::string fingerprint;
    bool must_deliver = false;
    bool is_metered = false;
    SteadyTime good_until;  // no byte may be sent on this answer after that
    api::Meter meter = {};
    bool is_open = false;  // anybody may have the file
};

struct LedgerLinkSettings {
    Chain chain;
    std::vector<client::NodeAddress> nodes;
    std::string seller;  // or the host
    std::chrono::milliseconds heartbeat{};
    bool is_host = false;
};

class LedgerLink {
  public:
    LedgerLink(LedgerLinkSettings settings, const SigningKey& delivery_key)
        : settings_(std::move(settings)), key_(delivery_key) {}

    [[nodiscard]] const std::string& seller() const { return settings_.seller; }
    [[nodiscard]] const Chain& chain() const { return settings_.chain; }

    // A refusal is an answer too. kLedgerUnavailable.
    Result<AccessAnswer> ask(const AccessQuestion& question);

    // Records the delivery of a funded order unless another request has, and returns the answer that follows.
    // `recorded` tells whether this call did. kLedgerUnavailable.
    Result<AccessAnswer> deliver(const AccessQuestion& question, bool& recorded);

    // Empty unless the key is live. kLedgerUnavailable.
    Result<std::string> load_organisation_of(const KeyId& key);

    // Whether a current ledger accepts the delivery key. kLedgerUnavailable.
    Status check_ready();

    // What a current node answers. kLedgerUnavailable, kBadRequest.
    template <typename Answer>
    Result<Answer> get_current(const std::string& target) {
        Answer answer;
        SANQUAN_TRY(read_current(target, [&answer](boost::json::object body) -> Result<api::Stamp> {
            SANQUAN_TRY_ASSIGN(answer, Answer::read(std::move(body)));
            return answer.stamp();
        }));
        return answer;
    }

    template <typename Request>
    Result<typename Request::Answer> get_current(const Request& request) {
        return get_current<typename Request::Answer>(request.target());
    }

    // Visits the rows of what the service has to deliver, of one asset or of all. It returns the rules version.
    // `Page` is api::HostedAssetPage for a host, and api::ServedAssetPage for a seller.
    template <typename Page>
    Result<std::uint64_t> read_assets(const std::string& asset, const auto& visit) {
        for (std::string cursor;;) {
            SANQUAN_TRY_ASSIGN(const auto page, get_current<Page>(assets_target(asset, cursor)));
            std::ranges::for_each(page.assets(), visit);
            cursor = page.next_cursor();
            if (cursor.empty()) {
                return page.rules();
            }
        }
    }

    Result<api::EditionPage> load_editions(const std::string& asset, std::uint64_t after);

    // Has the folder remember the newest block. It fails once with kHistoryChanged if the ledger went back.
    Status note_last_block(const std::filesystem::path& folder);

    // A transaction of the delivery key. Its operations take effect together.
    Result<client::SignedTransaction> sign_all(std::vector<wire::Operation> operations,
                                               std::optional<TimeMs> until = {});
    // Each of these stands alone.
    Result<client::SignedTransaction> sign_each(std::vector<wire::Operation> operations) {
        return sign_as(wire::INDEPENDENT, std::move(operations), {});
    }
    Result<client::SignedTransaction> sign(wire::Operation operation,
                                           std::optional<TimeMs> until = {}) {
        return sign_all({std::move(operation)}, until);
    }

    // Waits until it is final. kLedgerUnavailable leaves the outcome open.
    Result<client::SubmitAnswer> submit(const client::SignedTransaction& transaction);

  private:
    using Clients = std::vector<client::LedgerClient>;  // one for each node

    // A delivery whose outcome is open. Sending the same bytes again cannot record it twice.
    struct Delivery {
        std::mutex mutex;
        std::string order;
        client::SignedTransaction transaction;
        SteadyTime reusable_until;
    };

    // Calls `attempt` for one node after the other, until it succeeds.
    Status try_nodes(const std::function<Status(client::LedgerClient&)>& attempt);
    // An answer that `take` refuses counts as an outage of that node.
    Status read_current(const std::string& target,
                        const std::function<Result<api::Stamp>(boost::json::object)>& take);
    [[nodiscard]] std::string assets_target(const std::string& asset,
                                            const std::string& cursor) const;
    Status check_current(const api::Stamp& stamp, std::uint64_t height_min);
    Result<client::SignedTransaction> sign_as(wire::Mode mode,
                                              std::vector<wire::Operation> operations,
                                              std::optional<TimeMs> until);
    Status sign_delivery(Delivery& delivery, const std::string& order,
                         const std::string& fingerprint);

    static constexpr std::size_t kDeliveriesAtOnce = 64;

    LedgerLinkSettings settings_;
    const SigningKey& key_;
    std::atomic<std::size_t> preferred_ = 0;
    std::array<Delivery, kDeliveriesAtOnce> deliveries_;
    std::mutex mutex_;
    std::vector<std::unique_ptr<Clients>> idle_clients_;
    std::uint64_t height_ = 0;
    TimeMs block_time_;
    SteadyTime height_seen_ = std::chrono::steady_clock::now();
};

}  // namespace sanquan::seller
