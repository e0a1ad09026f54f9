#include "app/browser_font.h"
#include "app/browser_page.h"
#include "app/exact_timers.h"
#include "app/terminal.h"
#include "app/window_measure.h"
#include "formats/files/held_files.h"
#include "formats/input/run_link.h"
#include "formats/input/text_input.h"
#include "formats/scenario/parser.h"
#include "formats/situation/situation_text.h"
#include "gui/base/keyboard.h"
#include "gui/base/language.h"
#include "gui/base/problem_log.h"
#include "gui/files/file_chooser.h"
#include "gui/main_window.h"
#include "practice/progress.h"
#include "session/backend/trace_file.h"
#include "session/session_thread.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QFileInfo>
#include <QHash>
#include <QIcon>
#include <QSettings>
#include <QUrl>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <set>
#include <string_view>

#ifndef _WIN32
#include <unistd.h>
#endif

using namespace flotilla;

namespace {

struct Arguments {
    MainWindow::Begin begin;
    QStringList fonts; ///< files of fonts that the system lacks
    // For the bench:
    bool quitAfterFirstFrame = false;
    bool measureEtcd = false;
    bool measurePlay = false;
    bool measure = false;
};

[[noreturn]] void endOnBadUsage(const QString &why)
{
    say(stderr, "flotilla: " + why.toStdString() + " (see flotilla --help)");
    std::exit(2);
}

/// Returns the address of the web page that this build's links lead to, or "" if none is configured.
QString configuredPage()
{
    const QString address = QStringLiteral(FLOTILLA_HOMEPAGE);
    return address.isEmpty() || address.endsWith(u'/') ? address : address + u'/';
}

/// Returns the path of a file:// address, and any other argument unchanged. Desktops may pass files as addresses to a
/// program that opens links.
QString pathOrLink(const QString &argument)
{
    return argument.startsWith(u"file://") && !isLink(argument) ? QUrl(argument).toLocalFile()
                                                                : argument;
}

/// Returns the value of --nodes, or ends the program if it does not fit the other arguments.
std::size_t serverCountIn(const QString &value, const MainWindow::Begin &begin)
{
    const std::size_t count = value.toUInt();
    if (count < 1 || count > kMaxServers)
        endOnBadUsage(
            QCoreApplication::translate("main", "--nodes must be a number from 1 to 15, not \"%1\"")
                .arg(value));
    if (!begin.file.isEmpty() || begin.continues)
        endOnBadUsage(QCoreApplication::translate(
            "main", "--nodes is for a new cluster; leave it out with a file and with --continue"));
    // So the command that has begun a run also continues it.
    const auto stored =
        begin.dataFolder.isEmpty() ? std::nullopt : RunDirectory(begin.dataFolder).storedSetup();
    if (stored && stored->setup.servers.size() != count)
        say(stderr,
            "flotilla: "
                + QCoreApplication::translate(
                      "main", "the run in %1 continues with its own servers, despite --nodes")
                      .arg(begin.dataFolder)
                      .toStdString());
    return count;
}

Arguments readArguments(const QApplication &app)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(QCoreApplication::translate(
        "main", "Shows the Raft consensus algorithm on real threads, sockets and files."));
    const QCommandLineOption help = parser.addHelpOption();
    const QCommandLineOption version = parser.addVersionOption();
    const QCommandLineOption data(
        QStringLiteral("data"),
        QCoreApplication::translate(
            "main", "Store the run in this folder, or continue the run that is stored there."),
        QStringLiteral("DIR"));
    const QCommandLineOption nodes(
        QStringLiteral("nodes"),
        QCoreApplication::translate("main", "Start a new cluster of so many servers, 1 to 15."),
        QStringLiteral("N"));
    const QCommandLineOption resume(
        QStringLiteral("resume"),
        QCoreApplication::translate("main",
                                    "Start a new run with the state in the data folder."));
    const QCommandLineOption simulated(
        QStringLiteral("simulated"),
        QCoreApplication::translate(
            "main", "Simulate the servers in one thread, without sockets and server files. Events "
                    "and traces are the same."));
    const QCommandLineOption continues(
        QStringLiteral("continue"),
        QCoreApplication::translate("main",
                                    "Continue the last run or lesson where it was left."));
    // A web page starts the program with these:
    QCommandLineOption page(QStringLiteral("page"), {}, QStringLiteral("URL"), configuredPage());
    QCommandLineOption font(QStringLiteral("font"), {}, QStringLiteral("FILE"));
    QCommandLineOption keys(QStringLiteral("keyboard"), {}, QStringLiteral("mac|windows"));
    QCommandLineOption touch(QStringLiteral("touch"));
    QCommandLineOption reload(QStringLiteral("reload"), {}, QStringLiteral("TARGET"));
    QCommandLineOption firstFrame(QStringLiteral("quit-after-first-frame"));
    QCommandLineOption measure(QStringLiteral("measure"));
    QCommandLineOption measureEtcd(QStringLiteral("measure-etcd"));
    QCommandLineOption play(QStringLiteral("measure-play"));
    for (QCommandLineOption *option : {&page, &font, &keys, &touch, &reload, &firstFrame, &measure,
                                       &measureEtcd, &play})
        option->setFlags(QCommandLineOption::HiddenFromHelp);
    parser.addOptions({nodes, data, resume, simulated, continues, page, font, keys, touch,
                       reload, firstFrame, measure, measureEtcd, play});
    parser.addPositionalArgument(
        QStringLiteral("FILE"),
        QCoreApplication::translate("main", "A scenario, a run's folder, a trace or a link to open."),
        QStringLiteral("[FILE]"));
    if (!parser.parse(QCoreApplication::arguments()))
        endOnBadUsage(parser.errorText());
    if (parser.isSet(help) || parser.isSet(QStringLiteral("help-all")) || parser.isSet(version))
        parser.process(app); // says it and ends
    if (parser.positionalArguments().size() > 1)
        endOnBadUsage(
            QCoreApplication::translate("main", "unexpected argument \"%1\": give one file only")
                .arg(parser.positionalArguments().at(1)));
    if (parser.value(keys) == u"mac")
        setKeyboard(Keyboard::Mac);
    else if (parser.value(keys) == u"windows")
        setKeyboard(Keyboard::Windows);
    setTouchInUse(parser.isSet(touch));
    Arguments arguments;
    arguments.begin.file = pathOrLink(parser.positionalArguments().value(0));
    arguments.begin.dataFolder = parser.value(data);
    if (arguments.begin.dataFolder.startsWith(u'-'))
        endOnBadUsage(QCoreApplication::translate(
                          "main", "--data needs a folder, not the option \"%1\"; write --data DIR")
                          .arg(arguments.begin.dataFolder));
    arguments.begin.resume = parser.isSet(resume);
    arguments.begin.simulated = arguments.begin.simulated || parser.isSet(simulated);
    arguments.begin.continues = parser.isSet(continues);
    if (parser.isSet(nodes))
        arguments.begin.servers = serverCountIn(parser.value(nodes), arguments.begin);
    arguments.begin.page = parser.value(page);
    arguments.begin.reloadTarget = ReloadTarget::fromText(parser.value(reload));
    arguments.fonts = parser.values(font);
    arguments.quitAfterFirstFrame = parser.isSet(firstFrame);
    arguments.measure = parser.isSet(measure);
    arguments.measurePlay = parser.isSet(play);
    arguments.measureEtcd = parser.isSet(measureEtcd);
    return arguments;
}

/// Words for the terminal too: the window shows them as well.
void tellBadScenario(const QString &file)
{
    if (file.isEmpty() || isLink(file) || QFileInfo(file).isDir() || isTraceFile(file)
        || QFileInfo(file).fileName() == RunDirectory::ledgerName())
        return;
    if (situation::isTableFile(file)) {
        if (const auto text = situation::loadText(file); !text)
            say(stderr, text.error().message);
    } else if (const auto script = loadScript(file); !script) {
        say(stderr, script.error().message);
    }
}

/// Converts the file of the settings to UTF-8, if an editor has saved it as UTF-16. QSettings would
/// misread such a file, and then overwrite it.
void convertSettingsToUtf8()
{
    const QString name = QSettings().fileName();
    const QByteArray bytes = bytesOfFile(name);
    if (const QByteArray utf8 = TextInput(u'[').decode(bytes); utf8 != bytes)
        (void)saveFile(name, utf8); // SettingsGuard reports a file that cannot be written.
}

/// At the end of the program, tells if the settings cannot be written. Before Qt 6.8.2, a full disk
/// empties their file: then a mark in it is gone, and the file of the start is put back.
class SettingsGuard {
public:
    SettingsGuard()
    {
        if (QSettings settings; !settings.contains(kMark))
            settings.setValue(kMark, true);
    }
    ~SettingsGuard()
    {
        QSettings settings;
        settings.sync();
        const QString name = settings.fileName();
        const bool isEmptied =
            name.endsWith(u".conf") && QFileInfo::exists(name) && !settings.contains(kMark);
        const bool isKept = !isEmptied || saveFile(name, m_before);
        if (isEmptied || settings.status() == QSettings::AccessError)
            say(stderr, "flotilla: " + name.toStdString() + " cannot be written, so "
                            + (isKept ? "the latest changes of the settings" : "the settings")
                            + " are lost; check the free space and the permissions");
    }

private:
    static constexpr QLatin1StringView kMark{"whole/mark"};
    QByteArray m_before = bytesOfFile(QSettings().fileName());
};

bool asksForWords(int argc, char **argv)
{
    const std::set<std::string_view> words{"-h", "--help", "--help-all", "-v", "--version"};
    char **const end = std::find(argv, argv + argc, std::string_view("--"));
    return std::any_of(argv + 1, end, [&](const char *arg) { return words.contains(arg); });
}

/// Windows passes a link after "--". A quotation mark in it would begin further arguments, and Qt
/// takes its own options, such as a folder of plugins, from anywhere.
void refuseOptionsInLink(int argc, char **argv)
{
    char **const end = argv + argc;
    if (char **const dashes = std::find(argv, end, std::string_view("--")); end - dashes > 2)
        endOnBadUsage(QStringLiteral("unexpected argument \"%1\": give one file only")
                          .arg(QString::fromLocal8Bit(dashes[2])));
}

/// For the messages of Qt's start. If it cannot open the display, it would abort, with the advice to
/// install the program again.
void tellOfStart(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    problem_log::addMessage(type, text);
    if (type != QtFatalMsg)
        return say(stderr, qFormatLogMessage(type, context, text).toStdString());
    say(stderr, "flotilla: Qt cannot open the display; flotilla-cli does without one");
    _exit(4); // Qt's MinGW 15.1 cannot link std::_Exit().
}

} // namespace

int main(int argc, char **argv)
{
    joinTerminal();
    raiseFileLimit();
    keepTimersExact();
    matchWithoutJit();
    refuseOptionsInLink(argc, argv);
    if (asksForWords(argc, argv)) {
        doWithoutScreen();
    } else if (!hasScreen()) {
        std::fputs(
            "flotilla: there is no display to open the window on (DISPLAY and WAYLAND_DISPLAY are "
            "not set); flotilla-cli does without one\n",
            stderr);
        return 4;
    }
    // QSettings keeps nothing without both.
    QApplication::setOrganizationName(QStringLiteral("Flotilla"));
    QApplication::setApplicationName(QStringLiteral("Flotilla"));
#ifndef Q_OS_WASM // a browser has its console
    problem_log::start(problem_log::usualFolder());
#endif
    QHashSeed::setDeterministicGlobalSeed(); // Qt writes a PDF's fonts in the order of a hash.
    DesktopFileChooser::choosePortalInFlatpak();
    QApplication::setStyle(QStringLiteral("Fusion"));
    const QtMessageHandler usualHandler = qInstallMessageHandler(tellOfStart);
    QApplication app(argc, argv);
    qInstallMessageHandler(usualHandler);
    QApplication::setApplicationVersion(QStringLiteral(FLOTILLA_VERSION));
    QApplication::setWindowIcon(QIcon(QStringLiteral(":/flotilla/icons/flotilla.svg")));
    QApplication::setDesktopFileName(QStringLiteral("flotilla"));
#ifndef Q_OS_WASM // a browser keeps the settings in no file
    convertSettingsToUtf8();
    const SettingsGuard settingsGuard;
#endif
    installLanguage(QSettings().value(kLanguageKey).toString());

    const Arguments arguments = readArguments(app);
#ifdef Q_OS_WASM
    for (const QString &font : arguments.fonts)
        addFont(font);
#endif
    progress::adoptSettings(QSettings());
    MainWindow window(RunBook(RunBook::usualRoot()), arguments.begin);
    SessionThread session;
    session.serve(window.session());
    if (arguments.quitAfterFirstFrame)
        QObject::connect(&window.session(), &SessionLink::snapshotShown, &window, &QWidget::close,
                         Qt::QueuedConnection); // a frame is painted to its end
    if (arguments.measure)
        new WindowMeasure(window); // its child
    if (arguments.measurePlay)
        measurePlay(window);
    if (arguments.measureEtcd)
        measureWithEtcd(window);
#ifdef Q_OS_WASM
    showInPage(window);
#else
    window.appear();
#endif
    if (!arguments.quitAfterFirstFrame && !arguments.measure)
        Q_EMIT window.session().followRequested(true);
    tellBadScenario(arguments.begin.file);
    const bool printsFigures = arguments.measure || arguments.measurePlay || arguments.measureEtcd;
    if (!printsFigures)
        leaveTerminal();
    return QApplication::exec();
}
