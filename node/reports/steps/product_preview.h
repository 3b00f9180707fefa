// What a product would owe and need, before it is registered. The registration is simulated too. Pure.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "node/reports/steps/steps.h"

namespace sanquan::steps {

// The sources must exist. The product inherits the declarations that are left out.
struct ProductIdea {
    std::set<std::string> sources;
    std::string sector;
    wire::Level level = wire::GENERAL;
    wire::SourceClass source_class = wire::SOURCE_CLASS_UNSPECIFIED;
};

struct ProductPreview {
    std::vector<wire::Operation> first;  // they precede the registration
    wire::AggregateAssets registration;
    wire::Money minimum_price;
    Way way;  // its steps have no operations, and their commands say PRODUCT for the code
};

// The reader would own and sell the product. `question.asset` is not read.
ProductPreview preview_product(const Question& question, const ProductIdea& idea);

}  // namespace sanquan::steps
