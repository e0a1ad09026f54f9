#pragma once

#include "mixing/generator.h"
#include "session/player/runner.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>
#include <functional>

namespace flotilla::mixing {

/// A run that has been played to its end.
struct PlayedRun {
    const Engine &engine;
    bool isSafe;           ///< no rule is off, and no message is made up
    bool isLesson;         ///< its states include those of all pages
    const RunSetup &setup; ///< without the servers and clients that were added later
};

/// Plays random runs that mix all features, and all lessons of the built-in servers.
/// FLOTILLA_RUNS asks for more of the random ones.
/// look: returns what is false of a run, or "". sink: gets the events of each run; may be null.
inline void forEveryRun(std::uint64_t seeds, const std::function<QString(const PlayedRun &)> &look,
                        TraceSink *sink = nullptr)
{
    constexpr int kMoves = 24;
    QStringList lies;
    const int more = qEnvironmentVariableIntValue("FLOTILLA_RUNS");
    const std::uint64_t plain = std::max(seeds, static_cast<std::uint64_t>(more));
    for (std::uint64_t run = 1; run <= plain + plain / 4; ++run) {
        const bool withDisks = run > plain; // every fourth seed once more
        const std::uint64_t seed = withDisks ? (run - plain) * 4 : run;
        Generator generator(seed, withDisks ? Focus::Disks : Focus::None);
        ScenarioWriter writer;
        generator.writeSetUp(writer);
        writer.start(sink);
        generator.writeMoves(writer, kMoves);
        generator.writeEnd(writer);
        const QString lie = look({writer.engine(), generator.isSafe(), false, writer.begun()});
        if (!lie.isEmpty())
            lies << QStringLiteral("seed %1%2: %3")
                        .arg(QString::number(seed),
                             QLatin1StringView(withDisks ? " with disks" : ""), lie);
    }
    QFileInfoList lessons;
    for (const char *folder : {FLOTILLA_SOURCE_DIR "/resources/lessons",
                               FLOTILLA_SOURCE_DIR "/resources/lessons/production"})
        lessons += QDir(QString::fromUtf8(folder)).entryInfoList({QStringLiteral("*.flotilla")});
    QVERIFY(lessons.size() >= 21);
    for (const QFileInfo &lesson : lessons) {
        QFile file(lesson.filePath());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto script = parseScript(lesson.fileName(), file.readAll());
        QVERIFY(script.ok());
        PureEngine engine(script->setup);
        engine.keepTimeline();
        if (sink != nullptr)
            engine.addSink(sink);
        QVERIFY(engine.start().ok());
        const ScriptResult played = playScript(*script, engine);
        QVERIFY2(played.done.ok(), played.done.ok() ? "" : played.done.error().message.c_str());
        const QString lie = look({engine, engine.violations().empty(), true, script->setup});
        if (!lie.isEmpty())
            lies << lesson.fileName() + QStringLiteral(": ") + lie;
    }
    for (const QString &lie : lies)
        qWarning().noquote() << lie;
    QVERIFY(lies.isEmpty());
}

/// The facts of one state, found by other means than those that the words use.
struct Facts {
    const ClusterView &view;
    const std::vector<RaftOptions> &options;

    [[nodiscard]] const ServerView &server(const QString &name) const
    {
        static const ServerView none;
        const auto found = std::ranges::find(view.servers, name.toStdString(), &ServerView::name);
        return found == view.servers.end() ? none : *found;
    }
    [[nodiscard]] NodeSet where(const std::function<bool(const ServerView &)> &holds) const
    {
        NodeSet found;
        for (const ServerView &one : view.servers)
            if (holds(one))
                found.insert(one.id);
        return found;
    }
    /// Of "S1, S2 and S3".
    [[nodiscard]] NodeSet named(QString names) const
    {
        const QStringList all = names.replace(QStringLiteral(" and "), QStringLiteral(", "))
                                    .split(QStringLiteral(", "));
        return where(
            [&](const ServerView &s) { return all.contains(QString::fromStdString(s.name)); });
    }
    [[nodiscard]] NodeSet in(Role role) const
    {
        return where([role](const ServerView &s) { return s.up && s.status.role == role; });
    }
    [[nodiscard]] NodeSet inTerm(const QString &term) const
    {
        return where(
            [&](const ServerView &s) { return s.status.currentTerm.value == term.toUInt(); });
    }
    [[nodiscard]] bool is(const QString &name, Role role, const QString &term) const
    {
        return (in(role)&inTerm(term)).contains(server(name).id);
    }
    [[nodiscard]] NodeSet running() const
    {
        return where([](const ServerView &s) { return s.up && !s.paused; });
    }
    [[nodiscard]] bool breaks(const ServerView &by, Rule rule) const
    {
        return options.at(by.id.value).broken.contains(rule);
    }
};

/// Returns "3 of 5", or "2 of 3 old and 1 of 3 new".
inline QString countOf(NodeSet some, const Configuration &members)
{
    const auto count = [some](NodeSet voters) {
        return QStringLiteral("%1 of %2").arg((some & voters).size()).arg(voters.size());
    };
    return members.isJoint()
               ? QStringLiteral("%1 old and %2 new").arg(count(members.voters), count(members.next))
               : count(members.voters);
}

inline bool areMostOf(NodeSet some, const Configuration &members)
{
    return 2 * (some & members.voters).size() > members.voters.size()
           && (!members.isJoint() || 2 * (some & members.next).size() > members.next.size());
}

} // namespace flotilla::mixing
