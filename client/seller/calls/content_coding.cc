#include "client/seller/calls/content_coding.h"

#define ZLIB_CONST
#include <zlib.h>

#include <array>

#include "client/lib/call_headers.h"
#include "client/lib/take_text.h"
#include "ledger/base/bytes.h"

namespace sanquan::seller {
namespace {

constexpr int kGzipWindow = MAX_WBITS + 16;
constexpr int kZlibMemoryLevel = 8;

// The number by which zlib knows the format; 0 if it does not.
int zlib_window(std::string_view coding) {
    if (client::is_same_name(coding, "gzip") || client::is_same_name(coding, "x-gzip")) {
        return kGzipWindow;
    }
    return client::is_same_name(coding, "deflate") ? MAX_WBITS : 0;
}

Result<std::string> run_zlib(z_stream& stream, std::string_view input, std::size_t bytes_max,
                             const auto& step) {
    stream.next_in = as_octets(input);
    stream.avail_in = static_cast<uInt>(input.size());
    std::string output;
    std::array<Bytef, 16U << 10U> piece{};
    int state = Z_OK;
    while (state == Z_OK && output.size() <= bytes_max) {
        stream.next_out = piece.data();
        stream.avail_out = static_cast<uInt>(piece.size());
        state = step();
        output.append(as_view(piece.data(), piece.size() - stream.avail_out));
    }
    if (output.size() > bytes_max) {
        return fail(Code::kTooLong, "the service's answer is too large without its compression");
    }
    if (state != Z_STREAM_END) {
        return fail(Code::kCallFailed, "the service's compressed answer is cut or damaged");
    }
    return output;
}

}  // namespace

bool accepts_coding(std::string_view accepted, std::string_view coding) {
    bool accepts_any = false;
    while (!accepted.empty()) {
        std::string_view weight = client::take_until(accepted, ",");
        const std::string_view name = client::without_blanks(client::take_until(weight, ";"));
        const bool is_wanted =
            weight.empty() || weight.find_first_of("123456789") != std::string_view::npos;
        if (client::is_same_name(name, coding)) {
            return is_wanted;
        }
        accepts_any = accepts_any || (name == "*" && is_wanted);
    }
    return accepts_any;
}

Result<std::string> decompress(std::string_view coding, std::string_view packed,
                               std::size_t bytes_max) {
    z_stream stream{};
    if (zlib_window(coding) == 0 || inflateInit2(&stream, zlib_window(coding)) != Z_OK) {
        return fail(Code::kBadAnswer, "the service used a compression that was not asked for");
    }
    auto plain = run_zlib(stream, packed, bytes_max, [&stream] {
        const int state = inflate(&stream, Z_NO_FLUSH);
        // A gzip file may have several members.
        return state == Z_STREAM_END && stream.avail_in > 0 ? inflateReset(&stream) : state;
    });
    inflateEnd(&stream);
    return plain;
}

Result<std::string> compress_as(std::string_view coding, std::string_view plain) {
    z_stream stream{};
    if (deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, zlib_window(coding), kZlibMemoryLevel,
                     Z_DEFAULT_STRATEGY) != Z_OK) {
        return fail(Code::kCallFailed, "the answer cannot be compressed");
    }
    auto packed = run_zlib(stream, plain, std::string::npos,
                           [&stream] { return deflate(&stream, Z_FINISH); });
    deflateEnd(&stream);
    return packed;
}

}  // namespace sanquan::seller
