#include "gui/time/until_bar.h"

#include "gui/widgets/speech.h"
#include "ui_until_bar.h"

#include <QAbstractItemView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QSettings>
#include <QStyle>
#include <QStyledItemDelegate>

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

/// The conditions that are offered again.
constexpr qsizetype kMostKept = 8;
constexpr int kMeaning = Qt::UserRole;
constexpr QLatin1StringView kKeptConditionsKey("until/last");

QStringList kept()
{
    return QSettings().value(kKeptConditionsKey).toStringList();
}

/// Shows each example in the drop-down list as its plain-language description. The item's own text
/// remains the stop condition, which the edit field receives when the item is chosen.
class MeaningDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        option->text = index.data(Qt::AccessibleTextRole).toString();
    }
};

/// Conditions that a newcomer may want, with what they mean.
QList<std::pair<QString, QString>> examples(const ClusterView &view)
{
    const Index next = highestCommitOf(view.servers).next();
    const QString server =
        view.servers.empty() ? QString() : QString::fromStdString(view.servers.back().name);
    const QString index = QString::number(next.value);
    QList<std::pair<QString, QString>> all{
        {QStringLiteral("leader"), UntilBar::tr("a server leads")},
        {QStringLiteral("new leader"), UntilBar::tr("another leader is elected, and works")},
        {QStringLiteral("committed %1").arg(index),
         UntilBar::tr("a server knows that entry %1 is committed").arg(index)},
        {QStringLiteral("applied %1").arg(index),
         UntilBar::tr("every server that is up has applied entry %1").arg(index)},
        {QStringLiteral("%1 state=Candidate").arg(server),
         UntilBar::tr("%1 starts an election").arg(server)},
        {QStringLiteral("not inflight 0 type=RequestVote"),
         UntilBar::tr("a RequestVote is in flight; you can name any type of message")},
        {QStringLiteral("leaders 2"),
         UntilBar::tr("two servers lead at the same time, each in its own term")},
        {QStringLiteral("sync"), UntilBar::tr("all servers that are up have the same term, log and "
                                              "commitIndex")},
        {QStringLiteral("quiet"), UntilBar::tr("no message is in flight, and no client waits")},
        {QStringLiteral("violation"), UntilBar::tr("a safety property is violated")},
    };
    if (server.isEmpty())
        all.removeIf([](const auto &example) { return example.first.startsWith(u' '); });
    if (!view.clients.empty()) {
        const QString client = QString::fromStdString(view.clients.front().name);
        all << std::pair(QStringLiteral("client %1 done").arg(client),
                         UntilBar::tr("%1 waits for no reply").arg(client));
    }
    return all;
}

} // namespace

UntilBar::UntilBar(QWidget *parent) : QFrame(parent), m_ui(std::make_unique<Ui::UntilBar>())
{
    m_ui->setupUi(this);
    makeTabStop(m_ui->wordsLabel);
    m_ui->conditionBox->setItemDelegate(new MeaningDelegate(this));
    m_ui->conditionBox->setCompleter(nullptr); // it would take the longer word at Enter
    connect(m_ui->conditionBox->lineEdit(), &QLineEdit::returnPressed, this, &UntilBar::ask);
    connect(m_ui->conditionBox, &QComboBox::currentTextChanged, this, &UntilBar::showHint);
    connect(m_ui->runButton, &QPushButton::clicked, this, &UntilBar::ask);
    connect(m_ui->closeButton, &QToolButton::clicked, this, &UntilBar::close);
    showHint();
    hide();
}

UntilBar::~UntilBar() = default;

void UntilBar::setCancel(QAction *cancel)
{
    m_ui->cancelButton->setDefaultAction(cancel);
}

void UntilBar::open(const ClusterView &view)
{
    fill(view);
    show();
    m_ui->conditionBox->setFocus(Qt::ShortcutFocusReason);
    m_ui->conditionBox->lineEdit()->selectAll();
}

void UntilBar::fill(const ClusterView &view)
{
    QComboBox *box = m_ui->conditionBox;
    const QString typed = box->currentText();
    box->clear();
    const auto all = examples(view);
    QStringList conditions = kept();
    for (const auto &example : all)
        if (!conditions.contains(example.first))
            conditions << example.first;
    for (const QString &condition : std::as_const(conditions)) {
        const auto known = std::ranges::find(all, condition, &std::pair<QString, QString>::first);
        const QString meaning = known == all.end() ? QString() : known->second;
        box->addItem(condition, meaning);
        box->setItemData(box->count() - 1, condition, Qt::ToolTipRole);
        box->setItemData(box->count() - 1, meaning.isEmpty() ? condition : meaning,
                         Qt::AccessibleTextRole);
    }
    const int margin = 2 * fontMetrics().height();
    box->view()->setMinimumWidth(std::min(box->view()->sizeHintForColumn(0) + margin, window()->width()));
    box->setCurrentText(typed.isEmpty() ? conditions.front() : typed);
    showHint();
}

void UntilBar::accept(const QString &condition)
{
    QStringList conditions = kept();
    conditions.removeAll(condition);
    conditions.prepend(condition);
    QSettings().setValue(kKeptConditionsKey, conditions.mid(0, kMostKept));
    Q_EMIT left();
}

void UntilBar::showHint()
{
    const int row = m_ui->conditionBox->findText(m_ui->conditionBox->currentText());
    const QString meaning =
        row < 0 ? QString() : m_ui->conditionBox->itemData(row, kMeaning).toString();
    tell(meaning.isEmpty()
             ? tr("Type a time such as 30s or a condition, or choose an example from the list.")
             : tr("It means: %1.").arg(meaning),
         false, false);
}

void UntilBar::showProblem(const QString &text)
{
    tell(text, true, false);
}

void UntilBar::showOutcome(const QString &text)
{
    tell(text, false, false);
}

void UntilBar::showProgress(const QString &text, double share)
{
    m_ui->progressBar->setValue(
        static_cast<int>(std::lround(std::clamp(share, 0.0, 1.0) * m_ui->progressBar->maximum())));
    tell(text, false, true);
}

void UntilBar::tell(const QString &text, bool isProblem, bool works)
{
    if (!works && text != m_ui->wordsLabel->text())
        announce(this, text);
    m_ui->wordsLabel->setText(text);
    m_ui->wordsLabel->setAccessibleName(text);
    m_ui->progressBar->setVisible(works);
    m_ui->cancelButton->setVisible(works);
    if (property("problem").toBool() == isProblem)
        return;
    setProperty("problem", isProblem);
    style()->unpolish(this);
    style()->polish(this);
}

void UntilBar::ask()
{
    Q_EMIT asked(m_ui->conditionBox->currentText());
}

void UntilBar::close()
{
    hide();
    Q_EMIT left();
}

void UntilBar::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        close();
    else
        QFrame::keyPressEvent(event);
}

} // namespace flotilla
