#include "session/player/lesson.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

LessonState::Page pageAt(Backend &backend, const QString &text)
{
    const Timeline timeline = backend.timeline();
    const Instant now = backend.state().now;
    return {text, {}, {}, false, now, timeline.isEmpty() ? 0 : timeline.lastUpTo(now)};
}

/// Returns the last point at which the line that begins now has certainly not begun. A `run` ends
/// a microsecond later, together with the actions that follow it.
BranchPoint pointBeforeLine(Backend &backend)
{
    const Timeline timeline = backend.timeline();
    const std::uint64_t last = timeline.end() - 1;
    return {last, std::max(timeline.moment(last).at, backend.state().now - Duration{1})};
}

std::vector<std::size_t> rightOptionsOf(const line::Ask &ask, const ClusterState &run,
                                        const SentMarks &marks)
{
    std::vector<std::size_t> right = ask.right;
    for (std::size_t option = 0; option < ask.conditions.size(); ++option)
        if (look(ask.conditions[option], run, marks).holds)
            right.push_back(option);
    if (ask.kind == line::Ask::Kind::Whether && right.empty())
        right.push_back(1); // no
    return right;
}

} // namespace

Lesson::Lesson(const Script &script, std::size_t from)
    : m_from(std::max<std::size_t>(from, 1)), m_hasOnlyFlags(script.hasOnlyFlags())
{
    auto state = std::make_shared<LessonState>();
    state->file = script.fileName;
    state->pageCount = static_cast<std::size_t>(
        std::ranges::count_if(script.statements, &Statement::is<line::Say>));
    m_from = std::min(m_from, std::max<std::size_t>(state->pageCount, 1));
    for (const Statement &statement : script.statements)
        if (const auto *bookmark = statement.as<line::Bookmark>())
            state->captions << bookmark->text;
    m_state = std::move(state);
}

/// Snapshots hold what was told before.
template <typename Change>
void Lesson::change(const Change &how)
{
    auto next = std::make_shared<LessonState>(*m_state);
    how(*next);
    m_state = std::move(next);
}

void Lesson::stop(LessonState::Waits waits)
{
    m_isUnread = false;
    m_wish.stops = true;
    change([waits](LessonState &state) { state.waits = waits; });
}

void Lesson::goOn()
{
    if (m_state->waits == LessonState::Waits::Reader)
        change([](LessonState &state) { state.waits = LessonState::Waits::No; });
}

bool Lesson::mayBegin(const Statement &statement)
{
    const bool endsPage =
        statement.is<line::Do, line::Run, line::RunUntil, line::Step, line::At, line::Say>();
    if (!m_isUnread || !isRead() || !endsPage)
        return true;
    stop(LessonState::Waits::Reader);
    return false;
}

bool Lesson::begin(const Statement &statement, Backend &backend)
{
    if (const auto *title = statement.as<line::Title>()) {
        change([&](LessonState &state) { state.title = title->text; });
    } else if (const auto *say = statement.as<line::Say>()) {
        change([&](LessonState &state) { state.pages.push_back(pageAt(backend, say->text)); });
        m_isUnread = true;
        if (isInFastForward()) {
            endFastForward(backend);
            beginFastForward(backend, {});
        }
    } else if (const auto *look = statement.as<line::Look>(); look && !m_state->pages.empty()) {
        const ServerView *leader = leaderAmong(backend.state().servers);
        const QString at =
            leader && look->at == u"leader" ? QString::fromStdString(leader->name) : look->at;
        change([&](LessonState &state) { state.pages.back().looks.append(at); });
    } else if (const auto *question = statement.as<line::Ask>()) {
        ask(*question, backend.state().now);
    } else if (const auto *bookmark = statement.as<line::Bookmark>()) {
        addBookmark(*bookmark, backend);
    } else if (const auto *speed = statement.as<line::Speed>()) {
        setSpeed(*speed, backend);
    } else if (const auto *task = statement.as<line::Try>()) {
        change([&](LessonState &state) {
            if (state.pages.empty())
                state.pages.push_back(pageAt(backend, {}));
            state.pages.back().task = task->text;
        });
        if (isRead())
            stop(LessonState::Waits::Task);
        return isRead();
    }
    return false;
}

void Lesson::addBookmark(const line::Bookmark &line, const Backend &backend)
{
    RunBookmark mark{
        backend.state().now, line.text, {}, m_hasOnlyFlags && !line.isHere, line.entry};
    if (const Engine *engine = backend.engine(); engine && line.isHere)
        mark.anchor = ActionDigests(engine->recording(), engine->names()).anchorAt(engine->place());
    change([&](LessonState &state) { state.bookmarks << mark; });
}

/// The line that ends a fast-forward returns to the reader's pace, whatever that is.
void Lesson::setSpeed(const line::Speed &line, Backend &backend)
{
    const bool returns = isInFastForward() && line.speed < 1;
    endFastForward(backend);
    if (std::isinf(line.speed) && m_state->pageCount > 0 && backend.can().repeats
        && !backend.timeline().isEmpty())
        beginFastForward(backend, line.caption);
    else if (!returns)
        m_wish.speed = line.speed;
}

void Lesson::beginFastForward(Backend &backend, const QString &caption)
{
    const QString words = QCoreApplication::translate("Lesson", caption.toUtf8().constData());
    change([&](LessonState &state) {
        const BranchPoint page = state.pages.empty() ? BranchPoint() : state.pages.back().point();
        const BranchPoint line = pointBeforeLine(backend);
        state.fastForwards.push_back(
            {line < page ? page : line, std::nullopt, words.toStdString()});
    });
}

void Lesson::endFastForward(Backend &backend)
{
    if (!isInFastForward())
        return;
    change([&](LessonState &state) {
        state.fastForwards.back().to = pointBeforeLine(backend);
        if (!(state.fastForwards.back().from < *state.fastForwards.back().to))
            state.fastForwards.pop_back();
    });
}

void Lesson::ask(const line::Ask &line, Instant now)
{
    m_asked = line;
    m_isUnread = true;
    change([&](LessonState &state) {
        state.pages.back().question = {++m_questions,
                                       line.text,
                                       line.reason,
                                       QStringList(line.options.begin(), line.options.end()),
                                       line.kind == line::Ask::Kind::Server,
                                       now,
                                       std::nullopt};
    });
}

void Lesson::decide(const ClusterState &run, const SentMarks &marks)
{
    if (const auto asked = std::exchange(m_asked, std::nullopt))
        change([&](LessonState &state) {
            state.pages.back().question->right = rightOptionsOf(*asked, run, marks);
        });
}

void Lesson::setTaskUnderWay(bool isUnderWay)
{
    if (m_state->isTaskUnderWay != isUnderWay)
        change([isUnderWay](LessonState &state) { state.isTaskUnderWay = isUnderWay; });
}

void Lesson::finishTask(bool isDone)
{
    change([isDone](LessonState &state) {
        state.pages.back().isDone = isDone;
        state.waits = LessonState::Waits::No;
    });
}

void Lesson::doubtTask()
{
    if (m_state->pages.size() > 1)
        change([](LessonState &state) { state.pages[state.pages.size() - 2].isDone = false; });
}

void Lesson::end(const QString &trouble)
{
    change([&](LessonState &state) {
        state.isOver = true;
        state.trouble = trouble;
        state.waits = LessonState::Waits::No;
    });
    m_wish.stops = m_isUnread || !trouble.isEmpty();
    m_isUnread = false;
}

void Lesson::stray(std::uint64_t moment, const QString &difference)
{
    // A page that nobody has read is not passed over.
    m_wish.stops = std::exchange(m_isUnread, false);
    change([&](LessonState &state) {
        state.strayedAt = moment;
        state.difference = difference;
        state.waits = LessonState::Waits::No;
    });
}

void Lesson::setAnswers(const QStringList &answers)
{
    change([&](LessonState &state) { state.pages.back().answers = answers; });
}

QString Lesson::wordsOfPage() const
{
    const LessonState::Page &page = m_state->pages.back();
    return page.text + u' ' + page.task + u' ' + (page.question ? page.question->text : QString());
}

TimeWish Lesson::takeWish()
{
    return std::exchange(m_wish, {});
}

} // namespace flotilla
