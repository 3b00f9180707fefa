#include "client/cli/shell/reader.h"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <iostream>
#include <mutex>

#include "client/cli/shell/directory.h"
#include "client/cli/shell/signing_keys.h"
#include "client/cli/shell/wait_notice.h"

namespace sanquan::cli {

std::optional<client::NodeAddress> own_audit_node(Context& context) {
    const auto nodes = context.all_nodes();
    if (!nodes || !context.node.empty()) {
        return std::nullopt;
    }
    std::error_code ignored;
    const auto folder = std::filesystem::is_directory(context.profile_dir, ignored)
                            ? context.profile_dir
                            : context.profile_dir.parent_path();
    const auto is_here = [&](const client::NodeAddress& node) {
        return std::filesystem::exists(folder / "nodes" / node.name / "node.toml", ignored);
    };
    const auto own =
        std::ranges::find_if(*nodes, [&](const auto& node) { return node.audit && is_here(node); });
    const bool runs_all =
        std::ranges::all_of(*nodes, [&](const auto& node) { return node.audit || is_here(node); });
    return own == nodes->end() || runs_all ? std::nullopt : std::optional(*own);
}

Result<client::LedgerClient> open_ledger(Context& context, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, context.nodes());
    client::LedgerClient ledger(profile->chain, std::move(nodes));
    if (context.node.empty()) {
        std::vector<client::NodeAddress> audit_nodes = profile->nodes;
        std::erase_if(audit_nodes, [](const auto& node) { return !node.audit; });
        ledger.read_history_from(std::move(audit_nodes));
    }
    if (const auto own = own_audit_node(context)) {
        ledger.read_first_from(*own, [&context] {
            static std::once_flag warned;
            std::call_once(warned, [&] {
                std::cerr << context.say(
                    "warning: a validator answered because your audit node could not; run `sanquan "
                    "audit status`\n",
                    "警告：本方审计节点未能作答，以下结果来自验证节点；请运行 `sanquan audit "
                    "status`\n");
            });
        });
    }
    if (!as.empty()) {
        SANQUAN_TRY_ASSIGN(const auto signers, signing_keys(context)(profile->organisation_id(as)));
        ledger.authenticate_with(signers.front());
        context.directory().ask_with(signers.front());
    }
    return ledger;
}

namespace {

constexpr std::size_t kInputBytesMax = 64U << 20U;

Result<Bytes> read_stream(std::istream& stream, const std::string& name, std::size_t bytes_max) {
    Bytes content;
    char piece[16'384];
    while (stream.read(piece, sizeof piece), stream.gcount() > 0) {
        content.append(piece, static_cast<std::size_t>(stream.gcount()));
        if (content.size() > bytes_max) {
            return fail(Code::kTooLong,
                        fmt::format("{0} has more than {1} bytes", name, bytes_max));
        }
    }
    return stream.bad() ? fail(Code::kIo, "cannot read " + name)
                        : Result<Bytes>(std::move(content));
}

}  // namespace

Result<Bytes> read_whole_file(const std::filesystem::path& file, std::size_t bytes_max) {
    std::ifstream stream(file, std::ios::binary);
    if (!stream) {
        return fail(Code::kIo, "cannot read " + file.string());
    }
    return read_stream(stream, file.string(), bytes_max);
}

Result<std::string> read_input(const std::string& file) {
    if (file != "-") {
        return read_whole_file(file, kInputBytesMax);
    }
    const Wait wait = wait_for_input();
    return read_stream(std::cin, "standard input", kInputBytesMax);
}

std::string file_and_line(const std::filesystem::path& file, const Bytes& text, std::size_t at) {
    const auto end = text.begin() +
                     static_cast<std::ptrdiff_t>(at == Bytes::npos ? 0 : std::min(at, text.size()));
    return file.string() + ":" + std::to_string(1 + std::count(text.begin(), end, '\n'));
}

Error at_line_of(const std::filesystem::path& file, const Bytes& text, Error refusal) {
    constexpr std::string_view kPlace = "at byte ";
    const auto place = refusal.context.rfind(kPlace);
    std::size_t at = Bytes::npos;
    if (place != std::string::npos) {
        const char* digits = refusal.context.data() + place + kPlace.size();
        std::from_chars(digits, refusal.context.data() + refusal.context.size(), at);
    }
    refusal.context = file_and_line(file, text, at) + ": " + refusal.context;
    return refusal;
}

}  // namespace sanquan::cli
