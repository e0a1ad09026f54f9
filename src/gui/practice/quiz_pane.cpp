#include "gui/practice/quiz_pane.h"

#include "gui/base/keyboard.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/practice/answer_form.h"
#include "gui/widgets/speech.h"
#include "picture/stage/log_table.h"
#include "practice/answer.h"
#include "ui_quiz_pane.h"

#include <QScrollBar>
#include <QShortcut>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::int64_t kLeadInSlowdown = 25;
constexpr std::int64_t kLeadInLeastMillis = 400;
constexpr std::int64_t kLeadInMostMillis = 5000;

std::uint32_t termColumnsOf(const practice::Question &question)
{
    return std::max(lastIndexOfTable(question.view).value, 1U);
}

QString factLines(const practice::Question &question)
{
    QStringList lines;
    for (const QString &fact : question.facts)
        lines << QStringLiteral("•\u00a0") + fact;
    return lines.join(u'\n');
}

QString spokenQuestion(const practice::Question &question)
{
    QStringList texts{question.title, question.headline, question.detail, question.text};
    texts << question.facts;
    for (const practice::QuestionPart &part : question.parts)
        texts << part.prompt;
    texts.removeDuplicates();
    return spokenTogether(texts);
}

} // namespace

QuizPane::QuizPane(std::unique_ptr<practice::Quiz> quiz, ClusterCanvas *canvas)
    : Exercise(canvas), m_ui(std::make_unique<Ui::QuizPane>()), m_quiz(std::move(quiz))
{
    m_ui->setupUi(this);
    makeTabStop(m_ui->exerciseText);
    connect(m_ui->leadButton, &QPushButton::clicked, this, &QuizPane::handleMainButton);
    connect(m_ui->skipButton, &QPushButton::clicked, this, &QuizPane::handleSkipButton);
    connect(new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_Return), this), &QShortcut::activated,
            m_ui->leadButton, &QPushButton::click);
    connect(m_ui->verdictCard, &VerdictCard::buttonClicked, this,
            [this] { requestDemonstration(m_answerForm->answer()); });
    connect(m_ui->logsButton, &QToolButton::clicked, this, &QuizPane::logEditorRequested);
}

QuizPane::~QuizPane() = default;

void QuizPane::begin()
{
    m_progressDots.assign(m_quiz->size(), ProgressDots::FirstTryResult::Unanswered);
    m_firstTries.clear();
    goToQuestion(0);
}

void QuizPane::beginRound(std::unique_ptr<practice::Quiz> quiz)
{
    if (quiz == nullptr)
        return Q_EMIT finished();
    m_quiz = std::move(quiz);
    begin();
}

void QuizPane::requestDemonstration(const practice::Answer &answer)
{
    Q_EMIT watchRequested(m_feedback.scenario.isEmpty() ? m_quiz->computeFeedbackScenario(answer)
                                                        : m_feedback.scenario);
}

void QuizPane::goToQuestion(std::size_t index)
{
    m_questionIndex = index;
    delete std::exchange(m_answerForm, nullptr);
    delete std::exchange(m_roundReview, nullptr);
    m_ui->verdictCard->hide();
    m_ui->exerciseText->setAccessibleName({});
    m_ui->quizArea->verticalScrollBar()->setValue(0);
    if (index == m_quiz->size())
        return showRoundReview();
    Q_EMIT breadcrumbChanged(m_quiz->size() == 1
                                 ? m_quiz->title()
                                 : tr("%1 · %2 of %3")
                                       .arg(m_quiz->title(), QString::number(index + 1),
                                            QString::number(m_quiz->size())));
    const practice::Question question = m_quiz->selectQuestion(index);
    m_firstTries.push_back({question});
    m_ui->exerciseTitle->setText(question.title);
    if (m_quiz->simulatedLeadInDuration() == Duration{})
        return ask(question);
    setHeadline(tr("The cluster runs until your next decision."),
                tr("Meanwhile S2 follows Raft's rules without you."));
    m_ui->exerciseText->setText(tr("You decide for S2: its votes, its replies, what it deletes and "
                                   "what it commits. The real Raft judges each decision."));
    CanvasTask task;
    task.hasLongTitle = true;
    canvas().setTask(task);
    canvas().setTermColumns(termColumnsOf(question));
    setPhase(Phase::AnimatingLeadIn);
    const std::int64_t millis = m_quiz->simulatedLeadInDuration().micros * kLeadInSlowdown / 1000;
    animate([this](double share) { return m_quiz->leadInViewAt(share); },
            static_cast<int>(std::clamp(millis, kLeadInLeastMillis, kLeadInMostMillis)),
            [this, question] { ask(question); });
}

void QuizPane::showQuestion(const practice::Question &question)
{
    // Clear the view first, or the canvas would highlight the differences from the previous
    // question.
    canvas().setView(nullptr);
    canvas().setTermColumns(termColumnsOf(question));
    showOnStage(question.view);
    setHeadline(question.headline, question.detail);
}

void QuizPane::ask(practice::Question question)
{
    showQuestion(question);
    m_ui->exerciseText->setText(
        QStringList{question.text, factLines(question)}.join(u'\n').trimmed());
    m_ui->exerciseText->setAccessibleName(spokenQuestion(question));
    announce(this, m_ui->exerciseText->accessibleName());
    m_answerForm = new AnswerForm(std::move(question), this);
    m_ui->partsColumn->addWidget(m_answerForm);
    m_answerForm->show();
    connect(m_answerForm, &AnswerForm::answerChanged, this, [this] { setPhase(Phase::Asking); });
    chainTabStops(QList<QWidget *>{&canvas(), m_ui->exerciseText}
                  << m_answerForm->buttons() << m_ui->verdictCard->titleLabel()
                  << m_ui->verdictCard->button() << m_ui->leadButton << m_ui->skipButton
                  << m_ui->logsButton);
    canvas().chooseNothing();
    canvas().setFocus(Qt::OtherFocusReason);
    setPhase(Phase::Asking);
}

void QuizPane::handleStageClick(const Hit &what)
{
    if (m_answerForm != nullptr)
        m_answerForm->handleStageClick(what);
}

void QuizPane::handleDigitKey(int number)
{
    if (m_answerForm == nullptr)
        return;
    m_answerForm->handleDigitKey(number);
    if (m_ui->leadButton->isEnabled())
        m_ui->leadButton->setFocus(Qt::OtherFocusReason);
}

void QuizPane::checkAnswer()
{
    const practice::Feedback feedback =
        m_quiz->judge(m_answerForm->question(), m_answerForm->answer());
    if (m_progressDots[m_questionIndex] == ProgressDots::FirstTryResult::Unanswered) {
        m_progressDots[m_questionIndex] = feedback.isRight ? ProgressDots::FirstTryResult::Right
                                                           : ProgressDots::FirstTryResult::Wrong;
        m_firstTries[m_questionIndex].answer = m_answerForm->answer();
        m_firstTries[m_questionIndex].isRight = feedback.isRight;
        m_quiz->recordAnswer(m_answerForm->question(), m_answerForm->answer(), feedback.isRight);
    }
    if (feedback.isRight)
        m_answerForm->showFinalAnswer(m_answerForm->answer());
    showFeedback(feedback, feedback.isRight ? Phase::AnswerRevealed : Phase::Wrong);
}

void QuizPane::showSolution()
{
    practice::Feedback feedback = m_quiz->solution(m_answerForm->question());
    feedback.isRight = false; // The user did not find the right answer.
    m_answerForm->showFinalAnswer(m_answerForm->question().right);
    showFeedback(feedback, Phase::AnswerRevealed);
}

void QuizPane::showFeedback(const practice::Feedback &feedback, Phase phase)
{
    using Tone = VerdictCard::Tone;
    m_feedback = feedback;
    setPhase(phase);
    const Tone tone = phase == Phase::Wrong ? Tone::Wrong
                      : feedback.isRight    ? Tone::Right
                                            : Tone::Note;
    m_ui->verdictCard->showVerdict({tone, feedback.verdict, feedback.reason,
                                    feedback.watchButtonLabel,
                                    phase == Phase::Wrong ? feedback.retryHint : QString()});
    m_ui->leadButton->setFocus(Qt::OtherFocusReason);
}

std::vector<std::size_t> QuizPane::wrongOrSkippedIndexes() const
{
    std::vector<std::size_t> places;
    for (std::size_t index = 0; index < m_firstTries.size(); ++index)
        if (!m_firstTries[index].isRight)
            places.push_back(index);
    return places;
}

void QuizPane::showRoundReview()
{
    if (m_quiz->size() == 1)
        return Q_EMIT finished();
    m_nextRound = m_quiz->nextRound();
    const std::vector<std::size_t> missed = wrongOrSkippedIndexes();
    Q_EMIT breadcrumbChanged(tr("%1 · Review").arg(m_quiz->title()));
    m_ui->exerciseTitle->setText(tr("%1 of %2 right at the first try")
                                     .arg(m_firstTries.size() - missed.size())
                                     .arg(m_firstTries.size()));
    m_ui->exerciseText->setText(tr("Choose a question to see it again, with its answer."));
    announce(this, spokenTogether({m_ui->exerciseTitle->text(), m_ui->exerciseText->text()}));
    m_roundReview = new RoundReview(m_firstTries, this);
    m_ui->partsColumn->addWidget(m_roundReview);
    m_roundReview->show();
    connect(m_roundReview, &RoundReview::questionChosen, this, &QuizPane::reviewQuestion);
    connect(m_roundReview, &RoundReview::watchRequested, this, [this] {
        const FirstTry &shown = m_firstTries[m_questionIndex];
        requestDemonstration(shown.answer.value_or(shown.question.right));
    });
    reviewQuestion(missed.empty() ? 0 : missed.front());
    m_ui->leadButton->setFocus(Qt::OtherFocusReason);
}

/// Shows question `index` of the finished round again, normally with its solution. The exception is
/// a skipped question in a quiz without further rounds, such as a task of an assignment. Its
/// solution stays hidden, because the student may still answer it for points.
void QuizPane::reviewQuestion(std::size_t index)
{
    m_questionIndex = index;
    const practice::Question question = m_quiz->selectQuestion(index);
    const FirstTry &first = m_firstTries[index];
    const bool reveals = first.answer || m_nextRound != nullptr;
    showQuestion(question);
    canvas().setTask(canvasTaskFor(question, reveals ? question.right : emptyAnswer(question)));
    setPhase(Phase::Reviewing);
    if (!reveals)
        return m_roundReview->expandRow(
            index, {VerdictCard::Tone::Note, tr("You have not answered it yet.")});
    const practice::Feedback solution = m_quiz->solution(question);
    m_feedback = first.answer && !first.isRight ? m_quiz->judge(question, *first.answer) : solution;
    m_roundReview->expandRow(index, {VerdictCard::Tone::Note, solution.verdict, m_feedback.reason,
                                     m_feedback.watchButtonLabel, factLines(question)});
}

void QuizPane::setPhase(Phase phase)
{
    m_phase = phase;
    const bool isLast = m_questionIndex + 1 == m_quiz->size();
    QString lead = isLast ? tr("Finish") : tr("Next question");
    QString skip;
    if (phase == Phase::AnimatingLeadIn) {
        lead = tr("Skip ahead");
    } else if (phase == Phase::Asking) {
        lead = tr("Check");
        skip = m_progressDots[m_questionIndex] == ProgressDots::FirstTryResult::Unanswered
                   ? tr("Skip")
                   : tr("Show the answer");
        m_ui->verdictCard->hide();
    } else if (phase == Phase::Wrong) {
        lead = tr("Try again");
        skip = tr("Show the answer");
    } else if (phase == Phase::Reviewing) {
        const bool practises = m_nextRound != nullptr && !wrongOrSkippedIndexes().empty();
        lead = practises     ? tr("Practise my mistakes")
               : m_nextRound ? tr("Another round")
                             : tr("Finish");
        skip = practises ? tr("Another round") : QString();
    }
    m_ui->leadButton->setText(lead);
    m_ui->leadButton->setToolTip(QStringLiteral("%1 (%2)").arg(
        lead, keyText(QKeyCombination(Qt::ControlModifier, Qt::Key_Return))));
    m_ui->leadButton->setEnabled(phase != Phase::Asking || m_answerForm->isEveryPartAnswered());
    m_ui->logsButton->setVisible(
        m_hasLogEditorButton
        && (phase == Phase::Reviewing || m_firstTries[m_questionIndex].answer.has_value()));
    m_ui->skipButton->setText(skip);
    m_ui->skipButton->setVisible(!skip.isEmpty());
    m_ui->progressDots->setDots(m_progressDots, m_questionIndex);
    m_ui->progressDots->setVisible(m_progressDots.size() > 1);
    if (m_answerForm != nullptr)
        canvas().setTask(m_answerForm->canvasTask());
}

void QuizPane::handleMainButton()
{
    switch (m_phase) {
    case Phase::AnimatingLeadIn:
        return endAnimation();
    case Phase::Asking:
        return checkAnswer();
    case Phase::Wrong:
        canvas().setFocus(Qt::OtherFocusReason);
        return setPhase(Phase::Asking);
    case Phase::AnswerRevealed:
        return goToQuestion(m_questionIndex + 1);
    case Phase::Reviewing:
        return beginRound(m_nextRound && !wrongOrSkippedIndexes().empty()
                              ? m_quiz->makeReviewRound(wrongOrSkippedIndexes())
                              : std::move(m_nextRound));
    }
}

void QuizPane::handleSkipButton()
{
    if (m_phase == Phase::Reviewing)
        beginRound(std::move(m_nextRound));
    else if (m_progressDots[m_questionIndex] == ProgressDots::FirstTryResult::Unanswered)
        goToQuestion(m_questionIndex + 1);
    else
        showSolution();
}

} // namespace flotilla
