#include "client/cli/founding/plan_file.h"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <set>

#include "client/cli/founding/code_lists.h"
#include "client/cli/founding/plan_parameters.h"
#include "client/cli/founding/plan_table.h"
#include "client/cli/founding/planned_services.h"
#include "client/support/read_file.h"
#include "ledger/base/limits.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/day_span.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/suite.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPlanBytesMax = 1U << 20U;
constexpr std::size_t kPlannedSpansMax = 400;  // both lists fit into the parameters of genesis
constexpr int kLeadersMax = 64;
constexpr RulesVersion kFirstRulesWithHosts = 4;

class PlanReader {
  public:
    explicit PlanReader(const toml::table& root)
        : root_(root,
                {"name",
                 "kind",
                 "suite",
                 "hash",
                 "rules",
                 "policy",
                 "strict",
                 "region",
                 "quorum",
                 "holidays",
                 "workdays",
                 "codes",
                 "sectors",
                 "regions",
                 "currencies",
                 "organisations",
                 "nodes",
                 "parameters",
                 "archive_confirmations",
                 "portal",
                 "host"},
                mistake_) {}

    Result<NetworkOptions> read(const fs::path& file) {
        read_settings();
        if (root_.has("codes")) {
            options_.codes = file.parent_path() / root_.text("codes");
        }
        const Status lists = load_code_lists(options_.codes, lists_, options_.rules);
        root_.require(lists.has_value(), "codes", lists ? "" : lists.error().context);
        read_sectors();
        read_added_codes();
        options_.region = region(root_, root_.text("region"));
        for (const auto& table : root_.tables(
                 "organisations", {"alias", "id", "name_zh", "name_en", "kind", "region", "roles",
                                   "leads", "sectors", "services", "backup_keys"})) {
            read_organisation(table);
            plan_.organisations.back().backup_keys = read_backup_keys(table);
        }
        read_quorum();
        read_nodes();
        read_confirmations();
        read_planned_services(root_, plan_);
        root_.require(!root_.has("host") || options_.rules >= kFirstRulesWithHosts, "rules",
                      "leave it out, because a host needs version 4");
        if (!mistake_.empty()) {
            return fail(Code::kBadConfig, file.string() + ":" + mistake_);
        }
        plan_.code_lists = lists_;
        options_.plan = plan_;
        return options_;
    }

  private:
    // The message does not repeat the value, which may be a private key.
    static std::vector<std::string> read_backup_keys(const PlanTable& table) {
        constexpr std::size_t kAgeKeyLettersMin = 62;
        auto keys = table.texts("backup_keys");
        for (const std::string& key : keys) {
            table.require(key.starts_with("age1") && key.size() >= kAgeKeyLettersMin, "backup_keys",
                          "write the whole public key that age-keygen printed");
        }
        return keys;
    }

    static std::string word(const PlanTable& table, const std::string& key) {
        std::string value = table.text(key);
        table.require(value.size() <= 32 && value[0] >= 'a' &&
                          value.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") ==
                              std::string::npos,
                      key, "use up to 32 of a-z, 0-9 and hyphen, beginning with a letter", value);
        return value;
    }

    // Values of these enums count from 1.
    template <typename Enum>
    static Enum named(const PlanTable& table, const std::string& key, const std::string& value,
                      Enum last) {
        return static_cast<Enum>(table.choose(key, value, plan_words(last)) + 1);
    }

    bool is_first(const std::string& kind, const std::string& value) {
        return seen_[kind].insert(value).second;
    }

    template <typename Entries>
    void note_codes(const std::string& kind, const Entries& entries) {
        for (const auto& entry : entries) {
            seen_[kind].insert(entry.code());
        }
    }

    std::string region(const PlanTable& table, const std::string& code) {
        table.require(
            seen_["region"].contains(code), "region",
            "unknown; use the GB/T 2260 code of a province or prefecture, or add it to `regions`",
            code);
        return code;
    }

    void read_settings() {
        options_.network_name = word(root_, "name");
        options_.demo = root_.choice("kind", {"production", "demo"}) == "demo";
        options_.sm3 = root_.choice("hash", {"sha256", "sm3"}) == "sm3";
        options_.rules = root_.number("rules", kFirstRules, kNewestRules, kNewestRules);
        if (root_.choice("suite", {"standard", "sm"}) == "sm") {
            options_.suite = Suite::kSm;
            root_.require(options_.sm3 || !root_.has("hash"), "hash",
                          "leave it out, because suite = \"sm\" hashes with SM3");
            root_.require(options_.rules >= kFirstRulesWithSuites, "rules",
                          "leave it out, because suite = \"sm\" needs version 3");
        }
        options_.strict = root_.is_on("strict");
        const std::string policy = root_.choice("policy", {"yunnan", "none"});
        options_.policy = policy == "none" ? "" : policy;
        for (const std::string_view list : {kHolidayList, kWorkdayList}) {
            const std::string key = std::string(list) + 's';
            const auto spans = root_.texts(key);
            root_.require(spans.size() <= kPlannedSpansMax, key,
                          "list at most 400, and propose later years when they come");
            for (const std::string& span : spans) {
                root_.require(parse_day_span(span).has_value(), key, kDaySpanShape, span);
                plan_.calendar.push_back(std::string(list).append(".").append(span));
            }
        }
        root_.require(
            options_.rules != kFirstRules ||
                (!options_.strict && options_.policy.empty() && plan_.calendar.empty()),
            "rules",
            "version 1 needs strict = false, policy = \"none\", and no holidays or workdays");
    }

    void read_sectors() {
        if (root_.has("sectors")) {
            lists_.clear_sectors();
        }
        for (const auto& table : root_.tables("sectors", {"code", "kind", "name_zh", "name_en"})) {
            const std::string code = table.text("code");
            table.require(is_sector_shape(code) && !code.starts_with('P'), "code",
                          "use a capital other than P and two digits, such as J01", code);
            table.require(is_first("sector", code), "code", "listed twice; remove one", code);
            auto& sector = *lists_.add_sectors();
            sector.set_code(code);
            sector.set_kind(table.choice("kind", {"industry", "field"}));
            sector.mutable_name()->set_zh(table.text("name_zh"));
            sector.mutable_name()->set_en(table.text("name_en"));
        }
        root_.require(!lists_.sectors().empty(), "sectors", "list at least one");
        note_codes("sector", lists_.sectors());
    }

    void read_added_codes() {
        note_codes("region", lists_.regions());
        note_codes("currency", lists_.currencies());
        for (const auto& table : root_.tables("regions", {"code", "name_zh"})) {
            const std::string code = table.text("code");
            table.require(is_region_shape(code), "code", "use six digits, the first not 0", code);
            table.require(is_first("region", code), "code", "already known; remove it", code);
            auto& added = *lists_.add_regions();
            added.set_code(code);
            added.set_level("region");
            added.set_name_zh(table.text("name_zh"));
        }
        for (const auto& table : root_.tables("currencies", {"code", "name", "exponent"})) {
            const std::string code = table.text("code");
            table.require(
                code.size() == 3 &&
                    std::ranges::all_of(code, [](char c) { return c >= 'A' && c <= 'Z'; }),
                "code", "use three capitals", code);
            table.require(is_first("currency", code), "code", "already known; remove it", code);
            auto& added = *lists_.add_currencies();
            added.set_code(code);
            added.set_name(table.text("name"));
            added.set_exponent(table.number("exponent", 0, 18, 2));
        }
        const auto by_code = [](const auto& a, const auto& b) { return a.code() < b.code(); };
        const auto sort = [&](auto* list) { std::sort(list->begin(), list->end(), by_code); };
        sort(lists_.mutable_sectors());
        sort(lists_.mutable_regions());
        sort(lists_.mutable_currencies());
    }

    std::vector<PlannedRole> read_roles(const PlanTable& table) {
        std::vector<PlannedRole> roles;
        std::set<std::string> held;
        for (const bool lead : {true, false}) {
            const std::string key = lead ? "leads" : "sectors";
            for (const std::string& code : table.texts(key)) {
                table.require(seen_["sector"].contains(code), key,
                              "no such sector; remove it, or add it to the plan's sectors", code);
                table.require(held.insert(code).second, key, "already in `leads`; remove it here",
                              code);
                table.require(!lead || is_first("lead", code), key,
                              "another organisation leads it; move it to this one's `sectors`",
                              code);
                roles.push_back({wire::SECTOR_AUTHORITY, code, lead});
            }
        }
        for (const std::string& name : table.texts("roles")) {
            const wire::Role role = named(table, "roles", name, wire::Role_MAX);
            table.require(role != wire::SECTOR_AUTHORITY, "roles",
                          "list its sectors in `leads` or `sectors` instead", name);
            table.require(role != wire::SERVICE_PROVIDER, "roles",
                          "list what it offers in `services` instead", name);
            table.require(
                role != wire::PLATFORM_COMPANY, "roles",
                "a tender gives this role; use data-user, and run `sanquan tender open` later",
                name);
            table.require(++holders_[role] == 1 || role != wire::INFORMATISATION_AUTHORITY, "roles",
                          "only one organisation can have this role; remove it from the others",
                          name);
            roles.push_back({role, ""});
        }
        for (const std::string& name : table.texts("services")) {
            roles.push_back({wire::SERVICE_PROVIDER, "", false,
                             named(table, "services", name, wire::ProviderKind_MAX)});
        }
        return roles;
    }

    void read_organisation(const PlanTable& table) {
        const std::string alias = word(table, "alias");
        const std::string id = table.text("id");
        table.require(
            check_organisation_id(id).has_value() && !is_unclaimed_id(id), "id",
            "check the 18 characters of the social credit code, or use X- and a name in capitals",
            id);
        table.require(is_first("id", id), "id", "listed twice; merge the two entries", id);
        table.require(is_first("alias", alias), "alias", "already taken; choose another", alias);
        plan_.organisations.push_back({alias, id, table.text("name_zh"), table.text("name_en"),
                                       named(table, "kind", table.text("kind"), wire::INSTITUTION),
                                       read_roles(table),
                                       region(table, table.text("region", options_.region))});
    }

    void read_quorum() {
        root_.require(holders_[wire::INFORMATISATION_AUTHORITY] == 1, "organisations",
                      "give one of them the role informatisation-authority");
        const int members = holders_[wire::LEADING_GROUP];
        root_.require(members >= 1 && members <= kLeadersMax, "organisations",
                      "give 1 to 64 of them the role leading-group");
        const int least = (members / 2) + 1;
        const int most = members > 2 ? members - 1 : members;
        const std::uint16_t quorum = root_.number("quorum", 1, kLeadersMax, least);
        root_.require(
            quorum >= least && quorum <= most, "quorum",
            fmt::format(
                "a leading group of {} needs a majority that survives a lost key; write {}{}",
                members, least, most > least ? fmt::format(" to {}", most) : ""));
        plan_.leading_group_quorum = quorum;
    }

    std::uint16_t read_port(const PlanTable& table, const std::string& key,
                            const std::string& host) {
        const std::uint16_t port = table.number(key, 1, 65'535, 0);
        const std::string address = client::host_port(host, std::to_string(port));
        table.require(host.empty() == (port == 0), key,
                      "give host, peer_port and client_port together, or none of them");
        table.require(port == 0 || is_first("address", address), key,
                      "used twice; choose another port", address);
        return port;
    }

    void read_nodes() {
        std::vector<PlannedNode> audit_nodes;
        for (const auto& table : root_.tables(
                 "nodes", {"name", "organisation", "role", "host", "peer_port", "client_port"})) {
            PlannedNode node;
            node.name = word(table, "name");
            table.require(is_first("node", node.name), "name", "already taken; choose another",
                          node.name);
            node.organisation = plan_.id_of(table.text("organisation"));
            table.require(seen_["id"].contains(node.organisation), "organisation",
                          "unknown; use the alias or id of one of the [[organisations]]",
                          node.organisation);
            node.validator = table.choice("role", {"validator", "audit"}) == "validator";
            node.host = table.text("host", "");
            table.require(
                node.host.empty() || client::host_kind(node.host) != client::HostKind::kInvalid,
                "host", "use a DNS name or an IP address, without a port", node.host);
            node.peer_port = read_port(table, "peer_port", node.host);
            node.client_port = read_port(table, "client_port", node.host);
            (node.validator ? plan_.nodes : audit_nodes).push_back(std::move(node));
        }
        const std::size_t count = plan_.nodes.size();
        plan_.nodes.insert(plan_.nodes.end(), audit_nodes.begin(), audit_nodes.end());
        root_.require(
            count == 1 || (count >= 4 && count <= limits::kValidatorsMax), "nodes",
            fmt::format(
                "the plan has {} validators; list 4 to 128 to survive a fault, or one for a trial",
                count));
        options_.validators = count;
    }

    void read_confirmations() {
        const std::string key = "archive_confirmations";
        const int most = std::max(plan_.archives(), 1);
        if (root_.is_text(key)) {
            root_.require(root_.text(key) == "auto", key,
                          "write \"auto\", or a number without quotes");
            plan_.archive_confirmations = std::min(most, 2);
            return;
        }
        plan_.archive_confirmations = root_.number(key, 1, kArchiveConfirmationsMax, 1);
        root_.require(
            plan_.archive_confirmations <= most, key,
            fmt::format("nothing could ever be pruned, because each archive node counts once and "
                        "the plan has {}; add [[nodes]] with role = \"audit\", or write {}",
                        plan_.archives(), most));
    }

    std::string mistake_;
    PlanTable root_;
    NetworkOptions options_;
    NetworkPlan plan_;
    wire::Genesis lists_;
    std::map<std::string, std::set<std::string>> seen_;
    std::map<wire::Role, int> holders_;
};

}  // namespace

Result<NetworkOptions> load_plan(const fs::path& file) {
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kPlanBytesMax));
    SANQUAN_TRY_ASSIGN(const toml::table root, parse_toml(text, file, Code::kBadConfig));
    SANQUAN_TRY_ASSIGN(NetworkOptions options, PlanReader(root).read(file));
    SANQUAN_TRY_ASSIGN(NetworkPlan plan, plan_of(options));
    SANQUAN_TRY_ASSIGN(plan.parameters, read_parameters(root, file, options));
    options.plan = std::move(plan);
    return options;
}

}  // namespace sanquan::cli
