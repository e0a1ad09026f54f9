#include "gui/files/test_list.h"

#include "gui/files/errand.h"
#include "gui/widgets/plain_tip.h"
#include "model/text/plain_text.h"
#include "own_raft/finding_words.h"

#include <QDir>
#include <QHeaderView>
#include <QLabel>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <memory>

namespace flotilla {

namespace {

constexpr int kFileRole = Qt::UserRole;

/// Returns `text`, which comes from a recorded program, as one line with control characters
/// escaped.
QString plainLine(const std::string &text)
{
    return QString::fromStdString(plainText(text));
}

} // namespace

TestList::TestList(QWidget *window)
    : QDialog(window), m_window(window), m_summaryLabel(new QLabel(this)),
      m_testTree(new QTreeWidget(this))
{
    setObjectName(QStringLiteral("testList"));
    m_summaryLabel->setTextFormat(Qt::PlainText);
    m_summaryLabel->setWordWrap(true);
    m_testTree->setObjectName(QStringLiteral("recordedTests"));
    m_testTree->setAccessibleName(tr("Recorded tests"));
    m_testTree->setHeaderLabels(
        {tr("Test"), tr("Result"), tr("Source"), tr("Cause, or worst finding")});
    m_testTree->setRootIsDecorated(false);
    m_testTree->setUniformRowHeights(true);
    m_testTree->setAllColumnsShowFocus(true);
    auto *column = new QVBoxLayout(this);
    column->addWidget(m_summaryLabel);
    column->addWidget(m_testTree, 1);
    connect(m_testTree, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem *item) {
        Q_EMIT chosen(item->data(0, kFileRole).toString());
    });
    connect(m_testTree, &QTreeWidget::itemClicked, m_testTree, &QTreeWidget::itemActivated);
    resize(820, 300);
}

void TestList::openFolder(const QString &folder)
{
    const auto tests = std::make_shared<QList<RecordedTest>>();
    runErrand(
        m_window, tr("Checking the recordings in %1").arg(QDir::toNativeSeparators(folder)),
        [folder, tests](const ErrandGoesOn &goOn) -> Result<Done> {
            const QStringList files = recordingFilesIn(folder);
            for (const QString &file : files) {
                if (!goOn(static_cast<double>(tests->size()) / static_cast<double>(files.size())))
                    return Error{};
                tests->append(checkRecording({file}));
            }
            sortByVerdict(*tests);
            return Done{};
        },
        [this, folder, tests](const Result<Done> &) {
            if (tests->isEmpty())
                Q_EMIT failed(tr("%1 has no recordings of a Raft (*.raft). Help > Manual > “Debug "
                                 "your own Raft” shows how to make some.")
                                  .arg(QDir::toNativeSeparators(folder)));
            else
                showResults(folder, *tests);
        });
}

void TestList::showResults(const QString &folder, const QList<RecordedTest> &tests)
{
    setWindowTitle(tr("Tests in %1").arg(QDir(folder).dirName()));
    m_testTree->clear();
    int broken = 0;
    int failed = 0;
    for (const RecordedTest &test : tests) {
        auto *item = new QTreeWidgetItem(m_testTree);
        item->setText(0, plainLine(test.name.toStdString()));
        item->setData(0, kFileRole, test.file);
        item->setToolTip(0, plainTip(QDir::toNativeSeparators(test.file)));
        const Diagnosis &diagnosis = test.diagnosis;
        const bool hasFailed = diagnosis.result == TestResult::Failed;
        failed += hasFailed ? 1 : 0;
        broken += diagnosis.hasCertainProgramBug() ? 1 : 0;
        if (diagnosis.result != TestResult::Unknown)
            item->setText(1, hasFailed ? tr("failed") : tr("passed"));
        if (diagnosis.failure)
            item->setToolTip(1, plainTip(plainLine(diagnosis.failure->failureOutputLine)));
        if (!test.problem.isEmpty()) {
            item->setText(3, tr("cannot be read"));
            item->setToolTip(3, plainTip(test.problem));
        } else if (diagnosis.failure && diagnosis.hasUnexplainedFailure()) {
            item->setText(3, plainLine(causeHeadingWords(*diagnosis.failure)));
        } else if (diagnosis.findings.empty()) {
            item->setText(3, tr("none"));
        } else {
            const RecordedFinding &first = diagnosis.findings.front();
            item->setText(2, plainLine(sourceLinesWords(first.place)));
            item->setText(3, plainLine(findingKindWords(first.kind) + ": " + findingWords(first)));
            item->setToolTip(3, plainTip(item->text(3)));
        }
    }
    QString summary =
        broken == 0 ? tr("%1 tests were recorded. None broke a rule.").arg(tests.size())
                    : tr("%1 tests were recorded. %2 broke a rule.").arg(tests.size()).arg(broken);
    if (failed > 0)
        summary += u' ' + tr("%1 failed.").arg(failed);
    m_summaryLabel->setText(summary);
    m_testTree->header()->resizeSections(QHeaderView::ResizeToContents);
    m_testTree->setCurrentItem(m_testTree->topLevelItem(0));
    QDialog::show();
    Q_EMIT chosen(tests.front().file);
}

} // namespace flotilla
