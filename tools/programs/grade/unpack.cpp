#include "tools/programs/grade/unpack.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <array>
#include <clocale>
#include <fstream>
#include <memory>

#include "sim/base/text/words.hpp"
#include "sim/scenario/suggest.hpp"
#include "tools/programs/grade/handed_in.hpp"
#include "tools/programs/grade/not_started.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

class CopyBudget {
 public:
  void add(std::uintmax_t files, std::uintmax_t bytes) {
    files_ += files;
    bytes_ += bytes;
    if (files_ > 20'000) throw NotStarted("it has more than 20000 files; hand in only the program");
    if (bytes_ > 256 << 20) throw NotStarted("it has more than 256 MiB; hand in only the program");
  }

 private:
  std::uintmax_t files_ = 0, bytes_ = 0;
};

// In the locale "C", libarchive gives no names beyond ASCII.
class Utf8Names {
 public:
  Utf8Names() : utf8_{newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr)}, before_{uselocale(utf8_)} {}
  ~Utf8Names() {
    uselocale(before_);
    if (utf8_ != nullptr) freelocale(utf8_);
  }
  Utf8Names(const Utf8Names&) = delete;
  Utf8Names& operator=(const Utf8Names&) = delete;

 private:
  locale_t utf8_, before_;
};

[[noreturn]] void unreadable(archive* reader) {
  const char* why = archive_error_string(reader);
  throw NotStarted(std::string{"the archive cannot be read ("} + (why != nullptr ? why : "damaged") +
                   "); pack it again");
}

fs::path path_inside(const char* given) {
  constexpr std::ptrdiff_t kDeepest = 64;
  std::string name = given != nullptr ? given : "";
  std::ranges::replace(name, '\\', '/');
  fs::path path = fs::path{name == "/" ? "./" : name}.lexically_normal();
  if (path.is_absolute() || std::count(path.begin(), path.end(), "..") > 0)
    throw NotStarted("the archive has " + sim::quoted(name) + ", which lies outside its folder; pack it again");
  if (std::distance(path.begin(), path.end()) > kDeepest) throw NotStarted("the archive has more than 64 levels");
  return path;
}

void write_entry(archive* reader, const fs::path& file, CopyBudget& budget) {
  fs::create_directories(file.parent_path());
  std::ofstream out{file, std::ios::binary};
  std::array<char, 1 << 16> piece{};
  for (la_ssize_t size = 0; (size = archive_read_data(reader, piece.data(), piece.size())) != 0;) {
    if (size < 0) unreadable(reader);
    budget.add(0, static_cast<std::uintmax_t>(size));
    out.write(piece.data(), size);
  }
  if (!out.flush()) throw NotStarted(sim::quoted(file.filename().string()) + " of the archive cannot be written");
}

using ArchiveReader = std::unique_ptr<archive, int (*)(archive*)>;

ArchiveReader new_reader() {
  ArchiveReader reader{archive_read_new(), archive_read_free};
  for (const auto support :
       {archive_read_support_format_zip, archive_read_support_format_tar, archive_read_support_format_7zip,
        archive_read_support_filter_gzip, archive_read_support_filter_bzip2, archive_read_support_filter_xz,
        archive_read_support_filter_zstd, archive_read_support_filter_lz4, archive_read_support_filter_lzip,
        archive_read_support_filter_lzma, archive_read_support_filter_compress})
    support(reader.get());
  return reader;
}

// Programs in Java and Python, and office documents, are zip files too.
bool has_packed_files(const fs::path& file) {
  constexpr std::array<std::string_view, 5> kOfOtherKinds{"META-INF/MANIFEST.MF", "META-INF/manifest.xml", "mimetype",
                                                          "[Content_Types].xml", "__main__.py"};
  constexpr int kMostEntries = 20'000;
  if (const int first = std::ifstream{file}.get(); first == '#' || first == 0x7F) return false;  // it can be executed
  const ArchiveReader reader = new_reader();
  if (archive_read_open_filename(reader.get(), file.c_str(), 1 << 16) != ARCHIVE_OK) return false;
  archive_entry* entry = nullptr;
  int entries = 0;
  for (; entries < kMostEntries; ++entries) {
    const int code = archive_read_next_header(reader.get(), &entry);
    if (code != ARCHIVE_OK && code != ARCHIVE_WARN) break;
    if (archive_format(reader.get()) != ARCHIVE_FORMAT_ZIP) return true;
    const char* const name = archive_entry_pathname(entry);
    if (name != nullptr && std::ranges::count(kOfOtherKinds, name) > 0) return false;
  }
  return entries > 0;
}

void copy_one(const fs::path& from, const fs::path& to, CopyBudget& budget) {
  budget.add(1, fs::file_size(from));
  fs::create_directories(to.parent_path());
  fs::copy_file(from, to);
  fs::permissions(to, fs::perms::owner_write, fs::perm_options::add);
}

struct Link {
  fs::path place, target;  // the target counts from the folder of the link
};

// After all files, so that none is written through a link. Those that lead nowhere, or out of the folder, are left out.
void make_links(const std::vector<Link>& links, const fs::path& folder) {
  const fs::path root = fs::canonical(folder);
  std::error_code error;
  Paths made;
  for (const Link& link : links) {
    const fs::path parent = (root / link.place).parent_path();
    if (fs::weakly_canonical(parent, error) != parent) continue;
    fs::create_directories(parent, error);
    fs::create_symlink(link.target, root / link.place, error);
    if (!error) made.push_back(root / link.place);
  }
  std::erase_if(made, [&](const fs::path& link) { return lies_within(fs::canonical(link, error), root); });
  for (const fs::path& link : made) fs::remove(link);
}

// A hard link is a file of its own, in the place where it stands.
void write_hard_link(const char* original, const fs::path& file, const fs::path& folder, CopyBudget& budget) {
  const fs::path from = folder / path_inside(original);
  if (fs::is_regular_file(from) && !fs::exists(file)) copy_one(from, file, budget);
}

void unpack(const fs::path& file, const fs::path& folder) {
  if (fs::is_empty(file)) throw NotStarted("the archive is empty");
  const Utf8Names names;
  const ArchiveReader reader = new_reader();
  if (archive_read_open_filename(reader.get(), file.c_str(), 1 << 16) != ARCHIVE_OK) unreadable(reader.get());
  CopyBudget budget;
  std::vector<Link> links;
  archive_entry* entry = nullptr;
  for (int code = 0; (code = archive_read_next_header(reader.get(), &entry)) != ARCHIVE_EOF;) {
    if (code < ARCHIVE_WARN) unreadable(reader.get());
    const fs::path path = path_inside(archive_entry_pathname(entry));
    const bool wanted =
        archive_entry_filetype(entry) == AE_IFREG && path.has_filename() && archive_entry_hardlink(entry) == nullptr;
    budget.add(1, wanted ? 0 : static_cast<std::uintmax_t>(std::max<la_int64_t>(0, archive_entry_size(entry))));
    if (const char* target = archive_entry_symlink(entry)) links.push_back({path, target});
    if (const char* original = archive_entry_hardlink(entry)) write_hard_link(original, folder / path, folder, budget);
    if (!wanted) continue;
    write_entry(reader.get(), folder / path, budget);
    if ((archive_entry_perm(entry) & 0100U) != 0)
      fs::permissions(folder / path, fs::perms::owner_exec, fs::perm_options::add);
  }
  make_links(links, folder);
  if (fs::is_empty(folder)) throw NotStarted("the archive is empty");
}

}  // namespace

bool is_archive(const fs::path& file) {
  const std::string name = sim::lower(file.filename().string());
  if (std::error_code unreadable; !fs::is_regular_file(file, unreadable) || name.ends_with(".jar")) return false;
  return std::ranges::any_of(std::array{".zip", ".tar", ".tgz", ".tar.gz", ".tar.bz2", ".tar.xz", ".tar.zst", ".7z"},
                             [&](const char* end) { return name.ends_with(end); }) ||
         has_packed_files(file);
}

void copy_submission(const fs::path& from, const fs::path& folder) {
  fs::create_directories(folder);
  if (is_archive(from)) return unpack(from, folder);
  CopyBudget budget;
  if (!fs::is_directory(from)) return copy_one(from, folder / from.filename(), budget);
  const fs::path root = fs::canonical(from);
  std::vector<Link> links;
  for (fs::recursive_directory_iterator entry{root}, end; entry != end; ++entry) {
    const fs::path &path = entry->path(), place = path.lexically_relative(root);
    if (path.filename() == ".git") entry.disable_recursion_pending();
    std::error_code dangling;
    const fs::path target = entry->is_symlink() ? fs::canonical(path, dangling) : fs::path{};
    if (lies_within(target, root)) {
      budget.add(1, 0);
      links.push_back({place, target.lexically_relative(path.parent_path())});
    } else if (!dangling && entry->is_regular_file() && !is_withheld(path)) {
      copy_one(path, folder / place, budget);
    }
  }
  make_links(links, folder);
}

}  // namespace tools
