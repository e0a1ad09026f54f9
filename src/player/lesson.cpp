#include "player/lesson.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// What is read on one page with the text before it.
bool belongsToPage(const Statement &statement)
{
    return std::visit(Overload{
                          [](const line::Do &) { return false; },
                          [](const line::Run &) { return false; },
                          [](const line::RunUntil &) { return false; },
                          [](const line::Step &) { return false; },
                          [](const line::At &) { return false; },
                          [](const line::Say &) { return false; },
                          [](const auto &) { return true; },
                      },
                      statement.what);
}

Telling::Page pageAt(const Timeline &timeline, const QString &text)
{
    return {text, {}, {}, false, timeline.frontier(), timeline.isEmpty() ? 0 : timeline.end() - 1};
}

} // namespace

Lesson::Lesson(const Script &script, std::size_t from) : m_from(std::max<std::size_t>(from, 1))
{
    auto telling = std::make_shared<Telling>();
    telling->file = script.fileName;
    telling->pageCount = static_cast<std::size_t>(
        std::count_if(script.statements.begin(), script.statements.end(), [](const Statement &s) {
            return std::holds_alternative<line::Say>(s.what);
        }));
    m_from = std::min(m_from, std::max<std::size_t>(telling->pageCount, 1));
    m_telling = std::move(telling);
}

/// Snapshots hold what was told before.
template <typename Change>
void Lesson::change(const Change &how)
{
    auto next = std::make_shared<Telling>(*m_telling);
    how(*next);
    m_telling = std::move(next);
}

void Lesson::stop(Telling::Waits waits)
{
    m_isUnread = false;
    m_wish.stops = true;
    change([waits](Telling &telling) { telling.waits = waits; });
}

void Lesson::goOn()
{
    if (m_telling->waits == Telling::Waits::Reader)
        change([](Telling &telling) { telling.waits = Telling::Waits::No; });
}

bool Lesson::mayBegin(const Statement &statement)
{
    if (!m_isUnread || !isRead() || belongsToPage(statement))
        return true;
    stop(Telling::Waits::Reader);
    return false;
}

bool Lesson::begin(const Statement &statement, const std::function<Timeline()> &timeline,
                   const ServerView *leader)
{
    return std::visit(
        Overload{
            [&](const line::Title &title) {
                change([&](Telling &telling) { telling.title = title.text; });
                return false;
            },
            [&](const line::Say &say) {
                change([&](Telling &telling) {
                    telling.pages.push_back(pageAt(timeline(), say.text));
                });
                m_isUnread = true;
                return false;
            },
            [&](const line::Look &look) {
                const QString at =
                    leader && look.at == u"leader" ? QString::fromStdString(leader->name) : look.at;
                change([&](Telling &telling) {
                    if (!telling.pages.empty())
                        telling.pages.back().looks.append(at);
                });
                return false;
            },
            [&](const line::Speed &speed) {
                m_wish.speed = speed.speed;
                return false;
            },
            [&](const line::Try &task) {
                change([&](Telling &telling) {
                    if (telling.pages.empty())
                        telling.pages.push_back(pageAt(timeline(), {}));
                    telling.pages.back().task = task.text;
                });
                if (isRead())
                    stop(Telling::Waits::Task);
                return isRead();
            },
            [](const auto &) { return false; },
        },
        statement.what);
}

void Lesson::finish(const Statement &statement)
{
    if (!std::holds_alternative<line::Try>(statement.what))
        return;
    change([](Telling &telling) {
        telling.pages.back().isDone = true;
        telling.waits = Telling::Waits::No;
    });
}

void Lesson::end(const QString &trouble)
{
    change([&](Telling &telling) {
        telling.isOver = true;
        telling.trouble = trouble;
        telling.waits = Telling::Waits::No;
    });
    m_wish.stops = m_isUnread || !trouble.isEmpty();
    m_isUnread = false;
}

TimeWish Lesson::takeWish()
{
    return std::exchange(m_wish, {});
}

TellingPtr lessonAbout(const Timeline &timeline, const Script &script)
{
    auto telling = std::make_shared<Telling>();
    Instant at;
    for (const Statement &statement : script.statements)
        std::visit(
            Overload{
                [&](const line::Title &title) { telling->title = title.text; },
                [&](const line::At &line) { at = line.instant; },
                [&](const line::Say &say) {
                    telling->pages.push_back({say.text, {}, {}, false, at, timeline.lastUpTo(at)});
                },
                [&](const line::Look &look) { telling->pages.back().looks.append(look.at); },
                [](const auto &) {}},
            statement.what);
    telling->file = script.fileName;
    telling->pageCount = telling->pages.size();
    telling->isOver = true;
    return telling;
}

} // namespace flotilla
