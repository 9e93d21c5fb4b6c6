#include "tools/live/city/page_buttons.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdlib>
#include <system_error>

#include "net/secure/group_keys.hpp"
#include "net/wire/hex.hpp"
#include "tools/live/node/city_actions.hpp"

namespace tools {
namespace {

constexpr std::size_t kPageSecretBytes = 16;

// Open for writing too, so that it does not end when a node dies.
program::Descriptor make_named_pipe(const std::filesystem::path& path) {
  if (mkfifo(path.c_str(), S_IRUSR | S_IWUSR) != 0) throw std::system_error(errno, std::generic_category(), path);
  program::Descriptor opened{open(path.c_str(), O_RDWR | O_CLOEXEC)};
  if (!opened) throw std::system_error(errno, std::generic_category(), path);
  return opened;
}

}  // namespace

PageButtons::PageButtons(const std::filesystem::path& folder)
    : secret_{net::hex_of(net::random_secret().substr(0, kPageSecretBytes))}, pipe_{make_named_pipe(folder / kPipe)} {
  setenv(kCitySecretVariable, secret_.c_str(), 1);
}

}  // namespace tools
