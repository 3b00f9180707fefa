// The part of a stream that a reader has in hand. Windows stack: a file, what it unpacks to, and that as UTF-8.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/base/result.h"

namespace sanquan::inspect {

constexpr std::size_t kWindowPieceBytes = 128U << 10U;
// BOUND: a row of CSV, or a record of JSON.
constexpr std::size_t kRowBytesMax = 16U << 20U;

// Appends the next piece of a stream, and says whether more may follow.
using PieceSource = std::function<Result<bool>(std::string&)>;

class ByteWindow {
  public:
    explicit ByteWindow(PieceSource source) : source_(std::move(source)) {}

    // All bytes in hand, which are at least `wanted` unless the stream ends. Earlier views become invalid.
    std::string_view peek(std::size_t wanted) {
        if (bytes_.size() - start_ < wanted && has_more_) {
            fill(wanted);
        }
        return std::string_view(bytes_).substr(start_);
    }
    void drop(std::size_t count) { start_ += count; }

    // Keeps the dropped bytes for as long as this holds, up to kRowBytesMax. Call it before the first peek.
    void keep_while(std::function<bool()> is_needed) { keeps_ = std::move(is_needed); }
    // Goes back to the first byte if that is still kept, and keeps no more.
    bool rewind();

    // Whether more may follow the bytes in hand.
    [[nodiscard]] bool has_more() const { return has_more_; }
    // A failure ends the stream, so that the bytes before it are still read.
    [[nodiscard]] const Status& status() const { return status_; }

  private:
    void fill(std::size_t wanted);

    PieceSource source_;
    std::function<bool()> keeps_;
    std::string bytes_;
    std::size_t start_ = 0;
    bool has_more_ = true;
    Status status_;
};

// Each of these refers to its first argument.
PieceSource pieces_of(std::string_view bytes);
PieceSource rest_of(ByteWindow& window);
PieceSource gunzipped(ByteWindow& packed, const Error& damage);
// Guesses the encoding as the importers do. A stray byte does not end the text.
PieceSource as_utf8(ByteWindow& encoded);

}  // namespace sanquan::inspect
