#include "gui/panels/rules/diagnosis_view.h"

#include "gui/base/safety_words.h"
#include "model/diagnosis.h"
#include "model/text/plain_text.h"
#include "own_raft/finding_words.h"

#include <QUrl>

#include <span>
#include <string>
#include <vector>

namespace flotilla {

namespace {

/// Escapes text from a recorded program, so that it is shown literally and never read as markup.
QString recordedTextAsHtml(const std::string &text)
{
    return QString::fromStdString(plainText(text)).toHtmlEscaped();
}

QString diagnosisParagraph(const char *style, const QString &html)
{
    return html.isEmpty() ? html
                          : QStringLiteral("<p class='%1'>%2</p>").arg(QLatin1String(style), html);
}

QString timeLinkHtml(Instant at, std::uint64_t seq)
{
    return QStringLiteral("<a href='#%1,%2'>%3</a>")
        .arg(QString::number(at.micros), QString::number(seq),
             recordedTextAsHtml(recordedTimeWords(at.micros)).replace(u' ', QChar::Nbsp));
}

QString timedRowsHtml(const std::vector<FindingDetail> &rows)
{
    QString html;
    for (const FindingDetail &row : rows)
        html += QStringLiteral(
                    "<tr><td class='time' align='right'>%1</td><td class='event'>%2</td></tr>")
                    .arg(timeLinkHtml(row.at, row.seq), recordedTextAsHtml(row.text));
    return html.isEmpty() ? html : QStringLiteral("<table cellspacing='0'>%1</table>").arg(html);
}

} // namespace

DiagnosisView::DiagnosisView(QWidget *parent) : QTextBrowser(parent)
{
    setObjectName(QStringLiteral("diagnosisView"));
    setAccessibleName(tr("Findings"));
    setFrameShape(QFrame::NoFrame);
    setOpenLinks(false);
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl &link) {
        const QStringList numbers = link.fragment().split(u',');
        Q_EMIT lookRequested({numbers.value(0).toLongLong()}, numbers.value(1).toULongLong());
    });
}

void DiagnosisView::setDiagnosis(std::shared_ptr<const Diagnosis> diagnosis)
{
    if (diagnosis == m_diagnosis)
        return;
    m_diagnosis = std::move(diagnosis);
    rebuildHtml();
}

void DiagnosisView::setTheme(const Theme &theme)
{
    m_theme = theme;
    setFont(theme.font(theme.readingSize()));
    rebuildHtml();
}

QString DiagnosisView::testResultHtml() const
{
    const Diagnosis &diagnosis = *m_diagnosis;
    QStringList words;
    if (diagnosis.result != TestResult::Unknown)
        words << (diagnosis.result == TestResult::Failed ? tr("The test failed.")
                                                         : tr("The test passed."));
    if (!diagnosis.hasCertainProgramBug())
        words << tr("No broken rule was found.");
    return diagnosisParagraph("result", words.join(u' '));
}

/// Returns HTML for the test's failure message and the chain of events that led to it. If a finding
/// explains the failure or may explain it, that finding follows.
QString DiagnosisView::failureHtml(const FailureChain &failure) const
{
    QString html = diagnosisParagraph("text", recordedTextAsHtml(failure.failureOutputLine))
                   + timedRowsHtml(failure.causalSteps)
                   + diagnosisParagraph("part", recordedTextAsHtml(causeHeadingWords(failure)));
    if (!m_diagnosis->hasUnexplainedFailure())
        html += findingHtml(m_diagnosis->findings.front());
    if (!failure.lastRpcExchanges.empty())
        html += diagnosisParagraph("hint", tr("The last exchanges"))
                + timedRowsHtml(failure.lastRpcExchanges);
    return html;
}

/// Returns the HTML for one finding. Each kind of finding has its own symbol and label, so that the
/// kinds can be told apart without colour.
QString DiagnosisView::findingHtml(const RecordedFinding &finding) const
{
    using Kind = RecordedFinding::Kind;
    const QString sign = finding.kind == Kind::Safety     ? QStringLiteral("✗")
                         : finding.kind == Kind::Progress ? QStringLiteral("▲")
                         : finding.kind == Kind::Setup    ? QStringLiteral("◆")
                                                          : QStringLiteral("?");
    QString kind = recordedTextAsHtml(findingKindWords(finding.kind));
    kind = kind.left(1).toUpper() + kind.mid(1);
    QStringList facts;
    if (finding.kind != Kind::Setup)
        facts << timeLinkHtml(finding.at, finding.seq)
              << recordedTextAsHtml(joinedWords(
                     {finding.rule, paperSectionWords(finding.paperSection).toStdString()}));
    if (finding.count > 1)
        facts << tr("%1 times").arg(finding.count);
    std::vector<FindingDetail> events;
    events.reserve(finding.events.size());
    for (const FeedLine &line : finding.events)
        events.push_back({0, line.subject + ' ' + line.text, line.at, line.seq});
    return diagnosisParagraph(finding.kind == Kind::Safety    ? "safety"
                              : finding.isCertainProgramBug() ? "progress"
                                                              : "hint",
                              sign + u' ' + kind)
           + diagnosisParagraph("text", recordedTextAsHtml(finding.text))
           + diagnosisParagraph("place", recordedTextAsHtml(sourcePlaceWords(finding.place)))
           + diagnosisParagraph("aside", recordedTextAsHtml(callersWords(finding.place)))
           + diagnosisParagraph("aside", facts.join(QStringLiteral(" · ")))
           + timedRowsHtml(finding.details)
           + diagnosisParagraph("text", recordedTextAsHtml(adviceWords(finding)))
           + diagnosisParagraph("aside", events.empty() ? QString() : tr("Events before it"))
           + timedRowsHtml(events);
}

void DiagnosisView::rebuildHtml()
{
    if (!m_diagnosis)
        return clear();
    const qreal em = m_theme.readingSize();
    document()->setDocumentMargin(em * 0.9);
    document()->setDefaultStyleSheet(
        QStringLiteral("p { margin-top: 6px; margin-bottom: 6px; color: %1; }"
                       "a { color: %2; text-decoration: none; }"
                       "td { font-size: %5px; color: %1; padding-bottom: 3px; }"
                       ".time { padding-right: 8px; }"
                       ".aside { font-size: %5px; color: %3; }"
                       ".result, .place, .safety, .progress, .hint { font-weight: bold; }"
                       ".place { font-size: %5px; }"
                       ".part { font-weight: bold; margin-top: 20px; }"
                       ".safety, .progress, .hint { margin-top: 20px; }"
                       ".safety, .progress { color: %4; } .hint { color: %3; }")
            .arg(m_theme.ink.name(), m_theme.accent.name(), m_theme.quiet.name(),
                 m_theme.alarm.name(), QString::number(qRound(em * 0.92))));
    QString html = testResultHtml();
    std::span<const RecordedFinding> others = m_diagnosis->findings;
    if (const auto &failure = m_diagnosis->failure) {
        others = others.subspan(m_diagnosis->hasUnexplainedFailure() ? 0 : 1);
        html += failureHtml(*failure)
                + diagnosisParagraph("part", others.empty() ? QString() : tr("Also found"));
    }
    for (const RecordedFinding &finding : others)
        html += findingHtml(finding);
    const auto add = [&html](const QString &heading, const QString &text) {
        if (!text.isEmpty())
            html += diagnosisParagraph("hint", heading) + diagnosisParagraph("aside", text);
    };
    add(tr("How it ended"), recordedTextAsHtml(m_diagnosis->finalStateText));
    add(tr("Not checked, or only in part"), recordedTextAsHtml(leftOutRulesWords(*m_diagnosis)));
    QStringList output;
    for (const QString &line :
         QString::fromStdString(m_diagnosis->output).split(u'\n', Qt::SkipEmptyParts))
        output << recordedTextAsHtml(line.simplified().toStdString());
    add(tr("Output of the test"), output.join(QStringLiteral("<br>")));
    setHtml(html);
}

} // namespace flotilla
