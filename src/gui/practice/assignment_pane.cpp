#include "gui/practice/assignment_pane.h"

#include "gui/files/file_chooser.h"
#include "gui/widgets/padded_row_delegate.h"
#include "practice/kept_work.h"
#include "ui_assignment_pane.h"

#include <QFileInfo>
#include <QSettings>
#include <QShowEvent>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr QLatin1StringView kStudentSetting("student");

} // namespace

AssignmentPane::AssignmentPane(practice::Assignment assignment,
                               std::shared_ptr<practice::Coursework> coursework,
                               ClusterCanvas *canvas)
    : Exercise(canvas), m_ui(std::make_unique<Ui::AssignmentPane>()),
      m_assignment(std::move(assignment)), m_coursework(std::move(coursework)),
      m_fileChooser(FileChooser::make(this))
{
    m_ui->setupUi(this);
    m_ui->taskList->setItemDelegate(new PaddedRowDelegate(m_ui->taskList));
    m_ui->exerciseTitle->setText(m_assignment.title);
    m_ui->nameEdit->setText(QSettings().value(kStudentSetting).toString());
    // Queue the connection, because submitName() can move the focus. With a direct call, the same
    // press of Return would also activate the newly focused widget.
    connect(m_ui->nameEdit, &QLineEdit::returnPressed, this, &AssignmentPane::submitName,
            Qt::QueuedConnection);
    connect(m_ui->leadButton, &QPushButton::clicked, this, &AssignmentPane::handleMainButton);
    connect(m_ui->taskList, &QListWidget::itemActivated, this, &AssignmentPane::handleMainButton);
    connect(m_ui->handInButton, &QPushButton::clicked, this, [this] {
        m_fileChooser->chooseToSave(
            {tr("Save the hand-in"),
             {tr("Hand-in (*.txt)")},
             0,
             {},
             m_coursework->handIn().fileName(m_assignment.title)},
            [this](const QString &file, int /*filter*/) { saveHandIn(file); });
    });
}

AssignmentPane::~AssignmentPane() = default;

void AssignmentPane::begin()
{
    Q_EMIT breadcrumbChanged(tr("Assignment"));
    const bool isNamed = m_coursework != nullptr;
    m_ui->nameEdit->setVisible(!isNamed);
    m_ui->taskList->setVisible(isNamed);
    m_ui->handInButton->setVisible(isNamed);
    m_ui->verdictCard->hide();
    m_ui->leadButton->setText(isNamed ? tr("Open the task") : tr("Begin"));
    setFocusProxy(isNamed ? static_cast<QWidget *>(m_ui->taskList) : m_ui->nameEdit);
    setFocus(Qt::OtherFocusReason);
    if (isNamed)
        return listTasks();
    m_ui->exerciseText->setText(tr("Type your name as your teacher knows it. Your cases depend on "
                                   "it, and your answers are kept under it."));
}

void AssignmentPane::submitName()
{
    const QString name = m_ui->nameEdit->text().simplified();
    if (const QString why = practice::studentNameError(name); !why.isEmpty())
        return m_ui->verdictCard->showVerdict({VerdictCard::Tone::Wrong, why});
    QSettings().setValue(kStudentSetting, name);
    m_coursework = std::make_shared<practice::Coursework>(m_assignment, name);
    begin();
}

void AssignmentPane::showEvent(QShowEvent *event)
{
    Exercise::showEvent(event);
    // Refresh the list, because the student may have answered in a lesson while the pane was
    // hidden.
    if (m_coursework != nullptr && !event->spontaneous())
        listTasks();
}

QString AssignmentPane::taskRowText(std::size_t index) const
{
    const practice::Task &task = m_coursework->tasks()[index];
    const practice::TaskMark &mark = m_coursework->marks()[index];
    QStringList words;
    if (mark.isAnswered)
        words << (!mark.isRight     ? tr("wrong")
                  : task.isPuzzle() ? tr("solved, moves: %1").arg(mark.moves)
                                    : tr("right"));
    if (mark.hints > 0)
        words << tr("hints: %1").arg(mark.hints);
    if (task.points != 1 || mark.hints > 0)
        words << (mark.isAnswered
                      ? tr("points: %1 of %2").arg(mark.points).arg(task.points)
                      : tr("points: %1").arg(pointsAfterHints(m_assignment, task, mark.hints)));
    const QString dot = QStringLiteral(" · ");
    const QString title = QStringLiteral("%1  ").arg(index + 1) + task.title();
    if (words.size() > 1)
        return title + QStringLiteral("\n    ") + words.join(dot);
    return (QStringList{title} + words).join(dot);
}

void AssignmentPane::listTasks()
{
    m_coursework->reloadFromKeptWork();
    const std::vector<practice::TaskMark> &marks = m_coursework->marks();
    m_ui->taskList->clear();
    for (std::size_t index = 0; index < marks.size(); ++index)
        m_ui->taskList->addItem(taskRowText(index));
    const auto isOpen = [](const practice::TaskMark &mark) { return !mark.isAnswered; };
    const auto open = std::count_if(marks.begin(), marks.end(), isOpen);
    const auto first = std::find_if(marks.begin(), marks.end(), isOpen) - marks.begin();
    m_ui->taskList->setCurrentRow(open > 0 ? static_cast<int>(first) : 0);
    QStringList lines{
        tr("%1 · points: %2 of %3")
            .arg(m_coursework->handIn().student, QString::number(totalPoints(marks)),
                 QString::number(m_assignment.points())),
        open > 0 ? tr("Open tasks: %1. Your first answer to each question counts.").arg(open)
                 : tr("All tasks are done. Save the hand-in, and send it to your teacher.")};
    const auto isPrediction = [](const practice::Task &task) {
        return std::holds_alternative<practice::PredictionTask>(task.content);
    };
    if (open > 0 && std::ranges::any_of(m_assignment.tasks, isPrediction))
        lines << tr("A prediction that you skip counts as wrong.");
    if (!KeptWork::instance().store())
        lines << tr("Your latest answers are not stored. Save the hand-in in another place "
                    "before you close the window.");
    m_ui->exerciseText->setText(lines.join(u'\n'));
}

void AssignmentPane::handleMainButton()
{
    if (m_coursework == nullptr)
        return submitName();
    m_coursework->reloadFromKeptWork();
    Q_EMIT taskChosen(m_coursework, static_cast<std::size_t>(m_ui->taskList->currentRow()));
}

void AssignmentPane::saveHandIn(const QString &file)
{
    listTasks(); // This also loads the answers given in other windows.
    if (const auto saved =
            m_fileChooser->save(file, m_coursework->handIn().write(m_assignment.title));
        !saved)
        return m_ui->verdictCard->showVerdict(
            {VerdictCard::Tone::Wrong, QString::fromStdString(saved.error().message)});
    m_ui->verdictCard->showVerdict(
        {VerdictCard::Tone::Right, tr("The hand-in is saved."),
         tr("Send %1 to your teacher.").arg(QFileInfo(file).fileName())});
}

} // namespace flotilla
