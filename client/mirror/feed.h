// Joins the pages of /v1/changes and /v1/journal into whole blocks. It holds one page of each in memory.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <string>

#include "client/mirror/block_copy.h"

namespace sanquan::mirror {

struct Feed {
    std::function<Result<boost::json::object>(const std::string& target)> get;
    Zone zone = {};
    std::string member = {};  // whose own rows and records are read; empty: everybody's
    // Sees the stamp of each page before any of its blocks is taken, and may refuse it.
    std::function<Status(const api::Stamp& stamp)> check_stamp = {};

    // The ledger's height; kForbidden when the reader may not follow everybody's changes.
    [[nodiscard]] Result<std::int64_t> head() const;

    // Hands some blocks to `take`, from `from` on and without a gap, and returns the ledger's height.
    // kBadAnswer, and the errors of `get` and `take`.
    [[nodiscard]] Result<std::int64_t> read(
        std::int64_t from, const std::function<Status(const BlockCopy&)>& take) const;

    // Hands the steps of deals in these blocks to `take`, as a JSON array for each page. `digest` is that of block `to`.
    [[nodiscard]] Status read_steps(std::int64_t from, std::int64_t to, const std::string& digest,
                                    const std::function<Status(const std::string&)>& take) const;
    // The deals of these steps at block `to`, as a JSON array. `steps` are ids with commas between them.
    [[nodiscard]] Result<std::string> read_deals(const std::string& steps, std::int64_t to,
                                                 const std::string& digest) const;
};

}  // namespace sanquan::mirror
