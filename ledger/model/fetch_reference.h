// The reference of the use by which a platform records that it has fetched an edition of entrusted data.
#pragma once

#include <cstdint>
#include <string>

namespace sanquan {

inline std::string fetch_reference(const std::string& grant, std::uint32_t edition) {
    return "fetched/" + grant + '/' + std::to_string(edition);
}

}  // namespace sanquan
