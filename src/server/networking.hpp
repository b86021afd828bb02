// The names of Asio that the room uses, with a concrete executor type instead of any_io_executor,
// and the result of one non-blocking read or write.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/basic_waitable_timer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>

#include "tempo_admission/server/application.hpp"

namespace tempo_admission::server {

namespace net = boost::asio;
using ErrorCode = boost::system::error_code;
using Tcp = net::ip::tcp;
using Executor = net::io_context::executor_type;
using Socket = net::basic_stream_socket<Tcp, Executor>;
using Timer = net::basic_waitable_timer<Clock, net::wait_traits<Clock>, Executor>;

template <class T>
using Task = net::awaitable<T, Executor>;
inline constexpr net::use_awaitable_t<Executor> use_task{};

// wants_*: wait for that direction, then repeat the call; TLS may need either one for both. closed:
// orderly end by the peer.
enum class IoStatus : unsigned char { ok, wants_read, wants_write, closed, failed };

struct IoResult {
  IoStatus status = IoStatus::ok;
  std::size_t bytes = 0;
};

enum class Direction : unsigned char { read, write };

[[nodiscard]] constexpr bool must_wait(IoStatus status) {
  return status == IoStatus::wants_read || status == IoStatus::wants_write;
}

[[nodiscard]] constexpr Direction direction_of(IoStatus status) {
  return status == IoStatus::wants_write ? Direction::write : Direction::read;
}

// Returns after this time, or when the timer is cancelled.
inline Task<void> sleep_on(Timer& timer, std::chrono::milliseconds time) {
  timer.expires_after(time);
  ErrorCode ignored;
  co_await timer.async_wait(net::redirect_error(use_task, ignored));
}

// How long a server waits that cannot accept: long enough for descriptors to come back, short
// enough for a client not to notice.
inline constexpr std::chrono::milliseconds back_off_time{50};

}  // namespace tempo_admission::server
