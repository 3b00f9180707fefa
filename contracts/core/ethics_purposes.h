// The purposes that need an ethics review under every rules version. The code list "purpose" can only add to them.
#pragma once

#include <array>
#include <string_view>

namespace sanquan::contracts {

struct EthicsPurpose {
    std::string_view code;
    std::string_view en;
    std::string_view zh;
};

inline constexpr auto kEthicsPurposes = std::to_array<EthicsPurpose>({
    {"behaviour-prediction", "Behaviour prediction", "行为预测"},
    {"biometric-identification", "Biometric identification", "生物特征识别"},
    {"credit-scoring", "Credit scoring", "信用评分"},
    {"genetic-research", "Genetic research", "基因研究"},
    {"minors-profiling", "Profiling of minors", "未成年人画像"},
});

}  // namespace sanquan::contracts
