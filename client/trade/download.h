// Brings a whole file from a seller's service to a receiver: it signs the requests, checks the answers and resumes.
//
// It knows neither the ledger nor the disk. docs/reference/delivery-protocol.md has the protocol. Blocks; any thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "client/lib/download_request.h"
#include "client/support/time_source.h"
#include "client/trade/seller_link.h"

namespace sanquan::trade {

// What the service says about a file before its first byte.
struct FileShape {
    std::uint64_t size = 0;
    Bytes salt;  // zeros if it is inside a sealed copy

    bool operator==(const FileShape&) const = default;
};

class Receiver {
  public:
    virtual ~Receiver() = default;

    // The bytes that it has; the download continues after them.
    [[nodiscard]] virtual std::uint64_t received() const = 0;
    // Of the whole file; 0 while it is not known.
    [[nodiscard]] virtual std::uint64_t size() const { return 0; }
    // Called at the start of each answer.
    virtual Status begin(const FileShape& shape) = 0;
    virtual Status write(ByteView piece) = 0;
};

struct DownloadPlan {
    SellerLink* link = nullptr;
    TimeSource* time = nullptr;
    Service service;
    ChainId chain;
    client::Download what;
    const SigningKey* key = nullptr;
    // It gives up when less than 16 KiB have arrived in this time.
    std::chrono::milliseconds patience{};
    std::uint64_t bytes_per_second_max = 0;  // 0: no limit
    // Called at least once a second. `trouble` says why the last request failed, until bytes arrive again.
    std::function<void(const std::string& trouble)> on_progress;
};

// Fails as SellerLink::transfer() does, with the receiver's error, or with the service's refusal.
Status download(const DownloadPlan& plan, Receiver& receiver);

// Whether the service answers and has the asset's file. It signs nothing, so it can be asked before paying.
Status check_service(const DownloadPlan& plan, const Bytes& content);

// The bytes that the service gives as the asset's sample. The caller checks their digest.
Result<Bytes> download_sample(const DownloadPlan& plan);

// Has the service record the delivery of an order for calls, which comes with no file.
Status request_delivery(const DownloadPlan& plan);

// The error that a service's refusal stands for; kSellerAnswerInvalid if it is none.
Error service_refusal(const Service& service, const client::HttpResponse& response);

}  // namespace sanquan::trade
