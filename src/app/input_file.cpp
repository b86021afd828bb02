#include "app/input_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <system_error>
#include <utility>

#include "tempo_admission/yaml/encoding.hpp"

namespace tempo_admission::app {
namespace {

class OpenFile {
 public:
  // Opening a FIFO without O_NONBLOCK waits for a writer; regular files ignore the flag.
  OpenFile(const std::string& file, FileKind kind)
      : descriptor_(file == "-"
                        ? STDIN_FILENO
                        : ::open(file.c_str(), O_RDONLY | O_CLOEXEC |
                                                   (kind == FileKind::regular ? O_NONBLOCK : 0))) {}
  OpenFile(const OpenFile&) = delete;
  OpenFile& operator=(const OpenFile&) = delete;
  ~OpenFile() {
    if (descriptor_ > STDIN_FILENO) ::close(descriptor_);
  }
  [[nodiscard]] int descriptor() const { return descriptor_; }
  // nullopt unless it is a regular file.
  [[nodiscard]] std::optional<std::size_t> size_bytes() const {
    struct stat status{};
    if (::fstat(descriptor_, &status) != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
    return static_cast<std::size_t>(status.st_size);
  }

 private:
  int descriptor_;
};

tl::unexpected<Error> cannot_read(const std::string& file, int error) {
  if (error == EISDIR) return failure(file + ": is a directory; specify the files in it");
  return failure(file + ": " + std::generic_category().message(error));
}

std::string larger_than(std::size_t max_bytes) {
  return "larger than " + std::to_string(max_bytes) + " bytes";
}

ssize_t read_some(int descriptor, std::array<char, 65536>& chunk) {
  ssize_t got = 0;
  do {
    got = ::read(descriptor, chunk.data(), chunk.size());
  } while (got < 0 && errno == EINTR);
  return got;
}

}  // namespace

Result<std::string> read_input(const std::string& file, std::size_t max_bytes, FileKind kind) {
  const OpenFile input(file, kind);
  if (input.descriptor() < 0) return cannot_read(file, errno);
  const auto size = input.size_bytes();
  if (kind == FileKind::regular && !size) return failure(file + ": not a regular file");
  if (size > max_bytes) return failure(file + ": " + larger_than(max_bytes));
  std::string bytes;
  std::array<char, 65536> chunk{};
  for (;;) {
    const ssize_t got = read_some(input.descriptor(), chunk);
    if (got < 0) return cannot_read(file, errno);
    if (got == 0) return bytes;
    bytes.append(chunk.data(), static_cast<std::size_t>(got));
    if (bytes.size() > max_bytes) return failure(file + ": " + larger_than(max_bytes));
  }
}

Result<NamedText> read_text(const std::string& file, std::size_t max_bytes, FileKind kind) {
  auto bytes = read_input(file, max_bytes, kind);
  if (!bytes) return tl::unexpected(bytes.error());
  auto text = yaml::decode_marked(*bytes);
  if (!text) return NamedText{file, *std::move(bytes)};
  return NamedText{file, *std::move(text), *std::move(bytes)};
}

// A search asks this of every file, so those that anybody may read cost one system call.
std::optional<std::string> why_unreadable(const std::string& file) {
  struct stat status{};
  if (::stat(file.c_str(), &status) != 0 ||
      ((status.st_mode & 0444U) != 0444U && ::access(file.c_str(), R_OK) != 0))
    return std::generic_category().message(errno);
  if (static_cast<std::size_t>(status.st_size) > input_limit_bytes)
    return larger_than(input_limit_bytes);
  return std::nullopt;
}

}  // namespace tempo_admission::app
