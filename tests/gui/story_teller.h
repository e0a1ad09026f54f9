#pragma once

#include "gui/literal_user.h"
#include "gui/time/time_cursor.h"
#include "gui/widgets/message_bar.h"

#include <QDir>
#include <QFileDialog>
#include <QInputDialog>
#include <QMessageBox>

namespace flotilla::test {

/// A user who prepares a story with bookmarks and what-ifs. Each function waits for its effect.
class StoryTeller : public LiteralUser {
public:
    [[nodiscard]] SessionLink &link() { return window().session(); }
    [[nodiscard]] const Snapshot &live() { return link().live(); }
    [[nodiscard]] BranchPoint point() const { return {shown().moment(), shown().view->now}; }
    [[nodiscard]] QString path(const QString &name) const { return m_files.filePath(name); }
    [[nodiscard]] QByteArray contentOf(const QString &name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    [[nodiscard]] QString headline() const
    {
        const Headline &told = canvas().headline();
        return QString::fromStdString((told.flag == Headline::Flag::Title ? "⚑ " : "")
                                      + told.title);
    }
    /// Returns "" if that notice is not visible.
    [[nodiscard]] QString notice(const char *bar = "branchBar") const
    {
        const auto *found = qobject_cast<MessageBar *>(part(bar));
        return found != nullptr ? found->text() : QString();
    }
    [[nodiscard]] QStringList captions() const
    {
        QStringList all;
        for (const ShownBookmark &one : shown().bookmarks)
            all << one.mark.caption;
        return all;
    }

    void rest()
    {
        QVERIFY(awaits([this] { return !link().isBehind() && !window().opener().isOpening(); }));
    }
    void command(CommandId id)
    {
        window().commands()[id]->trigger();
        rest();
    }
    void act(const Action &action)
    {
        link().act(action);
        rest();
    }
    void step()
    {
        command(CommandId::NextStep);
        if (window().cursor().isPlaying())
            window().cursor().playStep();
        Q_EMIT link().stepEndRequested();
        rest();
    }
    /// Presses Page Down, and skips the animation.
    void pageDown()
    {
        pressKey(QStringLiteral("PgDown"));
        if (window().cursor().isPlaying())
            window().cursor().playStep();
        Q_EMIT link().stepEndRequested();
        rest();
    }
    void pageUp()
    {
        pressKey(QStringLiteral("PgUp"));
        rest();
    }
    void playFor(Duration time)
    {
        window().cursor().toPresent();
        const Instant end = live().view->now + time;
        Q_EMIT link().runToRequested(
            {.kind = StopCondition::Kind::Condition,
             .within = time + Duration::seconds(1),
             .isMet = [end](const ClusterState &state) { return state.now >= end; }});
        link().awaitAnswer();
        QVERIFY(awaits([this] { return !link().isBehind() && !live().playing; }));
    }
    void bookmark(const QString &caption)
    {
        command(CommandId::Bookmark);
        auto *dialog = window().findChildren<QInputDialog *>().last();
        dialog->setTextValue(caption);
        dialog->accept();
        QVERIFY(isReady());
    }
    /// If the slides can have only the bookmarks, answers with the button that begins with `pages`.
    void save(const QString &name, CommandId how = CommandId::SaveRun,
              const QString &pages = QStringLiteral("Every step"))
    {
        command(how);
        if (const auto *question = qobject_cast<QMessageBox *>(part("slidesQuestion")))
            for (QAbstractButton *button : question->buttons())
                if (Commands::nameOf(button->text()).startsWith(pages))
                    button->click();
        QVERIFY(awaits([] { return QApplication::activeModalWidget() != nullptr; }));
        auto *dialog = window().findChildren<QFileDialog *>().last();
        Q_EMIT dialog->fileSelected(path(name));
        dialog->close();
        const QString shownName = QDir::toNativeSeparators(name);
        QVERIFY(awaits([&] { return notice("messageBar").contains(shownName); }) && isReady());
    }
    void open(const QString &name)
    {
        QVERIFY(window().opener().openScenario(path(name)) && isReady());
    }
    void openText(const QByteArray &scenario)
    {
        QFile file(path(QStringLiteral("story.flotilla")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(scenario) > 0 && file.flush());
        open(QStringLiteral("story.flotilla"));
    }

private:
    QTemporaryDir m_files;
};

} // namespace flotilla::test
