#include "gui/panels/lesson/learn_home.h"

#include "gui/files/lesson_shelf.h"
#include "gui/widgets/padded_row_delegate.h"
#include "gui/widgets/plain_tip.h"
#include "practice/progress.h"
#include "practice/puzzle.h"
#include "ui_learn_home.h"

#include <QFileInfo>
#include <QMenu>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr QLatin1StringView kRoleQuizRowId("role");
constexpr QLatin1StringView kGradeSetting("questionGrade");
constexpr int kRightAnswersForDone = 5;

} // namespace

LearnHome::LearnHome(QWidget *parent) : QWidget(parent), m_ui(std::make_unique<Ui::LearnHome>())
{
    using enum practice::Grade;
    m_ui->setupUi(this);
    setFocusProxy(m_ui->lessonsView);
    m_ui->lessonsView->setItemDelegate(new PaddedRowDelegate(m_ui->lessonsView));
    m_ui->homeMenuButton->setMenu(new QMenu(this));
    for (const practice::Grade each : {Easy, Medium, Hard})
        m_ui->gradeBox->addItem(practice::difficultyTitle(each), practice::difficultyId(each));
    m_ui->gradeBox->setCurrentIndex(
        std::max(0, m_ui->gradeBox->findData(QSettings().value(kGradeSetting).toString())));
    connect(m_ui->gradeBox, &QComboBox::currentIndexChanged, this, [this] {
        QSettings().setValue(kGradeSetting, practice::difficultyId(selectedDifficulty()));
        turnTo(m_section);
    });
    connect(m_ui->lessonsTab, &QToolButton::clicked, this, [this] { turnTo(Section::Lessons); });
    connect(m_ui->questionsTab, &QToolButton::clicked, this,
            [this] { turnTo(Section::Questions); });
    connect(m_ui->puzzlesTab, &QToolButton::clicked, this, [this] { turnTo(Section::Puzzles); });
    connect(m_ui->lessonsView, &QListWidget::itemActivated, this,
            [this](const QListWidgetItem *item) {
                if (item->flags() != Qt::NoItemFlags)
                    emitChosenSignal(item->data(Qt::UserRole).toString());
            });
}

LearnHome::~LearnHome() = default;

void LearnHome::resizeEvent(QResizeEvent *event)
{
    // Hide the hint when the panel is below the stage, where it is wider than half the window. The
    // list of lessons needs the height there.
    m_ui->shelfHint->setVisible(width() <= window()->width() / 2);
    QWidget::resizeEvent(event);
}

QMenu *LearnHome::menu() const
{
    return m_ui->homeMenuButton->menu();
}

practice::Grade LearnHome::selectedDifficulty() const
{
    return practice::difficultyFromId(m_ui->gradeBox->currentData().toString())
        .value_or(practice::Grade::Easy);
}

void LearnHome::turnTo(Section section)
{
    QListWidget *list = m_ui->lessonsView;
    m_section = section;
    m_lastHeading.clear();
    list->clear();
    QToolButton *tab = m_ui->lessonsTab;
    if (section == Section::Lessons) {
        listLessons();
    } else if (section == Section::Questions) {
        tab = m_ui->questionsTab;
        listQuestions();
    } else {
        tab = m_ui->puzzlesTab;
        listPuzzles();
    }
    tab->setChecked(true);
    list->setAccessibleName(tab->text());
    m_ui->gradeBox->setVisible(section == Section::Questions);
    for (int row = 0; row < list->count() && list->currentItem() == nullptr; ++row)
        if (list->item(row)->flags() != Qt::NoItemFlags)
            list->setCurrentRow(row);
}

void LearnHome::listLessons()
{
    m_ui->shelfHint->setText(tr("Learn Raft in short lessons. No previous knowledge is needed."));
    for (const ShelfLesson &lesson : shelfLessons()) {
        const int right = progress::rightPredictionCount(QFileInfo(lesson.file).completeBaseName());
        addHeading(lesson.group);
        addRow({lesson.file,
                lesson.title,
                right > 0 ? tr("%1 right").arg(right) : QString(),
                isLessonDone(lesson.file),
                {},
                lesson.number});
    }
}

void LearnHome::listQuestions()
{
    m_ui->shelfHint->setText(tr("New cases every time."));
    const auto counted = [](Row row, const QString &key) {
        const int right = progress::of(key);
        row.progressText = right > 0 ? tr("%1 right").arg(right) : QString();
        row.isDone = right >= kRightAnswersForDone;
        return row;
    };
    for (const practice::QuestionKind &kind : practice::questionKinds()) {
        addHeading(kind.topic);
        addRow(counted(
            {.id = kind.id, .title = kind.title, .description = kind.about},
            progress::rightAnswerCountKey(kind.id, practice::difficultyId(selectedDifficulty()))));
    }
    addHeading(tr("All together"));
    addRow(counted({.id = kRoleQuizRowId,
                    .title = tr("You are S2"),
                    .description = tr("Decide one server's votes, replies, deletions and commits")},
                   progress::rolePlayRightCountKey()));
    addRow({.id = {}, .title = tr("One question of each kind")});
}

void LearnHome::listPuzzles()
{
    m_ui->shelfHint->setText(tr("You are the network and the failures. Reach the goal in as few "
                                "moves as you can."));
    int number = 0;
    for (const practice::PuzzleLevel &level : practice::builtInPuzzleLevels()) {
        const int moves = progress::of(progress::unhintedBestMovesKey(level.id));
        const bool isHinted = progress::of(progress::hintedBestMovesKey(level.id)) > 0;
        const QString progressText = moves == 0 ? (isHinted ? tr("with hints") : QString())
                                     : moves <= level.par
                                         ? tr("at par")
                                         : tr("%1 over par").arg(moves - level.par);
        addHeading(level.group);
        addRow({level.id, level.title, progressText, moves > 0, level.text, ++number});
    }
}

void LearnHome::addHeading(const QString &heading)
{
    if (std::exchange(m_lastHeading, heading) == heading)
        return;
    auto *item = new QListWidgetItem(heading, m_ui->lessonsView);
    item->setFlags(Qt::NoItemFlags);
    QFont bold;
    bold.setBold(true);
    item->setFont(bold);
}

void LearnHome::addRow(const Row &row)
{
    const QString gap(2, QChar(QChar::Nbsp));
    QString text = row.title;
    if (row.number > 0)
        text = QString::number(row.number).rightJustified(2, u'\u2007') + gap + text;
    if (!row.progressText.isEmpty())
        text += QStringLiteral(" · ") + QString(row.progressText).replace(u' ', QChar::Nbsp);
    if (row.isDone)
        text += gap + QStringLiteral("✓");
    auto *item = new QListWidgetItem(text, m_ui->lessonsView);
    item->setData(Qt::UserRole, row.id);
    item->setToolTip(row.description.isEmpty() ? QString() : plainTip(row.description));
    const QString said = row.progressText.isEmpty()
                             ? row.title
                             : row.title + QStringLiteral(", ") + row.progressText;
    item->setData(Qt::AccessibleTextRole, row.isDone ? tr("%1, done").arg(said) : said);
    if (!row.isDone && m_ui->lessonsView->currentItem() == nullptr)
        m_ui->lessonsView->setCurrentItem(item);
}

void LearnHome::emitChosenSignal(const QString &id)
{
    if (m_section == Section::Lessons)
        Q_EMIT lessonChosen(id);
    else if (m_section == Section::Puzzles)
        Q_EMIT puzzleChosen(id);
    else if (id == kRoleQuizRowId)
        Q_EMIT rolePlayQuizChosen();
    else
        Q_EMIT questionRoundChosen(id, selectedDifficulty());
}

} // namespace flotilla
