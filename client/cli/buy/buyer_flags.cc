#include "client/cli/buy/buyer_flags.h"

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include "client/support/money_text.h"
#include "client/support/repeated_command.h"
#include "ledger/base/number.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

// BOUND: far from overflow when it is added to a time.
constexpr std::uint64_t kDurationMsMax = 3'650ULL * 86'400'000;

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

}  // namespace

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

void add_file_flags(Subcommand& command, const Context& context, FileFlags& flags,
                    trade::ReceiveOptions& options, std::string& purpose) {
    command.add_options({
        {"-o,--out", &options.out, "Where to save the file, or a folder for a series' editions",
         "文件保存位置；系列的各版次可存入目录", mandatory()},
        {"--as", &flags.as, "Your organisation (alias or id)", "本方机构（别名或编号）",
         mandatory()},
        {"--purpose", &purpose, "What you will use the data for", "数据的用途"},
        {"--max-price", &flags.max_price_text, "Refuse to pay more than this, such as 500.00:CNY",
         "愿付的最高价，如 500.00:CNY"},
        {"-y,--yes", &flags.yes, "Do not ask for confirmation", "不再询问确认"},
        {"--overwrite", &options.overwrite, "Replace a file that has other content",
         "覆盖内容不同的同名文件"},
    });
    add_duration_flag(command, "--patience",
                      context.say("How long to wait for a silent service or node (default: 30s)",
                                  "下载服务或节点无应答时的等待时间（默认 30s）"),
                      flags.patience);
    add_size_flag(command, "--max-size",
                  context.say("Refuse a larger file, such as 5G", "拒收超过此大小的文件，如 5G"),
                  options.size_max);
    add_size_flag(
        command, "--limit-rate",
        context.say("Bytes per second at most, such as 500K", "每秒最多接收的字节数，如 500K"),
        options.bytes_per_second_max);
}

void add_order_flags(Subcommand& command, const Context& context, trade::PurchaseOptions& options) {
    add_duration_flag(
        command, "--deliver-within",
        context.say("Without a delivery in this time, you can have your money back (default: 1h)",
                    "交付期限，逾期未交付可取回价款（默认 1h）"),
        options.deliver_within);
    add_duration_flag(
        command, "--accept-within",
        context.say("Your time to accept or complain (default: 7d, or what the listing allows)",
                    "验收或投诉的期限（默认 7d，且不超过挂牌的规定）"),
        options.accept_within);
    command.add_options({{"--order-anyway", &options.order_anyway,
                          "Order even if the file cannot be downloaded or saved now",
                          "即使目前无法下载或保存文件，也照常下单"}});
}

std::string money_flag_text(const Context& context, const wire::Money& money) {
    // Without a decimal point, the flag takes minor units.
    std::string text = decimal_text(trade::amount_of(money).to_string(),
                                    context.directory().exponent(money.currency()).value_or(0));
    std::erase(text, ',');
    return text + ':' + (money.currency().empty() ? "CNY" : money.currency());
}

std::string program_words(const Context& context) {
    return repeated_command({}, {}, context.profile_dir);
}

Result<std::optional<TypedMoney>> parse_money_flag(const Context& context,
                                                   const std::string& text) {
    if (text.empty()) {
        return std::nullopt;
    }
    SANQUAN_TRY_ASSIGN(TypedMoney money, context.directory().parse_money(text));
    return std::optional(std::move(money));
}

}  // namespace sanquan::cli::buy
