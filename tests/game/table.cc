#include "tests/game/table.h"

#include <google/protobuf/text_format.h>

#include <memory>
#include <utility>

namespace sanquan::game {
namespace {

using google::protobuf::TextFormat;
using Names = std::map<std::string, std::string>;

class TableValues final : public TextFormat::FastFieldValuePrinter {
  public:
    explicit TableValues(const Names& names) : names_(names) {}

    void PrintUInt64(std::uint64_t value, TextFormat::BaseTextGenerator* out) const override {
        constexpr std::uint64_t kStart = contracts::testing::kStart;
        out->PrintString(value >= kStart && value < 2 * kStart ? fill("@%", {value - kStart})
                                                               : std::to_string(value));
    }
    void PrintString(const std::string& value, TextFormat::BaseTextGenerator* out) const override {
        const std::size_t id_at = value.rfind('/') + 1;
        const auto name = names_.find(value.substr(id_at));
        out->PrintString(name == names_.end()
                             ? literal(value)
                             : fill("\"%%\"", {value.substr(0, id_at), name->second}));
    }
    void PrintBytes(const std::string& value, TextFormat::BaseTextGenerator* out) const override {
        if (!value.empty() && value == std::string(32, value[0])) {
            out->PrintString({'"', '#', value[0], '"'});
        } else if (value.size() < sizeof(std::uint64_t)) {
            out->PrintString(fill("\"{{amount %}}\"", {fen(value)}));
        } else {
            out->PrintString(literal(value));
        }
    }

  private:
    const Names& names_;
};

std::string row_of(const Move& move, const Names& names) {
    TextFormat::Printer printer;
    printer.SetSingleLineMode(true);
    printer.SetUseShortRepeatedPrimitives(true);
    printer.SetDefaultFieldValuePrinter(std::make_unique<TableValues>(names).release());
    std::string operation;
    printer.PrintToString(move.operation, &operation);
    std::string parties = move.sender;
    for (const std::string& signer : move.signers) {
        parties += signer == move.sender ? "" : '+' + signer;
    }
    return fill("%: %", {parties, operation});
}

// Names the id that the move made, such as G2 for a grant, and returns the words that say so.
std::string name_subject(const Move& move, Names& names) {
    const std::string& id = move.subject;
    if (!move.licence.empty() && names.contains(id)) {
        names.emplace(move.licence, fill("{{usage_grant %}}", {names[id]}));
    }
    constexpr std::size_t kLongestParty = 8;
    if (id.size() <= kLongestParty || id.find('/') != std::string::npos || names.contains(id)) {
        return "";
    }
    const std::string name = fill("%%", {id[1] == '-' ? id.substr(0, 1) : "A", names.size() + 1});
    names[id] = '$' + name;
    return " as " + name;
}

}  // namespace

std::string make_table(const Setup& setup, const Finding& finding) {
    std::string table = fill("== %\n// Hostile:", {finding.harm.name});
    for (const std::string& party : setup.hostile) {
        table += ' ' + party;
    }
    table += fill("\nrules %\n", {setup.rules});
    for (const std::string& name : switches_of(setup)) {
        table += fill("parameter % 1\n", {name});
    }
    Board board(setup);
    Names names;
    std::uint64_t wait_ms = 0;
    const auto tick = [&] {
        table += wait_ms == 0 ? "" : fill("tick %\n", {std::exchange(wait_ms, 0)});
    };
    for (Move move : finding.line) {
        const Code code = board.play(move);
        wait_ms += move.wait_ms;
        table += move.upgrades ? fill("rules %\n", {board.setup().rules}) : "";
        if (!move.sender.empty()) {
            tick();
            table += fill("%= %%\n", {row_of(move, names), std::string(text(code)),
                                      name_subject(move, names)});
        }
    }
    tick();
    std::string harm = finding.harm.what;
    for (const auto& [id, name] : names) {
        if (const auto at = harm.find(id); at != std::string::npos) {
            harm.replace(at, id.size(), name);
        }
    }
    return table + fill("// %\n", {harm});
}

}  // namespace sanquan::game
