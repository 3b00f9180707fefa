// Turtle and N-Triples, parsed by Serd.
#include <serd-0/serd/serd.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "client/import/catalogues/rdf.h"
#include "ledger/base/bytes.h"

namespace sanquan::imports::forms {
namespace {

const std::uint8_t* serd_bytes(const std::string& text) {
    return reinterpret_cast<const std::uint8_t*>(text.c_str());
}

std::string serd_text(const SerdNode* node) {
    return node == nullptr || node->buf == nullptr
               ? ""
               : std::string(reinterpret_cast<const char*>(node->buf), node->n_bytes);
}

// Portals write blanks into addresses, which Turtle forbids.
// BOUND: Serd recurses, so text that nests too deeply yields nothing.
std::optional<std::string> mend_turtle(std::string_view text) {
    std::string mended;
    std::string_view close;  // what ends the address, comment or text that is open
    int depth = 0;
    while (!text.empty()) {
        const char c = text[0];
        std::size_t length = 1;
        if (!close.empty() && (text.starts_with(close) || (close == "\n" && c == '\r'))) {
            length = std::exchange(close, "").size();
        } else if (c == '\\' && close != "\n") {
            length = std::min<std::size_t>(2, text.size());
        } else if (close.empty() && (c == '<' || c == '#')) {
            close = c == '<' ? ">" : "\n";
        } else if (close.empty() && (c == '"' || c == '\'')) {
            length = text.starts_with(std::string(3, c)) ? 3 : 1;
            close = text.substr(0, length);
        } else if (close.empty() && (c == ']' || c == ')')) {
            depth = std::max(0, depth - 1);
        } else if (close.empty() && (c == '[' || c == '(') && ++depth > kRecordDepthMax) {
            return std::nullopt;
        }
        if (close == ">" && std::string_view(" {}|^`").find(c) != kNowhere) {
            mended.append("%").append(to_hex(text.substr(0, 1)));
        } else {
            mended += text.substr(0, length);
        }
        text.remove_prefix(length);
    }
    return mended;
}

class TurtleParser {
  public:
    TurtleParser(Reading& reading, std::string_view text, const TripleSink& sink)
        : reading_(reading), rest_(text), sink_(sink) {}

    Status run(std::size_t first_line) {
        line_ = first_line;
        const std::unique_ptr<SerdReader, void (*)(SerdReader*)> reader(
            serd_reader_new(SERD_TURTLE, this, nullptr, on_base, on_prefix, on_statement, nullptr),
            serd_reader_free);
        serd_reader_set_strict(reader.get(), true);
        serd_reader_set_error_sink(
            reader.get(), [](void* handle, const SerdError*) { return self(handle).refuse(); },
            this);
        if (serd_reader_read_source(
                reader.get(), next_byte, [](void*) { return 0; }, this, serd_bytes("catalogue"),
                1) > SERD_FAILURE ||
            !rest_.empty()) {
            refuse();
        }
        return status_;
    }

  private:
    static TurtleParser& self(void* handle) { return *static_cast<TurtleParser*>(handle); }

    // Serd tells no positions, so it gets one byte at a time.
    static std::size_t next_byte(void* buffer, std::size_t, std::size_t, void* handle) {
        TurtleParser& parser = self(handle);
        if (parser.rest_.empty() || !parser.status_) {
            return 0;
        }
        *static_cast<char*>(buffer) = parser.rest_[0];
        parser.line_ += parser.rest_[0] == '\n' ? 1U : 0U;
        parser.rest_.remove_prefix(1);
        return 1;
    }

    static SerdStatus on_base(void* handle, const SerdNode* uri) {
        self(handle).base_ = self(handle).id(uri);
        return SERD_SUCCESS;
    }

    static SerdStatus on_prefix(void* handle, const SerdNode* name, const SerdNode* uri) {
        self(handle).prefixes_[serd_text(name)] = self(handle).id(uri);
        return SERD_SUCCESS;
    }

    static SerdStatus on_statement(void* handle, SerdStatementFlags, const SerdNode*,
                                   const SerdNode* subject, const SerdNode* predicate,
                                   const SerdNode* object, const SerdNode* type,
                                   const SerdNode* language) {
        TurtleParser& parser = self(handle);
        const json::value value =
            object->type == SERD_LITERAL
                ? rdf_literal(serd_text(object), serd_text(language), parser.id(type))
                : rdf_resource(parser.id(object));
        return parser.keep(
            parser.sink_(parser.id(subject), parser.id(predicate), value, parser.line_));
    }

    SerdStatus keep(Status status) {
        if (status_) {
            status_ = std::move(status);
        }
        return status_ ? SERD_SUCCESS : SERD_ERR_BAD_SYNTAX;
    }

    SerdStatus refuse(const std::string& sentence) {
        return keep(reading_.refuse(line_, sentence));
    }

    SerdStatus refuse() {
        return refuse(reading_.language.say("damaged Turtle", "Turtle 语法错误"));
    }

    std::string id(const SerdNode* node) {
        std::string text = serd_text(node);
        if (node == nullptr || node->type == SERD_NOTHING) {
            return "";
        }
        if (node->type == SERD_BLANK) {
            return std::string("_:").append(text);
        }
        if (node->type != SERD_CURIE) {
            reading_.expand(base_.size());
            keep(reading_.check_expansion());
            return resolve_address(text, base_);
        }
        const std::string name = text.substr(0, text.find(':'));
        if (!prefixes_.contains(name)) {
            refuse(reading_.language.say("damaged Turtle: no @prefix declares {0}",
                                         "Turtle 语法错误：未用 @prefix 声明 {0}", name));
        }
        return text.replace(0, name.size() + 1, prefixes_[name]);
    }

    Reading& reading_;
    std::string_view rest_;
    const TripleSink& sink_;
    std::size_t line_ = 1;
    std::string base_;
    std::map<std::string, std::string> prefixes_;
    Status status_;
};

}  // namespace

std::string resolve_address(const std::string& address, const std::string& base) {
    if (base.empty() || address.empty()) {
        return base + address;
    }
    SerdURI parsed = SERD_URI_NULL;
    serd_uri_parse(serd_bytes(base), &parsed);
    SerdNode node = serd_node_new_uri_from_string(serd_bytes(address), &parsed, nullptr);
    std::string resolved = serd_text(&node);
    serd_node_free(&node);
    return resolved;
}

Status parse_turtle(Reading& reading, std::string_view text, const TripleSink& sink) {
    const auto mended = mend_turtle(text);
    if (!mended) {
        return reading.refuse(
            0, reading.language.say("nested deeper than 64 levels", "嵌套超过 64 层"));
    }
    if (mended != text) {
        reading.harvest.warnings.push_back(
            reading.language.say("{0}: forbidden characters in addresses were escaped",
                                 "{0}：已转义网址中不允许的字符", reading.place(0)));
    }
    return TurtleParser(reading, *mended, sink).run(reading.line_of(text));
}

}  // namespace sanquan::imports::forms
