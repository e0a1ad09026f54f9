#include "gui/practice/quiz_pane.h"

#include "gui/canvas/cluster_canvas.h"
#include "gui/keys/keyboard.h"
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
    for (const practice::Part &part : question.parts)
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
    connect(m_ui->leadButton, &QPushButton::clicked, this, &QuizPane::lead);
    connect(m_ui->skipButton, &QPushButton::clicked, this, &QuizPane::skip);
    connect(new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_Return), this), &QShortcut::activated,
            m_ui->leadButton, &QPushButton::click);
    connect(m_ui->verdictCard, &VerdictCard::buttonClicked, this,
            [this] { watch(m_form->answer()); });
    connect(m_ui->logsButton, &QToolButton::clicked, this, &QuizPane::logsRequested);
}

QuizPane::~QuizPane() = default;

void QuizPane::begin()
{
    m_dots.assign(m_quiz->size(), ProgressDots::Dot::Open);
    m_tries.clear();
    turnTo(0);
}

void QuizPane::beginRound(std::unique_ptr<practice::Quiz> quiz)
{
    if (quiz == nullptr)
        return Q_EMIT finished();
    m_quiz = std::move(quiz);
    begin();
}

void QuizPane::watch(const practice::Answer &answer)
{
    Q_EMIT watchRequested(m_feedback.scenario.isEmpty() ? m_quiz->slowScenario(answer)
                                                        : m_feedback.scenario);
}

void QuizPane::turnTo(std::size_t place)
{
    m_place = place;
    delete std::exchange(m_form, nullptr);
    delete std::exchange(m_review, nullptr);
    m_ui->verdictCard->hide();
    m_ui->exerciseText->setAccessibleName({});
    m_ui->quizArea->verticalScrollBar()->setValue(0);
    if (place == m_quiz->size())
        return showReview();
    Q_EMIT trailChanged(m_quiz->size() == 1 ? m_quiz->title()
                                            : tr("%1 · %2 of %3")
                                                  .arg(m_quiz->title(), QString::number(place + 1),
                                                       QString::number(m_quiz->size())));
    const practice::Question question = m_quiz->turnTo(place);
    m_tries.push_back({question});
    m_ui->exerciseTitle->setText(question.title);
    if (m_quiz->leadIn() == Duration{})
        return ask(question);
    setHeadline(tr("The cluster runs until your next decision."),
                tr("Meanwhile S2 follows Raft's rules without you."));
    m_ui->exerciseText->setText(tr("You decide for S2: its votes, its replies, what it deletes and "
                                   "what it commits. The real Raft judges each decision."));
    CanvasTask task;
    task.hasLongTitle = true;
    canvas().setTask(task);
    canvas().setTermColumns(termColumnsOf(question));
    enter(Phase::Running);
    const std::int64_t millis = m_quiz->leadIn().micros * kLeadInSlowdown / 1000;
    animate([this](double share) { return m_quiz->leadInAt(share); },
            static_cast<int>(std::clamp(millis, kLeadInLeastMillis, kLeadInMostMillis)),
            [this, question] { ask(question); });
}

void QuizPane::showQuestion(const practice::Question &question)
{
    canvas().setView(nullptr); // or it would mark what differs from the question before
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
    m_form = new AnswerForm(std::move(question), this);
    m_ui->partsColumn->addWidget(m_form);
    m_form->show();
    connect(m_form, &AnswerForm::changed, this, [this] { enter(Phase::Asking); });
    chainTabStops(QList<QWidget *>{&canvas(), m_ui->exerciseText}
                  << m_form->buttons() << m_ui->verdictCard->label() << m_ui->verdictCard->button()
                  << m_ui->leadButton << m_ui->skipButton << m_ui->logsButton);
    canvas().chooseNothing();
    canvas().setFocus(Qt::OtherFocusReason);
    enter(Phase::Asking);
}

void QuizPane::press(const Hit &what)
{
    if (m_form != nullptr)
        m_form->press(what);
}

void QuizPane::pressNumber(int number)
{
    if (m_form == nullptr)
        return;
    m_form->pressNumber(number);
    if (m_ui->leadButton->isEnabled())
        m_ui->leadButton->setFocus(Qt::OtherFocusReason);
}

void QuizPane::check()
{
    const practice::Feedback feedback = m_quiz->judge(m_form->question(), m_form->answer());
    if (m_dots[m_place] == ProgressDots::Dot::Open) {
        m_dots[m_place] = feedback.isRight ? ProgressDots::Dot::Right : ProgressDots::Dot::Wrong;
        m_tries[m_place].answer = m_form->answer();
        m_tries[m_place].isRight = feedback.isRight;
        m_quiz->keep(m_form->question(), m_form->answer(), feedback.isRight);
    }
    if (feedback.isRight)
        m_form->fix(m_form->answer());
    tell(feedback, feedback.isRight ? Phase::Settled : Phase::Wrong);
}

void QuizPane::showSolution()
{
    practice::Feedback feedback = m_quiz->solution(m_form->question());
    feedback.isRight = false; // the user's answer was not
    m_form->fix(m_form->question().right);
    tell(feedback, Phase::Settled);
}

void QuizPane::tell(const practice::Feedback &feedback, Phase phase)
{
    using Tone = VerdictCard::Tone;
    m_feedback = feedback;
    enter(phase);
    const Tone tone = phase == Phase::Wrong ? Tone::Wrong
                      : feedback.isRight    ? Tone::Right
                                            : Tone::Note;
    m_ui->verdictCard->tell({tone, feedback.verdict, feedback.reason, feedback.watchLabel,
                             phase == Phase::Wrong ? feedback.nudge : QString()});
    m_ui->leadButton->setFocus(Qt::OtherFocusReason);
}

std::vector<std::size_t> QuizPane::mistakes() const
{
    std::vector<std::size_t> places;
    for (std::size_t place = 0; place < m_tries.size(); ++place)
        if (!m_tries[place].isRight)
            places.push_back(place);
    return places;
}

void QuizPane::showReview()
{
    if (m_quiz->size() == 1)
        return Q_EMIT finished();
    m_another = m_quiz->another();
    const std::vector<std::size_t> missed = mistakes();
    Q_EMIT trailChanged(tr("%1 · Review").arg(m_quiz->title()));
    m_ui->exerciseTitle->setText(tr("%1 of %2 right at the first try")
                                     .arg(m_tries.size() - missed.size())
                                     .arg(m_tries.size()));
    m_ui->exerciseText->setText(tr("Choose a question to see it again, with its answer."));
    announce(this, spokenTogether({m_ui->exerciseTitle->text(), m_ui->exerciseText->text()}));
    m_review = new RoundReview(m_tries, this);
    m_ui->partsColumn->addWidget(m_review);
    m_review->show();
    connect(m_review, &RoundReview::chosen, this, &QuizPane::review);
    connect(m_review, &RoundReview::watchRequested, this, [this] {
        const FirstTry &shown = m_tries[m_place];
        watch(shown.answer.value_or(shown.question.right));
    });
    review(missed.empty() ? 0 : missed.front());
    m_ui->leadButton->setFocus(Qt::OtherFocusReason);
}

/// A skipped question of an assignment can still be answered, so its answer is not shown.
void QuizPane::review(std::size_t place)
{
    m_place = place;
    const practice::Question question = m_quiz->turnTo(place);
    const FirstTry &first = m_tries[place];
    const bool reveals = first.answer || m_another != nullptr;
    showQuestion(question);
    canvas().setTask(pictureOf(question, reveals ? question.right : emptyAnswer(question)));
    enter(Phase::Over);
    if (!reveals)
        return m_review->open(place,
                              {VerdictCard::Tone::Note, tr("You have not answered it yet.")});
    const practice::Feedback solution = m_quiz->solution(question);
    m_feedback = first.answer && !first.isRight ? m_quiz->judge(question, *first.answer) : solution;
    m_review->open(place, {VerdictCard::Tone::Note, solution.verdict, m_feedback.reason,
                           m_feedback.watchLabel, factLines(question)});
}

void QuizPane::enter(Phase phase)
{
    m_phase = phase;
    const bool isLast = m_place + 1 == m_quiz->size();
    QString lead = isLast ? tr("Finish") : tr("Next question");
    QString skip;
    if (phase == Phase::Running) {
        lead = tr("Skip ahead");
    } else if (phase == Phase::Asking) {
        lead = tr("Check");
        skip = m_dots[m_place] == ProgressDots::Dot::Open ? tr("Skip") : tr("Show the answer");
        m_ui->verdictCard->hide();
    } else if (phase == Phase::Wrong) {
        lead = tr("Try again");
        skip = tr("Show the answer");
    } else if (phase == Phase::Over) {
        const bool practises = m_another != nullptr && !mistakes().empty();
        lead = practises   ? tr("Practise my mistakes")
               : m_another ? tr("Another round")
                           : tr("Finish");
        skip = practises ? tr("Another round") : QString();
    }
    m_ui->leadButton->setText(lead);
    m_ui->leadButton->setToolTip(QStringLiteral("%1 (%2)").arg(
        lead, keyText(QKeyCombination(Qt::ControlModifier, Qt::Key_Return))));
    m_ui->leadButton->setEnabled(phase != Phase::Asking || m_form->isAnswered());
    m_ui->logsButton->setVisible(m_offersLogs
                                 && (phase == Phase::Over || m_tries[m_place].answer.has_value()));
    m_ui->skipButton->setText(skip);
    m_ui->skipButton->setVisible(!skip.isEmpty());
    m_ui->progressDots->setDots(m_dots, m_place);
    m_ui->progressDots->setVisible(m_dots.size() > 1);
    if (m_form != nullptr)
        canvas().setTask(m_form->task());
}

void QuizPane::lead()
{
    switch (m_phase) {
    case Phase::Running:
        return endAnimation();
    case Phase::Asking:
        return check();
    case Phase::Wrong:
        canvas().setFocus(Qt::OtherFocusReason);
        return enter(Phase::Asking);
    case Phase::Settled:
        return turnTo(m_place + 1);
    case Phase::Over:
        return beginRound(m_another && !mistakes().empty() ? m_quiz->withTrapsOf(mistakes())
                                                           : std::move(m_another));
    }
}

void QuizPane::skip()
{
    if (m_phase == Phase::Over)
        beginRound(std::move(m_another));
    else if (m_dots[m_place] == ProgressDots::Dot::Open)
        turnTo(m_place + 1);
    else
        showSolution();
}

} // namespace flotilla
