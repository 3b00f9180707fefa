// What makes a network's folder a practice network: its settings, and the programs that run beside its nodes.
//
//   DIR/practice/settings.json  DIR/practice/{offices,delivery,bureau,console}.{pid,log}
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <cstdint>
#include <set>
#include <string>

#include "client/cli/processes/background.h"
#include "client/support/language.h"

namespace sanquan::cli {

inline constexpr const char* kPracticeSeller = "lake-weather";
inline constexpr const char* kPracticeBuyer = "lake-ferry";
inline constexpr const char* kPracticeProvider = "tourism-bureau";
inline constexpr const char* kPracticeRecipient = "transport-bureau";
// The console and the delivery take the first ports, and the nodes those after them.
inline constexpr std::uint16_t kPracticeServicePorts = 2;

struct Practice {
    fs::path directory;
    boost::json::object founding = {};     // by option, the values that cannot change
    std::set<std::string> manual = {};     // the services that the user runs
    std::set<std::string> companies = {};  // that have joined, with their deposit
    std::set<std::string> bureaus = {};    // they join with the first companies
};

// Whether the folder has the settings. Only load_practice proves what kind of ledger it holds.
bool is_practice_folder(const fs::path& directory);

// kBadRequest unless `sanquan practice` made the folder, and its keys sign for a demo ledger.
Result<Practice> load_practice(const Language& language, const fs::path& directory);
Status save_practice(const Practice& practice);

// `name` is "offices", "delivery", "bureau" or "console".
Background practice_service(const fs::path& directory, const std::string& name);

// Stops the manual services, starts the others, and waits until those are ready; kIo, kTimeout.
Status start_practice_services(const Language& language, const Practice& practice);
// Does nothing in the folder of another network; kTimeout.
Status stop_practice_services(const fs::path& directory, std::chrono::seconds deadline);

// Empty unless the console runs.
std::string practice_console_url(const fs::path& directory);

// A line for each service, which says what it does or what the user runs in its place.
std::string practice_services_text(const Language& language, const fs::path& directory);

}  // namespace sanquan::cli
