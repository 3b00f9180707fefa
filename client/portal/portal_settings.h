// portal.toml, which docs/operate/portal.md describes.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/support/http/public_server.h"
#include "client/support/language.h"

namespace sanquan::portal {

struct PortalBounds {
    std::uint32_t connections = 1'024;
    std::uint32_t visitor_requests_per_second = 30;
    std::uint32_t member_requests_per_second = 200;
    std::uint32_t visitor_transfers = 4;
    std::uint32_t member_transfers = 16;
    std::uint32_t applications = 500;
    std::uint32_t visitor_applications_per_day = 10;
    std::uint32_t application_days = 30;
    std::uint32_t member_paper_megabytes = 256;
    std::uint32_t paper_days = 180;
};

struct PortalSettings {
    using Texts = std::map<std::string, std::string>;

    std::string url;  // as a browser writes it in Origin
    PublicServer server;
    std::optional<client::HostPort> metrics;
    std::vector<AddressRange> private_services;
    std::string run_by;  // an id or an alias, as is `host`
    std::string host;
    std::filesystem::path state;
    Texts name;  // "zh" and "en"
    Texts contact;
    Texts deposit;
    Texts mail;
    PortalBounds limits;
};

// kIo, kTooLong, or kBadConfig with the file and line.
Result<PortalSettings> load_portal_settings(const Language& language,
                                            const std::filesystem::path& file);

// "example.org" for "https://Example.org:8443" and for "example.org:443".
std::string host_name_in(std::string place);

}  // namespace sanquan::portal
