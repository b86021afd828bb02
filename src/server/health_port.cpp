#include "tempo_admission/server/health_port.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <thread>
#include <utility>

#include "server/health_server.hpp"
#include "server/listener.hpp"
#include "server/worker.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/server/application.hpp"
#include "tempo_admission/server/options.hpp"

namespace tempo_admission::server {
namespace {

class ThreadedHealthPort final : public HealthPort {
 public:
  ~ThreadedHealthPort() override { context_.stop(); }

  Result<void> start(const Address& address, Probes& probes) {
    constexpr std::size_t max_connections = 64;
    auto acceptor = listen_on(context_, address);
    if (!acceptor) return tl::unexpected(acceptor.error());
    server_.emplace(*std::move(acceptor), probes, max_connections);
    net::co_spawn(context_, server_->run(), net::detached);
    thread_ = std::jthread([this] {
      block_signals();
      context_.run();
    });
    return {};
  }

  [[nodiscard]] std::uint16_t port() const override { return server_->port(); }

 private:
  net::io_context context_{1};
  std::optional<HealthServer> server_;
  std::jthread thread_;
};

}  // namespace

Result<std::unique_ptr<HealthPort>> open_health_port(const Address& address, Probes& probes) {
  auto port = std::make_unique<ThreadedHealthPort>();
  if (const auto started = port->start(address, probes); !started)
    return tl::unexpected(started.error());
  return port;
}

}  // namespace tempo_admission::server
