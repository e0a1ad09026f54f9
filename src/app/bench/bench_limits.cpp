#include "app/bench/bench_limits.h"

#include "core/hash.h"

#include <QTemporaryFile>

#ifdef Q_OS_WIN
#ifndef NOMINMAX
#define NOMINMAX
#endif
#include <io.h>
#include <winsock2.h>
#include <ws2tcpip.h>
#else
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>
#endif

#ifdef __linux__
#include <sched.h>
#include <sys/epoll.h>
#endif

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <initializer_list>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

#ifdef Q_OS_WIN
using NativeSocket = SOCKET;
using ByteCount = int;
constexpr NativeSocket kNoSocket = INVALID_SOCKET;
constexpr int kWouldBlock = WSAEWOULDBLOCK;
constexpr int kBothWays = SD_BOTH;

int lastSocketError()
{
    return ::WSAGetLastError();
}

void closeSocket(NativeSocket end)
{
    ::closesocket(end);
}

void stopBlocking(NativeSocket end)
{
    u_long on = 1;
    ::ioctlsocket(end, static_cast<long>(FIONBIO), &on);
}
#else
using NativeSocket = int;
using ByteCount = std::size_t;
constexpr NativeSocket kNoSocket = -1;
constexpr int kWouldBlock = EAGAIN;
constexpr int kBothWays = SHUT_RDWR;

int lastSocketError()
{
    return errno;
}

void closeSocket(NativeSocket end)
{
    ::close(end);
}

void stopBlocking(NativeSocket end)
{
    ::fcntl(end, F_SETFL, O_NONBLOCK);
}
#endif

/// A descriptor that closes itself.
class Descriptor {
public:
    explicit Descriptor(NativeSocket fd) : m_fd(fd) {}
    Descriptor(Descriptor &&other) noexcept : m_fd(std::exchange(other.m_fd, kNoSocket)) {}
    Descriptor &operator=(Descriptor &&) = delete;
    ~Descriptor()
    {
        if (m_fd != kNoSocket)
            closeSocket(m_fd);
    }
    [[nodiscard]] NativeSocket get() const { return m_fd; }

private:
    NativeSocket m_fd;
};

Error failed(const char *what)
{
    return {std::string(what) + ": " + qt_error_string(lastSocketError()).toStdString()
                + "; the bench needs the loopback network",
            Fault::Environment};
}

double perSecond(int count, std::chrono::steady_clock::time_point since)
{
    return count / std::chrono::duration<double>(std::chrono::steady_clock::now() - since).count();
}

/// Waits for readable bytes the way an event loop does.
class Readiness {
public:
    explicit Readiness(std::initializer_list<NativeSocket> ends)
    {
        for (const NativeSocket fd : ends) {
#ifdef __linux__
            epoll_event event{};
            event.events = EPOLLIN;
            event.data.fd = fd;
            ::epoll_ctl(m_epoll.get(), EPOLL_CTL_ADD, fd, &event);
#else
            m_polled.push_back({fd, POLLIN, 0});
#endif
        }
    }
    void wait()
    {
#ifdef __linux__
        epoll_event event{};
        ::epoll_wait(m_epoll.get(), &event, 1, -1);
#elif defined(Q_OS_WIN)
        ::WSAPoll(m_polled.data(), static_cast<ULONG>(m_polled.size()), -1);
#else
        ::poll(m_polled.data(), static_cast<nfds_t>(m_polled.size()), -1);
#endif
    }

private:
#ifdef __linux__
    Descriptor m_epoll{::epoll_create1(0)};
#else
    std::vector<pollfd> m_polled;
#endif
};

/// Both ends of a connection over the loopback.
using Ends = std::pair<Descriptor, Descriptor>;
Result<Ends> connectedEnds()
{
#ifdef Q_OS_WIN
    WSADATA library{};
    ::WSAStartup(MAKEWORD(2, 2), &library); // if it fails, so does bind()
#endif
    const Descriptor listener(::socket(AF_INET, SOCK_STREAM, 0));
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    auto *where = reinterpret_cast<sockaddr *>(&address);
    if (::bind(listener.get(), where, size) != 0 || ::listen(listener.get(), 1) != 0
        || ::getsockname(listener.get(), where, &size) != 0)
        return failed("listening on 127.0.0.1");
    Descriptor one(::socket(AF_INET, SOCK_STREAM, 0));
    if (::connect(one.get(), where, size) != 0)
        return failed("connecting to 127.0.0.1");
    Descriptor other(::accept(listener.get(), nullptr, nullptr));
    const int on = 1;
    for (const NativeSocket fd : {one.get(), other.get()}) {
        ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, reinterpret_cast<const char *>(&on), sizeof on);
        stopBlocking(fd);
    }
    return Ends(std::move(one), std::move(other));
}

/// Keeps this thread on one core of those there are, by number; where the system lets it.
void stayOnCore([[maybe_unused]] unsigned number)
{
#ifdef __linux__
    cpu_set_t cores;
    CPU_ZERO(&cores);
    CPU_SET(number % std::max(1U, std::thread::hardware_concurrency()), &cores);
    ::sched_setaffinity(0, sizeof cores, &cores);
#endif
}

constexpr int kHopSize = 64;
using HopBytes = std::array<char, kHopSize>;

bool sendHop(const Descriptor &end)
{
    const HopBytes bytes{};
    return ::send(end.get(), bytes.data(), kHopSize, 0) == kHopSize;
}

bool receiveHop(const Descriptor &end, Readiness &ready)
{
    HopBytes bytes;
    for (std::size_t got = 0; got < bytes.size();) {
        ready.wait();
        const auto now =
            ::recv(end.get(), bytes.data(), static_cast<ByteCount>(bytes.size() - got), 0);
        if (now == 0 || (now < 0 && lastSocketError() != kWouldBlock))
            return false;
        got += now > 0 ? static_cast<std::size_t>(now) : 0;
    }
    return true;
}

} // namespace

Result<double> rawTcpHopsPerSecond(int hops)
{
    const auto ends = connectedEnds();
    if (!ends)
        return ends.error();
    const auto &[one, other] = *ends;
    Readiness ready{one.get(), other.get()};
    const auto begin = std::chrono::steady_clock::now();
    for (int hop = 0; hop < hops; hop += 2)
        if (!sendHop(one) || !receiveHop(other, ready) || !sendHop(other)
            || !receiveHop(one, ready))
            return failed("passing bytes over 127.0.0.1");
    return perSecond(hops, begin);
}

Result<double> coreHopsPerSecond(int hops)
{
    const auto ends = connectedEnds();
    if (!ends)
        return ends.error();
    const Descriptor &one = ends->first;
    const Descriptor &other = ends->second;
    const auto begin = std::chrono::steady_clock::now();
    std::thread answering([&other] {
        stayOnCore(1);
        Readiness ready{other.get()};
        while (receiveHop(other, ready) && sendHop(other)) {
        }
    });
    int hop = 0;
    std::thread asking([&one, &hop, hops] {
        stayOnCore(0);
        Readiness ready{one.get()};
        while (hop < hops && sendHop(one) && receiveHop(one, ready))
            hop += 2;
        ::shutdown(one.get(), kBothWays); // the other end reads of it, and ends
    });
    asking.join();
    answering.join();
    if (hop < hops)
        return failed("passing bytes over 127.0.0.1");
    return perSecond(hop, begin);
}

double bareEventsPerSecond(int events)
{
    // As many as are under way among some servers; each with something to say.
    constexpr std::uint64_t kUnderWay = 64;
    using Bare = std::pair<std::uint64_t, std::unique_ptr<HopBytes>>;
    std::vector<Bare> queue;
    for (std::uint64_t at = 0; at < kUnderWay; ++at)
        queue.emplace_back(at, std::make_unique<HopBytes>());
    const auto isLater = [](const Bare &a, const Bare &b) { return a.first > b.first; };
    std::make_heap(queue.begin(), queue.end(), isLater);
    std::uint64_t hash = 0;
    const auto begin = std::chrono::steady_clock::now();
    for (int i = 0; i < events; ++i) {
        std::pop_heap(queue.begin(), queue.end(), isLater);
        Bare &event = queue.back();
        hash = combine(hash, event.first);
        event = {event.first + 1 + hash % 10'000, std::make_unique<HopBytes>()};
        std::push_heap(queue.begin(), queue.end(), isLater);
    }
    return perSecond(events, begin);
}

Result<double> rawSyncsPerSecond(const QString &folder, int writes)
{
    QTemporaryFile file(folder + QStringLiteral("/flotilla-bench-XXXXXX"));
    const auto unwritten = [&] {
        return Error{folder.toStdString() + ": " + file.errorString().toStdString(),
                     Fault::Environment};
    };
    if (!file.open())
        return unwritten();
    char bytes[4096] = {};
    const auto begin = std::chrono::steady_clock::now();
    for (int i = 0; i < writes; ++i) {
        if (file.write(bytes, sizeof bytes) != sizeof bytes || !file.flush())
            return unwritten();
#ifdef __APPLE__
        ::fcntl(file.handle(), F_FULLFSYNC);
#elif defined(Q_OS_WIN)
        ::_commit(file.handle());
#else
        ::fdatasync(file.handle());
#endif
    }
    return perSecond(writes, begin);
}

} // namespace flotilla
