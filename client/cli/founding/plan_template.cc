#include <algorithm>
#include <sstream>

#include "client/cli/founding/code_lists.h"
#include "client/cli/founding/plan_file.h"
#include "client/lib/toml_text.h"

namespace sanquan::cli {
namespace {

constexpr const char* kPlanSettings =
    R"(# The plan of a Sanquan network. Replace the placeholders, and give every founder the same file.
# Check it: sanquan network plan --check plan.toml
# Guide: docs/operate/create-a-network.md, "Write the plan"

name = "sanquan"     # a-z, 0-9 and hyphen
kind = "production"  # periods are working days; with "demo" they are seconds
suite = "standard"   # Ed25519 and SHA-256; "sm" is SM2 and SM3 alone (docs/operate/sm-suite.md)
policy = "yunnan"    # the policy's requirements (docs/reference/policy.md), or "none"
strict = true        # mandate limits and the other duties of docs/start/guarantees.md
region = "530000"    # GB/T 2260; an organisation can name its own
quorum = 2           # votes that the leading group needs: a majority, but not all of three or more
)";

constexpr const char* kPlanLists = R"(
# How many archive nodes must hold a block before a validator may prune it (docs/operate/history.md).
# Every audit node is an archive. Write a number, or "auto": two, or one if the plan has fewer.
archive_confirmations = "auto"

# Periods count Monday to Friday. Enter the State Council's dates; proposals add later years.
holidays = []  # such as ["2027-01-01", "2027-02-05..2027-02-12", "2027-10-01..2027-10-07"]
workdays = []  # weekend days that are worked, such as ["2027-10-09"]

# Rule parameters that shall differ from their defaults in docs/reference/parameters.md.
# Set party.recovery_notice_periods, or two offices can replace a company's keys without warning it.
# parameters = { "party.recovery_notice_periods" = 3, "asset.notice_periods" = 5, "order.complaint_periods" = 20 }

# Provinces, prefectures and the currencies of ISO 4217 are built in. Add others here, or later by proposal.
regions = []     # such as [{ code = "530102", name_zh = "五华区" }]
currencies = []  # such as [{ code = "XPO", name = "Points", exponent = 0 }]

# Keep, rename or replace these. A code is a capital other than P, and two digits.
sectors = [
)";

constexpr const char* kPlanOrganisations = R"(]

# One entry for each founder.
#   alias     the short name that commands accept, as in --as ALIAS
#   id        its unified social credit code, or X- and a name in capitals
#   kind      government-body, enterprise, institution or association
#   roles     leading-group, informatisation-authority (exactly one), office, secrecy-authority,
#             cyber-security-authority, exchange, exchange-member, settlement-bank, auditor,
#             asset-owner, data-user. A platform company gets its role from a tender.
#   leads     the sectors whose leading authority it is
#   sectors   the sectors in which it is a further authority
#   services  what it offers as a third party, such as cleaning, valuation or quality
#   backup_keys  public keys from age-keygen, to which its backups are encrypted (docs/operate/backup.md)
)";

constexpr const char* kPlanNodes = R"(
# One entry for each node: at least four validators, or one for a trial. An audit node never votes.
# If validators are to prune, list two audit nodes on different machines.
# Fill in the address at which the others reach it, or give that to `sanquan network keys`.
)";

constexpr const char* kPlanServices = R"(
# The members' web portal, and the host that delivers for sellers without a server (docs/operate/go-live.md).
# [portal]
# operator = "data-exchange"
# url = "https://data.example.org"
# addresses = ["192.0.2.10"]  # from which it reaches the nodes
# contact = { name = "Member services", email = "members@example.org" }
# [host]
# operator = "data-exchange"
# address = "files.example.org:8443"
)";

void write_planned(std::ostream& out, const PlannedOrganisation& organisation) {
    std::string leads;
    std::string roles;
    for (const PlannedRole& role : organisation.roles) {
        std::string& list = role.sector.empty() ? roles : leads;
        list += list.empty() ? "" : ", ";
        list +=
            client::toml_quoted(role.sector.empty() ? plan_words(role.role).back() : role.sector);
    }
    out << "\n[[organisations]]\nalias = " << client::toml_quoted(organisation.alias)
        << "\nid = " << client::toml_quoted(organisation.id)
        << "\nname_zh = " << client::toml_quoted(organisation.name_zh)
        << "\nname_en = " << client::toml_quoted(organisation.name_en)
        << "\nkind = " << client::toml_quoted(plan_words(organisation.kind).back()) << "\nroles = ["
        << roles << "]\n";
    if (!leads.empty()) {
        out << "leads = [" << leads << "]\n";
    }
}

}  // namespace

Result<std::string> plan_template(std::size_t validators) {
    using client::toml_quoted;
    SANQUAN_TRY_ASSIGN(const NetworkPlan plan, plan_network(validators));
    wire::Genesis lists;
    SANQUAN_TRY(load_code_lists({}, lists));
    std::ostringstream out;
    out << kPlanSettings << "rules = " << kNewestRules
        << "            # the rules version to start with\n"
        << kPlanLists;
    for (const auto& sector : lists.sectors()) {
        out << "  { code = " << toml_quoted(sector.code())
            << ", kind = " << toml_quoted(sector.kind())
            << ", name_zh = " << toml_quoted(sector.name().zh())
            << ", name_en = " << toml_quoted(sector.name().en()) << " },\n";
    }
    out << kPlanOrganisations;
    for (const auto& organisation : plan.organisations) {
        write_planned(out, organisation);
    }
    out << kPlanNodes;
    for (const auto& node : plan.nodes) {
        const auto owner =
            std::ranges::find(plan.organisations, node.organisation, &PlannedOrganisation::id);
        out << "\n[[nodes]]\nname = " << toml_quoted(node.name)
            << "\norganisation = " << toml_quoted(owner->alias)
            << "\nrole = " << toml_quoted(node.validator ? "validator" : "audit") << "\n# host = \""
            << node.name << ".example.org\"\n# peer_port = 20000\n# client_port = 20001\n";
    }
    return out.str() + kPlanServices;
}

}  // namespace sanquan::cli
