// Does the kernel's part of starting a program, as the System V ABI describes it under "Process Initialization".

#include "network-config/packaging/launcher/enter_loader.h"

#include <alloca.h>
#include <elf.h>
#include <fcntl.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <map>

namespace sanquan {
namespace {

using Word = std::uintptr_t;

Word word(const void* pointer) { return reinterpret_cast<Word>(pointer); }

// Empty unless the file is a whole ELF file.
std::vector<Elf64_Phdr> load_segments(int file) {
    Elf64_Ehdr header{};
    if (::pread(file, &header, sizeof header, 0) != sizeof header ||
        std::memcmp(header.e_ident, ELFMAG, SELFMAG) != 0) {
        return {};
    }
    std::vector<Elf64_Phdr> segments(header.e_phnum);
    if (::pread(file, segments.data(), segments.size() * sizeof(Elf64_Phdr),
                static_cast<off_t>(header.e_phoff)) < 0) {
        return {};
    }
    std::erase_if(segments, [](const Elf64_Phdr& one) { return one.p_type != PT_LOAD; });
    const auto size = static_cast<Word>(::lseek(file, 0, SEEK_END));
    if (!segments.empty() && segments.back().p_offset + segments.back().p_filesz > size) {
        return {};
    }
    return segments;
}

bool map_segment(int file, const Elf64_Phdr& segment, char* base) {
    const Word page = ::getauxval(AT_PAGESZ);
    const Word lead = segment.p_vaddr % page;
    char* const start = base + segment.p_vaddr - lead;
    const int access = PROT_READ | ((segment.p_flags & PF_W) != 0 ? PROT_WRITE : 0) |
                       ((segment.p_flags & PF_X) != 0 ? PROT_EXEC : 0);
    if (::mmap(start, lead + segment.p_filesz, access, MAP_PRIVATE | MAP_FIXED, file,
               static_cast<off_t>(segment.p_offset - lead)) == MAP_FAILED) {
        return false;
    }
    if (segment.p_memsz == segment.p_filesz) {
        return true;
    }
    // The loader expects zeros up to the end of the page, because it allocates from there.
    char* const end = start + lead + segment.p_filesz;
    std::memset(end, 0, (page - word(end) % page) % page);
    return ::mprotect(start, lead + segment.p_memsz, access) == 0;
}

const Elf64_Ehdr* map_loader(int file) {
    const std::vector<Elf64_Phdr> segments = load_segments(file);
    if (segments.empty()) {
        errno = ENOEXEC;
        return nullptr;
    }
    void* const base = ::mmap(nullptr, segments.back().p_vaddr + segments.back().p_memsz, PROT_NONE,
                              MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    const auto map = [&](const Elf64_Phdr& one) {
        return map_segment(file, one, static_cast<char*>(base));
    };
    const bool is_mapped = base != MAP_FAILED && std::ranges::all_of(segments, map);
    return is_mapped ? static_cast<const Elf64_Ehdr*>(base) : nullptr;
}

// The count of arguments, the arguments, the environment and the auxiliary vector. The kernel's own follow each other likewise.
std::vector<Word> make_stack(const Elf64_Ehdr& loader, const std::vector<std::string>& command,
                             char** old) {
    std::vector<Word> stack{0};
    for (const std::string& argument : command) {
        stack.push_back(word(argument.c_str()));
    }
    const auto copy_list = [&] {
        do {
            stack.push_back(word(*old));
        } while (*old++ != nullptr);
    };
    copy_list();
    stack[0] = stack.size() - 2;
    copy_list();
    // In a program with capabilities, glibc has removed the unsafe variables, which leaves a gap.
    while (*old == nullptr) {
        ++old;
    }
    const std::map<Word, Word> changed{{AT_PHDR, word(&loader) + loader.e_phoff},
                                       {AT_PHNUM, loader.e_phnum},
                                       {AT_ENTRY, word(&loader) + loader.e_entry}};
    for (; word(old[0]) != AT_NULL; old += 2) {
        const Word type = word(old[0]);
        stack.insert(stack.end(), {type, changed.contains(type) ? changed.at(type) : word(old[1])});
    }
    stack.insert(stack.end(), {AT_NULL, 0});
    return stack;
}

[[noreturn]] void jump(Word entry, const std::vector<Word>& stack) {
    // alloca aligns to 16 bytes, as both processors require.
    auto* const top = static_cast<Word*>(alloca(stack.size() * sizeof(Word)));
    std::ranges::copy(stack, top);
#if defined(__x86_64__)
    asm volatile("mov %0, %%rsp; jmp *%1" : : "D"(top), "S"(entry) : "memory");
#elif defined(__aarch64__)
    asm volatile("mov sp, %0; br %1" : : "r"(top), "r"(entry) : "memory");
#else
#error "The launcher supports x86-64 and AArch64."
#endif
    __builtin_unreachable();
}

}  // namespace

void enter_loader(const std::vector<std::string>& command, char** arguments) {
    const int file = ::open(command.front().c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return;
    }
    const Elf64_Ehdr* const loader = map_loader(file);
    ::close(file);
    if (loader != nullptr) {
        jump(word(loader) + loader->e_entry, make_stack(*loader, command, arguments));
    }
}

}  // namespace sanquan
