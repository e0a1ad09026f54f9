// A library for LD_PRELOAD that lets one change of a folder fail, or kills the program there.
// interrupted_writes.py uses it.
//
// FAULT_FOLDER names the folder. Changes count only while the file FOLDER-armed exists.
// FAULT_AMONG is "databases", or "records" for all other files. FAULT_AT is the number of the
// change among these, from 1. FAULT_KIND is "kill", "fail", or "full", after which all writes fail.
// The fault creates the file FOLDER-hit.

#include <dlfcn.h>
#include <sys/stat.h>
#include <sys/types.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>

namespace {

enum class Change { Write, Rename, Removal };

std::string setting(const char *name)
{
    const char *value = std::getenv(name); // NOLINT(concurrency-mt-unsafe): nobody sets it
    return value != nullptr ? value : "";
}

std::string pathOf(int descriptor)
{
    std::error_code ignored;
    return std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(descriptor), ignored);
}

/// True if this change of the file `path` has to fail. Sets errno then.
bool fails(Change change, const std::string &path)
{
    static std::atomic<int> count = 0;
    static std::atomic<bool> isFull = false;
    const std::string folder = setting("FAULT_FOLDER");
    std::error_code ignored;
    if (!path.starts_with(folder + '/') || !std::filesystem::exists(folder + "-armed", ignored))
        return false;
    const bool isDatabase = path.find(".db", folder.size()) != std::string::npos;
    const bool isHit = isDatabase == (setting("FAULT_AMONG") == "databases")
                       && std::to_string(++count) == setting("FAULT_AT");
    if (isHit) {
        std::filesystem::create_directory(folder + "-hit", ignored);
        if (setting("FAULT_KIND") == "kill")
            (void)std::raise(SIGKILL);
        isFull = setting("FAULT_KIND") == "full";
    }
    if (!isHit && !(isFull && change == Change::Write))
        return false;
    errno = change == Change::Write ? ENOSPC : EIO;
    return true;
}

/// Calls the C library's function `name`, unless the change has to fail.
template <typename Result, typename... Arguments>
Result forward(const char *name, Change change, const std::string &path, Arguments... arguments)
{
    const int before = errno;
    if (fails(change, path))
        return -1;
    errno = before;
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast)
    return reinterpret_cast<Result (*)(Arguments...)>(dlsym(RTLD_NEXT, name))(arguments...);
}

} // namespace

// These have the names of the C library's functions only for the linker, so that they do not clash
// with the declarations in its headers.
extern "C" {
ssize_t faultyWrite(int file, const void *bytes, size_t size) __asm__("write");
ssize_t faultyPwrite(int file, const void *bytes, size_t size, off64_t at) __asm__("pwrite64");
int faultyTruncate(int file, off64_t size) __asm__("ftruncate64");
int faultyRename(const char *from, const char *to) __asm__("rename");
int faultyRenameAt(int, const char *from, int, const char *to, unsigned) __asm__("renameat2");
int faultyLink(int, const char *from, int, const char *to, int) __asm__("linkat");
int faultyUnlink(const char *path) __asm__("unlink");
}

ssize_t faultyWrite(int file, const void *bytes, size_t size)
{
    return forward<ssize_t>("write", Change::Write, pathOf(file), file, bytes, size);
}

ssize_t faultyPwrite(int file, const void *bytes, size_t size, off64_t at)
{
    return forward<ssize_t>("pwrite64", Change::Write, pathOf(file), file, bytes, size, at);
}

int faultyTruncate(int file, off64_t size)
{
    return forward<int>("ftruncate64", Change::Removal, pathOf(file), file, size);
}

int faultyRename(const char *from, const char *to)
{
    return forward<int>("rename", Change::Rename, to, from, to);
}

int faultyRenameAt(int fromFolder, const char *from, int toFolder, const char *to, unsigned flags)
{
    return forward<int>("renameat2", Change::Rename, to, fromFolder, from, toFolder, to, flags);
}

int faultyLink(int fromFolder, const char *from, int toFolder, const char *to, int flags)
{
    return forward<int>("linkat", Change::Rename, to, fromFolder, from, toFolder, to, flags);
}

int faultyUnlink(const char *path)
{
    return forward<int>("unlink", Change::Removal, path, path);
}
