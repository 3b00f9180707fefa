#include "client/cli/approve/application.h"

#include <boost/json/serialize.hpp>
#include <sstream>
#include <string_view>
#include <utility>
#include <vector>

#include "client/cli/policy/form_text.h"
#include "client/cli/shell/record_text.h"
#include "client/import/catalogues/decode.h"
#include "client/import/catalogues/loose_json.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::string_view kApplicationFormat = "sanquan-application/1";
constexpr std::size_t kApplicationBytesMax = 64U << 10U;

Bytes application_message(const Chain& chain, const Application& application) {
    return domain_message("application", chain.id,
                          application.alias + '\0' + encode(application.organisation));
}

// One member to a line, so that people can read the file and mail programs have little to wrap.
std::string indented_json(const json::value& value, const std::string& indent) {
    const std::string inner = indent + "  ";
    std::string text;
    if (const auto* object = value.if_object()) {
        for (const auto& member : *object) {
            text += fmt::format("{0}\n{1}\"{2}\": {3}", text.empty() ? "" : ",", inner,
                                std::string(member.key()), indented_json(member.value(), inner));
        }
        return '{' + text + '\n' + indent + '}';
    }
    if (const auto* items = value.if_array()) {
        for (const auto& item : *items) {
            text.append(text.empty() ? "" : ", ").append(indented_json(item, indent));
        }
        return '[' + text + ']';
    }
    return json::serialize(value);
}

std::string with_replaced(std::string text, std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
        text.replace(at, from.size(), to);
    }
    return text;
}

// The object on one line, without a reply's ">" and the greetings around it. `joint` stands where a line was broken.
std::string unmailed(const std::string& text, std::string_view joint) {
    std::istringstream lines(with_replaced(with_replaced(text, "\u00A0", " "), "\r", "\n"));
    std::string joined;
    for (std::string line; std::getline(lines, line);) {
        line.erase(0, line.find_first_not_of("> \t"));
        line.erase(line.find_last_not_of(" \t") + 1);
        joined.append(line).append(line.empty() ? "" : joint);
    }
    std::string_view rest = joined;
    rest.remove_prefix(std::min(rest.find('{'), rest.size()));
    return std::string(imports::forms::take_span(rest));
}

// What the file may have said before somebody sent it on. A name may hold curly quotes itself, so both readings are tried.
std::vector<std::string> application_readings(const Bytes& bytes) {
    std::vector<std::string> readings;
    for (const char* encoding : {"", "GB18030", "WINDOWS-1252"}) {
        const auto decoded = imports::forms::decode_text(bytes, encoding);
        const std::string text = decoded ? decoded->text : std::string();
        readings.push_back(text);
        for (const std::string& quoted :
             {text, with_replaced(with_replaced(text, "“", "\""), "”", "\"")}) {
            readings.push_back(unmailed(quoted, ""));
            readings.push_back(unmailed(quoted, " "));
        }
    }
    return readings;
}

Status check_application(const Chain& chain, const Application& application,
                         const Bytes& signature) {
    const wire::RegisterOrganisation& organisation = application.organisation;
    SANQUAN_TRY(check_organisation_id(organisation.id()));
    // SECURITY: the office sees one key and no term, so nothing else may be registered.
    if (organisation.keys_size() != 1 || organisation.threshold() != 1 ||
        !organisation.source().empty() || organisation.keys(0).valid_from_ms() != 0 ||
        organisation.keys(0).valid_until_ms() != 0 ||
        application.alias != alias_for_name(application.alias)) {
        return fail(Code::kBadApplication);
    }
    SANQUAN_TRY_ASSIGN(const PublicKey key, from_wire(organisation.keys(0).key()));
    SANQUAN_TRY(verify(key, possession_message(chain, organisation.id(), key),
                       organisation.keys(0).possession()));
    return verify(key, application_message(chain, application), signature);
}

Result<Application> application_in(const Chain& chain, const json::object& file) {
    Application application{member_text(file, "alias"), {}};
    SANQUAN_TRY(from_json(member_object(file, "organisation"), application.organisation));
    SANQUAN_TRY_ASSIGN(const Bytes signature, from_hex(member_text(file, "signature")));
    SANQUAN_TRY(check_application(chain, application, signature));
    return application;
}

}  // namespace

Result<std::string> signed_application(const Chain& chain, Application application,
                                       const SigningKey& key) {
    wire::RegisterOrganisation& organisation = application.organisation;
    organisation.clear_keys();
    wire::KeyRegistration& registration = *organisation.add_keys();
    *registration.mutable_key() = to_wire(key.public_key());
    SANQUAN_TRY_ASSIGN(
        *registration.mutable_possession(),
        key.try_sign(possession_message(chain, organisation.id(), key.public_key())));
    organisation.set_threshold(1);
    SANQUAN_TRY_ASSIGN(const Bytes signature,
                       key.try_sign(application_message(chain, application)));
    const json::object file{{"format", kApplicationFormat},
                            {"chain_id", chain.id.hex()},
                            {"alias", application.alias},
                            {"organisation", to_json(organisation)},
                            {"signature", to_hex(signature)}};
    return indented_json(file, "") + '\n';
}

Result<Application> parse_application(const Context& context, const Chain& chain,
                                      const Bytes& text) {
    const char* problem =
        text.find("PRIVATE KEY") == Bytes::npos
            ? context.say("this is not a whole application file of `sanquan join`",
                          "这不是 `sanquan join` 生成的完整申请文件")
            : context.say("this is a private key, which must stay with its owner",
                          "这是私钥，须由持有方自行保管");
    bool is_for_this_chain = false;
    for (const std::string& reading : application_readings(text)) {
        const json::value value = imports::forms::value_of(reading);
        const json::object* file = value.if_object();
        if (file == nullptr || member_text(*file, "format") != kApplicationFormat) {
            continue;
        }
        if (auto application = application_in(chain, *file)) {
            return application;
        }
        is_for_this_chain |= member_text(*file, "chain_id") == chain.id.hex();
        problem = is_for_this_chain
                      ? context.say("it was changed after the applicant signed it",
                                    "该文件在申请方签名后被改动")
                      : context.say("it was made for another network", "该文件是为其他网络生成的");
    }
    return fail(Code::kBadApplication, problem);
}

Result<Application> load_application(const Context& context, const Chain& chain,
                                     const std::filesystem::path& file) {
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kApplicationBytesMax));
    auto application = parse_application(context, chain, text);
    if (!application) {
        application.error().context.insert(0, file.string() + ": ");
    }
    return application;
}

std::string applicant_key_id(const Application& application) {
    const auto key = from_wire(application.organisation.keys(0).key());
    return key ? key->id().hex() : std::string();
}

std::string application_lines(const Context& context, const Application& application) {
    const wire::RegisterOrganisation& organisation = application.organisation;
    const bool has_credit_code = !organisation.id().starts_with("X-");
    LabelledLines lines(context);
    lines.add("name", "英文名称", organisation.name().en());
    lines.add("Chinese name", "名称", organisation.name().zh());
    lines.add(has_credit_code ? "credit code" : "id",
              has_credit_code ? "统一社会信用代码" : "机构编号", organisation.id());
    lines.add("alias", "别名", application.alias);
    lines.add("kind", "类型", word_text(context, wire::OrganisationKind_Name(organisation.kind())));
    lines.add("region", "地区", context.directory().region(organisation.region()));
    lines.add("key id", "密钥编号", applicant_key_id(application));
    return lines.text();
}

}  // namespace sanquan::cli
