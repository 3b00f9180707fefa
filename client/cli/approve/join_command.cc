// `sanquan join`: makes the applicant's key, its alias and its application file.
#include <algorithm>
#include <cctype>
#include <filesystem>
#include <memory>
#include <system_error>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/approve/application.h"
#include "client/cli/approve/commands.h"
#include "client/cli/queries/standing.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/key_choice.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/social_credit_code.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kDivisionStart = 2;  // in a credit code
constexpr std::size_t kDivisionDigits = 6;

struct JoinFlags {
    std::string name;
    std::vector<std::string> names;
    std::string credit_code;
    std::string kind;
    std::string region;
    std::filesystem::path network;
    std::filesystem::path out;
    KeyChoice keys;
};

std::string in_capitals(std::string text) {
    std::ranges::transform(text, text.begin(), [](unsigned char letter) {
        return letter < 0x80 ? static_cast<char>(std::toupper(letter)) : static_cast<char>(letter);
    });
    return text;
}

// In UTF-8, the common Chinese characters begin with these bytes.
bool has_chinese_letters(const std::string& name) {
    return std::ranges::any_of(name,
                               [](unsigned char byte) { return byte >= 0xE4 && byte <= 0xE9; });
}

// "lake-weather" is "Lake Weather".
std::string name_for_alias(std::string alias) {
    bool starts_word = true;
    for (char& letter : alias) {
        const bool is_gap = letter == '-';
        letter = is_gap ? ' ' : (starts_word ? in_capitals({letter}).front() : letter);
        starts_word = is_gap;
    }
    return alias;
}

Status fill_applicant_names(const Context& context, const JoinFlags& flags,
                            Application& application) {
    wire::Text& name = *application.organisation.mutable_name();
    std::vector<std::string> given = flags.names;
    const bool is_alias = flags.name == application.alias && !has_chinese_letters(flags.name);
    if (!is_alias) {
        given.insert(given.begin(), flags.name);
    } else if (given.empty() && name.en().empty() && name.zh().empty()) {
        given.push_back(name_for_alias(flags.name));
    }
    for (const std::string& one : given) {
        if (one.empty() || one.size() > limits::kNameBytesMax || !check_utf8(one) ||
            visible(one) != one) {
            return fail(Code::kBadText,
                        context.say("a name is plain text of 1 to 512 bytes in UTF-8",
                                    "名称须为 1 至 512 字节的 UTF-8 纯文本"));
        }
        *(has_chinese_letters(one) ? name.mutable_zh() : name.mutable_en()) = one;
    }
    return {};
}

// The credit code; otherwise the id that the alias has, or one made from it.
Result<std::string> applicant_id(const Context& context, const client::Profile& profile,
                                 const JoinFlags& flags, const std::string& alias) {
    if (!flags.credit_code.empty()) {
        std::string code = in_capitals(flags.credit_code);
        std::erase_if(code, [](char letter) { return letter == ' ' || letter == '-'; });
        if (!check_social_credit_code(code)) {
            return fail(Code::kBadSocialCreditCode,
                        context.say("compare '{0}' with the 18 characters on the business licence",
                                    "请将“{0}”与营业执照上的 18 位代码核对", flags.credit_code));
        }
        return code;
    }
    if (std::string known = profile.organisation_id(alias); known != alias) {
        return known;
    }
    return id_for_alias(alias);
}

// The smallest listed division around the one in the credit code; otherwise that of the informatisation authority.
Result<std::string> usual_region(Context& context, client::LedgerClient& ledger,
                                 const std::string& id) {
    for (std::size_t kept = kDivisionDigits; kept > 0 && !id.starts_with("X-"); kept -= 2) {
        std::string code = id.substr(kDivisionStart, kept);
        code.resize(kDivisionDigits, '0');
        if (context.directory().region(code) != code) {
            return code;
        }
    }
    SANQUAN_TRY_ASSIGN(const auto page, api::list_records(ledger, "governance"));
    SANQUAN_TRY_ASSIGN(const auto governance,
                       api::GovernanceRecord::read(page.records().front().record().json()));
    return region_of(context, governance.informatisation_authority());
}

// What was typed, over what an earlier run wrote, over the defaults.
Result<Application> draft_application(Context& context, client::LedgerClient& ledger,
                                      const JoinFlags& flags, const std::string& alias,
                                      const std::filesystem::path& file) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    std::error_code ignored;
    auto earlier = std::filesystem::is_regular_file(file, ignored)
                       ? load_application(context, profile->chain, file)
                       : fail(Code::kNotFound);
    Application application =
        earlier && earlier->alias == alias ? *earlier : Application{alias, {}};
    wire::RegisterOrganisation& organisation = application.organisation;
    SANQUAN_TRY(fill_applicant_names(context, flags, application));
    if (organisation.id().empty() || !flags.credit_code.empty()) {
        SANQUAN_TRY_ASSIGN(*organisation.mutable_id(),
                           applicant_id(context, *profile, flags, alias));
    }
    wire::OrganisationKind kind = organisation.kind();
    wire::OrganisationKind_Parse(flags.kind, &kind);
    organisation.set_kind(kind == wire::ORGANISATION_KIND_UNSPECIFIED ? wire::ENTERPRISE : kind);
    if (!flags.region.empty()) {
        SANQUAN_TRY_ASSIGN(*organisation.mutable_region(),
                           context.directory().region_code(flags.region));
    } else if (organisation.region().empty()) {
        SANQUAN_TRY_ASSIGN(*organisation.mutable_region(),
                           usual_region(context, ledger, organisation.id()));
    }
    return application;
}

// A key of the applicant's own, never one that a wallet derives for it, unless the ledger lists that one already.
Result<const SigningKey*> applicant_key(Context& context, const std::string& id,
                                        const ApplicantStanding& standing,
                                        const client::KeySource& source) {
    SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
    if (!source.address.empty() && standing.is_registered()) {
        SANQUAN_TRY(ring->create(id, source));
    }
    if (!standing.is_registered()) {
        const auto own = ring->organisations().value_or(std::vector<std::string>());
        if (!std::ranges::binary_search(own, id) || !source.address.empty()) {
            return ring->create(id, source);
        }
        SANQUAN_TRY_ASSIGN(const auto held, ring->keys_of(id));
        // Once the applicant has asked for a key in a device, that one applies.
        const auto in_device =
            std::ranges::find_if(held, [](const auto* key) { return key->device() != nullptr; });
        if (in_device != held.end()) {
            return *in_device;
        }
        return source.device.empty() ? held.front() : ring->create(id, source);
    }
    const bool has_key_folder = ring->organisations().has_value();
    SANQUAN_TRY_ASSIGN(const auto held,
                       has_key_folder ? keys_here(context)(id) : Result<SigningKeys>());
    const auto live = live_key_ids(standing.entry, context.ledger_time());
    for (const SigningKey* key : held) {
        if (live.contains(key->id().hex())) {
            return key;
        }
    }
    return fail(
        Code::kOrganisationExists,
        context.say("{0} is registered with keys that are not here. Join under another name "
                    "or with --credit-code. An employee runs `sanquan team join`. If its keys are "
                    "lost, ask the informatisation authority "
                    "for `sanquan org claim`",
                    "{0} 已登记，但其密钥不在此处。请换用其他名称或指定 --credit-code。"
                    "员工请执行 `sanquan team join`。"
                    "密钥丢失的，请联系信息化主管部门办理 `sanquan org claim`",
                    id));
}

// An applicant that adds its credit code keeps its alias, as long as nobody has registered the earlier id.
Status check_alias_is_free(Context& context, client::LedgerClient& ledger,
                           const Application& application, const std::string& present) {
    if (present == application.alias || present == application.organisation.id()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto other, load_standing(ledger, present, context.ledger_time()));
    return other.is_registered()
               ? fail(Code::kOrganisationExists,
                      context.say(
                          "{0} already stands for {1} in this profile; join under another name",
                          "本配置中 {0} 已是 {1} 的别名；请换用其他名称", application.alias,
                          present))
               : Status();
}

// The register cannot be changed by applying again, so the file then repeats what it says.
Status follow_register(const ApplicantStanding& standing,
                       wire::RegisterOrganisation& organisation) {
    const auto entry = standing.entry.organisation();
    return from_json(boost::json::object{{"id", organisation.id()},
                                         {"name", entry.name().json()},
                                         {"kind", entry.kind_text()},
                                         {"region", entry.region()}},
                     organisation);
}

std::string key_place_text(const Context& context, const SigningKey& key,
                           const std::filesystem::path& keys_dir, const std::string& alias) {
    if (key.device()) {
        return context.say(
            "Your key is in its device, and its address in {0}. You act with --as {1}.\n",
            "密钥保存在设备中，其地址记在 {0}。此后用 --as {1} 以本机构名义操作。\n",
            visible(keys_dir.string()), alias);
    }
    return context.say("Your key is in {0}; back that folder up. You act with --as {1}.\n",
                       "密钥保存在 {0}，请备份该目录。此后用 --as {1} 以本机构名义操作。\n",
                       visible(keys_dir.string()), alias);
}

Status run_join(Context& context, const JoinFlags& flags) {
    const std::string alias = alias_for_name(flags.name);
    if (alias.empty() || check_organisation_id(flags.name)) {
        return fail(
            Code::kBadRequest,
            context.say("give a name, such as lake-weather; a credit code goes after --credit-code",
                        "请给出名称，如 lake-weather；统一社会信用代码请用 --credit-code 指定"));
    }
    SANQUAN_TRY(flags.network.empty() ? Status() : adopt_network(context, flags.network));
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    const auto file =
        flags.out.empty() ? std::filesystem::path(alias + ".application.json") : flags.out;
    SANQUAN_TRY_ASSIGN(Application application,
                       draft_application(context, ledger, flags, alias, file));
    const std::string id = application.organisation.id();
    const std::string present = profile->organisation_id(alias);
    SANQUAN_TRY(check_alias_is_free(context, ledger, application, present));
    SANQUAN_TRY_ASSIGN(const auto standing, load_standing(ledger, id, context.ledger_time()));
    SANQUAN_TRY_ASSIGN(
        const SigningKey* key,
        applicant_key(context, id, standing, flags.keys.for_organisation(profile->chain.suite)));
    SANQUAN_TRY(standing.is_registered() ? follow_register(standing, application.organisation)
                                         : Status());
    SANQUAN_TRY_ASSIGN(const std::string text,
                       signed_application(profile->chain, application, *key));
    SANQUAN_TRY_ASSIGN(application, parse_application(context, profile->chain, text));
    SANQUAN_TRY(replace_file(file, text));
    const bool has_alias = remember_alias(context, alias, id, present == id ? "" : present);

    const std::string heading =
        standing.is_registered()
            ? context.say("You are registered{0}, as below.", "本机构已登记{0}，信息如下。",
                          standing.is_member ? context.say(" and a member", "并已入会") : "")
            : context.say("Your application is in {0}. It holds no secret.",
                          "申请文件为 {0}，其中不含秘密。", visible(file.string()));
    show(context,
         {{"organisation", id},
          {"alias", has_alias ? alias : id},
          {"key_id", key->id().hex()},
          {"file", file.string()},
          {"registered", standing.is_registered() && !standing.is_unconfirmed},
          {"member", standing.is_member}},
         paint(context, 'b', heading) + '\n' + application_lines(context, application) +
             key_place_text(context, *key, profile->keys_dir, has_alias ? alias : id) +
             joining_steps_text(context, standing, id, file.string()));
    return {};
}

}  // namespace

void add_join_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<JoinFlags>();
    auto* command = app.add_command("join", "Apply to join: make your key and an application file",
                                    "申请加入：生成本机构的密钥和申请文件",
                                    "sanquan join lake-weather\n"
                                    "  sanquan join lake-ferry --name 湖区轮渡 --credit-code "
                                    "91350100M000100Y43 --network net/client.toml");
    command->add_note("Run it again to see how far the application has come. It keeps your key.\n",
                      "再次执行可查看申请进度，密钥保持不变。\n");
    command->add_options({
        {"applicant", &flags->name, "What you call yourself after --as, or your name",
         "本机构的别名（用于 --as）或名称", mandatory()},
        {"--name", &flags->names, "Registered name, in Chinese or English; give it twice for both",
         "登记名称，中文或英文；可指定两次，各用一种语言", one_value_each()},
        {"--credit-code", &flags->credit_code, "Unified social credit code, which becomes your id",
         "统一社会信用代码，用作机构编号"},
    });
    command
        ->add_option(
            "--kind", flags->kind,
            context.say("Kind of organisation (default: ENTERPRISE)", "机构类型（默认为企业）"))
        ->one_of_any_case({"ENTERPRISE", "INSTITUTION", "ASSOCIATION", "GOVERNMENT_BODY"});
    command->add_options({
        {"--region", &flags->region,
         "Region, or country if abroad, by code or name (default: from the credit code, or the "
         "network's)",
         "地区代码或名称，境外机构填所在国家（默认取自信用代码，或为本网络所在地区）"},
        {"--network", &flags->network,
         "The network's public client.toml, if you have no profile yet",
         "网络的公开配置 client.toml（尚无本方配置时使用）"},
        {"-o,--out", &flags->out, "Application file (default: NAME.application.json)",
         "申请文件（默认为 名称.application.json）"},
    });
    add_device_options(*command, context, flags->keys);
    add_organisation_key_option(*command, context, flags->keys);
    on_call(command, context, [&context, flags] { return run_join(context, *flags); });
    add_team_join_command(app, context);
}

}  // namespace sanquan::cli
