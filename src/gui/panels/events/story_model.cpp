#include "gui/panels/events/story_model.h"

#include "gui/base/words.h"
#include "gui/panels/events/feed_model.h"
#include "gui/widgets/row_copier.h"
#include "model/story/run_story.h"
#include "model/text/plain_text.h"

#include <QElapsedTimer>

#include <algorithm>
#include <memory>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kMostEventsOfStep = 60;
constexpr qint64 kSearchSliceMillis = 8;

/// Returns the moment `number` of `timeline`. A moment in a full chunk is decoded together with
/// those before it, and the rows above usually need these next. So they are cached in `decoded`.
Moment cachedMomentOf(const Timeline &timeline, std::uint64_t number, std::vector<Moment> &decoded)
{
    const std::uint64_t first = number - number % Timeline::kChunk;
    if (first + Timeline::kChunk > timeline.end())
        return timeline.moment(number);
    if (decoded.empty() || number < decoded.front().number || number > decoded.back().number) {
        decoded.clear();
        timeline.forEach(first, number + 1, [&](const Moment &one) { decoded.push_back(one); });
    }
    return decoded[static_cast<std::size_t>(number - first)];
}

/// Returns the term that gives a step its colour. This is the term of the server that acts in the
/// step. If that term is not known, it is the term of the working leader at that time, if any.
Term termOfStep(const StoryStep &step, const Timeline &timeline, std::vector<Moment> &decoded)
{
    const StoryFact &titleFact = step.titleFact();
    if (const auto *stood = titleFact.as<fact::StartedElection>())
        return stood->term;
    if (const auto *elected = titleFact.as<fact::Elected>())
        return elected->term;
    if (titleFact.who.isServer() && titleFact.moment >= timeline.first()
        && titleFact.moment < timeline.end())
        if (const Moment moment = cachedMomentOf(timeline, titleFact.moment, decoded);
            moment.who == titleFact.who)
            return moment.term;
    const RunStory &story = timeline.story();
    return story.reigns().size() > 0 ? story.reigns()[story.reignIndexAt(titleFact.moment)].term
                                     : Term{};
}

/// Returns the first and the last moment whose events belong to the step `number`. A commit or a
/// won election is extended back to the end of the previous step, to include the replies that
/// arrived in between. A step that sums up failed retries lasts until the next step begins.
std::pair<std::uint64_t, std::uint64_t> momentRangeOfStep(const Timeline &timeline,
                                                          std::size_t number)
{
    const RunStory &story = timeline.story();
    const StoryStep step = story.step(number);
    std::uint64_t first = step.first().moment;
    std::uint64_t last = step.last().moment;
    if (number > 0
        && (step.titleFact().as<fact::Committed>() || step.titleFact().as<fact::Elected>()))
        first = std::min(first, story.step(number - 1).last().moment + 1);
    if (step.first().as<fact::FailedRetries>())
        last = std::max(last + 1, number + 1 < story.stepCount()
                                      ? story.step(number + 1).first().moment
                                      : timeline.end())
               - 1;
    return {first, std::min(last, timeline.end() - 1)};
}

/// Calls `visit` for each step from the number `first` on, until `visit` returns false. The story
/// stores its facts packed in pages. This function reads the pages in one pass, whereas calling
/// RunStory::step() in a loop would unpack the same page again and again.
template <typename Visit>
void forEachStepFrom(const RunStory &story, std::size_t first, const Visit &visit)
{
    const std::uint64_t moment = story.step(first).first().moment;
    std::size_t begun = moment > 0 ? story.stepsUpTo(moment - 1) : 0;
    StoryStep step{{}, first};
    // A fact::FailedRetries step needs its number of retries, which RunStory::step() fills in.
    const auto finish = [&] {
        return visit(step.first().as<fact::FailedRetries>() ? story.step(step.number) : step);
    };
    bool continues = true;
    story.forEachFrom(moment, [&](const StoryFact &one) {
        begun += one.stepRole == StoryFact::StepRole::OpensStep ? 1 : 0;
        if (begun > step.number + 1) {
            continues = finish();
            step = {{}, step.number + 1};
        }
        if (begun > first && one.isCaptioned())
            step.facts.push_back(one);
        return continues;
    });
    if (continues)
        finish();
}

} // namespace

StoryModel::StoryModel(const FeedModel *events, QObject *parent)
    : QAbstractListModel(parent), m_feedModel(events)
{
    m_searchTimer.setSingleShot(true);
    connect(&m_searchTimer, &QTimer::timeout, this, &StoryModel::continueSearch);
}

int StoryModel::rowCount(const QModelIndex &parent) const
{
    std::size_t rows = listed() + static_cast<std::size_t>(m_listedBookmarks.size());
    for (const auto &[step, events] : m_eventRowsByStep)
        rows += events.size();
    return parent.isValid() ? 0 : static_cast<int>(rows);
}

int StoryModel::rowOf(std::size_t step) const
{
    if (step >= m_stepCount || (hasText() && !std::ranges::binary_search(m_matchingSteps, step)))
        return -1;
    const auto isAbove = [step](const ShownBookmark &one) { return one.place->steps <= step; };
    return rowsOfStepsBefore(step)
           + static_cast<int>(
               std::count_if(m_listedBookmarks.begin(), m_listedBookmarks.end(), isAbove));
}

int StoryModel::rowOfBookmark(qsizetype number) const
{
    return rowsOfStepsBefore(m_listedBookmarks[number].place->steps) + static_cast<int>(number);
}

int StoryModel::currentRow() const
{
    for (qsizetype i = 0; i < m_listedBookmarks.size(); ++i)
        if (m_listedBookmarks[i].isAt(m_shownPoint)
            && m_listedBookmarks[i].place->steps == m_stepCountThroughCurrent)
            return rowOfBookmark(i);
    return m_stepCountThroughCurrent > 0 ? rowOf(m_stepCountThroughCurrent - 1) : -1;
}

bool StoryModel::isInFuture(const StoryRow &row) const
{
    return row.kind == StoryRow::Kind::Bookmark
               ? isClearlyBefore(m_shownPoint, {row.moment, row.at})
               : isInFuture(row.step);
}

bool StoryModel::updateBookmarkRows()
{
    ShownBookmarks wanted = m_allBookmarks;
    wanted.removeIf([this](const ShownBookmark &one) {
        return !one.place || one.place->steps > m_stepCount
               || !bookmarkWords(one.mark.caption).contains(m_searchText, Qt::CaseInsensitive);
    });
    if (wanted == m_listedBookmarks)
        return false;
    while (m_listedBookmarks != wanted.mid(0, m_listedBookmarks.size())) {
        const int row = rowOfBookmark(m_listedBookmarks.size() - 1);
        beginRemoveRows({}, row, row);
        m_listedBookmarks.removeLast();
        endRemoveRows();
    }
    for (qsizetype i = m_listedBookmarks.size(); i < wanted.size(); ++i) {
        const int row = rowsOfStepsBefore(wanted[i].place->steps) + static_cast<int>(i);
        beginInsertRows({}, row, row);
        m_listedBookmarks.append(wanted[i]);
        endInsertRows();
    }
    return true;
}

int StoryModel::rowsOfStepsBefore(std::size_t step) const
{
    const auto match = std::ranges::lower_bound(m_matchingSteps, step);
    std::size_t row = hasText() ? static_cast<std::size_t>(match - m_matchingSteps.begin()) : step;
    for (const auto &[above, events] : m_eventRowsByStep)
        row += above < step ? events.size() : 0;
    return static_cast<int>(row);
}

StoryRow StoryModel::at(int row) const
{
    int place = row;
    for (qsizetype i = 0; i < m_listedBookmarks.size() && rowOfBookmark(i) <= row; ++i, --place)
        if (const auto &[mark, where] = m_listedBookmarks[i]; rowOfBookmark(i) == row)
            return {.kind = StoryRow::Kind::Bookmark,
                    .step = where->steps,
                    .at = where->at,
                    .title = bookmarkWords(mark.caption),
                    .moment = where->moment};
    for (const auto &[step, events] : m_eventRowsByStep) {
        const int below = row - rowOf(step);
        if (below <= 0)
            break;
        if (below <= std::ssize(events))
            return events[static_cast<std::size_t>(below) - 1];
        place -= static_cast<int>(events.size());
    }
    const auto number = static_cast<std::size_t>(place);
    return captionRowOf(hasText() ? m_matchingSteps[number] : number);
}

QVariant StoryModel::data(const QModelIndex &index, int role) const
{
    if (role == RowCopier::kWholeRole && index.isValid() && index.row() < rowCount())
        return clipboardTextOf(at(index.row()));
    if (!index.isValid() || index.row() >= rowCount()
        || (role != Qt::DisplayRole && role != Qt::AccessibleTextRole
            && role != Qt::AccessibleDescriptionRole))
        return {};
    const StoryRow row = at(index.row());
    if (role != Qt::AccessibleDescriptionRole)
        return row.kind == StoryRow::Kind::Note
                   ? row.title
                   : QStringLiteral("%1  %2 %3")
                         .arg(clockWords(row.at), row.title, row.reason)
                         .trimmed();
    if (!row.isStep())
        return {};
    QStringList state;
    if (row.step + 1 == m_stepCountThroughCurrent)
        state << tr("current step");
    if (row.term != Term{})
        state << tr("term %1").arg(row.term.value);
    state << (unfoldedRowCount(row.step) > 0 ? tr("unfolded") : tr("folded"));
    return state.join(QStringLiteral(", "));
}

StoryStep StoryModel::stepAsShown(std::size_t number) const
{
    StoryStep step = m_timeline.story().step(number);
    if (m_pausedAtMoment && number + 1 == m_stepCountThroughCurrent)
        return stepAsKnownAt(m_timeline, std::move(step), *m_pausedAtMoment);
    return step;
}

/// Returns the caption of `step`. If the headline currently shows this step, its caption is reused,
/// because it may include facts that the timeline does not have yet. While reasons are hidden, the
/// caption is always built anew, and its detail is removed.
News StoryModel::newsOfStep(const StoryStep &step) const
{
    const bool isHeadline =
        m_headlineNews.isStep && m_headlineNews.steps == step.number + 1 && !m_hidesReasons;
    News news = isHeadline ? m_headlineNews : newsOf(step, m_timeline, m_captionOptions);
    if (m_hidesReasons)
        news.detail.clear();
    return news;
}

/// Returns the cached row of `step`, and builds it if needed. The reference may become invalid when
/// the cache changes, for example in the next call.
const StoryRow &StoryModel::captionRowOf(std::size_t step) const
{
    if (!m_captionCache.contains(step)) {
        const StoryStep facts = stepAsShown(step);
        const News news = newsOfStep(facts);
        if (facts.first().as<fact::FailedRetries>() && facts.failedTries == 0)
            m_stepsAwaitingRetryCount.insert(step);
        const auto kind = facts.titleFact().as<fact::Violated>()  ? StoryRow::Kind::Violation
                          : facts.titleFact().as<fact::Elected>() ? StoryRow::Kind::Election
                                                                  : StoryRow::Kind::Step;
        auto row = std::make_unique<StoryRow>(
            StoryRow{kind, step, facts.last().at, termOfStep(facts, m_timeline, m_decodedMoments),
                     QString::fromStdString(news.title), QString::fromStdString(news.detail)});
        m_captionCache.insert(step, row.release());
    }
    return *m_captionCache.object(step);
}

void StoryModel::show(const Snapshot &snapshot, std::size_t stepsToList)
{
    stepsToList = std::min(stepsToList,
                           snapshot.timeline.isEmpty() ? 0 : snapshot.timeline.story().stepCount());
    const Telling how = snapshot.telling();
    if (stepsToList < m_stepCount)
        clear();
    if (std::exchange(m_captionOptions, how) != how)
        m_captionCache.clear();
    m_timeline = snapshot.timeline;
    m_decodedMoments.clear();
    m_headlineNews = snapshot.news;
    m_pausedAtMoment = snapshot.isStill() ? std::optional(snapshot.moment()) : std::nullopt;
    const std::size_t seen =
        std::exchange(m_stepCountThroughCurrent, std::min(m_headlineNews.steps, stepsToList));
    bool hasChanged = seen != m_stepCountThroughCurrent || stepsToList > m_stepCount;
    for (const std::size_t step : std::exchange(m_stepsAwaitingRetryCount, {}))
        if (const RetryCount *count = m_timeline.story().retryCountOf(step);
            count && count->isFinal)
            hasChanged = refreshStep(step) || hasChanged;
        else if (count != nullptr)
            m_stepsAwaitingRetryCount.insert(step);
    // Refresh the last two steps, because they can still gain facts. Also refresh the current step,
    // and the step that was current before this call.
    for (const std::size_t count : {m_stepCount - 1, m_stepCount, seen, m_stepCountThroughCurrent})
        if (count > 0 && count <= m_stepCount)
            hasChanged = refreshStep(count - 1) || hasChanged;
    if (hasText()) {
        m_stepCount = stepsToList;
        continueSearch();
    } else if (stepsToList > m_stepCount) {
        beginInsertRows({}, rowCount(),
                        rowCount() + static_cast<int>(stepsToList - m_stepCount) - 1);
        m_stepCount = stepsToList;
        endInsertRows();
    }
    m_allBookmarks = snapshot.bookmarks;
    hasChanged = updateBookmarkRows() || hasChanged;
    if (snapshot.view) {
        const BranchPoint before =
            std::exchange(m_shownPoint, {snapshot.moment(), snapshot.view->now});
        for (const ShownBookmark &one : std::as_const(m_listedBookmarks))
            hasChanged = hasChanged || one.isAt(before) != one.isAt(m_shownPoint)
                         || (before < one.place->point()) != (m_shownPoint < one.place->point());
    }
    if (hasChanged)
        Q_EMIT changed();
}

/// Rebuilds the caption of `step` if it is cached, and its event rows if it is unfolded. Returns
/// true if the step is listed and its cached caption has changed.
bool StoryModel::refreshStep(std::size_t step)
{
    if (unfoldedRowCount(step) > 0)
        setEventRows(step, eventRowsOf(step));
    const std::unique_ptr<StoryRow> before(m_captionCache.take(step));
    const int row = rowOf(step);
    // Search the last step again, since its caption may contain the search text by now.
    if (hasText() && row < 0 && step + 1 == m_stepCount)
        m_searchedStepCount = std::min(m_searchedStepCount, step);
    if (!before || *before == captionRowOf(step) || row < 0)
        return false;
    Q_EMIT dataChanged(index(row), index(row));
    return true;
}

void StoryModel::clear()
{
    beginResetModel();
    m_timeline = {};
    m_decodedMoments.clear();
    m_stepCount = m_stepCountThroughCurrent = m_searchedStepCount = 0;
    m_allBookmarks.clear();
    m_listedBookmarks.clear();
    m_captionCache.clear();
    m_stepsAwaitingRetryCount.clear();
    m_eventRowsByStep.clear();
    m_matchingSteps.clear();
    endResetModel();
    Q_EMIT changed();
}

void StoryModel::setHidesReasons(bool hides)
{
    if (std::exchange(m_hidesReasons, hides) == hides)
        return;
    m_captionCache.clear();
    if (hasText())
        restartSearch(m_searchText);
    else if (rowCount() > 0)
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
    Q_EMIT changed();
}

int StoryModel::unfoldedRowCount(std::size_t step) const
{
    const auto found = m_eventRowsByStep.find(step);
    return found == m_eventRowsByStep.end() ? 0 : static_cast<int>(found->second.size());
}

void StoryModel::setUnfolded(std::size_t step, bool isUnfolded)
{
    if (const int row = rowOf(step); row >= 0) {
        setEventRows(step, isUnfolded ? eventRowsOf(step) : std::vector<StoryRow>());
        Q_EMIT dataChanged(index(row), index(row));
    }
}

void StoryModel::setEventRows(std::size_t step, std::vector<StoryRow> events)
{
    std::vector<StoryRow> &rows = m_eventRowsByStep[step];
    const auto same = std::ranges::mismatch(rows, events).in1 - rows.begin();
    const int first = rowOf(step) + 1;
    if (same < std::ssize(rows)) {
        beginRemoveRows({}, first + static_cast<int>(same), first + unfoldedRowCount(step) - 1);
        rows.erase(rows.begin() + same, rows.end());
        endRemoveRows();
    }
    if (same < std::ssize(events)) {
        beginInsertRows({}, first + static_cast<int>(same),
                        first + static_cast<int>(events.size()) - 1);
        rows = std::move(events);
        endInsertRows();
    }
    if (rows.empty())
        m_eventRowsByStep.erase(step);
}

/// Returns the rows that `step` unfolds into: up to kMostEventsOfStep of its events, or at least a
/// note. Heartbeats are left out, unless the step has no other events.
std::vector<StoryRow> StoryModel::eventRowsOf(std::size_t step) const
{
    const auto note = [step](const QString &words) {
        return StoryRow{StoryRow::Kind::Note, step, {}, {}, words};
    };
    const auto [first, last] = momentRangeOfStep(m_timeline, step);
    const bool isRecorded = first > m_timeline.first() || m_timeline.first() == 0;
    const std::uint64_t from = isRecorded && first > 0 ? m_timeline.moment(first - 1).seq + 1 : 0;
    auto lines = isRecorded ? m_feedModel->between(from, m_timeline.moment(last).seq)
                            : std::vector<const FeedLine *>();
    const auto isRoutine = [](const FeedLine *line) { return line->kind == FeedKind::Heartbeat; };
    if (!std::ranges::all_of(lines, isRoutine))
        std::erase_if(lines, isRoutine);
    std::vector<StoryRow> rows;
    for (const FeedLine *line : lines) {
        if (rows.size() == kMostEventsOfStep) {
            rows.push_back(note(tr("“Every event” lists the further ones.")));
            break;
        }
        rows.push_back({StoryRow::Kind::Event, step, line->at, line->term,
                        QString::fromStdString(line->subject + ' ' + line->text), QString(),
                        line->who, line->seq,
                        QString::fromStdString(line->subject + ' ' + line->wholeText())});
    }
    if (!isRecorded || !m_feedModel->hasAllFrom(from))
        rows.push_back(note(rows.empty() ? tr("Its events are no longer in memory.")
                                         : tr("Some of its events are no longer in memory.")));
    else if (rows.empty())
        rows.push_back(note(tr("It has no event of its own.")));
    return rows;
}

void StoryModel::setText(const QString &text)
{
    if (text.trimmed() != m_searchText)
        restartSearch(text.trimmed());
}

void StoryModel::restartSearch(const QString &text)
{
    beginResetModel();
    m_searchText = text;
    m_eventRowsByStep.clear();
    m_matchingSteps.clear();
    m_searchedStepCount = 0;
    m_listedBookmarks.clear();
    endResetModel();
    continueSearch();
    updateBookmarkRows();
    Q_EMIT changed();
}

QString StoryModel::fullCaptionOf(const StoryStep &step) const
{
    const SentenceRoom room(SentenceRoom::kWhole);
    News news = newsOfStep(step);
    // The caption may come from the headline, already shortened, so build it again in full.
    if (!m_hidesReasons && hasEllipsis(news.title + news.detail))
        news = newsOf(step, m_timeline, m_captionOptions);
    return QString::fromStdString(news.title + ' ' + news.detail).trimmed();
}

/// Returns the unshortened text of `row` for the clipboard. Returns an invalid QVariant if the row
/// is to be copied as it is displayed.
QVariant StoryModel::clipboardTextOf(const StoryRow &row) const
{
    const QString text = row.isStep() ? fullCaptionOf(stepAsShown(row.step)) : row.fullTitle;
    return text.isEmpty() ? QVariant()
                          : QStringLiteral("%1  %2").arg(clockWords(row.at), text).trimmed();
}

bool StoryModel::matchesSearch(const StoryStep &step) const
{
    return fullCaptionOf(step).contains(m_searchText, Qt::CaseInsensitive);
}

void StoryModel::continueSearch()
{
    if (!isSearching())
        return;
    QElapsedTimer slice;
    slice.start();
    std::vector<std::size_t> found;
    forEachStepFrom(m_timeline.story(), m_searchedStepCount, [&](const StoryStep &step) {
        if (matchesSearch(step))
            found.push_back(step.number);
        m_searchedStepCount = step.number + 1;
        return m_searchedStepCount < m_stepCount && !slice.hasExpired(kSearchSliceMillis);
    });
    if (!found.empty()) {
        beginInsertRows({}, rowCount(), rowCount() + static_cast<int>(found.size()) - 1);
        m_matchingSteps.insert(m_matchingSteps.end(), found.begin(), found.end());
        endInsertRows();
    }
    if (isSearching())
        m_searchTimer.start();
    Q_EMIT changed();
}

} // namespace flotilla
