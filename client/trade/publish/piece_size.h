// How many bytes the next piece of an upload should have, so that it arrives on this line. Pure.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

#include "client/seller/storage/uploads.h"

namespace sanquan::trade {

class PieceSize {
  public:
    [[nodiscard]] std::size_t bytes() const { return bytes_; }

    // A piece should take well under a minute, because older hosts judge its signature only at its end.
    void note_arrival(std::size_t sent, std::chrono::nanoseconds took) {
        if (took > std::chrono::seconds(20)) {
            set(sent / 2);
        } else if (took < std::chrono::seconds(4)) {
            set(std::max(bytes_, 4 * sent));
        }
    }
    void note_loss(std::size_t sent) { set(sent / 4); }

  private:
    void set(std::size_t wanted) {
        bytes_ = std::clamp<std::size_t>(wanted, 1U << 10U, seller::kUploadPieceBytesMax);
    }

    std::size_t bytes_ = 256U << 10U;
};

}  // namespace sanquan::trade
