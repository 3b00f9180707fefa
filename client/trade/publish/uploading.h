// Sends a seller's files to its host, for `sanquan publish` and `sanquan serve upload`, and has it delete them. Main thread.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <vector>

#include "client/api/services.h"
#include "client/seller/storage/served_files.h"
#include "client/trade/publish/piece_size.h"
#include "client/trade/publish/seller_ledger.h"
#include "client/trade/seller_link.h"

namespace sanquan::trade {

class HostLink {
  public:
    // Nothing unless a host delivers this asset for the seller, or any if `asset` is empty.
    // The session and the seller must outlive the link.
    static Result<std::optional<HostLink>> find(const Session& session, const SellerLedger& seller,
                                                const std::string& asset);

    [[nodiscard]] const std::string& host() const { return host_.seller; }

    // It sends only what the host lacks. All of these fail with the host's codes, or with kSellerUnreachable.
    Status send_file(const seller::ServedFile& file);
    Status send_sample(const std::string& asset, const Bytes& sample);
    Result<std::vector<api::HostsFile>> load_files();
    Status remove(const std::string& asset, const std::string& content);
    // With `quota` and `used`.
    Result<boost::json::object> load_account() { return ask({}); }

  private:
    HostLink(const Session& session, const SellerLedger& seller, Service host);

    // The request's target is what follows /v1/uploads/SELLER. A piece that is lost is sent again shorter.
    Result<boost::json::object> ask(client::HttpRequest request, bool is_piece = false);

    const Session* session_;
    const SellerLedger* seller_;
    Service host_;
    PieceSize piece_;
    std::unique_ptr<SellerLink> link_ = make_seller_link();
    std::uint64_t clock_shift_ms_ = 0;  // to the host's clock; it wraps around if that is behind
};

}  // namespace sanquan::trade
