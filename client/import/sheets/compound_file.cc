#include "client/import/sheets/compound_file.h"

#include <gsf/gsf.h>

#include <memory>
#include <utility>

namespace sanquan::imports {
namespace {

template <typename Object>
using GsfPointer = std::unique_ptr<Object, decltype(&g_object_unref)>;

void drop_gsf_message(const gchar* /*domain*/, GLogLevelFlags /*level*/, const gchar* /*text*/,
                      gpointer /*data*/) {}

}  // namespace

std::optional<std::string> read_compound_stream(std::string_view file, const char* name) {
    // The library would print its own remarks about a damaged file before our refusal.
    g_log_set_default_handler(drop_gsf_message, nullptr);
    const GsfPointer<GsfInput> input(
        gsf_input_memory_new(reinterpret_cast<const guint8*>(file.data()),
                             static_cast<gsf_off_t>(file.size()), /*needs_free=*/0),
        g_object_unref);
    const GsfPointer<GsfInfile> root(gsf_infile_msole_new(input.get(), nullptr), g_object_unref);
    const GsfPointer<GsfInput> stream(root ? gsf_infile_child_by_name(root.get(), name) : nullptr,
                                      g_object_unref);
    const gsf_off_t size = stream ? gsf_input_size(stream.get()) : 0;
    // BOUND: nothing is compressed, so an honest stream is smaller than its file.
    if (size <= 0 || std::cmp_greater(size, file.size())) {
        return std::nullopt;
    }
    std::string bytes(static_cast<std::size_t>(size), '\0');
    if (gsf_input_read(stream.get(), bytes.size(), reinterpret_cast<guint8*>(bytes.data())) ==
        nullptr) {
        return std::nullopt;
    }
    return bytes;
}

}  // namespace sanquan::imports
