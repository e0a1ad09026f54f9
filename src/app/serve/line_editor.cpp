#include "app/serve/line_editor.h"

#if !defined(_WIN32) && defined(FLOTILLA_LIBEDIT) && __has_include(<histedit.h>)

#include "app/serve/key_reader.h"
#include "app/serve/raw_terminal.h"

#include <algorithm>
#include <array>
#include <clocale>
#include <cstdlib>
#include <cwchar>
#include <deque>
#include <mutex>
#include <optional>
#include <utility>

#include <fcntl.h>
#include <histedit.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>
#if __has_include(<xlocale.h>)
#include <xlocale.h>
#endif

namespace flotilla {

namespace {

constexpr std::wstring_view kPrompt = L"> ";
constexpr int kHistoryLines = 1000;
/// How long the idle editor sleeps before it checks the terminal's size again, and whether the
/// process is back in the foreground.
constexpr int kTerminalPollMillis = 200;

/// Maps keys to libedit commands. KeyReader discards sequences that begin with ESC [ or ESC O and
/// are not listed here, because libedit would insert their last characters as text.
constexpr std::array<std::pair<const wchar_t *, const wchar_t *>, 25> kLibeditKeyBindings{{
    {L"\033[A", L"ed-prev-history"},
    {L"\033OA", L"ed-prev-history"},
    {L"\033[B", L"ed-next-history"},
    {L"\033OB", L"ed-next-history"},
    {L"\033[C", L"ed-next-char"},
    {L"\033OC", L"ed-next-char"},
    {L"\033[D", L"ed-prev-char"},
    {L"\033OD", L"ed-prev-char"},
    {L"\033[H", L"ed-move-to-beg"},
    {L"\033OH", L"ed-move-to-beg"},
    {L"\033[1~", L"ed-move-to-beg"},
    {L"\033[7~", L"ed-move-to-beg"},
    {L"\033[F", L"ed-move-to-end"},
    {L"\033OF", L"ed-move-to-end"},
    {L"\033[4~", L"ed-move-to-end"},
    {L"\033[8~", L"ed-move-to-end"},
    {L"\033[1;5C", L"em-next-word"},
    {L"\033[1;3C", L"em-next-word"},
    {L"\033[1;5D", L"ed-prev-word"},
    {L"\033[1;3D", L"ed-prev-word"},
    {L"\033[3~", L"ed-delete-next-char"},
    {L"^W", L"ed-delete-prev-word"},
    {L"^R", L"em-inc-search-prev"},
    {L"^U", L"vi-kill-line-prev"},
    {L"^I", L"ed-insert"},
}};

bool isBound(const std::wstring &key)
{
    return std::ranges::any_of(kLibeditKeyBindings,
                               [&](const auto &one) { return key == one.first; });
}

winsize screenSize()
{
    winsize size{};
    if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col < 2 || size.ws_row == 0)
        size = {24, 80, 0, 0};
    return size;
}

/// Returns how many rows the cursor is below the prompt's row, when libedit has drawn `text` after
/// the prompt on a terminal that is `columns` wide.
int cursorRowsBelowPrompt(std::wstring_view text, int columns)
{
    int rows = 0;
    auto column = static_cast<int>(kPrompt.size());
    for (const wchar_t c : text) {
        int width = wcwidth(c);
        if (c == L'\t')
            width = 8 - column % 8;
        else if (width < 0) // libedit draws unprintable characters as ^A, \201 or \U+DCE9.
            width = c < 0x80 ? 2 : c <= 0xFF ? 4 : c <= 0xFFFF ? 7 : 8;
        else if (column + width > columns)
            column = columns;
        column += width;
        rows += column / columns;
        column %= columns;
    }
    return rows;
}

/// Implements LineEditor with libedit. libedit blocks while it waits for a key, so it runs on its
/// own thread. That thread also prints the lines above the prompt.
///
/// libedit is given a private pseudo-terminal instead of the real terminal, and writes its output
/// to a memory stream. On the real terminal, libedit would switch modes after each line, which
/// truncates a paste, and Ctrl+S would block it.
class LibeditEditor final : public LineEditor {
public:
    explicit LibeditEditor(BackgroundPrinter &screen)
        : m_screen(screen), m_ptyMaster(posix_openpt(O_RDWR | O_NOCTTY)),
          m_editorOutput(open_memstream(&m_editorOutputBytes, &m_editorOutputSize))
    {
        for (const char *name : {"C.UTF-8", "en_US.UTF-8"})
            if (m_locale == locale_t{})
                m_locale = newlocale(LC_CTYPE_MASK, name, locale_t{});
        if (m_ptyMaster >= 0 && grantpt(m_ptyMaster) == 0 && unlockpt(m_ptyMaster) == 0)
            m_ptySlave = ::open(ptsname(m_ptyMaster), O_RDWR | O_NOCTTY);
        termios modes{};
        if (m_locale != locale_t{} && m_editorOutput != nullptr && pipe(m_wakeUpPipe.data()) == 0
            && fcntl(m_wakeUpPipe[1], F_SETFL, O_NONBLOCK) == 0
            && tcgetattr(STDIN_FILENO, &modes) == 0 && tcsetattr(m_ptySlave, TCSANOW, &modes) == 0)
            m_terminal.emplace();
    }
    ~LibeditEditor() override
    {
        updateSharedState([this] { m_isClosing = true; });
        if (m_thread.joinable())
            m_thread.join();
        m_terminal.reset();
        for (const std::string &line : m_pendingLines)
            m_screen.print(line);
        if (const std::size_t count = m_reader.bufferedLineCount(); count > 0)
            m_screen.print("Further lines that were not carried out: " + std::to_string(count)
                           + '.');
        for (const int descriptor : {m_ptyMaster, m_ptySlave, m_wakeUpPipe[0], m_wakeUpPipe[1]})
            if (descriptor >= 0)
                close(descriptor);
        if (m_editorOutput != nullptr)
            std::fclose(m_editorOutput);
        std::free(m_editorOutputBytes);
        if (m_locale != locale_t{})
            freelocale(m_locale);
    }
    LibeditEditor(const LibeditEditor &) = delete;
    LibeditEditor &operator=(const LibeditEditor &) = delete;

    [[nodiscard]] bool isReady() const { return m_terminal.has_value(); }
    void start(BatchHandler handler) override
    {
        m_thread = std::thread([this, handler = std::move(handler)] { editLines(handler); });
    }
    void readOn() override
    {
        updateSharedState([this] { --m_unhandledBatches; });
    }
    void print(const std::string &line) override
    {
        updateSharedState([&] { m_pendingLines.push_back(line); });
    }

private:
    enum class WaitTarget { Key, BatchesHandled, Closing };

    void updateSharedState(const std::function<void()> &update)
    {
        const std::lock_guard lock(m_mutex);
        update();
        if (m_wakeUpPipe[1] >= 0 && ::write(m_wakeUpPipe[1], "", 1) < 0)
            return; // The pipe is full, so the editor thread wakes up anyway.
    }

    void editLines(const BatchHandler &handler)
    {
        uselocale(m_locale);
        HistoryW *const history = history_winit();
        setUp(history);
        for (bool hasEnded = false; !hasEnded;) {
            printPendingLines();
            copyScreenSizeToPty();
            m_isPromptVisible = true;
            int count = 0;
            const wchar_t *const line = el_wgets(m_editor, &count);
            InputBatch batch;
            hasEnded = batch.isEndOfInput = line == nullptr || count <= 0;
            if (hasEnded) {
                erasePrompt();
            } else {
                std::wstring text(line, static_cast<std::size_t>(count));
                batch.bytes = KeyReader::typedBytesOf(text);
                text.pop_back();
                if (HistEventW event{}; !text.empty())
                    history_w(history, &event, H_ENTER, text.c_str());
            }
            m_isPromptVisible = false;
            // During a paste, show the next line only after this line has been handled, as a shell
            // does.
            m_reader.readAhead();
            const bool hasMoreInput = batch.hasMoreInput = !hasEnded && m_reader.hasKey();
            updateSharedState([this] { ++m_unhandledBatches; });
            handler(std::move(batch));
            if (hasMoreInput && !waitFor(WaitTarget::BatchesHandled))
                break;
        }
        (void)waitFor(WaitTarget::Closing);
        el_end(m_editor);
        history_wend(history);
        uselocale(LC_GLOBAL_LOCALE);
    }

    void setUp(HistoryW *history)
    {
        HistEventW event{};
        history_w(history, &event, H_SETSIZE, kHistoryLines);
        history_w(history, &event, H_SETUNIQUE, 1);
        m_editor = el_init_fd("flotilla-cli", stdin, m_editorOutput, m_editorOutput, m_ptySlave,
                              m_ptySlave, m_ptySlave);
        el_wset(m_editor, EL_CLIENTDATA, this);
        el_wset(m_editor, EL_EDITOR, L"emacs");
        el_wset(m_editor, EL_HIST, history_w, history);
        el_wset(m_editor, EL_PROMPT, &prompt);
        el_wset(m_editor, EL_GETCFN, &nextKey);
        for (const auto &[key, command] : kLibeditKeyBindings)
            el_wset(m_editor, EL_BIND, key, command, nullptr);
        // Discard libedit's warning about an unknown terminal type.
        std::fseek(m_editorOutput, 0, SEEK_SET);
    }

    static const wchar_t *prompt(EditLine *) { return kPrompt.data(); }

    static int nextKey(EditLine *editor, wchar_t *key)
    {
        void *data = nullptr;
        el_wget(editor, EL_CLIENTDATA, &data);
        auto &self = *static_cast<LibeditEditor *>(data);
        while (self.m_pendingCharacters.empty()) {
            if (!self.waitFor(WaitTarget::Key) || self.m_reader.hasEnded())
                return 0;
            self.m_pendingCharacters = self.m_reader.takeKey();
            // During a history search (Ctrl+R), libedit consumes an ESC to end the search. A cursor
            // key also begins with ESC, so its remaining characters would be inserted as text. Send
            // an extra ESC first to prevent that.
            if ((self.m_pendingCharacters.empty() || self.m_pendingCharacters.front() == L'\033')
                && self.isSearching())
                self.m_pendingCharacters.insert(0, 1, L'\033');
        }
        *key = self.m_pendingCharacters.front();
        self.m_pendingCharacters.erase(0, 1);
        return 1;
    }

    /// Returns true during a history search (Ctrl+R). libedit then keeps its search prompt ("bck"
    /// or "fwd") in the line buffer, after the text.
    [[nodiscard]] bool isSearching() const
    {
        const LineInfoW *const line = el_wline(m_editor);
        const std::wstring_view text(line->buffer, line->lastchar);
        return text.find(L"\nbck") != std::wstring_view::npos
               || text.find(L"\nfwd") != std::wstring_view::npos;
    }

    /// Blocks until `target` is reached or the editor is closing, and prints pending lines while it
    /// waits. Returns false if the editor is closing.
    bool waitFor(WaitTarget target)
    {
        while (true) {
            const RawTerminal::Ownership state = m_terminal->claim();
            const bool mayRead =
                target == WaitTarget::Key && state != RawTerminal::Ownership::Background;
            m_isPromptVisible = m_isPromptVisible && state == RawTerminal::Ownership::Owned;
            if (screenSize().ws_col != m_columns)
                erasePrompt();
            printPendingLines();
            if (mayRead && !std::exchange(m_isPromptVisible, true)) {
                copyScreenSizeToPty();
                el_resize(m_editor);
                el_wset(m_editor, EL_REFRESH);
            }
            flushEditorOutput();
            if (const std::lock_guard lock(m_mutex); m_isClosing)
                return false;
            else if (target == WaitTarget::BatchesHandled && m_unhandledBatches == 0)
                return true;
            if (mayRead && (m_reader.hasKey() || m_reader.hasEnded()))
                return true;
            const bool listens =
                state != RawTerminal::Ownership::Background && m_reader.canReadMore();
            std::array<pollfd, 2> ends{{{m_wakeUpPipe[0], POLLIN, 0}, {STDIN_FILENO, POLLIN, 0}}};
            std::array<char, 256> wakeUps{};
            if (poll(ends.data(), listens ? 2 : 1, kTerminalPollMillis) <= 0
                || (ends[0].revents != 0
                    && read(m_wakeUpPipe[0], wakeUps.data(), wakeUps.size()) < 0))
                continue;
            if (ends[1].revents != 0)
                m_reader.readAhead();
        }
    }

    void printPendingLines()
    {
        std::unique_lock lock(m_mutex);
        const std::deque<std::string> lines = std::exchange(m_pendingLines, {});
        lock.unlock();
        if (!lines.empty())
            erasePrompt();
        for (const std::string &line : lines)
            m_screen.print(line);
    }

    void erasePrompt()
    {
        flushEditorOutput();
        if (!std::exchange(m_isPromptVisible, false))
            return;
        const LineInfoW *const line = el_wline(m_editor);
        // After a resize, some terminals rewrap the typed text and others do not. So count its rows
        // at both the old and the new width, and erase the smaller number. Erasing too few rows
        // only leaves part of the prompt, but erasing too many would remove earlier output.
        const std::wstring_view text(line->buffer, line->cursor);
        const int rows = std::min(cursorRowsBelowPrompt(text, m_columns),
                                  cursorRowsBelowPrompt(text, screenSize().ws_col));
        m_screen.writeRaw((rows > 0 ? "\033[" + std::to_string(rows) + "A" : "") + "\r\033[J");
    }

    void flushEditorOutput()
    {
        std::fflush(m_editorOutput);
        if (const long size = std::ftell(m_editorOutput); size > 0)
            m_screen.writeRaw({m_editorOutputBytes, static_cast<std::size_t>(size)});
        std::fseek(m_editorOutput, 0, SEEK_SET);
    }

    void copyScreenSizeToPty()
    {
        const winsize size = screenSize();
        ioctl(m_ptySlave, TIOCSWINSZ, &size);
        m_columns = size.ws_col;
    }

    BackgroundPrinter &m_screen;
    int m_ptyMaster;
    int m_ptySlave = -1;
    std::array<int, 2> m_wakeUpPipe{-1, -1};
    char *m_editorOutputBytes = nullptr;
    std::size_t m_editorOutputSize = 0;
    /// A memory stream with libedit's output since the last flushEditorOutput().
    std::FILE *m_editorOutput;
    locale_t m_locale{};
    std::optional<RawTerminal> m_terminal;
    std::thread m_thread;

    // The members from here to `m_isPromptVisible` are used only by `m_thread` while it runs.
    EditLine *m_editor = nullptr;
    KeyReader m_reader{isBound};
    std::wstring m_pendingCharacters; ///< Characters that were read but not yet passed to libedit.
    int m_columns = 80;
    /// True while the editor assumes that the prompt and the typed text are the last output on the
    /// screen, so that erasePrompt() can erase them.
    bool m_isPromptVisible = false;

    std::mutex m_mutex; ///< Guards the members below.
    std::deque<std::string> m_pendingLines;
    /// The number of delivered batches for which readOn() has not been called yet.
    int m_unhandledBatches = 0;
    bool m_isClosing = false;
};

} // namespace

std::unique_ptr<LineEditor> LineEditor::open(BackgroundPrinter &screen)
{
    if (const char *kind = std::getenv("TERM"); kind != nullptr && kind == std::string_view("dumb"))
        return nullptr;
    auto editor = std::make_unique<LibeditEditor>(screen);
    if (!editor->isReady())
        return nullptr;
    return editor;
}

} // namespace flotilla

#else

std::unique_ptr<flotilla::LineEditor> flotilla::LineEditor::open(BackgroundPrinter &)
{
    return nullptr;
}

#endif
