// Measures submissions and health checks with and without two members that page through a journal which hides every row.
#pragma once

#include <cstdint>
#include <filesystem>

namespace sanquan::node {

void measure_beside_readers(const std::filesystem::path& folder, std::uint64_t rows, bool json);

}  // namespace sanquan::node
