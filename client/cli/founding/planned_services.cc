#include "client/cli/founding/planned_services.h"

#include <fmt/core.h>

#include <algorithm>

#include "client/cli/founding/plan_table.h"
#include "client/lib/host_port.h"
#include "client/lib/toml_text.h"
#include "client/seller/host/host_settings.h"
#include "client/support/http/ip_address.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPortalAddressesMax = 16;

// Lines for those of `keys` that the table has.
std::string copied_settings(const PlanTable& table, const PlanTable::Words& keys) {
    std::string lines;
    for (const std::string& key : keys) {
        if (table.has(key)) {
            lines += fmt::format("{} = {}\n", key, client::toml_quoted(table.text(key)));
        }
    }
    return lines;
}

void read_planned_host(const PlanTable& table, NetworkPlan& plan) {
    PlannedHost& host = plan.host;
    host = {plan.id_of(table.text("operator")), table.text("address"), table.text("quota", "10GB")};
    const auto owner =
        std::ranges::find(plan.organisations, host.organisation, &PlannedOrganisation::id);
    table.require(owner != plan.organisations.end() &&
                      std::ranges::count(owner->roles, wire::EXCHANGE, &PlannedRole::role) != 0,
                  "operator", "name a founder that has the role exchange");
    const auto place = client::parse_host_port(host.address).value_or(client::HostPort());
    table.require(place.port >= 1'024, "address",
                  "write HOST:PORT with a port from 1024 on, such as files.example.org:8443");
    for (const PlannedNode& node : plan.nodes) {
        table.require(node.host != place.host ||
                          (node.peer_port != place.port && node.client_port != place.port),
                      "address", "a node uses it; choose another port");
    }
    const auto quota = seller::parse_byte_count(host.quota);
    table.require(quota.has_value(), "quota", "write a size, such as 500MB or 10GB");
    std::erase(host.quota, ' ');
}

void read_planned_portal(const PlanTable& table, NetworkPlan& plan) {
    PlannedPortal& portal = plan.portal;
    portal.organisation = plan.id_of(table.text("operator"));
    table.require(
        std::ranges::count(plan.organisations, portal.organisation, &PlannedOrganisation::id) != 0,
        "operator", "unknown; use the alias or id of one of the [[organisations]]");
    portal.url = table.text("url");
    portal.url.erase(portal.url.find_last_not_of('/') + 1);
    const std::string_view scheme = "https://";
    const std::string place =
        portal.url.starts_with(scheme) ? portal.url.substr(scheme.size()) : "";
    table.require(client::parse_host_port(place) || client::parse_host_port(place + ":1"), "url",
                  "write https:// and the name that members open, without a path");
    portal.addresses = table.texts("addresses");
    table.require(!portal.addresses.empty() && portal.addresses.size() <= kPortalAddressesMax,
                  "addresses", "list 1 to 16 IP addresses from which the portal reaches the nodes");
    for (const std::string& address : portal.addresses) {
        table.require(client::host_kind(address) == client::HostKind::kAddress, "addresses",
                      "use an IP address, without a port", address);
    }
    portal.private_services = table.texts("private_services");
    for (const std::string& range : portal.private_services) {
        table.require(parse_address_range(range).has_value(), "private_services",
                      "write IP, IP/BITS or IP:PORT", range);
    }
    const PlanTable::Words contact = {"name", "phone", "email", "address", "hours"};
    if (const auto inner = table.table("contact", contact)) {
        portal.tables += "\n[contact]\n" + copied_settings(*inner, contact);
    }
    const PlanTable::Words mail = {"smtp", "from", "login_file", "ca_file"};
    if (const auto inner = table.table("mail", mail)) {
        table.require(inner->has("smtp") && inner->has("from"), "mail", "give both smtp and from");
        portal.tables += "\n[mail]\n" + copied_settings(*inner, mail);
    }
}

}  // namespace

void read_planned_services(const PlanTable& root, NetworkPlan& plan) {
    if (const auto table = root.table(
            "portal", {"operator", "url", "addresses", "private_services", "contact", "mail"})) {
        read_planned_portal(*table, plan);
    }
    if (const auto table = root.table("host", {"operator", "address", "quota"})) {
        read_planned_host(*table, plan);
    }
}

std::string planned_portal_toml(const NetworkPlan& plan) {
    using client::toml_quoted;
    std::string text = fmt::format(
        "# Written from the plan. docs/operate/portal.md describes further settings.\n"
        "url = {}\nweb_servers = [\"127.0.0.1\"]\nmetrics = \"127.0.0.1:9380\"\noperator = {}\n",
        toml_quoted(plan.portal.url), toml_quoted(plan.portal.organisation));
    if (!plan.host.organisation.empty()) {
        text += fmt::format("host = {}\n", toml_quoted(plan.host.organisation));
    }
    std::string allowed =
        parse_address_range(plan.host.address) ? toml_quoted(plan.host.address) : "";
    for (const std::string& range : plan.portal.private_services) {
        allowed += (allowed.empty() ? "" : ", ") + toml_quoted(range);
    }
    return fmt::format("{}private_services = [{}]\n{}", text, allowed, plan.portal.tables);
}

}  // namespace sanquan::cli
