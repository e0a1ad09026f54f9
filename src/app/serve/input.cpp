#include "app/serve/input.h"

#include "app/terminal.h"

#include <QSocketNotifier>
#include <QThread>
#include <QTimer>

#include <utility>

#ifdef Q_OS_UNIX
#include <csignal>
#include <poll.h>
#include <unistd.h>
#else
#include <condition_variable>
#include <mutex>
#include <thread>
#endif

namespace flotilla {

namespace {

/// Wraps `bytes` in a batch. Empty `bytes` mark the end of the input.
InputBatch batchOf(const std::string &bytes)
{
    return {.bytes = bytes,
            .isFromCanonicalTerminal = readsUneditedLines(),
            .isEndOfInput = bytes.empty()};
}

#ifdef Q_OS_UNIX

class PlainInput final : public InputSource {
public:
    void start(BatchHandler handler) override
    {
        // Ignore SIGTTIN, which would stop the process if it read from the terminal as a background
        // job.
        std::signal(SIGTTIN, SIG_IGN);
        m_handler = std::move(handler);
        QObject::connect(&m_notifier, &QSocketNotifier::activated, [this] { readBatch(); });
        // The notifier would report waiting input only together with the timers that are due.
        // Virtual time could then pass before a script's first line, if the computer is busy.
        if (pollfd input{STDIN_FILENO, POLLIN, 0}; poll(&input, 1, 0) > 0)
            readBatch();
    }
    void readOn() override { m_notifier.setEnabled(!m_hasEnded); }

private:
    static constexpr std::chrono::milliseconds kBackgroundRetryDelay{200};

    void readBatch()
    {
        m_notifier.setEnabled(false);
        const std::optional<std::string> bytes = readInput();
        if (!bytes)
            return QTimer::singleShot(kBackgroundRetryDelay, &m_notifier, [this] { readOn(); });
        m_hasEnded = bytes->empty();
        m_handler(batchOf(*bytes));
    }

    BatchHandler m_handler;
    QSocketNotifier m_notifier{0, QSocketNotifier::Read};
    bool m_hasEnded = false;
};

#else

/// Reads standard input on a separate thread, because QSocketNotifier cannot watch a Windows
/// console. The thread's blocking read cannot be interrupted, so the thread may outlive this
/// object.
class PlainInput final : public InputSource {
public:
    ~PlainInput() override
    {
        const std::lock_guard lock(m_readerState->mutex);
        m_readerState->handler = nullptr;
    }
    void start(BatchHandler handler) override
    {
        m_readerState->handler = std::move(handler);
        std::thread(&ReaderState::readAll, m_readerState).detach();
    }
    void readOn() override
    {
        const std::lock_guard lock(m_readerState->mutex);
        m_readerState->isBatchHandled = true;
        m_readerState->batchHandled.notify_all();
    }

private:
    struct ReaderState {
        void readAll()
        {
            for (bool hasEnded = false; !hasEnded;) {
                const std::optional<std::string> bytes = readInput();
                if (!bytes)
                    continue;
                hasEnded = bytes->empty();
                std::unique_lock lock(mutex);
                if (!handler)
                    return;
                handler(batchOf(*bytes));
                batchHandled.wait(lock, [this] { return std::exchange(isBatchHandled, false); });
            }
        }

        std::mutex mutex;
        std::condition_variable batchHandled;
        BatchHandler handler;
        bool isBatchHandled = false;
    };

    std::shared_ptr<ReaderState> m_readerState = std::make_shared<ReaderState>();
};

#endif

} // namespace

std::unique_ptr<InputSource> makeInputWithoutEditor()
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
    constexpr std::size_t kTerminalLineBytes = 4095;
#else
    constexpr std::size_t kTerminalLineBytes = 1023;
#endif
    if (line.contains('\x1b'))
        return "the line contains a cursor key, which this terminal stores as characters. Type it "
               "again, and correct with Backspace";
    if (line.size() >= kTerminalLineBytes)
        return "the terminal has dropped what follows the line's first "
               + std::to_string(kTerminalLineBytes) + " bytes. Send such a line through a pipe";
    return {};
}

} // namespace flotilla
