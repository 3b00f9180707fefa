// Describes downloaded editions as Frictionless Data Resources, for data_package.h. Main thread.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <filesystem>

#include "client/trade/signed_inspection.h"

namespace sanquan::trade {

// Its size, format, dialect and schema. It reads the whole file only if the seller has not signed all of that.
Result<boost::json::object> load_package_resource(const Language& language,
                                                  const FileInspections& told,
                                                  const std::filesystem::path& file);

// Gives each column the one type that holds its values in all resources, and says how that type is written.
void unify_resource_types(boost::json::array& resources);

}  // namespace sanquan::trade
