#include "client/cli/queries/known_salts.h"

#include <filesystem>
#include <fstream>
#include <iomanip>
#include <set>
#include <system_error>

#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/served_files.h"
#include "ledger/crypto/digest.h"

namespace sanquan::cli {
namespace {

std::vector<seller::ServedFile> load_own_files(const std::filesystem::path& folder) {
    std::vector<seller::ServedFile> files;
    const auto listed = seller::load_served_files(folder).value_or(seller::ServedFiles());
    files.reserve(listed.files.size());
    for (const auto& entry : listed.files) {
        files.push_back(entry.second);
    }
    for (const std::string& asset : seller::load_kept_assets(folder)) {
        for (const auto& copy : seller::load_kept_copies(folder, asset)) {
            if (const auto kept = seller::find_kept_edition(folder, asset, copy.fingerprint)) {
                files.push_back(*kept);
            }
        }
    }
    return files;
}

}  // namespace

std::vector<Bytes> load_likely_salts(const Session& session, const std::string& file) {
    std::string beside;
    std::ifstream(file + ".salt") >> std::setw(2 * kDigestBytes) >> beside;
    std::vector<Bytes> salts{from_hex(beside).value_or(Bytes())};
    std::vector<Bytes> others{Bytes()};
    std::error_code failed;
    const auto size = std::filesystem::file_size(file, failed);
    const auto services = seller::services_folder(session);
    for (const std::string& name : seller::sorted_names_in(services)) {
        for (const auto& own : load_own_files(services / name)) {
            // A file that was moved, or lies in a store, may have any size.
            const bool may_fit = std::filesystem::file_size(own.path, failed) == size || failed;
            (may_fit ? salts : others).push_back(own.salt);
        }
    }
    std::erase(salts, Bytes());
    salts.insert(salts.end(), others.begin(), others.end());
    std::set<Bytes> seen;
    std::erase_if(salts, [&](const Bytes& salt) { return !seen.insert(salt).second; });
    return salts;
}

}  // namespace sanquan::cli
