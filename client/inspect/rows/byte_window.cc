#include "client/inspect/rows/byte_window.h"

#define ZLIB_CONST
#include <iconv.h>
#include <zlib.h>

#include <algorithm>
#include <bit>
#include <cerrno>
#include <cstdint>
#include <memory>

#include "client/import/sheets/encoding.h"

namespace sanquan::inspect {
namespace {

// A cut or a stray byte must not turn a whole file into another encoding.
bool is_mostly_utf8(std::string_view bytes) {
    std::size_t sound = 0;
    std::size_t stray = 0;
    int awaited = 0;
    for (const char c : bytes) {
        const int ones = std::countl_one(static_cast<unsigned char>(c));
        if (ones == 1 && awaited > 0) {
            sound += --awaited == 0 ? 1U : 0U;
        } else {
            stray += awaited > 0 || ones == 1 || ones > 4 || c == '\xC0' || c == '\xC1' ? 1U : 0U;
            awaited = std::max(ones - 1, 0);
        }
    }
    return sound > 10 * stray;
}

class TextDecoder {
  public:
    explicit TextDecoder(ByteWindow& encoded)
        : encoded_(&encoded),
          encoding_(imports::marked_encoding(
              encoded.peek(kWindowPieceBytes).substr(0, kWindowPieceBytes))) {}

    Result<bool> operator()(std::string& text) {
        std::string_view bytes = encoded_->peek(kWindowPieceBytes).substr(0, kWindowPieceBytes);
        if (bytes.empty()) {
            return false;
        }
        // The first byte beyond ASCII may come after a million rows.
        if (encoding_.empty()) {
            const auto* high =
                std::ranges::find_if(bytes, [](unsigned char c) { return c >= 0x80; });
            if (high == bytes.begin()) {
                encoding_ = is_mostly_utf8(bytes) ? "UTF-8" : imports::guess_table_encoding(bytes);
            } else {
                bytes = {bytes.begin(), high};
            }
        }
        if (encoding_.empty() || encoding_ == "UTF-8") {
            text.append(bytes);
            encoded_->drop(bytes.size());
            return true;
        }
        return convert(bytes, text);
    }

  private:
    Result<bool> convert(std::string_view bytes, std::string& text) {
        if (!converter_) {
            iconv_t opened = iconv_open("UTF-8", encoding_.c_str());
            if (reinterpret_cast<std::intptr_t>(opened) == -1) {
                return fail(Code::kBadEncoding, "iconv: " + encoding_);
            }
            converter_.reset(opened, iconv_close);
        }
        char* in = const_cast<char*>(bytes.data());
        std::size_t left = bytes.size();
        std::size_t room = 3 * left;  // no byte becomes more than three
        text.resize(text.size() + room);
        char* out = &text[text.size() - room];
        while (left > 0 && iconv(converter_.get(), &in, &left, &out, &room) == SIZE_MAX) {
            if (errno != EILSEQ && left < bytes.size()) {
                break;  // the next piece completes the character
            }
            const std::size_t unit = encoding_.starts_with("UTF-16") && left > 1 ? 2 : 1;
            in += unit;
            left -= unit;
            *out++ = '?';
            --room;
        }
        text.resize(text.size() - room);
        encoded_->drop(bytes.size() - left);
        return true;
    }

    ByteWindow* encoded_;
    std::string encoding_;
    std::shared_ptr<void> converter_;
};

}  // namespace

bool ByteWindow::rewind() {
    const bool is_kept = keeps_ && keeps_();
    keeps_ = nullptr;
    start_ = is_kept ? 0 : start_;
    return is_kept;
}

void ByteWindow::fill(std::size_t wanted) {
    if (!keeps_ || !keeps_() || start_ > kRowBytesMax) {
        keeps_ = nullptr;
        bytes_.erase(0, std::exchange(start_, 0));
    }
    while (has_more_ && bytes_.size() - start_ < wanted) {
        const Result<bool> more = source_(bytes_);
        has_more_ = more && *more;
        if (!more) {
            status_ = fail(more.error().code, more.error().context);
        }
    }
}

PieceSource pieces_of(std::string_view bytes) {
    return [bytes](std::string& out) mutable -> Result<bool> {
        out.append(bytes.substr(0, kWindowPieceBytes));
        bytes.remove_prefix(std::min(bytes.size(), kWindowPieceBytes));
        return !bytes.empty();
    };
}

PieceSource rest_of(ByteWindow& window) {
    return [&window](std::string& out) -> Result<bool> {
        const std::string_view piece = window.peek(1).substr(0, kWindowPieceBytes);
        out.append(piece);
        window.drop(piece.size());
        return !piece.empty();
    };
}

PieceSource gunzipped(ByteWindow& packed, const Error& damage) {
    constexpr int kGzipWindow = MAX_WBITS + 16;
    const auto storage = std::make_shared<z_stream>();
    const std::shared_ptr<z_stream> stream(storage.get(),
                                           [storage](z_stream* ended) { inflateEnd(ended); });
    inflateInit2(stream.get(), kGzipWindow);  // if it fails, so does inflate
    return [&packed, damage, stream](std::string& out) -> Result<bool> {
        const std::string_view bytes = packed.peek(1).substr(0, kWindowPieceBytes);
        out.resize(out.size() + kWindowPieceBytes);
        stream->next_in = reinterpret_cast<const Bytef*>(bytes.data());
        stream->avail_in = static_cast<uInt>(bytes.size());
        stream->next_out = reinterpret_cast<Bytef*>(&out[out.size() - kWindowPieceBytes]);
        stream->avail_out = kWindowPieceBytes;
        const int outcome = inflate(stream.get(), Z_NO_FLUSH);
        out.resize(out.size() - stream->avail_out);
        packed.drop(bytes.size() - stream->avail_in);
        if (outcome == Z_STREAM_END) {
            // Further members may follow (RFC 1952 section 2.2), or zeros that pad the file.
            while (packed.peek(1).starts_with('\0')) {
                packed.drop(1);
            }
            return !packed.peek(1).empty() && inflateReset(stream.get()) == Z_OK;
        }
        return outcome == Z_OK ? Result<bool>(true) : fail(damage.code, damage.context);
    };
}

PieceSource as_utf8(ByteWindow& encoded) { return TextDecoder(encoded); }

}  // namespace sanquan::inspect
