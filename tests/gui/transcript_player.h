#pragma once

#include "gui/files/lesson_shelf.h"
#include "gui/literal_user.h"
#include "gui/time/time_cursor.h"
#include "gui/transcript_file.h"
#include "gui/ways_to_open.h"
#include "gui/window_report.h"
#include "released/released.h"

#include <QClipboard>
#include <QInputDialog>
#include <QRegularExpression>

#include <map>
#include <memory>

namespace flotilla::test {

/// Carries out the steps of a transcript in a real window. tests/README.md lists the commands.
///
/// Wall-clock time must not show in a transcript. So the run's time passes only up to a stop
/// condition, a step's end or a lesson's page, and a notice fades exactly at the next step.
class TranscriptPlayer {
public:
    TranscriptPlayer() { startWindow(); }

    /// Returns the output of a step. Its first line starts with "failed" if the step is impossible.
    [[nodiscard]] QStringList play(const TranscriptStep &step)
    {
        const QString verb = step.command.section(u' ', 0, 0);
        const QString rest = step.command.section(u' ', 1);
        if (verb == u"write")
            return write(rest, step.input);
        if (verb == u"copy")
            return copyReleased(rest.section(u' ', 0, 0), rest.section(u' ', 1));
        if (verb == u"read")
            return read(rest);
        if (verb == u"files")
            return {QStringLiteral("files: ") + QDir(path({})).entryList(QDir::Files).join(u", ")};
        if (verb != u"press")
            dismissFadingNotices();
        QStringList output;
        if (!perform(verb, rest) || !comesToRest())
            output << QStringLiteral("failed");
        output << WindowReport(window()).lines();
        for (QString &line : output)
            line = masked(line);
        return output;
    }

private:
    [[nodiscard]] MainWindow &window() const { return m_user->window(); }
    [[nodiscard]] QString path(const QString &name) const
    {
        return m_folder.filePath(QStringLiteral("files/") + name);
    }

    bool startWindow()
    {
        if (m_user && !window().close())
            return false;
        m_user.reset();
        QDir().mkpath(path({}));
        m_user = std::make_unique<LiteralUser>(m_folder.filePath(QStringLiteral("runs")));
        return m_user->isReady();
    }

    [[nodiscard]] bool perform(const QString &verb, const QString &rest)
    {
        static const std::map<QString, CommandId> kCommands{
            {QStringLiteral("undo"), CommandId::UndoAct},
            {QStringLiteral("redo"), CommandId::RedoAct},
            {QStringLiteral("left"), CommandId::PreviousStep},
            {QStringLiteral("right"), CommandId::NextStep},
            {QStringLiteral("home"), CommandId::ToBeginning},
            {QStringLiteral("end"), CommandId::ToPresent},
            {QStringLiteral("back"), CommandId::PreviousRun},
            {QStringLiteral("parent"), CommandId::BackToParent},
            {QStringLiteral("repeat"), CommandId::RepeatActions},
            {QStringLiteral("next-page"), CommandId::LessonNext},
            {QStringLiteral("copy-link"), CommandId::CopyLink},
            {QStringLiteral("add-server"), CommandId::AddServer},
            {QStringLiteral("remove-server"), CommandId::RemoveServer},
            {QStringLiteral("heal"), CommandId::HealAll}};
        using Step = bool (TranscriptPlayer::*)(const QString &);
        static const std::map<QString, Step> kSteps{
            {QStringLiteral("open"), &TranscriptPlayer::open},
            {QStringLiteral("paste-link"), &TranscriptPlayer::pasteLink},
            {QStringLiteral("lesson"), &TranscriptPlayer::openLesson},
            {QStringLiteral("press"), &TranscriptPlayer::pressInNotice},
            {QStringLiteral("click"), &TranscriptPlayer::clickServer},
            {QStringLiteral("menu"), &TranscriptPlayer::chooseAtServer},
            {QStringLiteral("send"), &TranscriptPlayer::send},
            {QStringLiteral("until"), &TranscriptPlayer::runUntil},
            {QStringLiteral("look"), &TranscriptPlayer::lookAt},
            {QStringLiteral("bookmark"), &TranscriptPlayer::bookmark},
            {QStringLiteral("save"), &TranscriptPlayer::save}};
        if (verb == u"start")
            return startWindow();
        if (kCommands.contains(verb))
            return give(kCommands.at(verb));
        return kSteps.contains(verb) && (this->*kSteps.at(verb))(rest);
    }

    /// Presses the key of a command, or chooses the command if it has no key.
    bool give(CommandId id)
    {
        QAction *command = window().commands()[id];
        if (command->shortcut().isEmpty())
            command->trigger();
        else
            LiteralUser::pressKey(command->shortcut().toString(QKeySequence::NativeText));
        return true;
    }

    /// Gives a command that asks for a text, and confirms `text`; "" confirms the proposed text.
    bool answer(CommandId id, const QString &text)
    {
        window().commands()[id]->trigger();
        auto *dialog = qobject_cast<QInputDialog *>(QApplication::activeModalWidget());
        if (dialog == nullptr)
            return false;
        if (!text.isEmpty())
            dialog->setTextValue(text);
        dialog->accept();
        return true;
    }

    bool open(const QString &name)
    {
        dropOnWindow(window(), path(name));
        return true;
    }
    bool pasteLink(const QString &link) { return answer(CommandId::OpenLink, link); }
    bool bookmark(const QString &caption) { return answer(CommandId::Bookmark, caption); }
    bool openLesson(const QString &number)
    {
        const QList<ShelfLesson> lessons = shelfLessons();
        const auto lesson = std::ranges::find(lessons, number.toInt(), &ShelfLesson::number);
        return lesson != lessons.end() && window().opener().openScenario(lesson->file);
    }

    bool pressInNotice(const QString &name)
    {
        for (const MessageBar *bar : window().findChildren<MessageBar *>())
            for (QAbstractButton *button : WindowReport::buttonsOf(*bar))
                if (WindowReport::nameOf(button) == name) {
                    button->click();
                    return true;
                }
        return false;
    }

    bool clickWith(Qt::MouseButton button, const QString &name)
    {
        const auto &servers = m_user->view().servers;
        const auto server = std::ranges::find(servers, name.toStdString(), &ServerView::name);
        if (server == servers.end())
            return false;
        m_user->click(server->id, button);
        return true;
    }
    bool clickServer(const QString &name) { return clickWith(Qt::LeftButton, name); }
    /// Follows a path such as "S3 > Isolate" through the context menu of a server.
    bool chooseAtServer(const QString &path)
    {
        const QString separator = QStringLiteral(" > ");
        return clickWith(Qt::RightButton, path.section(separator, 0, 0))
               && LiteralUser::awaits([] { return QApplication::activePopupWidget() != nullptr; })
               && m_user->choose(path.section(separator, 1));
    }

    bool send(const QString &message)
    {
        window().session().act(act::Submit{Names::clientId(0), message.toStdString(), {}});
        return true;
    }

    bool runUntil(const QString &condition)
    {
        give(CommandId::RunUntil);
        LiteralUser::type(condition);
        LiteralUser::pressKey(QStringLiteral("Return"));
        QWidget *field = QApplication::focusWidget();
        const QAction *cancel = window().commands()[CommandId::Cancel];
        if (field == nullptr || !isAnswered()
            || !LiteralUser::awaits([cancel] { return !cancel->isEnabled(); }))
            return false;
        QTest::keyClick(field, Qt::Key_Escape);
        return true;
    }

    /// Shows a time in milliseconds, as a click on the timeline does.
    bool lookAt(const QString &time)
    {
        Q_EMIT window().session().instantRequested(Instant{}
                                                   + Duration::millis(time.chopped(2).toInt()));
        return time.endsWith(u"ms");
    }

    bool save(const QString &name)
    {
        give(CommandId::SaveRun);
        if (!LiteralUser::awaits([] { return QApplication::activeModalWidget() != nullptr; }))
            return false;
        auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
        if (dialog == nullptr)
            return false;
        Q_EMIT dialog->fileSelected(path(name));
        return dialog->close();
    }

    [[nodiscard]] QStringList write(const QString &name, const QStringList &lines) const
    {
        QFile file(path(name));
        const bool isWritten =
            file.open(QIODevice::WriteOnly) && file.write(lines.join(u'\n').toUtf8() + '\n') > 0;
        return {isWritten ? QStringLiteral("written") : QStringLiteral("failed")};
    }

    /// Copies a file or a folder of tests/released.
    [[nodiscard]] QStringList copyReleased(const QString &entry, const QString &name) const
    {
        const QString source = releasedRoot() + u'/' + entry;
        if (QFileInfo(source).isFile())
            return write(name, {QString::fromUtf8(bytesOf(source)).trimmed()});
        const ReleasedFolder copy(entry.section(u'/', 0, 0), entry.section(u'/', 1));
        return {QDir().rename(copy.path(), path(name)) ? QStringLiteral("written")
                                                       : QStringLiteral("failed")};
    }

    /// Returns the lines of a file. A `cluster` line is cut off after its seed.
    [[nodiscard]] QStringList read(const QString &name) const
    {
        QFile file(path(name));
        if (!file.open(QIODevice::ReadOnly))
            return {QStringLiteral("failed")};
        QStringList lines = QString::fromUtf8(file.readAll()).trimmed().split(u'\n');
        for (QString &line : lines)
            line = (QStringLiteral("| ") + line.section(QStringLiteral(" invariants="), 0, 0))
                       .trimmed();
        return lines;
    }

    [[nodiscard]] bool isAnswered() const
    {
        SessionLink &link = window().session();
        const auto isOpen = [this] { return !window().opener().isOpening(); };
        if (!LiteralUser::awaits(isOpen))
            return false;
        link.awaitAnswer();
        return LiteralUser::awaits([&] { return !link.isBehind() && isOpen(); });
    }

    /// Finishes the step that is playing, takes a lesson to its next page, and waits for both.
    [[nodiscard]] bool comesToRest()
    {
        SessionLink &link = window().session();
        TimeCursor &cursor = window().cursor();
        if (!m_user->isReady() || !isAnswered())
            return false;
        if (cursor.isPlaying())
            cursor.playStep();
        if (link.live().isStepping)
            Q_EMIT link.stepEndRequested();
        else if (link.live().playing && link.live().lesson)
            Q_EMIT link.skipToNextPageRequested();
        const bool rests = LiteralUser::awaits([&] {
            return !link.live().playing && !cursor.isPlaying() && !window().shown().glidesTo;
        });
        for (MessageBar *bar : window().findChildren<MessageBar *>())
            bar->setAttribute(Qt::WA_UnderMouse); // such a notice does not fade
        return rests && isAnswered();
    }

    void dismissFadingNotices() const
    {
        for (MessageBar *bar : window().findChildren<MessageBar *>())
            if (bar->isFading())
                bar->hide();
        settleLayouts();
    }

    /// Replaces the parts of a line that differ from one machine or day to the next.
    [[nodiscard]] QString masked(QString line)
    {
        static const QRegularExpression kRunFolder(QStringLiteral("runs/[\\d-]+ [\\d-]+"));
        static const QRegularExpression kDate(QStringLiteral("Run of [^”(]*[^”( ]"));
        static const QRegularExpression kLinkLength(QStringLiteral("has \\d+ characters"));
        static const QRegularExpression kTemporary(QRegularExpression::escape(QDir::tempPath())
                                                   + QStringLiteral("/[^ ,]*[^ ,.]"));
        line.replace(u'\\', u'/').remove(path({})).remove(m_folder.path() + u'/');
        for (auto match = kRunFolder.match(line); match.hasMatch();
             match = kRunFolder.match(line)) {
            if (!m_runFolders.contains(match.captured()))
                m_runFolders << match.captured();
            line.replace(
                match.capturedStart(), match.capturedLength(),
                QStringLiteral("folder %1").arg(m_runFolders.indexOf(match.captured()) + 1));
        }
        return line.replace(kDate, QStringLiteral("Run of DATE"))
            .replace(kLinkLength, QStringLiteral("has N characters"))
            .replace(kTemporary, QStringLiteral("temporary folder"));
    }

    QTemporaryDir m_folder;
    QStringList m_runFolders; ///< The folders of the window's runs, in the order of their mention.
    std::unique_ptr<LiteralUser> m_user;
};

} // namespace flotilla::test
