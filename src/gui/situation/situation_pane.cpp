#include "gui/situation/situation_pane.h"

#include "formats/input/run_link.h"
#include "formats/situation/situation_text.h"
#include "gui/situation/situation_exports.h"
#include "gui/situation/situation_stage.h"
#include "practice/kept_work.h"
#include "practice/progress.h"
#include "sim/situation/answers.h"
#include "sim/situation/proofs.h"
#include "ui_situation_pane.h"

#include <QDateTime>
#include <QHideEvent>
#include <QRegularExpression>

#include <algorithm>
#include <chrono>
#include <utility>

namespace flotilla {

namespace {

/// The number of steps that each search for the verdicts may take in the GUI thread after a
/// keystroke. It is small, so that typing stays responsive. A search that needs more is repeated in
/// the background.
constexpr std::uint64_t kSearchStepsPerKeystroke = situation::kDefaultSearchSteps / 200;

/// The longest delay between a keystroke and writing the logs to storage.
constexpr std::chrono::milliseconds kStoreLogsDelay{500};

/// The logs that are shown if none are stored or passed to the pane: Figure 8 (c) of the Raft
/// paper.
constexpr QLatin1StringView kExampleLogs("S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n");

void setTextOrHide(QLabel *label, const std::string &text)
{
    label->setText(QString::fromStdString(text));
    label->setVisible(!text.empty());
}

} // namespace

SituationPane::SituationPane(const std::optional<QString> &text, const QString &linkBaseUrl,
                             ClusterCanvas *canvas)
    : Exercise(canvas), m_ui(std::make_unique<Ui::SituationPane>()), m_stage(new SituationStage),
      m_exports(new SituationExports(linkBaseUrl, this))
{
    m_ui->setupUi(this);
    m_ui->copyButton->setMenu(m_exports->copyMenu());
    m_ui->exportButton->setMenu(m_exports->exportMenu());
    const auto own = KeptWork::instance().item(progress::userEnteredLogsKey());
    m_ui->logsEdit->setPlainText(own ? own->text : QString(kExampleLogs));
    m_ui->keepButton->setVisible(text && wouldReplaceOwnLogs(*text));
    m_storeTextTimer.setSingleShot(true);
    m_storeTextTimer.callOnTimeout(&KeptWork::instance(), &KeptWork::store);
    if (text) { // Replace the text as an edit, so that Undo restores the earlier text.
        replaceText(*text);
        storeText();
    }
    m_uneditedText = m_ui->logsEdit->toPlainText();
    setFocusProxy(m_stage);
    connect(m_ui->logsEdit, &QPlainTextEdit::textChanged, this, &SituationPane::storeEdit);
    connect(m_ui->logsEdit, &QPlainTextEdit::textChanged, this, &SituationPane::parseAndJudge);
    connect(m_ui->logsEdit, &QPlainTextEdit::textChanged, this, &SituationPane::reportShownLogs);
    connect(m_stage, &SituationStage::edited, this, &SituationPane::setConfirmedLogs);
    connect(m_stage, &SituationStage::selectionChanged, this, &SituationPane::showSelection);
    connect(m_exports, &SituationExports::statusReported, this, &SituationPane::showNote);
    connectButtons();
}

SituationPane::~SituationPane()
{
    if (m_storeTextTimer.isActive())
        KeptWork::instance().store();
    delete m_stage.data();
}

void SituationPane::showEvent(QShowEvent *event)
{
    Exercise::showEvent(event);
    reportShownLogs();
}

void SituationPane::reportShownLogs()
{
    Q_EMIT shownLogsChanged(editedLogs());
}

EditedLogs SituationPane::editedLogs() const
{
    return {m_ui->logsEdit->toPlainText(), m_ui->keepButton->isHidden(), true, m_editedAt};
}

bool SituationPane::wouldReplaceOwnLogs(const QString &text)
{
    const auto own = KeptWork::instance().item(progress::userEnteredLogsKey());
    return own && own->text != kExampleLogs && own->text.trimmed() != text.trimmed();
}

void SituationPane::restore(const EditedLogs &logs)
{
    m_editedAt = logs.editedAt;
    const auto own = KeptWork::instance().item(progress::userEnteredLogsKey());
    const bool isOutdated = wouldReplaceOwnLogs(logs.text) && own->rank > m_editedAt;
    m_ui->keepButton->setVisible(!logs.isOwn || isOutdated);
    if (std::exchange(m_uneditedText, logs.text) == logs.text)
        return;
    QTextCursor cursor(m_ui->logsEdit->document());
    cursor.select(QTextCursor::Document);
    cursor.insertText(logs.text);
    storeText();
}

void SituationPane::hideEvent(QHideEvent *event)
{
    Exercise::hideEvent(event);
    if (!event->spontaneous())
        Q_EMIT shownLogsChanged(std::nullopt);
}

void SituationPane::connectButtons()
{
    const auto when = [this](QPushButton *button, auto slot) {
        connect(button, &QPushButton::clicked, this, slot);
    };
    when(m_ui->historyButton, [this] { requestDemonstration(demonstrateHistory(*m_verdicts)); });
    when(m_ui->electionButton, [this] {
        requestDemonstration(demonstrateElection(*m_verdicts, m_stage->selectedCell().server));
    });
    when(m_ui->commitButton, [this] {
        requestDemonstration(demonstrateEntryFate(*m_verdicts, *selectedEntry(), true));
    });
    when(m_ui->vanishButton, [this] {
        requestDemonstration(demonstrateEntryFate(*m_verdicts, *selectedEntry(), false));
    });
    when(m_ui->leadButton, [this] {
        Q_EMIT playRequested(scenarioOf(demonstrateLiveCluster(*m_verdicts)), tr("Your own logs"));
    });
    when(m_ui->keepButton, [this] {
        m_ui->keepButton->hide();
        m_editedAt = QDateTime::currentMSecsSinceEpoch();
        storeText();
        reportShownLogs();
        showNote({});
    });
    when(m_ui->confirmButton, [this] {
        m_confirmedText = m_ui->logsEdit->toPlainText().trimmed();
        parseAndJudge();
    });
    when(m_ui->otherButton, [this] {
        if (m_reading.alternative)
            setConfirmedLogs(m_reading.alternative->situation);
    });
    when(m_ui->thirdButton, [this] {
        setConfirmedLogs(withExtraServer(m_logs, m_verdicts->enablingThirdServer->log));
    });
    when(m_ui->crashButton, [this] { m_stage->toggleCrashed(); });
    when(m_ui->leaderButton, [this] { m_stage->toggleLeader(); });
    when(m_ui->removeButton, [this] { m_stage->removeServer(); });
    when(m_ui->addButton, [this] { m_stage->addServer(); });
}

void SituationPane::begin()
{
    Q_EMIT breadcrumbChanged(tr("Your own logs"));
    m_stage->show();
    setTabOrder(m_stage, m_ui->logsEdit);
    parseAndJudge();
}

void SituationPane::divertFileCommands(Commands &commands)
{
    m_exports->divertFileCommands(commands);
}

void SituationPane::undo()
{
    m_ui->logsEdit->undo();
}

QWidget *SituationPane::ownStageWidget() const
{
    return m_stage;
}

void SituationPane::setTheme(const Theme &theme)
{
    m_stage->setTheme(theme);
    m_ui->logsEdit->setTheme(theme);
}

void SituationPane::replaceText(const QString &text)
{
    QTextCursor cursor(m_ui->logsEdit->document());
    cursor.beginEditBlock();
    cursor.select(QTextCursor::Document);
    // Trim the text, but keep the indentation of its first line. That line may be a row of indexes
    // that is aligned with the entries below it.
    static const QRegularExpression margins(QStringLiteral(R"(\A\s*\n|(?<=\S)\s+\z)"));
    cursor.insertText(QString(text).remove(margins));
    cursor.endEditBlock();
}

void SituationPane::setConfirmedLogs(const situation::Situation &logs)
{
    m_confirmedText = textWithCommentsOf(logs, m_ui->logsEdit->toPlainText()).trimmed();
    replaceText(m_confirmedText);
}

void SituationPane::storeEdit()
{
    if (const QString text = m_ui->logsEdit->toPlainText();
        std::exchange(m_uneditedText, text) == text)
        return;
    m_editedAt = QDateTime::currentMSecsSinceEpoch();
    storeText();
}

/// Stores the editor's text as the user's own logs, unless the text is too long or is a link. Also
/// does nothing while `keepButton` is shown. That button asks whether logs from elsewhere, such as
/// a file, should replace the stored logs.
///
/// The logs are ranked by the time of their edit. So logs that were only opened lose against an
/// edit in another window.
void SituationPane::storeText()
{
    const QString text = m_ui->logsEdit->toPlainText();
    if (!m_ui->keepButton->isHidden() || text.size() > situation::kMostTableTextLength
        || isLink(text))
        return;
    KeptWork &work = KeptWork::instance();
    const qint64 before = work.item(progress::userEnteredLogsKey()).value_or(KeptWork::Item{}).rank;
    const qint64 rank = std::max(before + 1, m_editedAt);
    work.putUnlessOutranked(progress::userEnteredLogsKey(), {rank, text});
    if (m_editedAt != 0)
        m_editedAt = rank;
    if (!m_storeTextTimer.isActive())
        m_storeTextTimer.start(kStoreLogsDelay);
}

void SituationPane::parseAndJudge()
{
    m_judging.cancel();
    QString text = m_ui->logsEdit->toPlainText();
    const bool isConfirmed = text.trimmed() == m_confirmedText;
    const bool isLinked = isLink(text);
    if (const auto target = isLinked ? parseLink(text) : Error{};
        target && std::holds_alternative<LinkedLogTable>(*target))
        text = std::get<LinkedLogTable>(*target).text;
    QList<situation::ClassifiedWord> words;
    const auto reading = situation::readSituation(text, isLinked ? nullptr : &words);
    m_ui->logsEdit->setClassifiedWords(words);
    for (QPushButton *button : {m_ui->copyButton, m_ui->exportButton})
        button->setEnabled(reading.ok());
    m_logs = reading ? reading->situation : situation::Situation{};
    m_reading = reading ? *reading : situation::ParsedSituation{};
    m_isInterpretationUnconfirmed = reading && !reading->doubts.isEmpty() && !isConfirmed;
    m_ui->confirmButton->setVisible(m_isInterpretationUnconfirmed);
    m_ui->otherButton->setVisible(m_isInterpretationUnconfirmed && m_reading.alternative);
    const QStringList notes = m_isInterpretationUnconfirmed ? reading->doubts + reading->notes
                              : reading                     ? reading->notes
                                                            : QStringList();
    setTextOrHide(m_ui->readingNote, notes.join(u'\n').toStdString());
    showNote({});
    if (!reading)
        return showVerdicts({},
                            text.trimmed().isEmpty() ? tr("Paste or type some logs.")
                                                     : tr("The text cannot be read."),
                            QString::fromStdString(reading.error().message));
    auto verdicts = judge(m_logs, situation::SearchBudget(kSearchStepsPerKeystroke));
    if (!verdicts)
        return showVerdicts({}, tr("These logs are not judged."),
                            QString::fromStdString(verdicts.error().message));
    if (!verdicts->ranOutOfBudget)
        return showVerdicts(*std::move(verdicts));
    showVerdicts({}, tr("Searching…"));
    judgeInBackground();
}

void SituationPane::judgeInBackground()
{
    m_judging.start(
        [logs = m_logs](const BackgroundJob::CancelFlag &isCancelled) {
            return *judge(logs,
                          situation::SearchBudget(situation::kDefaultSearchSteps, &isCancelled));
        },
        [this](situation::Verdicts verdicts) { showVerdicts(std::move(verdicts)); });
}

/// Shows `verdicts` on the stage and in the pane. Without verdicts, shows `fallbackHeadline` and
/// `fallbackDetail` instead.
void SituationPane::showVerdicts(std::optional<situation::Verdicts> verdicts,
                                 const QString &fallbackHeadline, const QString &fallbackDetail)
{
    if (verdicts && m_isInterpretationUnconfirmed
        && needsChoiceOfReading(m_reading, *verdicts, kSearchStepsPerKeystroke))
        return showVerdicts({}, tr("Which reading do you mean?"),
                            tr("Raft cannot produce the logs as they are drawn here, so you may "
                               "mean the other reading. Choose one to get the answers."));
    m_verdicts = std::move(verdicts);
    const bool isImpossible = m_verdicts && m_verdicts->isImpossible();
    const bool hasHistory = m_verdicts && m_verdicts->reachability.history;
    situation::Annotation answers =
        m_verdicts ? annotationOf(*m_verdicts) : situation::Annotation{};
    if (m_verdicts && m_isInterpretationUnconfirmed)
        answers.headline = situation::headlineWithParsingCaveat(answers.headline);
    m_exports->setSituation(m_logs, answers);
    if (!m_verdicts)
        answers.headline = fallbackHeadline.toStdString();
    const situation::Reason detail =
        m_verdicts ? mainReasonOf(*m_verdicts) : situation::Reason{fallbackDetail.toStdString()};
    m_stage->setSituation(m_logs, answers, detail,
                          isImpossible && !m_verdicts->enablingThirdServer);
    m_ui->logsEdit->setAccessibleDescription(
        QString::fromStdString(situation::joinWithSpaces({answers.headline, detail.text})));
    m_ui->existenceCaption->setVisible(m_verdicts.has_value());
    setTextOrHide(m_ui->existenceText, m_verdicts ? describeWhetherLogsCanExist(*m_verdicts) : "");
    m_ui->historyButton->setVisible(hasHistory);
    m_ui->thirdButton->setVisible(m_verdicts && m_verdicts->enablingThirdServer);
    m_ui->winnersCaption->setVisible(m_verdicts && !isImpossible);
    m_ui->leadButton->setEnabled(hasHistory);
    m_ui->addButton->setEnabled(m_logs.rows.size() < kMaxServers
                                && (!m_logs.rows.empty() || m_ui->logsEdit->document()->isEmpty()));
    showSelection();
}

const situation::JudgedEntry *SituationPane::selectedEntry() const
{
    const auto [server, index] = m_stage->selectedCell();
    return m_verdicts ? m_verdicts->find({index, m_logs[server].termAt(index)}) : nullptr;
}

void SituationPane::showSelection()
{
    const auto [server, index] = m_stage->selectedCell();
    const bool hasRow = !m_logs.rows.empty();
    const situation::Row row = hasRow ? m_logs[server] : situation::Row{};
    const QString name = QString::fromStdString(row.name);
    const bool hasAnswers = m_verdicts && !m_verdicts->isImpossible();
    const bool hasRuns = hasAnswers && m_verdicts->reachability.history;
    m_ui->crashButton->setText(row.isCrashed ? tr("Restart %1").arg(name)
                                             : tr("Crash %1").arg(name));
    m_ui->leaderButton->setText(row.leads ? tr("Make follower") : tr("Make leader"));
    m_ui->removeButton->setText(tr("Remove %1").arg(name));
    for (QPushButton *button : {m_ui->crashButton, m_ui->leaderButton, m_ui->removeButton})
        button->setVisible(hasRow);
    m_ui->removeButton->setEnabled(m_logs.rows.size() > 1);

    const situation::Reason votes = hasAnswers ? reasonOf(m_logs, server) : situation::Reason{};
    setTextOrHide(m_ui->winnersText,
                  hasAnswers ? describePossibleWinners(*m_verdicts) + '\n' + votes.text : "");
    m_ui->electionButton->setText(hasAnswers && m_verdicts->electable.contains(server)
                                      ? tr("Watch %1 win").arg(name)
                                      : tr("Watch %1 try").arg(name));
    m_ui->electionButton->setVisible(hasRuns && !row.isCrashed);

    const situation::JudgedEntry *entry = selectedEntry();
    const situation::Reason fate = entry ? reasonOf(*m_verdicts, *entry) : situation::Reason{};
    setTextOrHide(m_ui->entryCaption,
                  entry ? entryWords(entry->key) + ": " + situation::fateWords(entry->fate) : "");
    setTextOrHide(m_ui->entryText, fate.text);
    m_ui->commitButton->setVisible(hasRuns && entry && entry->leaderWithEntry);
    m_ui->vanishButton->setVisible(hasRuns && entry && entry->leaderWithoutEntry);
    m_stage->setHighlightedCells(index == 0 ? votes.cells : fate.cells);

    const QString place =
        index == 0 ? name
        : index > row.length()
            ? tr("%1, free cell at index %2").arg(name).arg(index)
            : tr("%1, index %2, term %3").arg(name).arg(index).arg(row.termAt(index));
    m_stage->setAccessibleDescription(
        hasRow ? place + QStringLiteral(". ")
                     + QString::fromStdString(index == 0 ? votes.text : fate.text)
               : QString());
}

void SituationPane::showNote(const QString &note)
{
    const QString unkept =
        m_ui->keepButton->isHidden() ? QString() : tr("These logs are not stored. Yours are kept.");
    setTextOrHide(m_ui->logsNote, (note + u'\n' + unkept).trimmed().toStdString());
}

void SituationPane::requestDemonstration(const situation::Demonstration &run)
{
    Q_EMIT watchRequested(scenarioOf(run));
}

} // namespace flotilla
