// The window, moved by lines on standard input. one_history.py sends it one move per line, and gets
// the time, the branches, the bookmarks and the commands that the current branch has committed.
// Usage: remote_window FOLDER new|successor|WAY, with the ways of gui/ways_to_open.h

#include "gui/time/bookmarks.h"
#include "gui/time/time_cursor.h"
#include "gui/ways_to_open.h"
#include "session/branch_course.h"
#include "session/session.h"

#include <QApplication>
#include <QEventLoop>
#include <QLineEdit>
#include <QSettings>
#include <QStandardPaths>

#include <algorithm>
#include <iostream>

using namespace flotilla;

namespace {

MainWindow::Begin commandLine(const QString &folder, const QString &way)
{
    const bool isNew = way == u"new" || way == u"successor";
    return test::beginToOpen(isNew ? QStringLiteral("flag") : way, folder);
}

class RemoteWindow {
public:
    RemoteWindow(const QString &folder, const QString &way)
        : m_window(RunBook(folder + QStringLiteral("-book")), commandLine(folder, way))
    {
        connectSession();
        if (way != u"new")
            m_window.opener().openFirst();
        if (way == u"new" || way == u"successor")
            m_window.opener().openPlain(3, 1);
        test::openInWindow(m_window, way, folder);
        if (live().dataFolder != folder)
            qFatal("the window has the run in \"%s\"", qPrintable(live().dataFolder));
    }

    void move(const std::string &verb, std::size_t number)
    {
        const std::string word = "c" + std::to_string(number);
        if (verb == "elect") {
            runUntilCommitted();
        } else if (verb == "send") {
            m_session.act(act::Propose{leaderAmong(live().view->servers)->id, word});
            runUntilCommitted();
        } else if (verb == "type") {
            type(QString::fromStdString(word));
            runUntilCommitted();
        } else if (verb == "bookmark") {
            std::vector<RunBookmark> all = bookmarks().all();
            all.push_back({live().view->now, QString::fromStdString(word)});
            bookmarks().begin(std::move(all));
        } else if (verb == "undo") {
            m_session.undo();
        } else if (verb == "redo") {
            m_session.redo();
        } else if (verb == "branch") {
            const std::uint64_t moment = number % live().timeline.end();
            m_session.branchAt({moment, live().timeline.moment(moment).at}, act::Reseed{number});
        } else if (verb == "name") {
            m_session.nameBranch(live().branches->current, QString::fromStdString(word));
        } else if (verb == "switch") {
            m_session.goToBranch(live().branches->all[number % live().branches->all.size()].id);
        }
        while (isWaiting() ? verb == "wait" : live().playing)
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }

    void answer()
    {
        std::cout << (isWaiting() ? "waiting " : "ready ") << live().view->now.micros << ' '
                  << live().branches->all.size() << " bookmarks";
        for (const RunBookmark &bookmark : bookmarks().all())
            std::cout << ',' << bookmark.caption.toStdString() << '@' << bookmark.at.micros;
        for (const LedgerRow &row : m_session.backend()->engine()->ledger().rows())
            std::cout << ' ' << row.entry.term.value << ':' << row.entry.value();
        std::cout << '\n' << std::flush;
    }

    /// Prints the current branch's id, and then each branch with its id, name and actions. An action
    /// is given by its time, its server and the number of its last event in the trace.
    void listBranches()
    {
        std::cout << live().branches->current;
        for (const BranchFacts &branch : live().branches->all) {
            const Timeline timeline = courseOf(live(), branch.id).timeline;
            std::cout << '\t' << branch.id << '|' << branch.name.toStdString();
            timeline.forEachMarked(0, timeline.end(), Mark::Act, [&](const Moment &action) {
                std::cout << '|' << action.at.micros << ' ' << int{action.who.value} << ' '
                          << timeline.moment(action.number).seq;
            });
        }
        std::cout << '\n' << std::flush;
    }

private:
    /// The session is in the window's thread, so a move is over when its call returns.
    void connectSession()
    {
        SessionLink *link = &m_window.session();
        QObject::connect(link, &SessionLink::openRequested, &m_session, &Session::open);
        QObject::connect(link, &SessionLink::actionRequested, &m_session, &Session::act);
        QObject::connect(link, &SessionLink::joinNextActionRequested, &m_session,
                         &Session::joinNextAction);
        QObject::connect(&m_session, &Session::opened, link, &SessionLink::opened);
        QObject::connect(&m_session, &Session::branched, link, &SessionLink::branched);
        QObject::connect(&m_session, &Session::snapshotTaken, link, &SessionLink::snapshotTaken);
        QObject::connect(link, &SessionLink::liveChanged, &m_session, &Session::shown);
        QObject::connect(&m_session, &Session::failed,
                         [](const QString &why) { qFatal("%s", qPrintable(why)); });
        QObject::connect(&m_session, &Session::refused,
                         [](const QString &why) { qInfo("%s", qPrintable(why)); });
        QObject::connect(&m_window.opener(), &RunOpener::told,
                         [](MessageBar::Tone tone, const QString &text) {
                             if (tone == MessageBar::Tone::Problem)
                                 qInfo("%s", qPrintable(text));
                         });
    }

    [[nodiscard]] const Snapshot &live() { return m_window.session().live(); }
    [[nodiscard]] Bookmarks &bookmarks() { return *m_window.findChild<Bookmarks *>(); }
    [[nodiscard]] bool isWaiting() const
    {
        return m_session.backend()->phase() == Backend::Phase::Busy;
    }

    void type(const QString &command)
    {
        m_window.cursor().toPresent(); // an Undo may show the history
        auto *field = m_window.findChild<QLineEdit *>(QStringLiteral("submitEdit"));
        if (!field->isEnabled())
            qFatal("the field for commands is disabled");
        field->setText(command);
        Q_EMIT field->returnPressed();
    }

    void runUntilCommitted()
    {
        // An external client of an earlier `serve` is gone, and does not repeat a lost request.
        const auto isDone = [this](const ClientView &client) {
            return client.status.done() || m_session.backend()->engine()->isOutside(client.id);
        };
        m_session.runTo(
            {.kind = StopCondition::Kind::Condition, .isMet = [isDone](const ClusterState &state) {
                 const ServerView *leader = leaderAmong(state.servers);
                 return leader && leader->status.commitIndex == leader->log.lastIndex()
                        && std::ranges::all_of(state.clients, isDone);
             }});
    }

    MainWindow m_window;
    Session m_session;
};

} // namespace

int main(int argc, char **argv)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qInstallMessageHandler([](QtMsgType type, const QMessageLogContext &, const QString &text) {
        if (type != QtWarningMsg) // of the platform without a screen
            std::cerr << text.toStdString() << '\n';
    });
    const QApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    QStandardPaths::setTestModeEnabled(true);
    QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope,
                       arguments.value(1) + QStringLiteral("-settings"));
    RemoteWindow window(arguments.value(1), arguments.value(2));
    std::size_t number = 0;
    for (std::string verb; std::cin >> verb >> number;) {
        window.move(verb, number);
        if (verb == "list")
            window.listBranches();
        else
            window.answer();
    }
}
