// Provenance as a picture, with sources on the left and products on the right: DOT for Graphviz, and SVG without it.
#include <algorithm>
#include <map>
#include <sstream>
#include <string_view>

#include "client/cli/queries/provenance_graph.h"
#include "client/cli/shell/command.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPictureTradesMax = 3;
// In pixels, for a monospaced font of 13.
constexpr std::size_t kLetterWidth = 8;
constexpr std::size_t kLineHeight = 18;
constexpr std::size_t kBoxPadding = 12;
constexpr std::size_t kColumnGap = 80;

// SECURITY: titles are users' text. Graphviz reads XML entities too, so one function serves both formats.
std::string picture_text(std::string_view text, bool is_dot) {
    std::string escaped;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string_view rest = text.substr(i);
        if (rest.starts_with("\xEF\xBF\xBE") || rest.starts_with("\xEF\xBF\xBF")) {
            escaped += "\xEF\xBF\xBD";  // XML forbids U+FFFE and U+FFFF
            i += 2;
        } else if (std::string_view("&<>\"").find(text[i]) != std::string_view::npos) {
            escaped.append("&#").append(std::to_string(text[i])).append(";");
        } else {
            escaped.append(is_dot && text[i] == '\\' ? 2 : 1, text[i]);
        }
    }
    return escaped;
}

struct PictureBox {
    std::vector<std::string> lines;
    std::size_t column = 0;
    std::size_t x = 0;
    std::size_t y = 0;
    std::size_t width = 0;
    std::size_t height = 0;
};

std::vector<PictureBox> lay_out_boxes(const Context& context, const ProvenanceGraph& graph) {
    std::vector<PictureBox> boxes(graph.size());
    // A product stands to the right of all its sources. No path is longer than the graph is large.
    for (std::size_t round = 0; round < graph.size(); ++round) {
        for (std::size_t i = 0; i < graph.size(); ++i) {
            for (const GraphLink& source : graph[i].sources) {
                boxes[i].column = std::max(boxes[i].column, boxes[source.asset].column + 1);
            }
        }
    }
    std::map<std::size_t, std::vector<PictureBox*>> columns;
    std::map<std::size_t, std::size_t> widths;
    for (std::size_t i = 0; i < graph.size(); ++i) {
        PictureBox& box = boxes[i];
        box.lines = asset_lines(context, graph[i], kPictureTradesMax);
        box.height = box.lines.size() * kLineHeight + kBoxPadding;
        columns[box.column].push_back(&box);
        for (const std::string& line : box.lines) {
            widths[box.column] =
                std::max(widths[box.column], display_width(line) * kLetterWidth + 2 * kBoxPadding);
        }
    }
    std::size_t x = kBoxPadding;
    for (const auto& [column, members] : columns) {
        std::size_t y = kBoxPadding;
        for (PictureBox* box : members) {
            box->x = x;
            box->y = y;
            box->width = widths[column];
            y += box->height + kBoxPadding;
        }
        x += widths[column] + kColumnGap;
    }
    return boxes;
}

void draw_arrow(const PictureBox& from, const PictureBox& to, const std::string& grant,
                std::ostream& out) {
    const std::size_t start = from.y + from.height / 2;
    const std::size_t end = to.y + to.height / 2;
    const std::size_t bend = to.x - kColumnGap / 2;
    out << "<path d='M" << from.x + from.width << ' ' << start << " C" << bend << ' ' << start
        << ' ' << bend << ' ' << end << ' ' << to.x << ' ' << end
        << "' fill='none' stroke='#556' marker-end='url(#arrow)'><title>"
        << picture_text(visible(grant), /*is_dot=*/false) << "</title></path>\n";
}

void draw_box(const PictureBox& box, const char* colour, std::ostream& out) {
    out << "<rect x='" << box.x << "' y='" << box.y << "' width='" << box.width << "' height='"
        << box.height << "' rx='6' stroke='#556' fill='" << colour << "'/>\n";
    for (std::size_t i = 0; i < box.lines.size(); ++i) {
        out << "<text xml:space='preserve' x='" << box.x + kBoxPadding << "' y='"
            << box.y + (i + 1) * kLineHeight << (i == 0 ? "' font-weight='bold'>" : "'>")
            << picture_text(box.lines[i], /*is_dot=*/false) << "</text>\n";
    }
}

}  // namespace

std::string provenance_dot(const Context& context, const ProvenanceGraph& graph) {
    std::ostringstream out;
    out << "digraph provenance {\n  rankdir=LR;\n  node [shape=box];\n";
    for (std::size_t i = 0; i < graph.size(); ++i) {
        out << "  n" << i << " [label=\"";
        for (const std::string& line : asset_lines(context, graph[i], kPictureTradesMax)) {
            out << picture_text(line, /*is_dot=*/true) << "\\l";
        }
        out << (i == 0 ? "\", style=bold];\n" : "\"];\n");
        for (const GraphLink& source : graph[i].sources) {
            out << "  n" << source.asset << " -> n" << i << " [label=\""
                << picture_text(visible(source.grant), /*is_dot=*/true) << "\"];\n";
        }
    }
    return out.str() + "}\n";
}

std::string provenance_svg(const Context& context, const ProvenanceGraph& graph) {
    const std::vector<PictureBox> boxes = lay_out_boxes(context, graph);
    std::size_t width = 0;
    std::size_t height = 0;
    for (const PictureBox& box : boxes) {
        width = std::max(width, box.x + box.width + kBoxPadding);
        height = std::max(height, box.y + box.height + kBoxPadding);
    }
    std::ostringstream out;
    out << "<svg xmlns='http://www.w3.org/2000/svg' width='" << width << "' height='" << height
        << "' viewBox='0 0 " << width << ' ' << height
        << "' font-family='monospace' font-size='13'>\n"
        << "<marker id='arrow' markerWidth='8' markerHeight='8' refX='8' refY='4' orient='auto'>"
           "<path d='M0 0 L8 4 L0 8z' fill='#556'/></marker>\n";
    for (std::size_t i = 0; i < graph.size(); ++i) {
        for (const GraphLink& source : graph[i].sources) {
            draw_arrow(boxes[source.asset], boxes[i], source.grant, out);
        }
    }
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        draw_box(boxes[i], i == 0 ? "#fff3cd" : "#f4f6fa", out);
    }
    return out.str() + "</svg>\n";
}

}  // namespace sanquan::cli
