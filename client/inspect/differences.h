// Whether a file is what somebody said about it, in a signed inspection or by a sample. Any thread.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/inspect/inspection.h"
#include "client/support/language.h"

namespace sanquan::inspect {

// "hotel, guests", safe for a terminal. A long list is cut short.
std::string column_names_text(const Language& language, const std::vector<std::string>& names);

// Whether this program would have to count the same.
bool is_comparable(const Inspection& stated);

// Whether a difference is proven. The console guesses a layout as version 1 did, so it may read an honest file otherwise.
bool is_read_alike(const Inspection& stated, const Inspection& counted);

// One sentence for each difference, without a line end. The signer names the version, so the size,
// the rows and the names are compared even if `stated` is not comparable.
// `omitted_columns` is how many columns of a very wide file `stated` says that it leaves out.
std::vector<std::string> differences(const Language& language, const Inspection& stated,
                                     const Inspection& counted, std::uint64_t omitted_columns = 0);

struct SampleFit {
    std::vector<std::string> missing;  // the sample's headings that the file lacks
    bool shares_column = false;
};

// Nothing is missing unless both are tables with headings.
SampleFit fit_of_sample(const Inspection& sample, const Inspection& file);
// "The file lacks these columns of the sample: hotel, guests."
std::string misfit_text(const Language& language, const SampleFit& fit);

}  // namespace sanquan::inspect
