#include "client/portal/portal_settings.h"

#include <boost/algorithm/string/case_conv.hpp>
#include <set>

#include "client/support/read_file.h"
#include "ledger/codec/toml_parser.h"

namespace sanquan::portal {
namespace {

constexpr std::size_t kPortalFileBytesMax = 64U << 10U;
constexpr std::int64_t kPortalLimitMax = 100'000;

// Reads settings by their dotted names, and keeps the first complaint.
class PortalFile {
  public:
    PortalFile(const Language& language, std::filesystem::path file, toml::table root)
        : language_(language), file_(std::move(file)), root_(std::move(root)) {}

    void demand(bool holds, const std::string& key, const char* english, const char* chinese) {
        if (!holds && verdict_) {
            const toml::node* node = root_.at_path(key).node();
            verdict_ =
                fail(Code::kBadConfig, fmt::format("{}:{}: {}: {}", file_.string(),
                                                   node != nullptr ? node->source().begin.line : 1,
                                                   key, language_.say(english, chinese)));
        }
    }

    // Telephone and account numbers are often typed without quotes.
    std::string text(const std::string& key, const std::string& otherwise = {}) {
        const auto node = find(key);
        demand(!node || node.is_string() || node.is_integer(), key, "write a text in quotes",
               "请填写带引号的文本");
        return node.is_integer() ? std::to_string(node.as_integer()->get())
                                 : node.value_or(otherwise);
    }

    std::filesystem::path path(const std::string& key, const std::string& otherwise = {}) {
        const std::string written = text(key, otherwise);
        return written.empty() ? std::filesystem::path() : file_.parent_path() / written;
    }

    std::optional<client::HostPort> place(const std::string& key,
                                          const std::string& otherwise = {}) {
        const std::string written = text(key, otherwise);
        const bool is_free = key == "listen" && written.ends_with(":0");
        auto parsed = client::parse_host_port(is_free ? written.substr(0, written.size() - 1) + '1'
                                                      : written);
        demand(parsed || written == otherwise, key, "write IP:PORT, such as 127.0.0.1:7380",
               "请填写 IP:端口，例如 127.0.0.1:7380");
        if (parsed && is_free) {
            parsed->port = 0;
        }
        return parsed;
    }

    std::vector<AddressRange> ranges(const std::string& key) {
        const auto node = find(key);
        std::vector<AddressRange> all;
        const std::size_t count = node.is_array() ? node.as_array()->size() : (node ? 1 : 0);
        for (std::size_t index = 0; index < count; ++index) {
            const auto range =
                parse_address_range((node.is_array() ? node[index] : node).value_or(std::string()));
            demand(range.has_value(), key,
                   R"(list IP addresses, such as ["10.0.0.5", "10.1.0.0/16"])",
                   R"(请列出 IP 地址，例如 ["10.0.0.5", "10.1.0.0/16"])");
            all.push_back(range.value_or(AddressRange()));
        }
        return all;
    }

    void limit(const std::string& name, std::uint32_t& value) {
        if (const auto node = find("limits." + name)) {
            const std::int64_t written = node.value_exact<std::int64_t>().value_or(0);
            demand(written >= 1 && written <= kPortalLimitMax, "limits." + name,
                   "write a whole number from 1 to 100000", "请填写 1 至 100000 的整数");
            value = static_cast<std::uint32_t>(written);
        }
    }

    // Without `names`, the table may have any.
    PortalSettings::Texts texts(const std::string& table, const std::set<std::string>& names = {}) {
        PortalSettings::Texts all;
        if (const toml::table* found = root_[table].as_table()) {
            for (const auto& entry : *found) {
                if (const std::string name(entry.first.str());
                    names.empty() || names.contains(name)) {
                    all[name] = text(fmt::format("{}.{}", table, name));
                }
            }
        }
        return all;
    }

    Status finish() {
        refuse_unread(root_, "");
        return verdict_;
    }

  private:
    toml::node_view<toml::node> find(const std::string& key) {
        read_.insert(key);
        return root_.at_path(key);
    }

    void refuse_unread(const toml::table& table, const std::string& prefix) {
        for (const auto& [name, node] : table) {
            const std::string key = prefix + std::string(name.str());
            if (node.is_table()) {
                refuse_unread(*node.as_table(), key + '.');
            } else {
                demand(read_.contains(key), key,
                       "there is no such setting; docs/operate/portal.md lists them",
                       "没有此设置项；全部设置项见 docs/operate/portal.md");
            }
        }
    }

    const Language& language_;
    std::filesystem::path file_;
    toml::table root_;
    std::set<std::string> read_;
    Status verdict_;
};

std::string read_portal_url(PortalFile& file) {
    std::string url = boost::to_lower_copy(file.text("url"));
    const bool is_secure = url.starts_with("https://");
    const std::string scheme = is_secure ? "https://" : "http://";
    for (const std::string_view usual : {"/", is_secure ? ":443" : ":80"}) {
        url.resize(url.size() - (url.ends_with(usual) ? usual.size() : 0));
    }
    const std::string place = url.starts_with(scheme) ? url.substr(scheme.size()) : "";
    file.demand(
        client::parse_host_port(place) || client::parse_host_port(place + ":1"), "url",
        "write the address that members open, without a path, such as https://data.example.org",
        "请填写会员访问的网址（不含路径），例如 https://data.example.org");
    return url;
}

void read_portal_server(PortalFile& file, PortalSettings& settings) {
    PublicServer& server = settings.server;
    server.listen = file.place("listen", "127.0.0.1:7380").value_or(client::HostPort());
    server.certificate = file.path("tls_certificate");
    server.key = file.path("tls_key");
    server.web_servers = file.ranges("web_servers");
    server.connections_max = settings.limits.connections;
    file.demand(server.certificate.empty() == server.key.empty(), "tls_key",
                "give both tls_certificate and tls_key, or neither",
                "tls_certificate 与 tls_key 须同时填写");
    if (settings.url.starts_with("https://")) {
        file.demand(
            !server.key.empty() || !server.web_servers.empty(), "url",
            "https needs tls_certificate and tls_key, or your web server's address in web_servers",
            "使用 https 须填写 tls_certificate 和 tls_key，或在 web_servers 中列出 Web "
            "服务器的地址");
    } else {
        // SECURITY: whoever can change the page on its way gets the keys that are used in it.
        file.demand(
            client::is_loopback(server.listen.host) && server.key.empty(), "url",
            "write https://; plain http is only for a trial on 127.0.0.1, without a certificate",
            "请使用 https://；http 仅限在 127.0.0.1 上不带证书试用");
    }
}

}  // namespace

Result<PortalSettings> load_portal_settings(const Language& language,
                                            const std::filesystem::path& file) {
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kPortalFileBytesMax));
    auto root = read_toml(text);
    if (!root) {
        return fail(Code::kBadConfig, fmt::format("{}:{}: {}", file.string(), root.error().line,
                                                  root.error().discreet));
    }
    PortalFile written(language, file, *std::move(root));
    PortalSettings settings;
    PortalBounds& limits = settings.limits;
    written.limit("connections", limits.connections);
    written.limit("visitor_requests_per_second", limits.visitor_requests_per_second);
    written.limit("member_requests_per_second", limits.member_requests_per_second);
    written.limit("visitor_transfers", limits.visitor_transfers);
    written.limit("member_transfers", limits.member_transfers);
    written.limit("applications", limits.applications);
    written.limit("visitor_applications_per_day", limits.visitor_applications_per_day);
    written.limit("application_days", limits.application_days);
    written.limit("member_paper_megabytes", limits.member_paper_megabytes);
    written.limit("paper_days", limits.paper_days);
    const std::string name = written.text("name", written.text("name_en"));
    settings.name = {{"zh", name}, {"en", written.text("name_en", name)}};
    settings.url = read_portal_url(written);
    read_portal_server(written, settings);
    settings.metrics = written.place("metrics");
    settings.private_services = written.ranges("private_services");
    settings.run_by = written.text("operator");
    settings.host = written.text("host");
    settings.state = written.path("state", "portal");
    settings.contact = written.texts("contact", {"name", "phone", "email", "address", "hours"});
    settings.deposit = written.texts("deposit", {"bank", "account_name", "account_number", "note"});
    settings.mail = written.texts("mail");
    SANQUAN_TRY(written.finish());
    return settings;
}

std::string host_name_in(std::string place) {
    place.erase(0, place.rfind('/') + 1);
    return boost::to_lower_copy(place.ends_with(']') ? place : place.substr(0, place.rfind(':')));
}

}  // namespace sanquan::portal
