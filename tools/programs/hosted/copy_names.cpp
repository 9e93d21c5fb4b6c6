#include "tools/programs/hosted/copy_names.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <map>
#include <memory>

#include "core/base/bad_input.hpp"
#include "sim/base/text/words.hpp"
#include "tools/programs/hosted/loader_lock.hpp"

namespace tools {
namespace {

struct CopiedFile {
  std::string path;
  int descriptor;
  std::size_t copies = 0;
  const std::byte* first_base = nullptr;
};

std::map<const LibraryFile*, std::shared_ptr<CopiedFile>> copied_files;
// A name comes before those that it begins with.
std::map<std::string, std::shared_ptr<CopiedFile>, std::greater<>> copied_by_name;

[[noreturn]] void fail_to_copy(const LibraryFile& original, int error) {
  throw BadInput(original.path + " cannot be copied into memory (" + std::strerror(error) +
                 "); build the node as a program, without -shared");
}

int new_memory_file(const LibraryFile& original) {
  constexpr std::size_t kLongestName = 200;
  const std::string name = std::filesystem::path{original.path}.filename().native().substr(0, kLongestName);
  const int file = memfd_create(name.c_str(), MFD_CLOEXEC);
  if (file < 0) fail_to_copy(original, errno);
  return file;
}

bool write_at(int file, std::size_t offset, const std::string& bytes) {
  return pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(offset)) == std::ssize(bytes);
}

}  // namespace

std::string name_for_next_copy(const LibraryFile& original) {
  std::shared_ptr<CopiedFile>& file = copied_files[&original];
  if (!file) file = std::make_shared<CopiedFile>(CopiedFile{original.path, new_memory_file(original)});
  std::error_code error;
  std::string name = "/proc/" + std::filesystem::read_symlink("/proc/self", error).native() + "/fd/";
  if (error) fail_to_copy(original, error.value());
  for (std::size_t bits = file->copies++; bits != 0; bits /= 2) name += bits % 2 == 0 ? "/" : "./";
  name += std::to_string(file->descriptor);
  copied_by_name[name] = file;
  return name;
}

void write_next_copy(const LibraryFile& original, const CopyImage& image) {
  const int file = new_memory_file(original);
  const bool is_written = write_at(file, 0, image.bytes) && write_at(file, image.appendix_at, image.appendix) &&
                          dup3(file, copied_files.at(&original)->descriptor, O_CLOEXEC) >= 0;
  const int error = errno;
  close(file);
  if (!is_written) fail_to_copy(original, error);
}

void note_loaded_copy(const std::string& name, const std::byte* base) {
  const LoaderLock lock;
  CopiedFile& file = *copied_by_name.at(name);
  if (file.first_base == nullptr) file.first_base = base;
}

std::string with_original_paths(std::string text) {
  const LoaderLock lock;
  for (const auto& [name, file] : copied_by_name) text = sim::replaced(text, name, file->path);
  return text;
}

const std::byte* base_of_first_copy(const std::string& name) {
  const LoaderLock lock;
  const auto found = copied_by_name.find(name);
  return found == copied_by_name.end() ? nullptr : found->second->first_base;
}

}  // namespace tools
