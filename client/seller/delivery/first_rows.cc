#include "client/seller/delivery/first_rows.h"

#include <boost/json/array.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include "client/inspect/rows/row_source.h"
#include "ledger/base/text.h"

namespace sanquan::seller {
namespace {

// BOUND: a preview has at most 256 KiB of text.
constexpr std::size_t kPreviewRowsMax = 20;
constexpr std::size_t kPreviewColumnsMax = 64;
constexpr std::size_t kPreviewCellBytesMax = 192;
constexpr std::size_t kPreviewsKeptMax = 128;
// BOUND: a workbook can only be read whole. Of a larger file, only the start is read.
constexpr std::size_t kPreviewedWholeBytesMax = 4U << 20U;
constexpr std::size_t kPreviewedStartBytes = 512U << 10U;
constexpr std::chrono::seconds kPreviewWait{2};

// It also ends before a stray byte, which JSON cannot carry.
std::string shortened_cell(std::string_view cell) {
    std::string_view kept = cell.substr(0, kPreviewCellBytesMax);
    while (!check_utf8(kept)) {
        kept.remove_suffix(1);
    }
    return std::string(kept) + (kept.size() < cell.size() ? "…" : "");
}

class PreviewSink final : public inspect::RowSink {
  public:
    void begin_table(const std::string& /*name*/) override {
        if (rows_.empty()) {
            columns_.clear();
        }
    }
    void add_column(const std::string& name) override {
        if (takes(columns_.size() < kPreviewColumnsMax)) {
            columns_.emplace_back(shortened_cell(name));
        }
    }
    void add_row(inspect::Cells cells) override {
        if (takes(rows_.size() <= kPreviewRowsMax)) {
            boost::json::array& row = rows_.emplace_back(nullptr).emplace_array();
            for (std::size_t i = 0; i < cells.size() && i < columns_.size(); ++i) {
                row.emplace_back(shortened_cell(cells[i]));
            }
        }
    }
    void add_margin(inspect::Cells /*cells*/) override {}
    void end_table() override { has_ended_ = !rows_.empty(); }
    void skip_file(const std::string& /*name*/, const Error& /*reason*/) override {}

    boost::json::object finish(bool is_whole) {
        // One row more than needed was taken, because the last one may be cut off.
        if (rows_.size() > kPreviewRowsMax || (!is_whole && !rows_.empty())) {
            rows_.pop_back();
            has_more_ = true;
        }
        for (auto& row : rows_) {
            row.get_array().resize(columns_.size(), "");
        }
        return {{"columns", std::move(columns_)}, {"rows", std::move(rows_)}, {"more", has_more_}};
    }

  private:
    bool takes(bool has_room) {
        has_more_ = has_more_ || has_ended_ || !has_room;
        return has_room && !has_ended_;
    }

    boost::json::array columns_;
    boost::json::array rows_;
    bool has_ended_ = false;
    bool has_more_ = false;
};

}  // namespace

boost::json::object read_first_rows(std::string_view bytes, bool is_whole_file) {
    PreviewSink sink;
    const bool is_read = inspect::read_rows(bytes, sink, Language()).has_value();
    return sink.finish(is_whole_file && is_read);
}

Result<boost::json::object> FirstRows::load(const std::string& fingerprint, Source& source) {
    const std::unique_lock lock(mutex_, std::chrono::system_clock::now() + kPreviewWait);
    if (!lock) {
        return fail(Code::kFileNotReady);
    }
    if (const auto found = known_.find(fingerprint); found != known_.end()) {
        return found->second;
    }
    const std::uint64_t size = source.facts().size;
    std::string bytes(size <= kPreviewedWholeBytesMax ? size : kPreviewedStartBytes, '\0');
    SANQUAN_TRY(source.start(0, bytes.size()));
    for (std::span<char> rest(bytes); !rest.empty();) {
        SANQUAN_TRY_ASSIGN(const std::size_t count, source.read(rest));
        rest = rest.subspan(count);
    }
    if (known_.size() == kPreviewsKeptMax) {
        known_.erase(known_.begin());
    }
    return known_[fingerprint] = read_first_rows(bytes, bytes.size() == size);
}

}  // namespace sanquan::seller
