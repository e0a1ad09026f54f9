#pragma once

#include "gui/canvas/cluster_canvas.h"
#include "gui/input/input_queue.h"
#include "gui/main_window.h"
#include "gui/practice/practice_commands.h"
#include "gui/widget_faults.h"
#include "practice/no_work.h"
#include "practice/question.h"
#include "session/session_thread.h"

#include <QAbstractButton>
#include <QApplication>
#include <QLabel>
#include <QListWidget>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <optional>

namespace flotilla::test {

/// A window on real servers with empty settings, and the hands of a student who practises in it.
class PracticeDesk {
public:
    explicit PracticeDesk(const QString &file = {})
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QLatin1StringView(QTest::currentTestFunction()));
        QSettings().clear();
        forgetWork();
        m_window.emplace(RunBook(path("runs")), MainWindow::Begin{file, {}});
        m_session.emplace().serve(m_window->session());
        m_window->resize(1366, 768);
        m_window->show();
        QTest::qVerify(QTest::qWaitForWindowActive(&*m_window) && awaitRun(), "the window opens",
                       "", __FILE__, __LINE__);
    }

    [[nodiscard]] MainWindow &window() { return *m_window; }
    [[nodiscard]] QString path(const char *name) const
    {
        return m_folder.filePath(QString::fromUtf8(name));
    }
    [[nodiscard]] bool awaitRun()
    {
        return QTest::qWaitFor(
            [this] { return m_window->opener().state() == RunOpener::State::Open; }, 20'000);
    }
    /// Returns the visible widget of that name, or nullptr.
    template <typename Widget = QWidget>
    [[nodiscard]] Widget *shown(const char *name)
    {
        for (Widget *widget : m_window->findChildren<Widget *>(QLatin1StringView(name)))
            if (widget->isVisible())
                return widget;
        return nullptr;
    }
    [[nodiscard]] ClusterCanvas *stage() { return shown<ClusterCanvas>("practiceCanvas"); }
    [[nodiscard]] QString text(const char *name)
    {
        const QWidget *widget = shown(name);
        return widget != nullptr ? widget->property("text").toString() : QString();
    }
    /// Returns "right", "wrong", "note", or "" without a verdict.
    [[nodiscard]] QString tone()
    {
        const QWidget *card = shown("verdictCard");
        return card != nullptr ? card->property("tone").toString() : QString();
    }

    void click(QWidget *widget)
    {
        QVERIFY(widget != nullptr && widget->isEnabled());
        settleLayouts();
        QTest::mouseClick(widget, Qt::LeftButton);
    }
    void click(const char *name) { click(shown(name)); }
    void clickOnStage(const Hit &what)
    {
        settleLayouts();
        const QPoint at = stage()->rectOf(what).center().toPoint();
        QVERIFY(stage()->hitAt(at) == what);
        QTest::mouseClick(stage(), Qt::LeftButton, {}, at);
    }
    /// Sends a key as the system does, so shortcuts get it first.
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(m_window->windowHandle(), key, modifiers);
        QTRY_VERIFY(m_window->findChild<InputQueue *>()->isEmpty());
    }
    /// Activates the row of a list that contains this text.
    void openRow(const QString &text, const char *list = "lessonsView")
    {
        auto *rows = shown<QListWidget>(list);
        QVERIFY(rows != nullptr);
        for (QListWidgetItem *row : rows->findItems(text, Qt::MatchContains)) {
            if (row->flags() == Qt::NoItemFlags)
                continue;
            rows->setCurrentItem(row);
            return QTest::keyClick(rows, Qt::Key_Return);
        }
        QFAIL(qPrintable(text));
    }

    /// Clicks an answer together, on the stage and on the buttons.
    void choose(const practice::Question &question, const practice::Answer &answer)
    {
        using InputType = practice::QuestionPart::InputType;
        const auto buttons =
            shown("quizPage")->findChildren<QAbstractButton *>(QStringLiteral("answerButton"));
        qsizetype first = 0;
        for (std::size_t i = 0; i < question.parts.size(); ++i) {
            const practice::QuestionPart &part = question.parts[i];
            if (answer.parts[i].empty())
                click("noneButton");
            for (const unsigned pick : answer.parts[i]) {
                if (part.inputType == InputType::Option)
                    click(buttons.at(first + pick));
                else if (part.inputType == InputType::Server
                         || part.inputType == InputType::Servers)
                    clickOnStage(Names::serverId(pick));
                else
                    clickOnStage(EntryHit{part.logOwner, Index{pick}});
            }
            first += static_cast<qsizetype>(part.options.size());
        }
    }

    /// Returns what overlaps or is cut. FLOTILLA_PICTURES=FOLDER gets a picture of the window.
    [[nodiscard]] QStringList faults(const QString &name)
    {
        QStringList all;
        if (!settleLayouts())
            all << QStringLiteral("the layout never comes to rest");
        addWidgetFaults(*m_window, all);
        const QPixmap picture = m_window->grab();
        if (stage() != nullptr)
            all << stage()->layoutFaults();
        if (const QString folder = qEnvironmentVariable("FLOTILLA_PICTURES"); !folder.isEmpty())
            picture.save(QStringLiteral("%1/%2 %3.png")
                             .arg(folder, QLatin1StringView(QTest::currentDataTag()), name));
        for (QString &fault : all)
            fault.prepend(name + QStringLiteral(": "));
        return all;
    }

private:
    QTemporaryDir m_folder;
    std::optional<MainWindow> m_window;
    std::optional<SessionThread> m_session;
};

} // namespace flotilla::test
