#include "player/runner.h"
#include "explain/violation_words.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Who reads along has all the time of the run.
constexpr Duration kReadersPatience = Duration::seconds(1'000'000);

/// Whether the line is played to see a safety property fall.
bool awaitsViolation(const Statement &statement)
{
    const auto awaits = [](const Condition &condition) {
        return std::holds_alternative<condition::Violated>(condition.what);
    };
    if (const auto *task = std::get_if<line::Try>(&statement.what))
        return awaits(task->until.condition);
    const auto *run = std::get_if<line::RunUntil>(&statement.what);
    return run && awaits(run->condition);
}

} // namespace

int exitCode(Ending ending)
{
    switch (ending) {
    case Ending::Held:
        return 0;
    case Ending::Failed:
        return 1;
    case Ending::Violated:
        return 3;
    case Ending::Broken:
        return 4;
    }
    return 4;
}

QString violationText(const Violation &violation)
{
    return QStringLiteral("a safety property does not hold: %1: %2")
        .arg(QString::fromStdString(violation.property),
             QString::fromStdString(violationSentence(violation)));
}

Runner::Runner(Script script, Engine &engine, std::function<void(const Statement &)> note)
    : m_script(std::make_shared<const Script>(std::move(script))), m_engine(engine),
      m_note(std::move(note)), m_player(engine),
      // What fell in a run that it goes on from is not its doing; what its own presets break is.
      m_violationsSeen(engine.recording().empty() ? 0 : engine.violations().size())
{
}

Runner::Runner(Script script, Engine &engine, std::size_t fromPage)
    : Runner(std::move(script), engine)
{
    m_lesson.emplace(*m_script, fromPage);
}

Runner::Runner(const Runner &other, Engine &engine)
    : m_script(other.m_script), m_engine(engine), m_note(other.m_note), m_lesson(other.m_lesson),
      m_player(other.m_player, engine), m_next(other.m_next), m_begun(other.m_begun),
      m_helps(other.m_helps), m_violationsSeen(other.m_violationsSeen), m_ending(other.m_ending)
{
}

std::unique_ptr<Driver> Runner::copyFor(Engine &engine) const
{
    return std::unique_ptr<Driver>(new Runner(*this, engine));
}

int Runner::lineNumber() const
{
    if (m_script->statements.empty())
        return 0;
    return m_script->statements[std::min(m_next, m_script->statements.size() - 1)].number;
}

Result<Done> Runner::end(Ending ending, const QString &text)
{
    m_ending = ending;
    const Statement &statement = m_script->statements[m_next];
    const QString where = QStringLiteral("%1:%2: %3: %4")
                              .arg(m_script->fileName)
                              .arg(statement.number)
                              .arg(statement.text, text);
    if (m_lesson)
        m_lesson->end(where);
    // Who reads along may have led the run elsewhere, and is told so in its place.
    if (m_lesson && !m_lesson->telling()->pages.empty() && ending != Ending::Broken)
        return Done{};
    return Error{where.toStdString(),
                 ending == Ending::Broken ? Fault::Environment : Fault::Refused};
}

std::optional<QString> Runner::newViolation()
{
    const auto &violations = m_engine.violations();
    if (violations.size() == m_violationsSeen)
        return std::nullopt;
    const Violation &first = violations[m_violationsSeen];
    m_violationsSeen = violations.size();
    return violationText(first);
}

void Runner::tell(const Statement &statement) const
{
    if (!m_note)
        return;
    const bool forPeople = std::visit(Overload{
                                          [](const line::Title &) { return true; },
                                          [](const line::Say &) { return true; },
                                          [](const line::Look &) { return true; },
                                          [](const line::Bookmark &) { return true; },
                                          [](const line::Speed &) { return true; },
                                          [](const line::Try &) { return true; },
                                          [](const line::Query &) { return true; },
                                          [](const auto &) { return false; },
                                      },
                                      statement.what);
    if (forPeople)
        m_note(statement);
}

bool Runner::begin(const Statement &statement)
{
    if (m_lesson && !m_lesson->mayBegin(statement))
        return false;
    tell(statement);
    Statement begun = statement;
    auto *task = std::get_if<line::Try>(&begun.what);
    const bool isTaken =
        m_lesson
        && m_lesson->begin(
            statement, [this] { return m_engine.timeline(); }, findLeader(m_engine, {}));
    if (isTaken)
        task->until.within = kReadersPatience;
    m_helps = task && !isTaken;
    m_player.begin(begun);
    m_begun = true;
    return !isTaken;
}

Result<Done> Runner::answer()
{
    for (std::size_t i = m_next + 1; i < m_script->statements.size(); ++i) {
        const auto *answer = std::get_if<line::Answer>(&m_script->statements[i].what);
        if (!answer)
            break;
        Player player(m_player, m_engine);
        player.begin({m_script->statements[i].number, {}, answer->act});
        std::uint64_t none = 0;
        if (const auto done = player.go(m_engine.now(), none); !done)
            return done.error();
    }
    return Done{};
}

Result<Done> Runner::advance(Instant until, std::uint64_t turns)
{
    if (finished()) // the cluster goes on by itself
        return EngineDriver(m_engine).advance(until, turns);
    if (m_script->statements.empty()) {
        m_ending = Ending::Held;
        return Done{};
    }
    if (m_lesson)
        m_lesson->goOn();
    while (!finished() && turns > 0) {
        const Statement &statement = m_script->statements[m_next];
        if (!m_begun && !begin(statement))
            return Done{};
        const auto helped = std::exchange(m_helps, false) ? answer() : Done{};
        const auto played = helped ? m_player.go(until, turns) : Result<bool>(helped.error());
        // What is unsafe is told first: a failure may be its consequence.
        if (const auto violation = newViolation(); violation && !awaitsViolation(statement))
            return end(Ending::Violated, *violation);
        if (!played) {
            const bool broken = played.error().fault == Fault::Environment;
            return end(broken ? Ending::Broken : Ending::Failed,
                       QString::fromStdString(played.error().message));
        }
        if (!*played)
            return Done{};
        m_begun = false;
        if (m_lesson)
            m_lesson->finish(statement);
        const bool last = m_next + 1 == m_script->statements.size()
                          || std::holds_alternative<line::End>(statement.what);
        if (!last) {
            ++m_next;
            continue;
        }
        m_ending = Ending::Held;
        if (m_lesson)
            m_lesson->end();
    }
    return Done{};
}

} // namespace flotilla
