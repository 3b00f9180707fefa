#include "client/cli/shell/titles.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <iostream>

#include "client/cli/shell/command_tree.h"
#include "client/cli/shell/confirm.h"
#include "client/cli/shell/title_search.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kTitleChoicesMax = 20;

enum class TitleForm : std::uint8_t {
    kPlain,
    kOrFile,    // a file of that name comes first
    kPrefixed,  // asset/TITLE or listing/TITLE, because a bare name means an organisation or a sector
};

struct TitleSlot {
    const char* option;
    const char* command;  // with its subcommands; "" stands for all
    Titled kind;
    TitleForm form = TitleForm::kPlain;
};

// The first row that fits counts.
constexpr TitleSlot kTitleSlots[] = {
    {"asset", "sell", Titled::kOwnAsset},
    {"asset", "provide", Titled::kOwnAsset},
    {"withdraw", "provide", Titled::kOwnAsset},
    {"asset", "publish", Titled::kOwnAsset},
    {"asset", "serve", Titled::kOwnAsset},
    {"asset", "apply", Titled::kOnApplication},
    {"asset", "renew", Titled::kHeldAsset},
    {"asset", "asset provenance", Titled::kAsset, TitleForm::kOrFile},
    {"asset", "", Titled::kAsset},
    {"listing", "buy", Titled::kApprovedListing},
    {"listing", "call", Titled::kApprovedListing},
    {"listing", "proxy", Titled::kApprovedListing},
    {"listing", "sell", Titled::kOwnListing},
    {"listing", "offer", Titled::kOwnListing},
    {"listing", "invoices", Titled::kOwnListing},
    {"listing", "", Titled::kListing},
    {"replaces", "market offer", Titled::kOwnListing},
    {"what", "fetch", Titled::kHeldAsset},
    {"what", "meters close", Titled::kApprovedListing},
    {"from", "sell", Titled::kAsset},
    {"product", "asset", Titled::kOwnAsset},
    {"product", "delist", Titled::kOwnAsset},
    {"order", "refund", Titled::kOrder},
    {"order", "trade", Titled::kOrder},
    {"tender", "tender", Titled::kTender},
    {"cases", "approve", Titled::kCase, TitleForm::kOrFile},
    {"file", "inspect", Titled::kAsset, TitleForm::kOrFile},
    {"subject", "trace", Titled::kAsset, TitleForm::kOrFile},
    {"subject", "govern", Titled::kAsset, TitleForm::kPrefixed},
    {"of", "", Titled::kAsset, TitleForm::kPrefixed},
};

const TitleSlot* title_slot_of(const CLI::App& command, const CLI::Option& option) {
    const std::string& name = option.get_single_name();
    for (const TitleSlot& slot : kTitleSlots) {
        if (name == slot.option &&
            (*slot.command == '\0' ||
             (command_path(command) + ' ').starts_with(std::string(slot.command) + ' '))) {
            return &slot;
        }
    }
    return nullptr;
}

// The buyers' commands are not among these: they ask when they have shown the terms (Context::has_open_match).
// `sell`, `provide` and `publish` move no money, and show what they sign. Only an authority can give a tender a namesake.
bool signs_at_once(const CLI::App& command) {
    const std::string path = command_path(command);
    return path == "approve" || path == "inspect" || path == "case open" ||
           path == "invoices vat" || path == "meters close" ||
           (path != "sell" && path != "provide" && path != "publish" &&
            !path.starts_with("tender ") && command.get_option_no_throw("--also") != nullptr);
}

// A mistyped id counts too, so that the command says what is wrong with it.
bool is_shaped_like_id(const std::string& text) {
    constexpr std::size_t kCodeDigits = 6;
    constexpr std::size_t kFingerprintDigits = 64;
    constexpr std::size_t kStatementIdLength = 27;
    const auto is_code_letter = [](unsigned char letter) { return letter > ' ' && letter <= '~'; };
    const auto begins = [&](const char* prefix) { return text.starts_with(prefix); };
    return std::ranges::all_of(text, is_code_letter) &&
           (text.empty() ||
            std::ranges::any_of(std::array{"L-", "O-", "G-", "V-", "MT-"}, begins) ||
            (begins("ST-") && text.size() >= kStatementIdLength) ||
            text.find_first_not_of("0123456789") == kCodeDigits ||
            (text.size() == kFingerprintDigits &&
             text.find_first_not_of("0123456789abcdefABCDEF") == std::string::npos));
}

// Also a missing one: its name is not sent to a node.
bool names_local_file(const std::string& text) {
    const std::string extension = std::filesystem::path(text).extension().string();
    std::error_code ignored;
    return std::filesystem::exists(text, ignored) || text.find('/') != std::string::npos ||
           (extension.size() > 1 && std::isalpha(static_cast<unsigned char>(extension[1])) != 0);
}

std::string match_lines(const std::vector<TitleMatch>& matches) {
    std::string lines;
    for (std::size_t i = 0; i < std::min(matches.size(), kTitleChoicesMax); ++i) {
        lines += fmt::format("\n  {:>2}  {}", i + 1, matches[i].line);
    }
    return lines + (matches.size() > kTitleChoicesMax ? "\n      …" : "");
}

class TitleReader {
  public:
    TitleReader(Context& context, const CLI::App& command) : context_(context), command_(command) {}

    Result<std::string> id_of(const TitleSlot& slot, const std::string& typed) {
        const std::string prefix =
            slot.form == TitleForm::kPrefixed ? typed.substr(0, typed.find('/') + 1) : "";
        const std::string title = typed.substr(prefix.size());
        const bool may_be_file = slot.form == TitleForm::kOrFile;
        if (is_shaped_like_id(title) || (slot.kind == Titled::kTender && title.starts_with("T-")) ||
            (may_be_file && names_local_file(title)) ||
            (slot.form == TitleForm::kPrefixed && prefix != "asset/" && prefix != "listing/")) {
            return typed;
        }
        const CLI::Option* member = command_.get_option_no_throw("--as");
        const std::string as =
            member == nullptr || member->empty() ? "" : member->results().front();
        const Titled kind = prefix == "listing/" ? Titled::kListing : slot.kind;
        SANQUAN_TRY_ASSIGN(const auto found, load_title_matches(context_, as, kind, title));
        if (found.equal.empty()) {
            return may_be_file && found.similar.empty()
                       ? Result<std::string>(typed)
                       : fail(Code::kNotFound, nothing_found(kind, visible(title), found.similar));
        }
        SANQUAN_TRY_ASSIGN(const TitleMatch match, choose(visible(title), found.equal));
        std::cerr << context_.say("Found {0}\n", "已找到 {0}\n", match.line);
        SANQUAN_TRY(agree());
        return prefix + match.id;
    }

  private:
    [[nodiscard]] bool has_agreed() const {
        return was_typed(command_, "--yes") && command_.get_option("--yes")->as<bool>();
    }

    [[nodiscard]] std::string nothing_found(Titled kind, const std::string& title,
                                            const std::vector<TitleMatch>& similar) const {
        const char* search = "market search";
        if (kind == Titled::kOrder) {
            search = "trade list";
        } else if (kind == Titled::kTender) {
            search = "tender list";
        } else if (kind == Titled::kAsset || kind == Titled::kOwnAsset) {
            search = "asset search";
        }
        return context_.say("“{0}” is neither an id nor a whole title; see `sanquan {1}`",
                            "“{0}”既不是编号，也不是完整的名称；见 `sanquan {1}`", title, search) +
               (similar.empty() ? ""
                                : context_.say("\n  These are similar:{0}", "\n  相近的有：{0}",
                                               match_lines(similar)));
    }

    Result<TitleMatch> choose(const std::string& title, const std::vector<TitleMatch>& matches) {
        if (matches.size() == 1) {
            return matches.front();
        }
        if (!can_ask(context_) || has_agreed() || matches.size() > kTitleChoicesMax) {
            return fail(Code::kBadRequest,
                        context_.say("“{0}” has {1} matches; give the id of one:{2}",
                                     "“{0}”有 {1} 个匹配项；请改用其中一项的编号：{2}", title,
                                     matches.size(), match_lines(matches)));
        }
        const std::string answer =
            ask_word(context_.say("“{0}” has several matches:{1}\nWhich one?",
                                  "“{0}”有多个匹配项：{1}\n请选择", title, match_lines(matches)),
                     fmt::format("1-{}", matches.size()).c_str());
        const auto number = parse_whole<std::size_t>(answer).value_or(0);
        if (number == 0 || number > matches.size()) {
            return fail(Code::kNotConfirmed,
                        context_.say("answer with a number from the list", "请回答列表中的序号"));
        }
        return matches[number - 1];
    }

    Status agree() {
        if (has_agreed()) {
            return {};
        }
        // An automatic renewal pays later, when nobody is there to ask.
        const bool asks_now = was_typed(command_, "--renew-up-to") ||
                              (signs_at_once(command_) && !was_typed(command_, "--no-sign"));
        if (!asks_now) {
            context_.has_open_match = true;
            return {};
        }
        return can_ask(context_) && ask_yes(context_.say("Is this the one?", "是否就是这一项？"))
                   ? Status()
                   : refuse_open_match(context_);
    }

    Context& context_;
    const CLI::App& command_;
};

void offer_titles_of(CLI::App& command, const Context& context) {
    bool takes_title = false;
    for (CLI::Option* option : command.get_options()) {
        if (const TitleSlot* slot = title_slot_of(command, *option)) {
            takes_title = true;
            const std::string about = option->get_description();
            option->description(
                slot->form == TitleForm::kPrefixed
                    ? context.say("{0}; also asset/TITLE or listing/TITLE",
                                  "{0}；也可填 asset/名称 或 listing/名称", about)
                    : context.say("{0}; a title works too", "{0}；可用名称代替", about));
        }
    }
    if (takes_title && signs_at_once(command) && command.get_option_no_throw("--yes") == nullptr) {
        command.add_flag("--yes")->description(
            context.say("Agree to what a title matches", "确认按名称找到的匹配项"));
    }
}

}  // namespace

void offer_titles(CLI::App& root, const Context& context) {
    for (std::vector<CLI::App*> left{&root}; !left.empty();) {
        CLI::App* command = left.back();
        left.pop_back();
        offer_titles_of(*command, context);
        const auto inner = command->get_subcommands({});
        left.insert(left.end(), inner.begin(), inner.end());
    }
}

Status replace_titles(CLI::App& root, Context& context) {
    CLI::App& command = chosen_command(root);
    TitleReader reader(context, command);
    for (CLI::Option* option : command.get_options()) {
        const TitleSlot* slot = title_slot_of(command, *option);
        if (slot == nullptr) {
            continue;
        }
        std::vector<std::string> values = option->results();
        for (std::string& value : values) {
            SANQUAN_TRY_ASSIGN(value, reader.id_of(*slot, value));
        }
        if (values != option->results()) {
            option->clear();
            option->add_result(values)->run_callback();
        }
    }
    return {};
}

}  // namespace sanquan::cli
