#pragma once

#include "explain/telling/step_ends.h"
#include "picture/slides/deck.h"
#include "sim/checkpoint.h"
#include "sim/pure_engine.h"

#include <QRegularExpression>
#include <QString>

#include <algorithm>

namespace flotilla::test {

/// Checks the pages of one branch of a deck against a second run, which it plays only as far as
/// each page. That run cannot know what happens later.
class SlideReferee {
public:
    /// `setup` and `actions` determine the branch `branch` of `deck`.
    SlideReferee(const Deck &deck, std::size_t branch, RunSetup setup, Recording actions)
        : m_deck(deck), m_branch(branch), m_actions(std::move(actions)), m_replay(std::move(setup))
    {
        m_replay.keepTimeline();
        m_isWorking = m_replay.start().ok();
    }

    /// Returns the first fault among the branch's pages, or "".
    [[nodiscard]] QString faultIn(const std::vector<Slide> &slides)
    {
        BranchPoint before;
        for (std::size_t page = 0; page < slides.size(); ++page) {
            const Slide &slide = slides[page];
            if (slide.branch != m_branch)
                continue;
            const ClusterView view = viewAt(timeline(), slide.point);
            const Headline headline = headlineOfSlide(m_deck, slide, view);
            const QString words = QString::fromStdString(headline.title + ' ' + headline.detail);
            QString fault;
            if (slide.point < std::exchange(before, slide.point))
                fault = QStringLiteral("time goes back");
            else if (words.contains(QRegularExpression(QStringLiteral("\\b[Yy]our?\\b"))))
                fault = QStringLiteral("it addresses the user");
            else if (const auto step = slide.step())
                fault = faultOfStep(*step, slide, view, headline);
            if (!fault.isEmpty())
                return QStringLiteral("page %1, “%2”: %3")
                    .arg(QString::number(page + 1), words, fault);
        }
        return {};
    }

    int movedPages = 0;    ///< The pages that show a later time than their step's end.
    int replayedPages = 0; ///< The pages whose caption was compared with that of the second run.

private:
    [[nodiscard]] const Timeline &timeline() const { return m_deck.branches[m_branch].timeline; }

    [[nodiscard]] QString faultOfStep(std::size_t number, const Slide &slide,
                                      const ClusterView &view, const Headline &headline)
    {
        const BranchPoint &point = slide.point;
        const RunStory &story = timeline().story();
        const StoryStep step = story.step(number);
        const std::uint64_t end = step.last().moment;
        if (point.moment < end || point.at < step.last().at)
            return QStringLiteral("the picture is before the step's last fact");
        if (point.at > timeline().frontier() || timeline().lastUpTo(point.at) < point.moment
            || (point.moment + 1 < timeline().end()
                && timeline().moment(point.moment + 1).at < point.at))
            return QStringLiteral("the run has never been at this point");
        // A timeline has no state between two facts of one moment.
        if (story.stepsUpTo(point.moment) > story.stepsUpTo(end))
            return QStringLiteral("the picture shows the next step");
        const ClusterView atEnd = timeline().at(end);
        const auto isSame = [](const ServerView &one, const ServerView &other) {
            return one.up == other.up && one.status.role == other.status.role
                   && one.status.currentTerm == other.status.currentTerm
                   && one.status.commitIndex == other.status.commitIndex && one.log == other.log;
        };
        if (!std::ranges::equal(atEnd.servers, view.servers, isSame) || atEnd.links != view.links)
            return QStringLiteral("a log, a role or a link has changed since the step");
        movedPages += point.at > atEnd.now ? 1 : 0;
        if (headline.isBroken != (step.first().as<fact::Violated>() != nullptr))
            return QStringLiteral("only a violation is red, and each is");
        return headline.isBroken ? QString() : faultOfCaption(number, slide, headline);
    }

    [[nodiscard]] QString faultOfCaption(std::size_t number, const Slide &slide,
                                         const Headline &headline)
    {
        const BranchPoint &point = slide.point;
        m_isWorking =
            m_isWorking
            && replayTo(m_replay, m_actions, placeOf(timeline(), m_actions.size(), point)).ok();
        if (!m_isWorking)
            return QStringLiteral("the run cannot be played again");
        const Timeline past = m_replay.timeline();
        if (past.end() != point.moment + 1)
            return {}; // A dropped message is recorded only with the next event.
        ++replayedPages;
        const News known =
            newsSoFar({.steps = number + 1, .isStep = true}, past, point.moment, kAudienceTelling);
        Headline expected{known.title, known.detail};
        if (const auto *bookmark = std::get_if<BookmarkSlide>(&slide.subject))
            expected = withBookmark(std::move(expected), bookmark->caption.toStdString());
        if (const Argument &look = headline.argument;
            look.entry != Index{} && !look.sentence.empty())
            expected.detail = known.title + ' ' + look.sentence;
        return expected.title == headline.title && expected.detail == headline.detail
                   ? QString()
                   : QString::fromStdString("a run that ends here says “" + known.title + ' '
                                            + known.detail + "”");
    }

    const Deck &m_deck;
    std::size_t m_branch;
    Recording m_actions;
    PureEngine m_replay;
    bool m_isWorking = false;
};

} // namespace flotilla::test
