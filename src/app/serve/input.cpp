#include "app/serve/input.h"

#include "app/terminal.h"

#include <QSocketNotifier>
#include <QThread>
#include <QTimer>

#include <utility>

#ifdef Q_OS_UNIX
#include <csignal>
#else
#include <condition_variable>
#include <mutex>
#include <thread>
#endif

namespace flotilla {

namespace {

/// No bytes mean the end of the stream.
InputBatch batchOf(const std::string &bytes)
{
    return {.bytes = bytes, .isUnedited = readsUneditedLines(), .isLast = bytes.empty()};
}

#ifdef Q_OS_UNIX

class PlainInput final : public InputSource {
public:
    void start(Take take) override
    {
        std::signal(SIGTTIN, SIG_IGN); // a background job that reads would be stopped
        m_take = std::move(take);
        QObject::connect(&m_notifier, &QSocketNotifier::activated, [this] { readBatch(); });
    }
    void readOn() override { m_notifier.setEnabled(!m_hasEnded); }

private:
    static constexpr std::chrono::milliseconds kBackgroundPoll{200};

    void readBatch()
    {
        m_notifier.setEnabled(false);
        const std::optional<std::string> bytes = readInput();
        if (!bytes)
            return QTimer::singleShot(kBackgroundPoll, &m_notifier, [this] { readOn(); });
        m_hasEnded = bytes->empty();
        m_take(batchOf(*bytes));
    }

    Take m_take;
    QSocketNotifier m_notifier{0, QSocketNotifier::Read};
    bool m_hasEnded = false;
};

#else

/// A console is no socket, so a thread reads it. That thread cannot be woken, and outlives this.
class PlainInput final : public InputSource {
public:
    ~PlainInput() override
    {
        const std::lock_guard lock(m_shared->mutex);
        m_shared->take = nullptr;
    }
    void start(Take take) override
    {
        m_shared->take = std::move(take);
        std::thread(&Shared::readAll, m_shared).detach();
    }
    void readOn() override
    {
        const std::lock_guard lock(m_shared->mutex);
        m_shared->isTaken = true;
        m_shared->taken.notify_all();
    }

private:
    struct Shared {
        void readAll()
        {
            for (bool hasEnded = false; !hasEnded;) {
                const std::optional<std::string> bytes = readInput();
                if (!bytes)
                    continue;
                hasEnded = bytes->empty();
                std::unique_lock lock(mutex);
                if (!take)
                    return;
                take(batchOf(*bytes));
                taken.wait(lock, [this] { return std::exchange(isTaken, false); });
            }
        }

        std::mutex mutex;
        std::condition_variable taken;
        Take take;
        bool isTaken = false;
    };

    std::shared_ptr<Shared> m_shared = std::make_shared<Shared>();
};

#endif

} // namespace

std::unique_ptr<InputSource> plainInput()
{
    return std::make_unique<PlainInput>();
}

std::optional<InputLine> awaitLine(LineDecoder &decoder)
{
    constexpr unsigned long kRetryMillis = 50;
    while (interruption() == 0) {
        if (auto line = decoder.next(); line || decoder.hasEnded())
            return line;
        if (const std::optional<std::string> bytes = readInput(); !bytes)
            QThread::msleep(kRetryMillis);
        else if (bytes->empty())
            decoder.end();
        else
            decoder.add(*bytes);
    }
    return std::nullopt;
}

std::string faultOfUnedited(std::string_view line)
{
#ifdef Q_OS_LINUX
    constexpr std::size_t kLineBuffer = 4095;
#else
    constexpr std::size_t kLineBuffer = 1023;
#endif
    if (line.find('\x1b') != std::string_view::npos)
        return "the line contains a cursor key, which this terminal stores as characters. Type it "
               "again, and correct with Backspace";
    if (line.size() >= kLineBuffer)
        return "the terminal has dropped what follows the line's first "
               + std::to_string(kLineBuffer) + " bytes. Send such a line through a pipe";
    return {};
}

} // namespace flotilla
