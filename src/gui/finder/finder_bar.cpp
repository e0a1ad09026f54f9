#include "gui/finder/finder_bar.h"

#include "gui/widgets/reader_name.h"
#include "gui/widgets/speech.h"
#include "ui_finder_bar.h"

#include <QActionGroup>
#include <QMenu>

namespace flotilla {

namespace {

constexpr int kBoth = 0;
constexpr int kCalm = 1;
constexpr int kSwarm = 2;

} // namespace

FinderBar::FinderBar(QWidget *parent)
    : QFrame(parent), m_ui(std::make_unique<Ui::FinderBar>()), m_begin(new QActionGroup(this)),
      m_faults(new QActionGroup(this))
{
    m_ui->setupUi(this);
    makeTabStop(m_ui->wordsLabel);
    fillMenu();
    connect(m_ui->cancelButton, &QPushButton::clicked, this, [this] {
        hide();
        Q_EMIT cancelled();
    });
    connect(m_ui->showButton, &QPushButton::clicked, this, &FinderBar::showItRequested);
    connect(m_ui->againButton, &QPushButton::clicked, this, &FinderBar::againRequested);
    connect(m_ui->anotherButton, &QPushButton::clicked, this, &FinderBar::anotherRequested);
    connect(m_ui->previousMoveButton, &QToolButton::clicked, this,
            [this] { Q_EMIT moveRequested(-1); });
    connect(m_ui->nextMoveButton, &QToolButton::clicked, this, [this] { Q_EMIT moveRequested(1); });
    connect(m_ui->closeButton, &QToolButton::clicked, this, &QWidget::hide);
    hide();
}

FinderBar::~FinderBar() = default;

void FinderBar::fillMenu()
{
    auto *menu = new QMenu(this);
    const auto add = [menu](QActionGroup *group, const QString &text, const QVariant &value) {
        QAction *action = menu->addAction(text);
        action->setCheckable(true);
        action->setData(value);
        group->addAction(action);
        return action;
    };
    menu->addSection(tr("Start of each run"));
    add(m_begin, tr("&New cluster, random timing"), false)->setChecked(true);
    add(m_begin, tr("&Current state of the servers"), true);
    menu->addSection(tr("Faults in each run"));
    add(m_faults, tr("&Few and many faults, alternating"), kBoth)->setChecked(true);
    add(m_faults, tr("F&ew faults: the paper's timing, occasional crashes"), kCalm);
    add(m_faults, tr("&Many faults: a random mix in each run"), kSwarm);
    m_ui->optionsButton->setMenu(menu);
}

bool FinderBar::beginsHere() const
{
    return m_begin->checkedAction()->data().toBool();
}

std::vector<explore::Profile> FinderBar::profiles() const
{
    const int chosen = m_faults->checkedAction()->data().toInt();
    if (chosen == kCalm)
        return {explore::Profile::Calm};
    if (chosen == kSwarm)
        return {explore::Profile::Swarm};
    return {explore::Profile::Calm, explore::Profile::Swarm};
}

void FinderBar::showMove(int number, int count, const QString &sentence)
{
    const QString text = tr("Move %1 of %2: %3").arg(number).arg(count).arg(sentence);
    m_ui->moveLabel->setText(text);
    setReaderName(m_ui->moveLabel, text);
    setMoveVisible(true);
}

void FinderBar::setMoveVisible(bool visible)
{
    m_ui->moveLabel->setVisible(visible);
    m_ui->previousMoveButton->setVisible(visible);
    m_ui->nextMoveButton->setVisible(visible);
}

void FinderBar::tell(State state, const QString &text)
{
    m_ui->wordsLabel->setText(text);
    m_ui->wordsLabel->setAccessibleName(text);
    const bool works = state == State::Looking || state == State::Shortening;
    if (!works)
        announce(this, text);
    setMoveVisible(false);
    m_ui->progressBar->setVisible(works);
    m_ui->cancelButton->setVisible(works);
    m_ui->showButton->setVisible(state == State::Shortening);
    m_ui->againButton->setVisible(state == State::Found);
    m_ui->anotherButton->setVisible(!works);
    m_ui->anotherButton->setText(state == State::Found ? tr("Find another run")
                                                       : tr("Continue searching"));
    m_ui->optionsButton->setVisible(!works);
    m_ui->closeButton->setVisible(!works);
    show();
}

} // namespace flotilla
