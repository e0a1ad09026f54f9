#include "gui/panels/lesson/predictions.h"

#include "gui/files/lesson_shelf.h"
#include "gui/panels/lesson/prediction_box.h"

#include <QBoxLayout>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

QStringList optionWordsOf(const LessonState::Question &question)
{
    if (question.options.isEmpty())
        return {Predictions::tr("Yes"), Predictions::tr("No")};
    QStringList words;
    for (const QString &option : question.options)
        words << (question.optionsAreServers ? option : lessonText(option));
    return words;
}

} // namespace

Predictions::Predictions(QBoxLayout *page)
    : QObject(page), m_previousPageVerdict(new PredictionVerdict(page->parentWidget())),
      m_questionBox(new PredictionBox(page->parentWidget())),
      m_lastPageVerdict(new PredictionVerdict(page->parentWidget()))
{
    page->insertWidget(1, m_previousPageVerdict);
    page->addWidget(m_questionBox);
    page->addWidget(m_lastPageVerdict);
    connect(m_questionBox, &PredictionBox::answered, this, &Predictions::answer);
    forget();
}

void Predictions::forget()
{
    m_answers.clear();
    m_askedPages.clear();
    show(nullptr, 0, false);
}

void Predictions::show(const LessonStatePtr &lesson, std::size_t page, bool mayAnswer)
{
    m_lesson = lesson;
    m_pageIndex = page;
    m_mayAnswer = mayAnswer;
    if (open() != nullptr)
        m_askedPages.insert(page);
    if (lesson && page > 0 && m_askedPages.contains(page - 1))
        m_answers.try_emplace(page - 1);
    const bool isLast = lesson && page + 1 == lesson->pageCount;
    updateVerdictCard(m_previousPageVerdict, page > 0 ? std::optional(page - 1) : std::nullopt);
    updateVerdictCard(m_lastPageVerdict, isLast ? std::optional(page) : std::nullopt);
    const bool asks = lesson && lesson->pages[page].question;
    m_questionBox->setVisible(asks);
    if (!asks)
        return;
    const LessonState::Question &question = *lesson->pages[page].question;
    const auto given = m_answers.find(page);
    m_questionBox->setQuestion(lessonText(question.text), optionWordsOf(question),
                               question.optionsAreServers || question.options.isEmpty());
    m_questionBox->setChosenOption(given != m_answers.end() ? given->second.option : std::nullopt,
                                   open() != nullptr);
}

void Predictions::updateVerdictCard(PredictionVerdict *card, std::optional<std::size_t> page)
{
    const auto given = page ? m_answers.find(*page) : m_answers.end();
    if (given == m_answers.end() || !m_lesson || !m_lesson->pages[*page].question
        || !m_lesson->pages[*page].question->right)
        return card->hide();
    const LessonState::Question &question = *m_lesson->pages[*page].question;
    const std::optional<std::size_t> option = given->second.option;
    const QStringList words = optionWordsOf(question);
    QStringList right;
    for (const std::size_t place : *question.right)
        right << words.value(static_cast<qsizetype>(place));
    const QString answer = right.join(tr(" or "));
    const QString reason = lessonText(question.reason);
    const bool isRight = option && std::ranges::contains(*question.right, *option);
    // The verdict on the previous page's question may appear above a new question. There, "The
    // answer: No" could be taken for the answer to the new question. So the card repeats the old
    // question. If the old answer is also an option of the new question, the verdict is reworded
    // too.
    const bool isAboveNext = *page != m_pageIndex && m_lesson->pages[m_pageIndex].question;
    const bool fitsNext =
        isAboveNext && optionWordsOf(*m_lesson->pages[m_pageIndex].question).contains(answer);
    const QString asked = lessonText(question.text);
    card->setQuestion(isAboveNext ? tr("On the page before: %1").arg(asked) : QString());
    using Tone = PredictionVerdict::Tone;
    const QString recap = tr("%1. %2").arg(answer, reason);
    if (fitsNext && !option)
        card->showResult(Tone::Neutral, tr("The previous answer"), recap);
    else if (fitsNext && isRight)
        card->showResult(Tone::Right, tr("✓ Your last answer was right"), recap);
    else if (fitsNext)
        card->showResult(Tone::Wrong, tr("✗ Your last answer was wrong"), recap);
    else if (right.isEmpty())
        card->showResult(Tone::Neutral, tr("The answer: no server"), reason);
    else if (!option)
        card->showResult(Tone::Neutral, tr("The answer: %1").arg(answer), reason);
    else if (isRight)
        card->showResult(Tone::Right, tr("✓ You were right: %1").arg(answer), reason);
    else
        card->showResult(Tone::Wrong, tr("✗ Not quite. The answer: %1").arg(answer), reason);
    if (std::exchange(given->second.isJudged, true))
        return;
    Q_EMIT revealed(question.number, option);
    if (option && !right.isEmpty())
        Q_EMIT judged(question.number, isRight);
}

const LessonState::Question *Predictions::open() const
{
    const auto given = m_answers.find(m_pageIndex);
    if (!m_lesson || !m_mayAnswer || (given != m_answers.end() && given->second.isJudged))
        return nullptr;
    const auto &question = m_lesson->pages[m_pageIndex].question;
    return question ? &*question : nullptr;
}

bool Predictions::isWaiting() const
{
    return open() != nullptr && !m_answers.contains(m_pageIndex);
}

std::optional<CanvasTask> Predictions::stageTask() const
{
    const LessonState::Question *question = open();
    // The page may also set a task that needs clicks in the drawing. Once the question is answered
    // or skipped, that task gets the clicks.
    if (!question || !question->optionsAreServers
        || (!isWaiting() && !m_lesson->pages[m_pageIndex].task.isEmpty()))
        return std::nullopt;
    CanvasTask task;
    task.prompt = tr("Click the server that you predict");
    task.pressWords = [names = question->options](const Hit &what) {
        const auto *id = std::get_if<NodeId>(&what);
        return id && id->value < names.size() ? tr("predict %1").arg(names[id->value]) : QString();
    };
    if (const auto given = m_answers.find(m_pageIndex);
        given != m_answers.end() && given->second.option)
        task.picked.emplace_back(
            NodeId{static_cast<decltype(NodeId::value)>(*given->second.option)});
    return task;
}

void Predictions::answer(std::optional<std::size_t> option)
{
    if (!open())
        return;
    m_answers[m_pageIndex].option = option;
    Q_EMIT answered();
}

PredictionBox *Predictions::box() const
{
    return m_questionBox;
}

QList<QWidget *> Predictions::tabStopsAround(QWidget *text) const
{
    return {m_previousPageVerdict->tabStopWidget(), text, m_questionBox,
            m_lastPageVerdict->tabStopWidget()};
}

QStringList Predictions::wordsAround(const QString &text) const
{
    return {m_previousPageVerdict->screenReaderText(), text, m_questionBox->screenReaderText(),
            m_lastPageVerdict->screenReaderText()};
}

void Predictions::focusNextAnswer()
{
    m_questionBox->focusNextAnswer();
}

} // namespace flotilla
