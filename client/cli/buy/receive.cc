#include "client/cli/buy/receive.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>
#include <system_error>
#include <thread>
#include <utility>

#include "client/cli/shell/command.h"
#include "client/cli/shell/confirm.h"
#include "client/support/directory.h"
#include "client/support/patience.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

// BOUND: far from overflow when it is added to a time.
constexpr std::uint64_t kDurationMsMax = 3'650ULL * 86'400'000;
// A script may start the service and buy in the same second.
constexpr std::chrono::milliseconds kServiceStartWait{5'000};

// "500", "64K", "10M" or "5G", in powers of 1,024.
std::optional<std::uint64_t> parse_size(std::string_view text) {
    const std::size_t unit =
        text.empty() ? std::string_view::npos : std::string_view("KMGT").find(text.back());
    const std::size_t shift = unit == std::string_view::npos ? 0 : 10 * (unit + 1);
    const auto number =
        parse_whole<std::uint64_t>(text.substr(0, text.size() - (shift > 0 ? 1 : 0)));
    return number && *number <= UINT64_MAX >> shift ? std::optional(*number << shift)
                                                    : std::nullopt;
}

void add_size_flag(Subcommand& command, const std::string& name, const std::string& about,
                   std::uint64_t& value) {
    command
        .add_option_function(
            name, [&value](const std::string& text) { value = parse_size(text).value_or(0); },
            about)
        ->check(
            [](const std::string& text) {
                return parse_size(text) ? "" : "write a size such as 500K or 5G";
            },
            "SIZE");
}

std::string size_words(double bytes) {
    constexpr std::array kUnits = {"KiB", "MiB", "GiB", "TiB"};
    std::string words = fmt::format("{0:.0f} B", bytes);
    for (const char* unit : kUnits) {
        bytes /= 1024;
        words = bytes >= 1 ? fmt::format("{0:.1f} {1}", bytes, unit) : words;
    }
    return words;
}

}  // namespace

Status download_with_progress(const Context& context, DownloadPlan plan, Receiver& file) {
    Progress progress(context, context.say("downloading", "正在下载"));
    const std::uint64_t before = file.received();
    const auto start = std::chrono::steady_clock::now();
    auto due = start;
    plan.on_progress = [&](const std::string& trouble) {
        const auto now = std::chrono::steady_clock::now();
        if (now <= due) {
            return;
        }
        due = now + std::chrono::milliseconds(250);
        const double seconds = std::chrono::duration<double>(now - start).count();
        progress.update(
            !trouble.empty() || file.size() == 0
                ? context.say("waiting for the seller's service {0}", "正在等待卖方的下载服务 {0}",
                              trouble.substr(0, trouble.find(':')))
                : fmt::format("{0} / {1}, {2}/s", size_words(static_cast<double>(file.received())),
                              size_words(static_cast<double>(file.size())),
                              size_words(static_cast<double>(file.received() - before) / seconds)));
    };
    return download(plan, file);
}

bool doubts_earlier_bytes(const Error& error) {
    return error.code == Code::kSellerAnswerInvalid || error.code == Code::kRangeInvalid;
}

void add_duration_flag(Subcommand& command, const std::string& name, const std::string& about,
                       std::chrono::milliseconds& value) {
    const auto problem = [](const std::string& text) {
        const std::uint64_t duration = parse_duration_ms(text).value_or(0);
        return duration > 0 && duration <= kDurationMsMax ? ""
                                                          : "write a time such as 30s, 2h or 7d";
    };
    const auto take = [&value](const std::string& text) {
        value = std::chrono::milliseconds(parse_duration_ms(text).value_or(0));
    };
    command.add_option_function(name, take, about)->check(problem, "DURATION");
}

void add_receive_flags(Subcommand& command, const Context& context, ReceiveFlags& flags) {
    command
        .add_option("-o,--out", flags.out, context.say("Where to save the file", "文件保存位置"))
        ->required();
    command
        .add_option("--as", flags.as,
                    context.say("Your organisation (alias or id)", "本方机构（别名或编号）"))
        ->required();
    command.add_option("--purpose", flags.purpose,
                       context.say("What you will use the data for", "数据的用途"));
    command.add_option("--max-price", flags.max_price,
                       context.say("Refuse to pay more than this, such as 500.00:CNY",
                                   "愿付的最高价，如 500.00:CNY"));
    command.add_flag("-y,--yes", flags.yes,
                     context.say("Do not ask for confirmation", "不再询问确认"));
    command.add_flag(
        "--overwrite", flags.overwrite,
        context.say("Replace a file that has other content", "覆盖内容不同的同名文件"));
    add_duration_flag(command, "--patience",
                      context.say("How long to wait for a silent service or node (default: 30s)",
                                  "下载服务或节点无应答时的等待时间（默认 30s）"),
                      flags.patience);
    add_size_flag(command, "--max-size",
                  context.say("Refuse a larger file, such as 5G", "拒收超过此大小的文件，如 5G"),
                  flags.size_max);
    add_size_flag(
        command, "--limit-rate",
        context.say("Bytes per second at most, such as 500K", "每秒最多接收的字节数，如 500K"),
        flags.bytes_per_second_max);
}

std::string price_words(const Context& context, const wire::Money& price) {
    const Amount amount = Amount::decode(price.amount()).value_or(Amount());
    return amount.is_zero() ? context.say("free", "免费")
                            : context.directory().money(amount.to_string(), price.currency());
}

Status check_max_price(const Context& context, const ReceiveFlags& flags,
                       const wire::Money& price) {
    if (flags.max_price.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const TypedMoney limit, context.directory().parse_money(flags.max_price));
    SANQUAN_TRY_ASSIGN(const Amount amount, Amount::decode(price.amount()));
    if (amount.is_zero() || (price.currency() == limit.currency && amount <= limit.amount)) {
        return {};
    }
    return fail(Code::kPriceAboveLimit,
                context.say("the price is {0}, and your limit is {1}", "价格为 {0}，本方上限为 {1}",
                            price_words(context, price),
                            context.directory().money(limit.amount.to_string(), limit.currency)));
}

Status confirm(const Context& context, const ReceiveFlags& flags, const std::string& question) {
    return flags.yes || !can_ask(context) || ask_yes(question)
               ? Status()
               : fail(Code::kNotConfirmed,
                      context.say("answer y, or add --yes", "请回答 y，或加上 --yes"));
}

Result<bool> check_output(const Context& context, const ReceiveFlags& flags, IncomingFile& file,
                          const Bytes& content) {
    SANQUAN_TRY_ASSIGN(const bool is_present, file.is_present(content));
    std::error_code ignored;
    if (is_present || flags.overwrite || !std::filesystem::exists(flags.out, ignored)) {
        return is_present;
    }
    return fail(Code::kOutputExists,
                context.say("{0}; choose another -o, or add --overwrite",
                            "{0}；请用 -o 指定其他文件名，或加上 --overwrite", flags.out.string()));
}

Status check_seller(Buyer& buyer, const client::Download& what, const Bytes& content) {
    Progress progress(buyer.context(), buyer.context().say("waiting for the seller's service",
                                                           "正在等待卖方的下载服务"));
    const auto show_wait = [&](const std::string& /*trouble*/) {
        progress.update(visible(what.seller));
    };
    const auto check = [&]() -> Status {
        SANQUAN_TRY_ASSIGN(DownloadPlan plan, buyer.plan_download(what));
        plan.on_progress = show_wait;
        return check_service(plan, content);
    };
    const auto end =
        std::chrono::steady_clock::now() + std::min(buyer.patience(), kServiceStartWait);
    while (true) {
        Status checked = check();
        const Code code = checked ? Code::kOk : checked.error().code;
        if ((code != Code::kNoService && code != Code::kSellerUnreachable) ||
            std::chrono::steady_clock::now() >= end) {
            return checked;
        }
        show_wait({});
        std::this_thread::sleep_for(kRetryPause);
    }
}

Status receive_file(Buyer& buyer, const ReceiveFlags& flags, IncomingFile& file,
                    const client::Download& what, const Bytes& content) {
    const Context& context = buyer.context();
    SANQUAN_TRY_ASSIGN(DownloadPlan plan, buyer.plan_download(what));
    plan.bytes_per_second_max = flags.bytes_per_second_max;
    SANQUAN_TRY(file.resume(content));
    const bool is_resumed = file.received() > 0;
    Status status = file.is_complete() ? Status() : download_with_progress(context, plan, file);
    // The earlier bytes may have been damaged on this disk, and the seller must not be blamed for that.
    const bool is_doubtful =
        status ? file.fingerprint() != content : doubts_earlier_bytes(status.error());
    if (is_resumed && is_doubtful) {
        SANQUAN_TRY(file.drop_bytes());
        status = download_with_progress(context, plan, file);
    }
    SANQUAN_TRY(status);
    const Bytes received = file.fingerprint();
    if (received == content) {
        return file.publish();
    }
    SANQUAN_TRY(file.reject());
    return fail(Code::kWrongContent,
                context.say("received {0}, but {1} is registered. The bytes are in {2}.",
                            "收到的指纹为 {0}，登记的为 {1}。收到的数据保存在 {2}。",
                            to_hex(received), to_hex(content), file.beside(".rejected")));
}

std::uint64_t output_size(const ReceiveFlags& flags) {
    std::error_code error;
    const std::uint64_t size = std::filesystem::file_size(flags.out, error);
    return error ? 0 : size;
}

std::string output_line(const Context& context, const ReceiveFlags& flags) {
    return context.say("{0} ({1}) has the registered fingerprint.\n",
                       "{0}（{1}）与登记的指纹一致。\n", visible(flags.out.string()),
                       size_words(static_cast<double>(output_size(flags))));
}

tl::unexpected<Error> with_advice(Error error, const std::string& advice) {
    error.context.append(error.context.empty() ? "" : "\n  ").append(advice);
    return tl::unexpected(std::move(error));
}

}  // namespace sanquan::cli::buy
