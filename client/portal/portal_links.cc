#include "client/portal/portal_links.h"

#include "client/api/requests.h"

namespace sanquan::portal {
namespace {

constexpr std::size_t kIdleLinksMax = 32;

// SECURITY: only an anonymous answer may be shown to others.
bool is_shared_status(const ServerRequest& request) {
    return request.method == "GET" && request.target == api::GetStatus::kPath &&
           !request.header("x-sanquan-node").empty() && !request.has_header("authorization");
}

}  // namespace

std::shared_ptr<PortalLinks::Link> PortalLinks::borrow(const std::string& visitor) {
    const std::scoped_lock lock(mutex_);
    if (idle_.empty()) {
        idle_.push_back(
            std::make_unique<Link>(Link{{nodes_, preferred_}, SellerForwarder(private_services_)}));
    }
    std::unique_ptr<Link> link = std::move(idle_.back());
    idle_.pop_back();
    link->nodes.speak_for(visitor);
    return {link.release(), [this](Link* returned) {
                std::unique_ptr<Link> owned(returned);
                const std::scoped_lock again(mutex_);
                if (idle_.size() < kIdleLinksMax) {
                    idle_.push_back(std::move(owned));
                }
            }};
}

std::optional<client::HttpResponse> PortalLinks::recent_status(const ServerRequest& request) {
    const std::scoped_lock lock(mutex_);
    const auto found = statuses_.find(request.header("x-sanquan-node"));
    if (!is_shared_status(request) || found == statuses_.end() ||
        found->second.until < std::chrono::steady_clock::now()) {
        return std::nullopt;
    }
    return found->second.answer;
}

void PortalLinks::note_status(const ServerRequest& request, const client::HttpResponse& answer) {
    if (is_shared_status(request) && answer.status == 200 &&
        answer.content_type.starts_with("application/json")) {
        const std::scoped_lock lock(mutex_);
        statuses_[request.header("x-sanquan-node")] = {
            answer, std::chrono::steady_clock::now() + std::chrono::seconds(1)};
    }
}

}  // namespace sanquan::portal
