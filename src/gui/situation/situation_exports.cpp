#include "gui/situation/situation_exports.h"

#include "formats/input/run_link.h"
#include "formats/situation/situation_text.h"
#include "gui/base/clipboard.h"
#include "gui/files/file_commands.h"
#include "gui/input/commands.h"

#include <QMenu>
#include <QMimeData>
#include <QPointer>

#include <utility>

namespace flotilla {

namespace {

constexpr qreal kLogFigureScale = 3;

} // namespace

SituationExports::SituationExports(QString linkBaseUrl, QWidget *pane)
    : QObject(pane), m_linkBaseUrl(std::move(linkBaseUrl)), m_pane(pane),
      m_copyMenu(new QMenu(pane)), m_exportMenu(new QMenu(pane)),
      m_fileChooser(FileChooser::make(pane))
{
    m_copyMenu->addAction(tr("As &text"), this,
                          [this] { copyText(textOf(m_logs), tr("The logs are copied as text.")); });
    m_copyMenu->addAction(tr("As a &Markdown table"), this, [this] {
        copyText(markdownOf(m_logs), tr("The logs are copied as a Markdown table."));
    });
    m_copyMenu->addAction(tr("As a &link"), this, &SituationExports::copyLink);
    m_copyMenu->addAction(tr("As a &figure"), this, &SituationExports::copyFigure);
    m_exportMenu->addAction(tr("&Figure…"), this, [this] { saveFigure(false); });
    m_exportMenu->addAction(tr("Figure with &answers…"), this, [this] { saveFigure(true); });
    m_exportMenu->addAction(tr("&Text or Markdown…"), this, &SituationExports::saveText);
}

void SituationExports::divertFileCommands(Commands &commands)
{
    const auto take = [&](CommandId command, auto action) {
        commands.divert(command, m_pane, [this, action] {
            if (m_logs.rows.empty())
                Q_EMIT statusReported(tr("Correct the text first: it cannot be read."));
            else
                action();
        });
    };
    take(CommandId::SaveRun, [this] { saveText(); });
    take(CommandId::CopyLink, [this] { copyLink(); });
    take(CommandId::ExportPicture, [this] { saveFigure(false); });
    take(CommandId::CopyPicture, [this] { copyFigure(); });
}

void SituationExports::setSituation(const situation::Situation &logs,
                                    const situation::Annotation &answers)
{
    m_logs = logs;
    m_verdictAnnotation = answers;
}

Picture SituationExports::makeFigure(bool withAnswers) const
{
    return logFigureOf(m_logs, withAnswers ? m_verdictAnnotation : situation::Annotation{},
                       m_pane->font());
}

void SituationExports::copyText(const QString &text, const QString &confirmation)
{
    Clipboard::instance().copy(text, this,
                               [this, confirmation] { Q_EMIT statusReported(confirmation); });
}

void SituationExports::copyLink()
{
    const auto link = linkTo(LinkedLogTable{textOf(m_logs)}, m_linkBaseUrl);
    if (link)
        copyText(*link, tr("The link to these logs is copied."));
    else
        Q_EMIT statusReported(QString::fromStdString(link.error().message));
}

void SituationExports::copyFigure()
{
    Clipboard::instance().copy(mimeOf(makeFigure(false)), this,
                               [this] { Q_EMIT statusReported(tr("The figure is copied.")); });
}

void SituationExports::saveFigure(bool withAnswers)
{
    m_fileChooser->chooseToSave(
        {tr("Export the logs"),
         {tr("SVG, sharp at every size (*.svg)"), tr("PDF, one page (*.pdf)"), tr("PNG (*.png)")},
         0,
         FileCommands::folder(),
         QStringLiteral("logs.svg")},
        [self = QPointer(this), picture = makeFigure(withAnswers)](const QString &file, int) {
            if (!self)
                return;
            const auto saved = exportPicture(picture, file, kLogFigureScale);
            if (saved)
                self->m_fileChooser->deliver(file);
            Q_EMIT self->statusReported(saved ? self->m_fileChooser->savedWords(file)
                                              : QString::fromStdString(saved.error().message));
        });
}

void SituationExports::saveText()
{
    m_fileChooser->chooseToSave(
        {tr("Export the logs"),
         {tr("Text (*.txt)"), tr("Markdown table (*.md)")},
         0,
         FileCommands::folder(),
         QStringLiteral("logs.txt")},
        [self = QPointer(this), logs = m_logs](const QString &file, int) {
            if (!self)
                return;
            const bool isMarkdown = file.endsWith(u".md", Qt::CaseInsensitive);
            const auto saved = self->m_fileChooser->save(
                file, (isMarkdown ? markdownOf(logs) : textOf(logs)).toUtf8());
            Q_EMIT self->statusReported(saved ? self->m_fileChooser->savedWords(file)
                                              : QString::fromStdString(saved.error().message));
        });
}

} // namespace flotilla
