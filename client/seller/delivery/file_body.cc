#include "client/seller/delivery/file_body.h"

#include <algorithm>

namespace sanquan::seller {
namespace {

class FileBody final : public StreamedBody {
  public:
    FileBody(FileBodyParts parts, LedgerLink& ledger, ServiceLog& log)
        : parts_(std::move(parts)), ledger_(ledger), log_(log) {
        parts_.logged.outcome = {Code::kUnreachable, "the connection closed before the answer"};
    }
    FileBody(const FileBody&) = delete;
    FileBody& operator=(const FileBody&) = delete;
    ~FileBody() override {
        parts_.budget.reset();
        parts_.place.reset();
        if (parts_.on_sent && parts_.logged.outcome.code == Code::kOk) {
            parts_.on_sent();
        }
        log_.record(parts_.logged);
    }

    [[nodiscard]] bool next_read_blocks() const override {
        return parts_.source->next_read_blocks() ||
               (parts_.budget && parts_.budget->available() == 0);
    }

    Result<std::size_t> read(std::span<char> buffer) override {
        if (!parts_.budget) {
            return parts_.source->read(buffer);
        }
        UseBudget& budget = *parts_.budget;
        if (budget.available() == 0) {
            SANQUAN_TRY(budget.draw());
        }
        const std::size_t most = std::min<std::uint64_t>(buffer.size(), budget.available());
        SANQUAN_TRY_ASSIGN(const std::size_t count, parts_.source->read(buffer.first(most)));
        budget.spend(count);
        return count;
    }

    Result<SteadyTime> renew() override {
        const auto answer = ledger_.ask(parts_.question);
        if (!answer) {
            // The old permission runs out, and the download waits for the next attempt.
            return SteadyTime();
        }
        // A download under an order spends no use, even if the order is settled meanwhile. The ledger judges uses last.
        const bool lacks_only_use =
            answer->code == Code::kAccessUseNeeded || answer->code == Code::kUseCountExceeded;
        if (answer->code == Code::kOk || (lacks_only_use && !parts_.budget && answer->is_metered)) {
            return answer->good_until;
        }
        return fail(answer->code);
    }

    void end(std::uint64_t sent, const Status& outcome) override {
        parts_.logged.bytes = sent;
        parts_.logged.outcome = outcome ? Error{Code::kOk, {}} : outcome.error();
    }

  private:
    FileBodyParts parts_;
    LedgerLink& ledger_;
    ServiceLog& log_;
};

}  // namespace

std::shared_ptr<StreamedBody> make_file_body(FileBodyParts parts, LedgerLink& ledger,
                                             ServiceLog& log) {
    return std::make_shared<FileBody>(std::move(parts), ledger, log);
}

}  // namespace sanquan::seller
