// The limits and forms of what a dataset says. Contracts refuse by them, and clients ask before they sign. Pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/codec/operations_asset.pb.h"

namespace sanquan {

constexpr std::size_t kDetailsBytesMax = 32U << 10U;  // encoded; no text has a limit of its own
constexpr int kDetailsListMax = 128;                  // entries in each list

// A real ISO 8601 date: 2024, 2024-01, 2024-01-31, or a day with a time, such as 2024-01-31T08:00:00+08:00.
bool is_dataset_date(std::string_view text);

// type/subtype (RFC 6838, 4.2), with or without parameters.
bool is_dataset_media_type(std::string_view text);

struct MalformedField {
    std::string field;
    std::string value;
    std::string_view example;
};

// The dates and media types that are stated in a wrong form.
std::vector<MalformedField> find_malformed(const wire::Dataset& dataset,
                                           const wire::DatasetDetails& details);

}  // namespace sanquan
