// The steps to a sale as the API shows them.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <vector>

#include "node/reports/steps/product_preview.h"
#include "node/reports/steps/steps.h"

namespace sanquan::node {

boost::json::array steps_json(const steps::Question& question,
                              const std::vector<steps::Step>& steps);

// The asset's code, title and owners.
boost::json::object steps_subject_json(const steps::Question& question);

// The answer of /v1/products/preview.
boost::json::object product_preview_json(const steps::Question& question,
                                         const steps::ProductPreview& preview);

// The answer of /v1/assets/{code}/steps.
boost::json::object way_json(const steps::Question& question, const steps::Way& way);

}  // namespace sanquan::node
