// Turns a dataset of DCAT 3 into one of DCAT-AP 3, which wants a class on each resource and a type on each date. Pure.
#pragma once

#include <boost/json/object.hpp>

#include "ledger/base/ids.h"

namespace sanquan::node {

// Unless `changed` is 0, it replaces the date of change that the publisher stated.
void make_ap_dataset(TimeMs changed, boost::json::object& dataset);

}  // namespace sanquan::node
