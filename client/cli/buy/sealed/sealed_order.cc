#include "client/cli/buy/sealed/sealed_order.h"

#include <algorithm>
#include <iostream>
#include <system_error>
#include <thread>
#include <utility>

#include "client/cli/buy/sealed/opening.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

constexpr std::chrono::milliseconds kKeyLookPauseMin{20};
constexpr std::chrono::milliseconds kKeyLookPauseMax{1'000};
constexpr int kWaitedPerKeyLook = 16;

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
    SealedOrder(Buyer& buyer, const ReceiveFlags& flags, IncomingFile& file, CopyFile& copy,
                Order& order)
        : buyer_(buyer),
          context_(buyer.context()),
          flags_(flags),
          file_(file),
          copy_(copy),
          order_(order) {}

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
    [[nodiscard]] wire::OrderStatus status() const { return order_.record.status(); }

    void tell(const std::string& text) const {
        if (!context_.json) {
            std::cerr << text << '\n';
        }
    }

    Status reload() {
        SANQUAN_TRY_ASSIGN(order_, buyer_.load_order(order_.record.id()));
        return {};
    }

    // A refusal does not count if another run, or the seller, has moved the order on.
    Status send(const wire::Operation& operation) {
        const auto before = std::pair(status(), order_.is_confirmed());
        SANQUAN_TRY_ASSIGN(const Sent sent, buyer_.send({operation}));
        SANQUAN_TRY(reload());
        const bool has_moved = before != std::pair(status(), order_.is_confirmed());
        return sent.refusal == Code::kOk || has_moved ? Status()
                                                      : tl::unexpected(buyer_.refusal_of(sent));
    }

    [[nodiscard]] client::Download request() const {
        client::Download what;
        what.seller = order_.record.seller();
        what.asset = order_.record.asset();
        what.grant = order_.record.usage_grant();
        what.order = what.grant.empty() ? order_.record.id() : "";
        return what;
    }

    Status download_copy() {
        client::Download what = request();
        what.sealed = "true";
        SANQUAN_TRY_ASSIGN(DownloadPlan plan, buyer_.plan_download(what));
        plan.bytes_per_second_max = flags_.bytes_per_second_max;
        SANQUAN_TRY(copy_.resume());
        // A whole copy is never given up, because a killed run may have confirmed it. The request tells the service to
        // watch for the confirmation, and shows that it runs.
        if (copy_.is_complete()) {
            LastByte last(copy_.size());
            return download_with_progress(context_, plan, last);
        }
        const bool is_resumed = copy_.received() > 0;
        Status received = download_with_progress(context_, plan, copy_);
        if (!received && is_resumed && doubts_earlier_bytes(received.error())) {
            SANQUAN_TRY(copy_.drop_bytes());
            return download_with_progress(context_, plan, copy_);
        }
        return received;
    }

    Status confirm_copy() {
        SANQUAN_TRY(download_copy());
        // ORDER: the copy is the buyer's only evidence, so it is on the disk before the seller can be paid for it.
        SANQUAN_TRY_ASSIGN(const MerkleRoot root, copy_.finish());
        wire::Operation operation;
        wire::ConfirmCopy& confirmation = *operation.mutable_confirm_copy();
        confirmation.set_order(order_.record.id());
        confirmation.set_root(root.bytes());
        confirmation.set_length(copy_.layout().length);
        SANQUAN_TRY(send(operation));
        if (order_.is_confirmed()) {
            tell(context_.say("Confirmed the sealed copy. The seller must release its key by {0}.",
                              "已确认密封副本。卖方须在 {0} 前公布密钥。",
                              time_text({order_.seal.release_deadline_ms()}, context_.zone)));
        }
        return {};
    }

    // An idle ledger makes few blocks, and this machine's clock may be wrong. So time is counted on from a block's.
    Status await_key() {
        Progress progress(context_,
                          context_.say("waiting for the seller's key", "正在等待卖方公布密钥"));
        const auto start = std::chrono::steady_clock::now();
        const std::uint64_t start_ms = order_.time.value;
        while (status() == wire::FUNDED) {
            const auto waited = std::chrono::duration_cast<std::chrono::milliseconds>(
                std::chrono::steady_clock::now() - start);
            const std::uint64_t now_ms =
                std::max(order_.time.value, start_ms + static_cast<std::uint64_t>(waited.count()));
            const std::uint64_t deadline_ms = order_.seal.release_deadline_ms();
            if (now_ms > deadline_ms + kClockSlackMs) {
                return send(cancellation(order_));
            }
            progress.update(context_.say("the money comes back in {0} s", "{0} 秒后取回价款",
                                         (deadline_ms + kClockSlackMs - now_ms) / 1'000));
            std::this_thread::sleep_for(
                std::clamp(waited / kWaitedPerKeyLook, kKeyLookPauseMin, kKeyLookPauseMax));
            SANQUAN_TRY(reload());
        }
        return {};
    }

    Status open_or_prove() {
        SANQUAN_TRY_ASSIGN(auto proof, open_copy(context_, copy_, order_.seal, file_));
        if (!proof) {
            return {};
        }
        if (status() == wire::DELIVERED || status() == wire::COMPLAINED) {
            tell(context_.say("Chunk {0} does not belong to the ordered file. Sending the proof.",
                              "第 {0} 块与所订文件不符，正在提交证据。", proof->index()));
            wire::Operation operation;
            *operation.mutable_prove_bad_chunk() = *std::move(proof);
            operation.mutable_prove_bad_chunk()->set_order(order_.record.id());
            SANQUAN_TRY(send(operation));
        }
        return status() == wire::REFUNDED
                   ? Status()
                   : fail(Code::kWrongContent,
                          context_.say("the copy is wrong, but the ledger took no proof",
                                       "副本有误，但账本未受理证据"));
    }

    Status download_and_open() {
        if (status() != wire::DELIVERED) {
            return receive_file(buyer_, flags_, file_, request(), order_.content);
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
        return fail(Code::kCopyLost,
                    context_.say("{0} is missing or damaged, and a new download ended with {1}. "
                                 "If the copy is on another machine, run this command there.",
                                 "{0} 缺失或已损坏，重新下载的结果为 {1}。若副本在另一台机器上，"
                                 "请在该机器上运行本命令。",
                                 copy_path(flags_, order_.record.id()).string(),
                                 text(replaced.error().code)));
    }

    static constexpr std::uint64_t kClockSlackMs = 500;

    Buyer& buyer_;
    Context& context_;
    const ReceiveFlags& flags_;
    IncomingFile& file_;
    CopyFile& copy_;
    Order& order_;
};

}  // namespace

std::string sealed_notice(const Context& context) {
    return context.say(
        "This order is sealed. If the bytes are wrong, this command proves it and you are "
        "refunded.\nThe proof puts 16 KiB of what you received on the ledger for ever.\nA "
        "complaint that nobody decides pays the seller, even a complaint about quality.",
        "本订单为密封交付。数据有误时，本命令将自动举证并取回价款。\n举证会将所收数据中的 16 KiB "
        "永久留在账本上。\n投诉逾期无人裁定的，价款付给卖方；对质量的投诉也是如此。");
}

Status receive_sealed(Buyer& buyer, const ReceiveFlags& flags, IncomingFile& file, bool is_present,
                      Order& order) {
    SANQUAN_TRY_ASSIGN(const auto copy, CopyFile::open(buyer.context(), flags, order.record.id()));
    return SealedOrder(buyer, flags, file, *copy, order).run(is_present);
}

Error end_refunded(const Context& context, const ReceiveFlags& flags, const Order& order) {
    std::error_code ignored;
    std::filesystem::remove(copy_path(flags, order.record.id()), ignored);
    const std::string price = price_words(context, order.record.price());
    if (order.seal.proven_bad()) {
        return {Code::kCheatProven,
                context.say("chunk {0} proved it, and you have {1} back.",
                            "第 {0} 块即为证据，{1} 已退回本方。", order.seal.bad_chunk(), price)};
    }
    return {Code::kOrderRefunded,
            order.seal.key().empty()
                ? context.say("the seller released no key, and you have {0} back.",
                              "卖方未公布密钥，{0} 已退回本方。", price)
                : ""};
}

}  // namespace sanquan::cli::buy
