// Goal: a published catalogue, however dirty, becomes records that the ledger takes, or says why not; and a mapping is
// taken whole or refused. Method: any bytes are read as both; usable records meet the ledger's rules for names.
#include <sys/mman.h>
#include <unistd.h>

#include "client/import/catalogues/harvest.h"
#include "client/import/datasets/sector_mapping.h"
#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/dataset_rules.h"
#include "tests/fuzz/fuzz.h"

namespace {

using namespace sanquan;

void require_optional_name(const std::string& text, std::size_t bytes_max) {
    REQUIRE_THAT(text.empty() || check_name(text, bytes_max).has_value());
}

// These may hold joiners.
void require_words(const std::string& text, std::size_t bytes_max) {
    REQUIRE_THAT(check_free_text(text, bytes_max).has_value());
    REQUIRE_THAT(text.find_first_of("\n\t") == std::string::npos);
}

void judge_usable(const imports::HarvestedDataset& record) {
    const wire::Dataset& dataset = record.dataset;
    REQUIRE_THAT(!dataset.identifier().empty() && !dataset.publisher().empty());
    REQUIRE_THAT(!dataset.title().zh().empty() || !dataset.title().en().empty());
    require_optional_name(dataset.identifier(), limits::kNameBytesMax);
    require_words(dataset.publisher(), limits::kNameBytesMax);
    require_words(dataset.title().zh(), limits::kNameBytesMax);
    require_words(dataset.title().en(), limits::kNameBytesMax);
    require_optional_name(dataset.media_type(), limits::kReferenceBytesMax);
    require_optional_name(dataset.accrual_periodicity(), limits::kReferenceBytesMax);
    require_optional_name(dataset.spatial(), limits::kNameBytesMax);
    require_optional_name(dataset.temporal(), limits::kNameBytesMax);
    require_optional_name(dataset.license(), limits::kNameBytesMax);
    require_optional_name(dataset.landing_page(), 2 * limits::kNameBytesMax);
    require_optional_name(dataset.issued(), limits::kIdentifierBytesMax);
    require_optional_name(dataset.modified(), limits::kIdentifierBytesMax);
    for (const std::string& keyword : dataset.keywords()) {
        require_words(keyword, limits::kReferenceBytesMax);
    }
    REQUIRE_THAT(!record.publisher_path.empty());
    REQUIRE_THAT(record.details.ByteSizeLong() <= kDetailsBytesMax);
    REQUIRE_THAT(find_malformed(dataset, record.details).empty());
}

void judge_catalogue(const std::string& file) {
    imports::HarvestOptions options;
    options.files = {file};
    std::size_t previous = 0;
    const auto harvest = imports::harvest_catalogue(
        options, [&](const imports::HarvestedDataset& record, const auto&, const auto&) {
            REQUIRE_THAT(record.number > previous);
            previous = record.number;
            if (record.left_out.empty()) {
                judge_usable(record);
            }
            return Status();
        });
    REQUIRE_THAT(harvest || harvest.error().code == Code::kBadCatalogue ||
                 harvest.error().code == Code::kBadRequest);
}

void judge_mapping(const std::string& file) {
    const auto mapping = imports::load_sector_mapping(file);
    if (mapping) {
        REQUIRE_THAT(is_sector_shape(mapping->unmapped));
        for (const auto& [subject, sector] : mapping->subjects) {
            REQUIRE_THAT(is_sector_shape(sector));
            REQUIRE_THAT(mapping->sector_of({subject}).first == sector);
        }
    }
}

}  // namespace

int fuzz_catalogue(const std::uint8_t* data, std::size_t size) {
    const auto text = fuzz::input(data, size);
    // Both are read from files; this one lies in memory.
    const int file = memfd_create("catalogue", 0);
    REQUIRE_THAT(file >= 0);
    REQUIRE_THAT(write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size()));
    const std::string path = "/proc/self/fd/" + std::to_string(file);
    judge_mapping(path);
    judge_catalogue(path);
    close(file);
    return 0;
}
