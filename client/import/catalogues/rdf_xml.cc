// RDF/XML. pugixml opens no file and expands no entity; an entity that abbreviates a namespace is resolved here.
#include <algorithm>
#include <map>
#include <pugixml.hpp>
#include <sstream>

#include "client/import/catalogues/rdf.h"

namespace sanquan::imports::forms {
namespace {

constexpr std::size_t kEntityBytesMax = 256;

// An element with what it inherits.
struct XmlScope {
    XmlScope(pugi::xml_node node, const XmlScope* outer)
        : element(node), parent(outer), depth(outer == nullptr ? 0 : outer->depth + 1) {
        for (const pugi::xml_attribute& attribute : element.attributes()) {
            attributes.emplace(attribute.name(), attribute.value());
        }
    }
    [[nodiscard]] std::string_view inherited(std::string_view name) const {
        const auto found = attributes.find(name);
        return found != attributes.end() ? found->second
               : parent == nullptr       ? ""
                                         : parent->inherited(name);
    }

    pugi::xml_node element;
    const XmlScope* parent;
    int depth;
    std::map<std::string_view, std::string_view> attributes;
};

bool is_element(const pugi::xml_node& node) { return node.type() == pugi::node_element; }

class RdfXmlParser {
  public:
    RdfXmlParser(Reading& reading, std::string_view text, const TripleSink& sink)
        : reading_(reading), text_(text), sink_(sink) {}

    Status run() {
        pugi::xml_document document;
        const auto parsed =
            document.load_buffer(text_.data(), text_.size(),
                                 pugi::parse_default | pugi::parse_doctype, pugi::encoding_utf8);
        if (!parsed) {
            return reading_.refuse(
                line_at(parsed.offset),
                reading_.language.say("damaged XML: {0}", "XML 损坏：{0}", parsed.description()));
        }
        for (const pugi::xml_node& node : document.children()) {
            if (!is_element(node)) {
                SANQUAN_TRY(read_entities(node.value()));
                continue;
            }
            const XmlScope root(node, nullptr);
            SANQUAN_TRY(is_rdf(root, node.name(), "RDF") ? read_nodes(root, "", "")
                                                         : read_node(root, id_of(root)));
        }
        return {};
    }

  private:
    std::size_t line_at(std::ptrdiff_t offset) {
        return reading_.line_of(
            text_.substr(std::min(static_cast<std::size_t>(offset), text_.size())));
    }

    Status read_entities(std::string_view doctype) {
        for (auto at = doctype.find("<!ENTITY"); at != kNowhere;
             at = doctype.find("<!ENTITY", at + 1)) {
            const std::string_view head = doctype.substr(at, kEntityBytesMax);
            const std::size_t open = head.find_first_of("\"'");
            const std::size_t close = open == kNowhere ? open : head.find(head[open], open + 1);
            const auto words = split(head.substr(0, open), {" ", "\t", "\r", "\n"});
            if (close == kNowhere || head.find_first_of("&%<", 1) < close || words.size() != 2) {
                return reading_.refuse(
                    0, reading_.language.say(
                           "external, nested and long XML entities are not read; remove them",
                           "不读取外部、嵌套或过长的 XML 实体，请将其删除"));
            }
            entities_[words[1]] = head.substr(open + 1, close - open - 1);
        }
        return {};
    }

    // Every inherited value passes here, and counts against the limit of expansion.
    std::string spelled(std::string_view value) {
        if (!reading_.expand(value.size())) {
            return "";
        }
        const std::size_t end = value.starts_with('&') ? value.find(';') : kNowhere;
        const auto entity =
            end == kNowhere ? entities_.end() : entities_.find(value.substr(1, end - 1));
        return entity == entities_.end()
                   ? std::string(value)
                   : std::string(entity->second).append(value.substr(end + 1));
    }

    std::string full_name(const XmlScope& scope, std::string_view name) {
        const std::size_t colon = name.find(':');
        const std::string space = spelled(scope.inherited(
            colon == kNowhere ? "xmlns" : std::string("xmlns:").append(name.substr(0, colon))));
        return space + std::string(space.empty() ? name : name.substr(colon + 1));
    }

    bool is_rdf(const XmlScope& scope, std::string_view name, std::string_view local) {
        return last_segment(name) == local && full_name(scope, name).starts_with(kRdfNamespace);
    }

    std::optional<std::string> rdf_attribute(const XmlScope& scope, std::string_view local) {
        for (const auto& [name, value] : scope.attributes) {
            if (is_rdf(scope, name, local)) {
                return spelled(value);
            }
        }
        return std::nullopt;
    }

    std::string id_of(const XmlScope& scope, std::string_view attribute = "about") {
        auto address = rdf_attribute(scope, attribute);
        if (const auto fragment = rdf_attribute(scope, "ID"); fragment && attribute == "about") {
            address = std::string("#").append(*fragment);
        }
        // A nodeID never begins with a digit.
        return address ? resolve_address(*address, spelled(scope.inherited("xml:base")))
                       : std::string("_:").append(
                             rdf_attribute(scope, "nodeID").value_or(std::to_string(++blanks_)));
    }

    Status state(const XmlScope& scope, const std::string& subject, const std::string& predicate,
                 const json::value& object) {
        return sink_(subject, predicate, object, line_at(scope.element.offset_debug()));
    }

    // The children of `outer`, as objects of `predicate` if there is one.
    Status read_nodes(const XmlScope& outer, const std::string& subject,
                      const std::string& predicate) {
        for (const pugi::xml_node& child : outer.element.children()) {
            if (is_element(child)) {
                const XmlScope scope(child, &outer);
                const std::string id = id_of(scope);
                SANQUAN_TRY(predicate.empty() ? Status()
                                              : state(scope, subject, predicate, rdf_resource(id)));
                SANQUAN_TRY(read_node(scope, id));
            }
        }
        return {};
    }

    Status read_node(const XmlScope& scope, const std::string& id) {
        if (!is_rdf(scope, scope.element.name(), "Description")) {
            SANQUAN_TRY(state(scope, id, std::string(kRdfNamespace) + "type",
                              rdf_resource(full_name(scope, scope.element.name()))));
        }
        return read_properties(scope, id);
    }

    Status read_properties(const XmlScope& scope, const std::string& id) {
        if (scope.depth > kRecordDepthMax) {
            return reading_.refuse(
                0, reading_.language.say("nested deeper than 64 levels", "嵌套超过 64 层"));
        }
        for (const auto& [name, value] : scope.attributes) {
            if (!name.starts_with("xml") &&
                !is_among(last_segment(name),
                          {"about", "ID", "nodeID", "resource", "parseType", "datatype"})) {
                SANQUAN_TRY(state(
                    scope, id, full_name(scope, name),
                    is_rdf(scope, name, "type")
                        ? rdf_resource(spelled(value))
                        : rdf_literal(spelled(value), spelled(scope.inherited("xml:lang")), "")));
            }
        }
        for (const pugi::xml_node& child : scope.element.children()) {
            SANQUAN_TRY(is_element(child) ? read_property(XmlScope(child, &scope), id) : Status());
        }
        return {};
    }

    Status read_property(const XmlScope& scope, const std::string& subject) {
        const std::string predicate = full_name(scope, scope.element.name());
        const auto parse_type = rdf_attribute(scope, "parseType");
        const bool names_a_node =
            scope.element.first_child().empty() &&
            std::ranges::any_of(scope.attributes, [](const auto& one) {
                return !one.first.starts_with("xml") && !one.first.ends_with(":datatype");
            });
        if (parse_type == "Resource" || names_a_node) {
            const std::string id = id_of(scope, "resource");
            SANQUAN_TRY(state(scope, subject, predicate, rdf_resource(id)));
            return read_properties(scope, id);
        }
        if (parse_type != "Literal" && !scope.element.find_child(is_element).empty()) {
            return read_nodes(scope, subject, predicate);
        }
        std::ostringstream text;
        for (const pugi::xml_node& child : scope.element.children()) {
            if (is_element(child)) {
                child.print(text, "", pugi::format_raw);
            } else {
                text << child.value();
            }
        }
        return state(scope, subject, predicate,
                     rdf_literal(spelled(text.str()), spelled(scope.inherited("xml:lang")),
                                 rdf_attribute(scope, "datatype").value_or("")));
    }

    Reading& reading_;
    std::string_view text_;
    const TripleSink& sink_;
    std::map<std::string, std::string, std::less<>> entities_;
    std::size_t blanks_ = 0;
};

}  // namespace

Status parse_rdf_xml(Reading& reading, std::string_view text, const TripleSink& sink) {
    return RdfXmlParser(reading, text, sink).run();
}

}  // namespace sanquan::imports::forms
