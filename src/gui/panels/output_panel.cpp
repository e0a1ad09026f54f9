#include "gui/panels/output_panel.h"

#include "gui/base/words.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLineEdit>
#include <QMouseEvent>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextEdit>

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::size_t kMostShownOutputLines = 300;

} // namespace

OutputPanel::OutputPanel(SessionLink *link, Selection *selection, Commands *commands,
                         QWidget *parent)
    : Panel(link, selection, commands, parent), m_memberFilter(new QComboBox(this)),
      m_textFilter(new QLineEdit(this)),
      m_warningsOnlyBox(new QCheckBox(tr("Warnings only"), this)),
      m_rawLinesCheckBox(new QCheckBox(tr("As written"), this)), m_outputView(new QTextEdit(this))
{
    m_memberFilter->setObjectName(QStringLiteral("outputWho"));
    m_memberFilter->setAccessibleName(tr("Member"));
    m_memberFilter->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_memberFilter->addItem(tr("All"));
    m_textFilter->setAccessibleName(tr("Filter"));
    m_textFilter->setPlaceholderText(tr("Filter"));
    m_textFilter->setClearButtonEnabled(true);
    m_rawLinesCheckBox->setToolTip(
        tr("Show the lines as etcd writes them, with the ids of members"));
    m_outputView->setObjectName(QStringLiteral("outputText"));
    m_outputView->setAccessibleName(tr("Log output of the members"));
    m_outputView->setPlaceholderText(tr("No line up to this time."));
    m_outputView->setReadOnly(true);
    m_outputView->setUndoRedoEnabled(false);
    m_outputView->setTabChangesFocus(true);
    m_outputView->setFrameShape(QFrame::NoFrame);
    m_outputView->document()->setMaximumBlockCount(static_cast<int>(kMostShownOutputLines));
    m_outputView->viewport()->installEventFilter(this);
    auto *grid = new QGridLayout(this);
    grid->addWidget(m_textFilter, 0, 0, 1, 2);
    grid->addWidget(m_memberFilter, 0, 2);
    grid->addWidget(m_warningsOnlyBox, 1, 0);
    grid->addWidget(m_rawLinesCheckBox, 1, 1, 1, 2);
    grid->addWidget(m_outputView, 2, 0, 1, 3);
    grid->setColumnStretch(1, 1);
    // QTextEdit lays out its text lazily, so its scroll range can grow after a line was added. So
    // scroll to the end when the range changes, unless the user has scrolled away from the last
    // line.
    QScrollBar *bar = m_outputView->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this,
            [this, bar] { m_followsLastLine = bar->sliderPosition() == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int most) {
        if (m_followsLastLine)
            bar->setValue(most);
    });
    connect(m_memberFilter, &QComboBox::currentIndexChanged, this, &OutputPanel::rebuildText);
    connect(m_textFilter, &QLineEdit::textChanged, this, &OutputPanel::rebuildText);
    for (QCheckBox *box : {m_warningsOnlyBox, m_rawLinesCheckBox})
        connect(box, &QCheckBox::toggled, this, &OutputPanel::rebuildText);
}

void OutputPanel::showSnapshot(const Snapshot &snapshot)
{
    if (!snapshot.view || !snapshot.output)
        return;
    const auto &servers = snapshot.view->servers;
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const int row = static_cast<int>(i) + 1;
        if (row == m_memberFilter->count())
            m_memberFilter->addItem({});
        m_memberFilter->setItemText(row, QString::fromStdString(servers[i].name));
    }
    while (!snapshot.past && m_memberFilter->count() > std::ssize(servers) + 1)
        m_memberFilter->removeItem(m_memberFilter->count() - 1);
    const Lines &all = *snapshot.output;
    const std::ptrdiff_t count =
        snapshot.past
            ? std::ranges::upper_bound(all, snapshot.view->now, {}, &OutputLine::at) - all.begin()
            : std::ssize(all);
    if (m_allLines == snapshot.output && m_lineCountAtShownTime == count)
        return;
    m_allLines = snapshot.output;
    m_lineCountAtShownTime = count;
    updateText();
}

OutputPanel::Lines OutputPanel::filteredLines() const
{
    Lines lines;
    const QString words = m_textFilter->text().trimmed();
    for (std::ptrdiff_t i = m_lineCountAtShownTime; i > 0 && lines.size() < kMostShownOutputLines;
         --i) {
        const auto &line = (*m_allLines)[static_cast<std::size_t>(i - 1)];
        const std::string &text = m_rawLinesCheckBox->isChecked() ? line->raw : line->text;
        if ((m_memberFilter->currentIndex() <= 0
             || line->who.value == m_memberFilter->currentIndex() - 1)
            && (!m_warningsOnlyBox->isChecked() || line->level != OutputLine::Level::Info)
            && (words.isEmpty()
                || QString::fromStdString(text).contains(words, Qt::CaseInsensitive)))
            lines.push_back(line);
    }
    std::ranges::reverse(lines);
    return lines;
}

/// Updates the view to the filtered lines. Where possible it only appends the new lines, so that
/// the user's selection and scroll position are kept.
void OutputPanel::updateText()
{
    Lines lines = filteredLines();
    auto next = m_shownLines.empty() ? lines.end() : std::ranges::find(lines, m_shownLines.back());
    const auto kept = next - lines.begin() + 1;
    const bool continues =
        next != lines.end() && kept <= std::ssize(m_shownLines)
        && std::equal(lines.begin(), next + 1, m_shownLines.end() - kept)
        && (kept == std::ssize(m_shownLines) || lines.size() == kMostShownOutputLines);
    if (!continues) {
        m_outputView->clear();
        m_followsLastLine = true;
    }
    QTextCursor edit(m_outputView->document());
    edit.beginEditBlock();
    for (next = continues ? next + 1 : lines.begin(); next != lines.end(); ++next)
        appendLine(**next);
    edit.endEditBlock();
    m_shownLines = std::move(lines);
}

void OutputPanel::rebuildText()
{
    m_shownLines.clear();
    updateText();
}

void OutputPanel::appendLine(const OutputLine &line)
{
    QTextCursor end(m_outputView->document());
    end.movePosition(QTextCursor::End);
    if (!m_outputView->document()->isEmpty())
        end.insertBlock();
    QTextBlockFormat hanging;
    hanging.setTopMargin(m_theme.readingSize() / 3);
    hanging.setLeftMargin(m_theme.readingSize());
    hanging.setTextIndent(-m_theme.readingSize());
    end.setBlockFormat(hanging);
    const auto write = [&end](const QString &text, const QColor &colour, bool isBold) {
        QTextCharFormat format;
        format.setForeground(colour);
        format.setFontWeight(isBold ? QFont::Bold : QFont::Normal);
        end.insertText(text, format);
    };
    const bool isInfo = line.level == OutputLine::Level::Info;
    const QString text =
        QString::fromStdString(m_rawLinesCheckBox->isChecked() ? line.raw : line.text)
            .replace(u'\n', u' ');
    const QString message = text.section(QStringLiteral("  "), 0, 0);
    write(clockWords(line.at) + QStringLiteral("  "), m_theme.quiet, false);
    write(m_memberFilter->itemText(line.who.value + 1) + QStringLiteral("  "), m_theme.accent,
          true);
    if (!isInfo)
        write(line.level == OutputLine::Level::Warning ? QStringLiteral("warn  ")
                                                       : QStringLiteral("error  "),
              m_theme.alarm, true);
    write(message, m_theme.ink, false);
    write(text.mid(message.size()), m_theme.quiet, false);
}

bool OutputPanel::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::MouseButtonDblClick)
        return Panel::eventFilter(watched, event);
    const QPoint at = dynamic_cast<QMouseEvent &>(*event).pos();
    const auto row = static_cast<std::size_t>(m_outputView->cursorForPosition(at).blockNumber());
    if (row < m_shownLines.size())
        Q_EMIT session().instantRequested(m_shownLines[row]->at);
    return true;
}

void OutputPanel::setTheme(const Theme &theme)
{
    m_theme = theme;
    rebuildText();
}

} // namespace flotilla
