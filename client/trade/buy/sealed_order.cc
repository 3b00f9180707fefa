#include "client/trade/buy/sealed_order.h"

#include <algorithm>
#include <system_error>
#include <utility>

#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/trade/buy/opening.h"

namespace sanquan::trade {
namespace {

constexpr std::chrono::milliseconds kKeyLookPauseMin{20};
constexpr std::chrono::milliseconds kKeyLookPauseMax{1'000};

// Receives a copy's last byte once more, and keeps nothing.
class LastByte final : public Receiver {
  public:
    explicit LastByte(std::uint64_t size)
        : size_(size), received_(size - std::min<std::uint64_t>(size, 1)) {}

    [[nodiscard]] std::uint64_t received() const override { return received_; }
    Status begin(const FileShape& shape) override {
        return shape.size == size_
                   ? Status()
                   : fail(Code::kSellerAnswerInvalid, "the copy's size has changed");
    }
    Status write(ByteView piece) override {
        received_ += piece.size();
        return {};
    }

  private:
    std::uint64_t size_;
    std::uint64_t received_;
};

class SealedOrder {
  public:
    SealedOrder(Buyer& buyer, const ReceiveOptions& options, IncomingFile& file, CopyFile& copy,
                Order& order, SealedListener& listener)
        : buyer_(buyer),
          session_(buyer.session),
          options_(options),
          file_(file),
          copy_(copy),
          order_(order),
          listener_(listener) {}

    Status run(bool is_present) {
        SANQUAN_TRY(status() == wire::FUNDED && !order_.is_confirmed() ? confirm_copy() : Status());
        SANQUAN_TRY(await_key());
        if (status() == wire::REFUNDED) {
            return {};
        }
        Status opened = is_present ? Status() : open_or_prove();
        if (!opened && opened.error().code == Code::kCopyLost) {
            opened = replace_lost_copy();
        }
        SANQUAN_TRY(opened);
        return copy_.drop_bytes();
    }

  private:
    [[nodiscard]] wire::OrderStatus status() const { return order_.status(); }

    // A refusal does not count if another run, or the seller, has moved the order on.
    Status send(const wire::Operation& operation) {
        const auto before = std::pair(status(), order_.is_confirmed());
        SANQUAN_TRY_ASSIGN(const Sent sent, buyer_.ledger.send({{operation}}));
        SANQUAN_TRY(reload_order(buyer_, order_));
        const bool has_moved = before != std::pair(status(), order_.is_confirmed());
        return sent.refusal == Code::kOk || has_moved ? Status()
                                                      : tl::unexpected(buyer_.refusal_of(sent));
    }

    Status download_copy() {
        client::Download what = download_of(order_);
        what.sealed = "true";
        SANQUAN_TRY_ASSIGN(DownloadPlan plan, plan_download(buyer_, what));
        plan.bytes_per_second_max = options_.bytes_per_second_max;
        SANQUAN_TRY(copy_.resume());
        // A whole copy is never given up, because a killed run may have confirmed it. The request tells the service to
        // watch for the confirmation, and shows that it runs.
        if (copy_.is_complete()) {
            LastByte last(copy_.size());
            return download_with_progress(session_, plan, last);
        }
        const bool is_resumed = copy_.received() > 0;
        Status received = download_with_progress(session_, plan, copy_);
        if (!received && is_resumed && doubts_earlier_bytes(received.error())) {
            SANQUAN_TRY(copy_.drop_bytes());
            return download_with_progress(session_, plan, copy_);
        }
        return received;
    }

    Status confirm_copy() {
        SANQUAN_TRY(download_copy());
        // ORDER: the copy is the buyer's only evidence, so it is on the disk before the seller can be paid for it.
        SANQUAN_TRY_ASSIGN(const MerkleRoot root, copy_.finish());
        wire::Operation operation;
        wire::ConfirmCopy& confirmation = *operation.mutable_confirm_copy();
        confirmation.set_order(order_.id());
        confirmation.set_root(root.bytes());
        confirmation.set_length(copy_.layout().length);
        SANQUAN_TRY(send(operation));
        if (order_.is_confirmed()) {
            listener_.on_copy_confirmed(order_);
        }
        return {};
    }

    // An idle ledger makes few blocks, and this machine's clock may be wrong. So time is counted on from a block's.
    Status await_key() {
        Progress progress(session_,
                          session_.say("waiting for the seller's key", "正在等待卖方公布密钥"));
        const Poll poll(buyer_.time, Poll::kForever, kKeyLookPauseMin, kKeyLookPauseMax);
        const std::uint64_t start_ms = order_.time.value;
        while (status() == wire::FUNDED) {
            const auto waited =
                std::chrono::duration_cast<std::chrono::milliseconds>(poll.waited());
            const std::uint64_t now_ms =
                std::max(order_.time.value, start_ms + static_cast<std::uint64_t>(waited.count()));
            const std::uint64_t deadline_ms = order_.seal.release_deadline_ms();
            if (now_ms > deadline_ms + kClockSlackMs) {
                return send(cancellation(order_));
            }
            progress.update(session_.say("the money comes back in {0} s", "{0} 秒后取回价款",
                                         (deadline_ms + kClockSlackMs - now_ms) / 1'000));
            poll.again();
            SANQUAN_TRY(reload_order(buyer_, order_));
        }
        return {};
    }

    Status open_or_prove() {
        SANQUAN_TRY_ASSIGN(auto proof, open_copy(session_, copy_, order_.seal, file_));
        if (!proof) {
            return {};
        }
        if (status() == wire::DELIVERED || status() == wire::COMPLAINED) {
            listener_.on_bad_chunk(proof->index());
            wire::Operation operation;
            *operation.mutable_prove_bad_chunk() = *std::move(proof);
            operation.mutable_prove_bad_chunk()->set_order(order_.id());
            SANQUAN_TRY(send(operation));
        }
        return status() == wire::REFUNDED
                   ? Status()
                   : fail(Code::kWrongContent,
                          session_.say("the copy is wrong, but the ledger took no proof",
                                       "副本有误，但账本未受理证据"));
    }

    Status download_and_open() {
        if (status() != wire::DELIVERED) {
            return receive_file(buyer_, options_, file_, download_of(order_), order_.content);
        }
        SANQUAN_TRY(copy_.is_complete() ? copy_.drop_bytes() : Status());
        SANQUAN_TRY(download_copy());
        return open_or_prove();
    }

    // An honest service sends the same copy again. A dishonest one will not.
    Status replace_lost_copy() {
        Status replaced = status() == wire::COMPLAINED ? Status() : download_and_open();
        if (replaced || status() != wire::DELIVERED || replaced.error().code == Code::kIo) {
            return replaced;
        }
        return fail(
            Code::kCopyLost,
            session_.say("{0} is missing or damaged, and a new download ended with {1}. "
                         "If the copy is on another machine, run this command there.",
                         "{0} 缺失或已损坏，重新下载的结果为 {1}。若副本在另一台机器上，"
                         "请在该机器上运行本命令。",
                         copy_path(options_, order_.id()).string(), text(replaced.error().code)));
    }

    static constexpr std::uint64_t kClockSlackMs = 500;

    Buyer& buyer_;
    const Session& session_;
    const ReceiveOptions& options_;
    IncomingFile& file_;
    CopyFile& copy_;
    Order& order_;
    SealedListener& listener_;
};

}  // namespace

Status receive_sealed(Buyer& buyer, const ReceiveOptions& options, IncomingFile& file, Order& order,
                      SealedListener& listener) {
    SANQUAN_TRY_ASSIGN(const bool is_present, file.is_present(order.content));
    SANQUAN_TRY_ASSIGN(const auto copy, CopyFile::open(buyer.session, options, order.id()));
    return SealedOrder(buyer, options, file, *copy, order, listener).run(is_present);
}

Error end_refunded(const Session& session, const ReceiveOptions& options, const Order& order) {
    std::error_code ignored;
    std::filesystem::remove(copy_path(options, order.id()), ignored);
    const std::string price = price_words(session, order.record.price());
    if (order.seal.proven_bad()) {
        return {Code::kCheatProven,
                session.say("chunk {0} proved it, and you have {1} back.",
                            "第 {0} 块即为证据，{1} 已退回本方。", order.seal.bad_chunk(), price)};
    }
    return {Code::kOrderRefunded,
            order.seal.key().empty()
                ? session.say("the seller released no key, and you have {0} back.",
                              "卖方未公布密钥，{0} 已退回本方。", price)
                : ""};
}

}  // namespace sanquan::trade
