#include "client/cli/shell/command.h"

#include <unistd.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cstdio>
#include <filesystem>
#include <iostream>
#include <iterator>
#include <tuple>

#include "client/cli/shell/confirm.h"
#include "client/cli/shell/text_warning.h"
#include "client/support/error_text.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"

namespace sanquan::cli {
namespace {

ExitCode exit_code_of(Code code) {
    if (code == Code::kProofInvalid) {
        return ExitCode::kRefused;  // a verification said no, whoever made the proof
    }
    switch (info(code).group) {
        case CodeGroup::kMalformed:
            return ExitCode::kUsage;
        case CodeGroup::kUnauthorised:
        case CodeGroup::kConflict:
        case CodeGroup::kExpired:
        case CodeGroup::kLimit:
            return ExitCode::kRefused;
        case CodeGroup::kOk:
        case CodeGroup::kOperating:
            break;
    }
    return ExitCode::kFailed;
}

std::string visible_lines(std::string_view text) {
    std::string shown;
    for (std::size_t start = 0; start <= text.size();) {
        const auto end = std::min(text.find('\n', start), text.size());
        shown += (start == 0 ? "" : "\n") + visible(text.substr(start, end - start));
        start = end + 1;
    }
    return shown;
}

struct Advice {
    Code code;
    const char* english;
    const char* chinese;
};

constexpr const char* kCheckDevice =
    "repeat the command once that is mended; `sanquan key check ORGANISATION` tests a key";
constexpr const char* kCheckDeviceZh = "排除故障后重新执行；可用 `sanquan key check 机构` 测试密钥";

// What to try next, for the failures that people meet most.
constexpr Advice kAdvice[] = {
    {Code::kUnreachable, "sanquan status   (is the network running?)",
     "sanquan status   （网络是否在运行？）"},
    {Code::kBadProfile,
     "sanquan --profile DIR …  or  export SANQUAN_PROFILE=DIR; to try it out: sanquan practice",
     "sanquan --profile 目录 …  或  export SANQUAN_PROFILE=目录；初次试用：sanquan practice"},
    {Code::kNoSigningKey, "sanquan key list", "sanquan key list"},
    {Code::kDeviceAbsent, kCheckDevice, kCheckDeviceZh},
    {Code::kDeviceLocked, kCheckDevice, kCheckDeviceZh},
    {Code::kDeviceSlow, kCheckDevice, kCheckDeviceZh},
    {Code::kDeviceFailed, kCheckDevice, kCheckDeviceZh},
    {Code::kDeviceKeyMissing, kCheckDevice, kCheckDeviceZh},
    {Code::kAuthenticationRequired, "add --as ORGANISATION (one of `sanquan key list`)",
     "加上 --as 机构（见 `sanquan key list`）"},
    {Code::kForbidden, "query as a party to the record or as an auditor: --as ORGANISATION",
     "请以记录的当事方或审计方身份查询：--as 机构"},
    {Code::kBadAssetCode, "sanquan asset list | org list | market list   (what there is)",
     "sanquan asset list | org list | market list   （查看已有记录）"},
    {Code::kNotFound, "sanquan asset list | org list | market list   (what there is)",
     "sanquan asset list | org list | market list   （查看已有记录）"},
    {Code::kNoSuchResource,
     "docs/openapi.yaml lists all paths; `sanquan --help` lists all commands",
     "docs/openapi.yaml 列出全部路径，`sanquan --help` 列出全部命令"},
    {Code::kExpired, "sanquan explain TXID   (what became of the transaction)",
     "sanquan explain 提交编号   （查询提交结果）"},
    {Code::kTimeout, "sanquan explain TXID   (if something was submitted; else sanquan status)",
     "sanquan explain 提交编号   （适用于已提交的操作；否则请执行 sanquan status）"},
    // Not to remove it: a validator without its votes may vote a second time.
    {Code::kDirectoryExists, "choose another --dir", "请用 --dir 指定其他目录"},
    {Code::kDirectoryMissing, "sanquan network create --strict --dir DIR   (or check --dir)",
     "sanquan network create --strict --dir 目录   （或检查 --dir）"},
    {Code::kBadAmount,
     "write ¥125 or 125.00:CNY for 125 yuan; without a decimal point, 12500:CNY counts fen",
     "请写作 125元 或 125.00:CNY；不带小数点的 12500:CNY 以分计"},
    {Code::kBadShares, "write ORG:BASIS_POINTS; all shares sum to 10000",
     "请写作 机构:万分比；各份额合计须为 10000"},
};

// A read that timed out says what to do, and has no transaction to explain.
bool has_own_advice(const Error& error) {
    const auto says = [&](const char* words) {
        return error.context.find(words) != std::string::npos;
    };
    if (says("; see `sanquan ") || says("；见 `sanquan ")) {
        return true;
    }
    return error.code == Code::kTimeout && !says("outcome") && !says("transaction") &&
           (says("; ask again") || says("; retry shortly") || says("took too long; "));
}

const char* advice(const Context& context, Code code) {
    std::error_code ignored;
    if (code == Code::kUnreachable &&
        std::filesystem::exists(context.profile_dir / "practice/settings.json", ignored)) {
        return context.say("run your `sanquan practice` command again; it resumes the network",
                           "再次执行原来的 `sanquan practice` 命令，即可恢复练习网络");
    }
    const auto* found = std::find_if(std::begin(kAdvice), std::end(kAdvice),
                                     [&](const Advice& one) { return one.code == code; });
    return found == std::end(kAdvice) ? nullptr : context.say(found->english, found->chinese);
}

// The sentences of these codes describe the API's formats, and add nothing to a detail in the reader's language.
bool says_it_all(const Context& context, Code code, const std::string& detail) {
    const bool is_ascii = display_width(detail) == detail.size();
    return (code == Code::kBadRequest || code == Code::kBadAmount) &&
           !(context.chinese && is_ascii);
}

void write_notice(const std::string& sentence) {
    // It replaces a line of progress. std::cerr would first flush std::cout, which belongs to the command's thread.
    const std::string line = (::isatty(STDERR_FILENO) == 1 ? "\r\x1b[K" : "") + sentence + '\n';
    std::ignore = ::write(STDERR_FILENO, line.data(), line.size());
}

}  // namespace

void Context::warn(const std::string& sentence) const {
    std::cerr << translated(*this, sentence) + '\n';
}

bool Context::draws_progress() const { return !json && ::isatty(STDERR_FILENO) == 1; }

void Context::draw_progress(const std::string& line) const {
    std::cerr << "\r\x1b[K" << line << std::flush;
}

void report(Context& context, const Error& error) {
    const CodeInfo& code = info(error.code);
    context.exit = exit_code_of(error.code);
    if (context.json) {
        boost::json::object body{{"code", code.text},
                                 {"number", static_cast<std::uint32_t>(error.code)},
                                 {"en", code.english},
                                 {"zh", code.chinese},
                                 {"detail", error.context}};
        std::cout << boost::json::serialize(boost::json::object{{"error", std::move(body)}})
                  << std::endl;
        return;
    }
    // A newer node's detail may have no translation, so in Chinese the code's meaning comes first.
    const std::string name = paint(context, 'r', std::string(code.text));
    const std::string_view meaning = context.chinese ? code.chinese : code.english;
    const std::string detail = visible_lines(translated(context, error.context));
    if (detail.empty()) {
        std::cerr << context.say("{0}: \n  {1}\n", "{0}: {1}\n", name, meaning);
    } else if (says_it_all(context, error.code, detail)) {
        std::cerr << name << ": " << detail << '\n';
    } else {
        std::cerr << context.say("{0}: {2}\n  {1}\n", "{0}: {1}\n  详情：{2}\n", name, meaning,
                                 detail);
    }
    if (const char* next = has_own_advice(error) ? nullptr : advice(context, error.code)) {
        std::cerr << context.say("  next: {0}\n", "  下一步：{0}\n", next);
    }
}

void show(const Context& context, const boost::json::object& object, const std::string& text) {
    if (context.json) {
        std::cout << boost::json::serialize(object) << '\n';
    } else {
        std::cout << text;
        if (!text.empty() && text.back() != '\n') {
            std::cout << '\n';
        }
    }
    std::cout.flush();
}

std::string paint(const Context& context, char colour, const std::string& text) {
    if (!context.colour) {
        return text;
    }
    const char* start = colour == 'g'   ? "\x1b[32m"
                        : colour == 'r' ? "\x1b[31m"
                        : colour == 'y' ? "\x1b[33m"
                                        : "\x1b[1m";
    return start + text + "\x1b[0m";
}

std::string example_footer(const Context& context, const std::string& lines) {
    return examples_text(context.chinese, lines);
}

void on_call(Subcommand* app, Context& context, std::function<Status()> body) {
    app->callback([app, &context, body = std::move(body)] {
        const WaitNotices notices(context.chinese, context.json ? nullptr : &write_notice);
        const bool has_agreed = app->has_option("--yes") && app->get_option("--yes")->count() > 0;
        const auto warning = std::make_unique<TextWarning>(context, !has_agreed);
        ask_for_missing_passphrases(context);
        const Status status = body();
        if (!status) {
            report(context, status.error());
        }
    });
}

}  // namespace sanquan::cli
