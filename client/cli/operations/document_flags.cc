// The flags of every command that takes operations as a JSON document.
#include "client/cli/operations/operation_file.h"

namespace sanquan::cli {

void add_document_flags(Subcommand* command, const Context& context, SubmitDefaults& defaults,
                        std::string& file) {
    command->add_options({
        {"--as", &defaults.sender, "Sending organisation (alias or id)",
         "发送方机构（别名或编号）"},
        // one each time: the file may come next
        {"--also", &defaults.also, "Other organisations that cosign", "共同签名的其他机构",
         one_value_each()},
        {"--mode", &defaults.mode, "Apply the operations atomically or independently",
         "全部成功或全不执行，或各自独立", one_of_words({"ATOMIC", "INDEPENDENT"})},
    });
    command->add_option("--valid-ms", defaults.valid_ms,
                        context.say("Validity from now, in milliseconds (default {0})",
                                    "自现在起的有效期，毫秒（默认 {0}）", defaults.valid_ms));
    command->add_options({{"--file,file", &file, "One JSON document; - for standard input",
                           "一个 JSON 文档；- 表示标准输入"}});
}

}  // namespace sanquan::cli
