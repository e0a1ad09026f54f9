#include "session/player/runner.h"
#include "explain/violation_words.h"

#include "session/backend/engine_backend.h"
#include "session/player/check.h"

#include <algorithm>
#include <span>
#include <utility>

namespace flotilla {

namespace {

/// Who reads along has all the time of the run.
constexpr Duration kReadersPatience = Duration::seconds(1'000'000);

/// Whether the line is played to see a safety property fall.
bool awaitsViolation(const Statement &statement)
{
    const auto *task = statement.as<line::Try>();
    const line::RunUntil *until = task ? &task->until : statement.as<line::RunUntil>();
    return until && std::holds_alternative<condition::Violated>(until->condition.what);
}

/// True if the line after this one runs until a violation that has happened already.
bool isAwaitedNext(const Script &script, std::size_t line, const ClusterState &state)
{
    if (line + 1 == script.statements.size() || !awaitsViolation(script.statements[line + 1]))
        return false;
    const auto *run = std::get_if<line::RunUntil>(&script.statements[line + 1].what);
    return run && look(run->condition, state).holds;
}

/// True if a later line runs until a violation. A reader is to get there, wherever it happens.
bool leadsToViolation(const Script &script, std::size_t from)
{
    return std::any_of(script.statements.begin() + static_cast<std::ptrdiff_t>(from),
                       script.statements.end(), [](const Statement &later) {
                           return later.is<line::RunUntil>() && awaitsViolation(later);
                       });
}

} // namespace

QString violationText(const Violation &violation)
{
    return QStringLiteral("a safety property does not hold: %1: %2")
        .arg(QString::fromStdString(violation.property),
             QString::fromStdString(violationSentence(violation)));
}

Runner::Runner(Script script, const Backend &backend, std::size_t firstPage, Listener listener)
    : m_script(std::make_shared<const Script>(std::move(script))), m_listener(std::move(listener))
{
    if (firstPage > 0)
        m_lesson.emplace(*m_script, firstPage);
    if (m_lesson && m_lesson->state()->pageCount > 0)
        m_player.setAuthor(Author::Lesson);
    // Violations of a run that the script continues are not its doing; those of its own presets are.
    if (const Engine *engine = backend.engine(); engine && !engine->recording().empty())
        m_violationsSeen = engine->violations().size();
}

Result<Done> Runner::end(Backend &backend, Ending ending, const QString &text)
{
    m_ending = ending;
    const Statement &statement = m_script->statements[m_next];
    const QString own = statement.text + QStringLiteral(": "); // a refusal may name its action
    const QString where =
        QStringLiteral("%1:%2: %3: %4")
            .arg(m_script->fileName)
            .arg(statement.number)
            .arg(statement.text, text.startsWith(own) ? text.sliced(own.size()) : text);
    if (m_lesson) {
        m_lesson->endFastForward(backend);
        m_lesson->end(where);
    }
    // Who reads along may have led the run elsewhere, and is told so in its place.
    if (m_lesson && !m_lesson->state()->pages.empty() && ending != Ending::Broken)
        return Done{};
    return Error{where.toStdString(),
                 ending == Ending::Broken ? Fault::Environment : Fault::Refused};
}

std::optional<QString> Runner::newViolation(const Backend &backend)
{
    const auto violations = backend.state().violations;
    // Those of a file are a part of what the script is about.
    if (violations.size() <= m_violationsSeen || backend.can().safety == Capabilities::Safety::None)
        return std::nullopt;
    return violationText(violations[std::exchange(m_violationsSeen, violations.size())]);
}

bool Runner::begin(Backend &backend, const Statement &statement)
{
    if (m_lesson && !m_lesson->mayBegin(statement))
        return false;
    if (m_listener)
        m_listener(statement);
    if (m_lesson && statement.is<line::Say>())
        m_lesson->decide(backend.state(), m_player.marks());
    Statement begun = statement;
    auto *task = std::get_if<line::Try>(&begun.what);
    const bool isTaken = m_lesson && m_lesson->begin(statement, backend);
    m_nextAnswer.reset();
    m_hasActed = false;
    setOnCourse(false);
    if (isTaken)
        task->until.within = kReadersPatience;
    else if (task)
        help();
    m_player.begin(begun, backend);
    m_begun = true;
    if (isTaken || statement.is<line::Say>())
        beginPage(backend, statement);
    return !isTaken && !m_ending;
}

void Runner::help()
{
    if (m_isOnCourse)
        return;
    m_nextAnswer = m_next + 1;
    m_hasActed = true;
    setOnCourse(true);
}

void Runner::setOnCourse(bool isOnCourse)
{
    m_isOnCourse = isOnCourse;
    if (m_lesson)
        m_lesson->setTaskUnderWay(isOnCourse);
}

bool Runner::hasAnswers() const
{
    const std::vector<Statement> &lines = m_script->statements;
    return m_next + 1 < lines.size() && lines[m_next].is<line::Try>()
           && lines[m_next + 1].is<line::Answer>();
}

Result<bool> Runner::answer(Backend &backend, std::uint64_t &events)
{
    for (; m_nextAnswer && *m_nextAnswer < m_script->statements.size(); ++*m_nextAnswer) {
        const auto *answer = std::get_if<line::Answer>(&m_script->statements[*m_nextAnswer].what);
        if (!answer)
            break;
        if (backend.phase() == Backend::Phase::Busy || events == 0)
            return false;
        // The reader may have done a part of the task.
        if (const auto done = m_player.apply(backend, answer->act);
            !done && (!m_hasHadTask || done.error().fault == Fault::Environment))
            return done.error();
        events -= events == kAllEvents ? 0 : 1;
    }
    m_nextAnswer.reset();
    return true;
}

void Runner::observe(const ClusterState &state)
{
    if (m_begun)
        m_player.observe(state);
}

Result<Done> Runner::advance(Backend &backend, Instant until, std::uint64_t &events)
{
    if (m_script->statements.empty())
        m_ending = Ending::Held;
    if (m_lesson)
        m_lesson->goOn();
    return playBefore(m_script->statements.size(), backend, until, events);
}

Result<Done> Runner::reachBookmarks(Backend &backend, Instant until)
{
    const std::vector<Statement> &lines = m_script->statements;
    std::size_t limit = m_next;
    for (std::size_t i = m_next; i < lines.size() && !lines[i].is<line::Do, line::Say, line::Try>();
         ++i)
        limit = lines[i].is<line::Bookmark>() ? i + 1 : limit;
    std::uint64_t events = kAllEvents;
    return playBefore(limit, backend, until, events);
}

Result<Done> Runner::playBefore(std::size_t limit, Backend &backend, Instant until,
                                std::uint64_t &events)
{
    while (!m_ending && events > 0 && m_next < limit) {
        const Statement &statement = m_script->statements[m_next];
        if (!m_begun && !begin(backend, statement))
            return Done{};
        auto played = answer(backend, events);
        if (played && *played)
            played = m_player.go(backend, until, events);
        // What is unsafe is told first: a failure may be its consequence.
        if (const auto violation = newViolation(backend);
            violation && !awaitsViolation(statement)
            && !(statement.is<line::Do>() && isAwaitedNext(*m_script, m_next, backend.state()))
            && !(m_lesson && leadsToViolation(*m_script, m_next)))
            return end(backend, Ending::Violated, *violation);
        if (!played) {
            const bool broken = played.error().fault == Fault::Environment;
            return end(backend, broken ? Ending::Broken : Ending::Failed,
                       QString::fromStdString(played.error().message));
        }
        if (!*played)
            return Done{};
        m_begun = false;
        if (statement.is<line::Do>() && events != kAllEvents && events > 0)
            --events;
        if (m_lesson && statement.is<line::Try>())
            m_lesson->finishTask(m_hasActed || !hasAnswers());
        const bool last = m_next + 1 == m_script->statements.size() || statement.is<line::End>();
        if (!last) {
            ++m_next;
            if (m_isTrial)
                break;
            continue;
        }
        m_ending = Ending::Held;
        setOnCourse(false);
        if (isGuarded(backend))
            m_shown = PageFacts::of(*backend.engine());
        if (m_lesson) {
            m_lesson->decide(backend.state(), m_player.marks());
            m_lesson->endFastForward(backend);
            m_lesson->end();
        }
    }
    return Done{};
}

ScriptResult playScript(Script script, Engine &engine, Runner::Listener listener)
{
    EngineBackend backend(engine);
    Runner runner(std::move(script), backend, 0, std::move(listener));
    std::uint64_t events = kAllEvents;
    auto done = runner.advance(backend, Instant::never(), events);
    return {runner.ending().value_or(Ending::Broken), std::move(done)};
}

Instant Runner::earliestAction(const Backend &backend, Instant nextEvent) const
{
    std::optional<Instant> earliest; // empty until a line takes time
    for (std::size_t i = m_next; i < m_script->statements.size(); ++i) {
        const Statement &statement = m_script->statements[i];
        if (statement.is<line::Do>())
            return earliest.value_or(backend.state().now);
        if (statement.is<line::Try, line::End>())
            break;
        if (!statement.is<line::Run, line::RunUntil, line::Step, line::At>())
            continue;
        if (!earliest) {
            Player player = m_player;
            if (i != m_next || !m_begun)
                player.begin(statement, backend);
            earliest = player.earliestEnd(backend.state(), nextEvent);
        } else if (const auto *run = statement.as<line::Run>()) {
            earliest = *earliest + run->shortest;
        } else if (const auto *at = statement.as<line::At>()) {
            earliest = std::max(*earliest, at->instant);
        }
    }
    return Instant::never();
}

bool Runner::hasUnplayedLines() const
{
    return std::ranges::any_of(
        std::span(m_script->statements).subspan(std::min(m_next, m_script->statements.size())),
        &Statement::is<line::Do, line::Run, line::RunUntil, line::Step, line::At, line::Try>);
}

} // namespace flotilla
