#include "client/cli/processes/practice.h"

#include <fmt/core.h>

#include <array>
#include <boost/json/serialize.hpp>
#include <fstream>
#include <map>
#include <vector>

#include "client/lib/profile.h"
#include "client/support/answer.h"
#include "client/support/free_ports.h"
#include "client/support/patience.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"
#include "ledger/display/console_files.h"
#include "ledger/model/genesis.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPracticeFileBytesMax = 1U << 20U;
constexpr std::uint16_t kUsualConsolePort = 7380;
constexpr auto kServicePatience = std::chrono::seconds(60);

struct PracticeServiceKind {
    const char* name;
    const char* option;  // makes it manual
    const char* command;
    const char* ready;  // stands in its log once it works
};

constexpr auto kPracticeServices = std::to_array<PracticeServiceKind>({
    {"offices", "offices", "practice", "--offices manual"},
    {"delivery", "delivery", "serve", R"("event":"serving")"},
    {"bureau", "delivery", "serve", R"("event":"serving")"},
    {"console", "console", "console", R"("url":)"},
});

fs::path practice_settings_file(const fs::path& directory) {
    return directory / "practice" / "settings.json";
}

// A running service is known by this path, in whichever way the folder is named.
std::string real_folder(const fs::path& directory) {
    std::error_code error;
    const fs::path real = fs::canonical(directory, error);
    return (error ? directory : real).string();
}

boost::json::object object_or_empty(const std::string& text) {
    const auto parsed = parse_strict_json(text);
    return parsed && parsed->is_object() ? parsed->get_object() : boost::json::object();
}

std::vector<std::string> practice_service_words(const Language& language, const Practice& practice,
                                                const PracticeServiceKind& kind) {
    std::vector<std::string> words{sibling_program("sanquan"),      "--lang",
                                   language.chinese ? "zh" : "en",  "--profile",
                                   real_folder(practice.directory), kind.command};
    const std::string name = kind.name;
    const std::uint64_t base = member_number(practice.founding, "--base-port");
    if (name == "offices") {
        words.push_back(name);
    } else if (name == "delivery") {
        words.insert(words.end(), {"--json", "--as", kPracticeSeller});
        if (base != 0) {
            words.push_back(fmt::format("--address=127.0.0.1:{}", base + 1));
        }
    } else if (name == "bureau") {
        // Scripts count on the ports after --base-port, and visitors come through the console.
        words.insert(words.end(), {"--json", "--as", kPracticeProvider,
                                   fmt::format("--address=127.0.0.1:{}", ephemeral_port())});
    } else {
        const bool is_usual = base == 0 && !is_port_taken("127.0.0.1", kUsualConsolePort);
        words.insert(words.end(),
                     {"--json", "--port", std::to_string(is_usual ? kUsualConsolePort : base)});
    }
    return words;
}

Status await_practice_service(const Language& language, const Background& service,
                              const PracticeServiceKind& kind, std::size_t log_size) {
    for (const Poll poll(kServicePatience, std::chrono::milliseconds(20));;) {
        std::ifstream log(service.log);
        log.seekg(static_cast<std::streamoff>(log_size));
        for (std::string line; std::getline(log, line);) {
            if (line.find(kind.ready) != std::string::npos) {
                return {};
            }
        }
        if (!service.pid() || !poll.again()) {
            return fail(Code::kIo, language.say("a service did not start; `sanquan practice --{0} "
                                                "manual` goes on without it. The end of {1}:\n{2}",
                                                "有一项服务未能启动；可用 `sanquan practice --{0} "
                                                "manual` 跳过。{1} 的末尾：\n{2}",
                                                kind.option, service.log.string(),
                                                service.log_tail(log_size)));
        }
    }
}

}  // namespace

bool is_practice_folder(const fs::path& directory) {
    std::error_code ignored;
    return fs::exists(practice_settings_file(directory), ignored);
}

Result<Practice> load_practice(const Language& language, const fs::path& directory) {
    const auto refusal =
        fail(Code::kBadRequest,
             language.say("{0} is not a practice network; `sanquan practice --dir FOLDER` makes "
                          "one in a new folder",
                          "{0} 不是练习网络；可用 `sanquan practice --dir 目录` 在新目录中创建",
                          directory.string()));
    if (!is_practice_folder(directory)) {
        return refusal;
    }
    // SECURITY: settings can be copied, and client.toml edited. Every signature names the chain id, which covers the ledger's kind.
    SANQUAN_TRY_ASSIGN(const auto profile, client::load_profile(directory));
    SANQUAN_TRY_ASSIGN(const Bytes file, read_whole_file(profile.genesis, kGenesisBytesMax));
    SANQUAN_TRY_ASSIGN(const auto genesis, decode_genesis(file));
    if (genesis.chain.id != profile.chain.id || genesis.message.profile() != wire::DEMO) {
        return refusal;
    }
    SANQUAN_TRY_ASSIGN(const Bytes saved,
                       read_whole_file(practice_settings_file(directory), kPracticeFileBytesMax));
    const auto settings = object_or_empty(saved);
    if (!settings.contains("founding")) {
        return refusal;
    }
    const auto manual = member_texts(settings, "manual");
    const auto companies = member_texts(settings, "companies");
    const auto bureaus = member_texts(settings, "bureaus");
    return Practice{directory,
                    member_object(settings, "founding"),
                    {manual.begin(), manual.end()},
                    {companies.begin(), companies.end()},
                    {bureaus.begin(), bureaus.end()}};
}

Status save_practice(const Practice& practice) {
    const fs::path file = practice_settings_file(practice.directory);
    std::error_code ignored;
    fs::create_directories(file.parent_path(), ignored);
    const boost::json::object settings{
        {"founding", practice.founding},
        {"manual", boost::json::array(practice.manual.begin(), practice.manual.end())},
        {"bureaus", boost::json::array(practice.bureaus.begin(), practice.bureaus.end())},
        {"companies", boost::json::array(practice.companies.begin(), practice.companies.end())}};
    return replace_file(file, boost::json::serialize(settings) + '\n');
}

Background practice_service(const fs::path& directory, const std::string& name) {
    std::string mark = real_folder(directory) + '\0';
    for (const PracticeServiceKind& kind : kPracticeServices) {
        mark += name == kind.name ? kind.command : "";
    }
    const fs::path folder = directory / "practice";
    return {name, folder / (name + ".pid"), folder / (name + ".log"), mark};
}

Status start_practice_services(const Language& language, const Practice& practice) {
    std::map<const PracticeServiceKind*, std::size_t> log_sizes_before;
    for (const PracticeServiceKind& kind : kPracticeServices) {
        const Background service = practice_service(practice.directory, kind.name);
        if (practice.manual.contains(kind.option) ||
            (service.name == "bureau" && !practice.bureaus.contains(kPracticeProvider))) {
            SANQUAN_TRY(stop_all({service}, kServicePatience));
        } else if (!service.pid() && (service.name != "console" || !installed_console().empty())) {
            log_sizes_before[&kind] = service.log_size();
            SANQUAN_TRY(service.start(practice_service_words(language, practice, kind)));
        }
    }
    for (const auto& [kind, log_size] : log_sizes_before) {
        SANQUAN_TRY(await_practice_service(
            language, practice_service(practice.directory, kind->name), *kind, log_size));
    }
    return {};
}

Status stop_practice_services(const fs::path& directory, std::chrono::seconds deadline) {
    std::vector<Background> services;
    services.reserve(kPracticeServices.size());
    for (const PracticeServiceKind& kind : kPracticeServices) {
        services.push_back(practice_service(directory, kind.name));
    }
    SANQUAN_TRY(stop_all(services, deadline));
    return {};
}

std::string practice_console_url(const fs::path& directory) {
    const Background console = practice_service(directory, "console");
    std::string url;
    std::ifstream log(console.log);
    for (std::string line; std::getline(log, line);) {
        if (const auto said = object_or_empty(line); said.contains("url")) {
            url = member_text(said, "url");
        }
    }
    return console.pid() ? url : std::string();
}

std::string practice_services_text(const Language& language, const fs::path& directory) {
    const Background offices = practice_service(directory, "offices");
    std::string lines =
        offices.pid() ? language.say("  offices    approve by themselves; their log is {0}\n",
                                     "  审批  各部门自动批准，记录见 {0}\n", offices.log.string())
                      : language.say("  offices    wait for you: sanquan approve --as OFFICE\n",
                                     "  审批  须手动办理：sanquan approve --as 部门\n");
    const std::string senders =
        practice_service(directory, "bureau").pid()
            ? language.say("{0} and {1}", "{0} 和 {1}", kPracticeSeller, kPracticeProvider)
            : kPracticeSeller;
    lines +=
        practice_service(directory, "delivery").pid()
            ? language.say("  delivery   runs for {0}\n", "  交付  {0} 的交付服务已启动\n", senders)
            : language.say("  delivery   is yours to start: sanquan serve --as {0}\n",
                           "  交付  须自行启动：sanquan serve --as {0}\n", kPracticeSeller);
    if (const std::string url = practice_console_url(directory); !url.empty()) {
        lines += language.say(
            "  console    {0}\n             Sign in with a key file from {1}, and the line in "
            "{1}/passphrase.\n",
            "  网页  {0}\n        请用 {1} 中的密钥文件登录，口令见 {1}/passphrase。\n", url,
            (directory / "keys").string());
    } else if (!installed_console().empty()) {
        lines += language.say("  console    is yours to start: sanquan console\n",
                              "  网页  须自行启动：sanquan console\n");
    }
    return lines;
}

}  // namespace sanquan::cli
