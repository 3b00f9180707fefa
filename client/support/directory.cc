#include "client/support/directory.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/support/money_text.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "client/support/typed_yuan.h"
#include "client/support/visible.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/genesis.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::inline support {
namespace {

// BOUND: names are a courtesy, so they must leave most of a node's rate limit to the command itself.
constexpr std::size_t kNameLookUpsMax = 256;
constexpr std::size_t kCandidatesMax = 8;
constexpr std::uint64_t kExponentMax = 38;

using NamesById = std::map<std::string, wire::Text>;

wire::Text name_in(const api::Text& name) {
    wire::Text text;
    text.set_zh(name.zh());
    text.set_en(name.en());
    return text;
}

std::string name_and_id(const Session& session, const wire::Text& name, const std::string& id) {
    const std::string& chosen =
        name.en().empty() || (session.chinese && !name.zh().empty()) ? name.zh() : name.en();
    return visible(chosen.empty() || chosen == id ? id : chosen + " (" + id + ")");
}

std::string folded_name(std::string name) {
    std::ranges::transform(name, name.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return name;
}

// The entries with exactly that name, or otherwise those whose name starts with it: 云南 finds 云南省.
NamesById entries_named(const NamesById& entries, const std::string& text) {
    const std::string wanted = folded_name(text);
    NamesById exact;
    NamesById partial;
    for (const auto& [code, name] : entries) {
        for (const std::string& one : {folded_name(name.zh()), folded_name(name.en())}) {
            if (one.starts_with(wanted)) {
                (one == wanted ? exact : partial).emplace(code, name);
            }
        }
    }
    return exact.empty() ? partial : exact;
}

// A mistyped code goes to the ledger, which refuses it with its own result code.
bool is_meant_as_code(const std::string& text) {
    return text.find_first_not_of("0123456789", 1) == std::string::npos;
}

// Two letters in capitals, and empty for any other text.
std::string as_country_code(std::string text) {
    for (char& letter : text) {
        letter = static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
    }
    const auto is_capital = [](char letter) { return letter >= 'A' && letter <= 'Z'; };
    return text.size() == 2 && std::ranges::all_of(text, is_capital) ? text : "";
}

// `lists` are the commands that show all codes.
Result<std::string> only_code_in(const Session& session, const NamesById& found,
                                 const std::string& text, std::string_view lists) {
    if (found.size() == 1) {
        return found.begin()->first;
    }
    if (found.empty()) {
        return fail(Code::kBadRequest,
                    session.say("'{0}' is neither a code nor a known name; see {1}",
                                "'{0}' 既不是代码，也不是已知名称；请查看 {1}", text, lists));
    }
    std::string message = session.say("'{0}' is ambiguous; give one of these codes:",
                                      "'{0}' 对应多项，请填写其中一个代码：", text);
    std::size_t shown = 0;
    for (const auto& [code, name] : found) {
        if (shown++ == kCandidatesMax) {
            message += "\n  …";
            break;
        }
        message.append("\n  ").append(name_and_id(session, name, code));
    }
    return fail(Code::kBadRequest, message);
}

}  // namespace

class Directory::Sources {
  public:
    explicit Sources(Session& session) : session_(session) {}

    // SECURITY: the chain id vouches for the genesis, so a node cannot move the decimal point of what is signed.
    void load_genesis() {
        if (std::exchange(has_tried_genesis, true) || !session_.profile()) {
            return;
        }
        const client::Profile& profile = **session_.profile();
        auto file = read_whole_file(profile.genesis, kGenesisBytesMax);
        if (!file && connect()) {
            file = ledger_->get_file(api::GetGenesis().format("binary").target());
        }
        const auto genesis = file ? decode_genesis(*file) : tl::unexpected(file.error());
        if (genesis && genesis->chain.id == profile.chain.id) {
            add(genesis->message);
        }
    }

    void add(const wire::Genesis& genesis) {
        for (const auto& entry : genesis.currencies()) {
            exponents[entry.code()] = entry.exponent();
        }
        for (const auto& entry : genesis.organisations()) {
            organisations[entry.id()] = entry.name();
        }
        for (const auto& entry : genesis.sectors()) {
            sectors[entry.code()] = entry.name();
        }
        for (const auto& entry : genesis.regions()) {
            regions[entry.code()].set_zh(entry.name_zh());
        }
    }

    void load_pilot_sectors() {
        if (std::exchange(has_tried_sectors_, true)) {
            return;
        }
        const api::RecordPage answer(ask(api::ListRecords("sector/").limit(200).target()));
        for (const auto& entry : answer.records()) {
            const std::string key = entry.key();
            sectors.emplace(key.substr(key.find('/') + 1),
                            name_in(api::SectorRecord(entry.record()).name()));
        }
    }

    // Countries, and the regions that proposals have added, are rule rows.
    void load_region_rows() {
        if (std::exchange(has_tried_regions_, true)) {
            return;
        }
        const api::RuleRows answer(ask(api::ListRuleRows("region").target()));
        for (const auto& entry : answer.rows()) {
            regions.emplace(entry.row().key(), name_in(entry.row().title()));
            has_region_rows = true;
        }
    }

    // Empty when there is no answer. Unchecked, because a missing name only leaves the bare id.
    api::Part ask(const std::string& target) {
        if (!connect()) {
            return {};
        }
        --look_ups_left;
        ledger_->authenticate_with(reader);
        auto answer = ledger_->get(target);
        if (!answer && (info(answer.error().code).group == CodeGroup::kOperating ||
                        answer.error().code == Code::kRateLimited)) {
            look_ups_left = 0;
        }
        return answer ? api::Part::unchecked(std::move(*answer)) : api::Part();
    }

    std::map<std::string, unsigned> exponents;
    NamesById organisations;
    NamesById assets;
    NamesById sectors;
    NamesById regions;
    const SigningKey* reader = nullptr;
    std::size_t look_ups_left = kNameLookUpsMax;
    bool has_tried_genesis = false;
    bool has_region_rows = false;

  private:
    bool connect() {
        if (look_ups_left > 0 && !ledger_) {
            if (auto opened = open_ledger(session_, "")) {
                ledger_.emplace(std::move(*opened));
            } else {
                look_ups_left = 0;
            }
        }
        return look_ups_left > 0;
    }

    Session& session_;
    std::optional<client::LedgerClient> ledger_;
    bool has_tried_sectors_ = false;
    bool has_tried_regions_ = false;
};

Directory::Directory(Session& session)
    : session_(session), sources_(std::make_unique<Sources>(session)) {}

Directory::~Directory() = default;

void Directory::ask_with(const SigningKey* key) { sources_->reader = key; }

void Directory::stay_offline(const ChainId& chain, const wire::Genesis& standard_lists) {
    sources_->look_ups_left = 0;
    if (const auto profile = session_.profile(); !profile || (*profile)->chain.id != chain) {
        sources_->has_tried_genesis = true;
        sources_->add(standard_lists);
    }
}

void Directory::learn(const api::Tables& answer) {
    const api::MapOfText names = answer.names();
    for (const std::string& id : names.keys()) {
        sources_->organisations.emplace(id, name_in(names.of(id)));
    }
    const api::MapOfNumber currencies = answer.currencies();
    for (const std::string& code : currencies.keys()) {
        if (const auto decimals = currencies.of(code); decimals <= kExponentMax) {
            sources_->exponents.emplace(code, static_cast<unsigned>(decimals));
        }
    }
}

Result<unsigned> Directory::exponent(const std::string& currency) {
    sources_->load_genesis();
    const auto found = sources_->exponents.find(currency);
    if (found == sources_->exponents.end()) {
        return fail(Code::kBadAmount, session_.say("the profile's genesis lists no currency {0}",
                                                   "创世文件中没有币种 {0}", currency));
    }
    return found->second;
}

std::string Directory::money(const std::string& minor_units, const std::string& currency) {
    const auto decimals = exponent(currency);
    return visible((currency.empty() ? "" : currency + ' ') +
                   (decimals
                        ? decimal_text(minor_units, *decimals)
                        : session_.say("{0} (minor units)", "{0}（最小货币单位）", minor_units)));
}

std::string Directory::organisation(const std::string& id) {
    sources_->load_genesis();
    const auto [entry, is_new] = sources_->organisations.try_emplace(id);
    if (is_new && session_.shows_names() && check_organisation_id(id)) {
        const api::Organisation answer(sources_->ask(api::GetOrganisation(id).target()));
        entry->second = name_in(answer.organisation().name());
    }
    return name_and_id(session_, entry->second, id);
}

std::string Directory::asset(const std::string& code) {
    const auto [entry, is_new] = sources_->assets.try_emplace(code);
    if (is_new && session_.shows_names() && parse_asset_code(code)) {
        const api::Asset answer(sources_->ask(api::GetAsset(code).target()));
        entry->second = name_in(answer.dataset().dataset().title());
    }
    return name_and_id(session_, entry->second, code);
}

std::string Directory::sector(const std::string& code) {
    sources_->load_genesis();
    if (!sources_->sectors.contains(code) && session_.shows_names() && is_sector_shape(code)) {
        sources_->load_pilot_sectors();
    }
    return name_and_id(session_, sources_->sectors[code], code);
}

std::string Directory::region(const std::string& code) {
    sources_->load_genesis();
    if (!sources_->regions.contains(code) &&
        (is_region_shape(code) || !as_country_code(code).empty())) {
        sources_->load_region_rows();
    }
    const auto found = sources_->regions.find(code);
    return found == sources_->regions.end() ? visible(code)
                                            : name_and_id(session_, found->second, code);
}

Result<TypedMoney> Directory::parse_money(const std::string& text) {
    const std::string coded = with_currency_code(text);
    const auto gap = coded.find_first_of(": ");
    if (gap == std::string::npos) {
        return fail(Code::kBadAmount, session_.say("'{0}' needs an amount and a currency",
                                                   "'{0}' 须包含金额和币种", text));
    }
    std::string number = coded.substr(0, gap);
    std::string currency = coded.substr(gap + 1);
    if (coded[gap] == ':' && number.find_first_of(".,") == std::string::npos) {
        SANQUAN_TRY_ASSIGN(const Amount minor_units, Amount::parse(number));
        return TypedMoney{minor_units, currency};
    }
    if (std::isalpha(static_cast<unsigned char>(coded.front())) != 0) {
        std::swap(number, currency);
    }
    SANQUAN_TRY_ASSIGN(const unsigned decimals, exponent(currency));
    SANQUAN_TRY_ASSIGN(const Amount amount, parse_decimal(number, decimals));
    if (decimals > 0 && number.find('.') == std::string::npos) {
        return fail(Code::kBadAmount,
                    session_.say("'{0}' could mean whole or minor units; add a decimal point",
                                 "'{0}' 的单位不明确，请写出小数点", text));
    }
    return TypedMoney{amount, currency};
}

Result<std::string> Directory::sector_code(const std::string& text) {
    if (is_meant_as_code(text)) {
        return text;
    }
    SANQUAN_TRY(session_.profile());
    sources_->load_genesis();
    sources_->load_pilot_sectors();
    return only_code_in(session_, entries_named(sources_->sectors, text), text,
                        "sanquan record show sector/");
}

Result<std::string> Directory::region_code(const std::string& text) {
    if (is_meant_as_code(text)) {
        return text;
    }
    SANQUAN_TRY(session_.profile());
    sources_->load_genesis();
    sources_->load_region_rows();
    std::string country = as_country_code(text);
    // Without a node's list, the ledger judges the code later.
    if (!country.empty() && (sources_->regions.contains(country) || !sources_->has_region_rows)) {
        return country;
    }
    // Two letters are never the start of a name. Otherwise Canada's CA would find Cambodia.
    return only_code_in(
        session_, country.empty() ? entries_named(sources_->regions, text) : NamesById(), text,
        session_.say(
            "sanquan record show region/, and for countries sanquan code-lists show region",
            "sanquan record show region/；国家见 sanquan code-lists show region"));
}

std::string Directory::place_code(const std::string& text) {
    return as_country_code(text) == text ? text : region_code(text).value_or(text);
}

}  // namespace sanquan::inline support
