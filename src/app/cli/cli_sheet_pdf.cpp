#include "app/cli/cli_sheet_pdf.h"

#include "picture/pdf_pages.h"
#include "practice/answer.h"
#include "practice/puzzle.h"
#include "practice/question_table.h"
#include "practice/quiz.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QCoreApplication>
#include <QFontMetrics>
#include <QPainter>
#include <QPdfWriter>
#include <QTextDocument>

#include <algorithm>
#include <map>
#include <memory>

namespace flotilla {

namespace {

class SheetText {
    Q_DECLARE_TR_FUNCTIONS(Sheet)
};

/// Writes blocks of rich text to a PDF. A block is not split between pages, so a block that is
/// taller than a page is cut off.
class SheetPdfWriter {
public:
    SheetPdfWriter(QByteArray *bytes, const QString &title, const QPageSize &paper)
        : m_buffer(bytes), m_writer(&m_buffer)
    {
        constexpr int kDotsPerInch = 96;
        constexpr qreal kMarginMillimetres = 16;
        m_buffer.open(QIODevice::WriteOnly);
        m_writer.setTitle(title);
        m_writer.setCreator(QStringLiteral("Flotilla " FLOTILLA_VERSION));
        m_writer.setResolution(kDotsPerInch);
        m_writer.setPageSize(paper);
        m_writer.setPageMargins(QMarginsF(1, 1, 1, 1) * kMarginMillimetres,
                                QPageLayout::Millimeter);
        m_painter.begin(&m_writer);
    }

    /// Starts a new page, and restarts the page numbers. `heading` is rich text for the top of this
    /// page and the following pages.
    void beginSection(const QString &heading)
    {
        m_heading = heading;
        m_pageNumber = 0;
        startPage();
    }

    void addBlock(const QString &html)
    {
        QTextDocument block;
        layOut(block, html);
        if (m_nextBlockY + block.size().height() > m_writer.height())
            startPage();
        draw(block);
    }

    [[nodiscard]] const QString &unprintableCharacter() const { return m_unprintableCharacter; }

private:
    void startPage()
    {
        if (m_nextBlockY > 0)
            m_writer.newPage();
        m_nextBlockY = 0;
        QTextDocument heading;
        layOut(heading, QStringLiteral("<table width='100%'><tr><td>") + m_heading
                            + QStringLiteral("</td><td align='right'>%1</td></tr></table><hr>")
                                  .arg(++m_pageNumber));
        draw(heading);
    }

    void layOut(QTextDocument &block, const QString &html) const
    {
        constexpr int kFontPixels = 13;
        QFont font;
        font.setPixelSize(kFontPixels);
        font.setHintingPreference(QFont::PreferNoHinting);
        block.setDefaultFont(font);
        block.setDefaultStyleSheet(QStringLiteral("p, ul { margin-top: 5px; margin-bottom: 5px }"));
        block.setUseDesignMetrics(true);
        block.setDocumentMargin(0);
        block.setHtml(html);
        block.setTextWidth(m_writer.width());
    }

    void draw(const QTextDocument &block)
    {
        constexpr qreal kGap = 16;
        QAbstractTextDocumentLayout::PaintContext context;
        context.palette.setColor(QPalette::Text, Qt::black);
        m_painter.save();
        m_painter.translate(0, m_nextBlockY);
        block.documentLayout()->draw(&m_painter, context);
        m_painter.restore();
        noteTextOfPdf(block);
        m_nextBlockY += block.size().height() + kGap;
        const QFontMetrics metrics(block.defaultFont());
        for (const char32_t character : block.toPlainText().toUcs4())
            if (m_unprintableCharacter.isEmpty() && QChar::isLetter(character)
                && !metrics.inFontUcs4(character))
                m_unprintableCharacter = QString::fromUcs4(&character, 1);
    }

    QBuffer m_buffer;
    QPdfWriter m_writer;
    QPainter m_painter;
    QString m_heading;
    QString m_unprintableCharacter;
    int m_pageNumber = 0;
    qreal m_nextBlockY = 0;
};

QString sheetHtmlElement(const char *tag, const QString &text)
{
    return QStringLiteral("<%1>%2</%1>")
        .arg(QLatin1StringView(tag), text.toHtmlEscaped().replace(u'\n', QStringLiteral("<br>")));
}

QString sheetTitleHtml(const QString &number, const QString &title)
{
    return QStringLiteral("<p><b>%1 %2</b></p>").arg(number, title.toHtmlEscaped());
}

QString sheetLogTableHtml(const practice::Question &question)
{
    const auto [rows, firstEntryColumn] = practice::questionTableOf(question);
    QString html =
        QStringLiteral("<table cellspacing='2' cellpadding='2' style='margin-left:20px'>");
    for (qsizetype row = 0; row < rows.size(); ++row) {
        html += QStringLiteral("<tr>");
        for (qsizetype column = 0; column < rows[row].size(); ++column) {
            const bool isEntry = row > 0 && column >= firstEntryColumn;
            const auto &highlighted = question.highlighted;
            const bool isMarked = highlighted && highlighted->server.value == row - 1
                                  && column
                                         == (highlighted->index == Index{}
                                                 ? 0
                                                 : firstEntryColumn + highlighted->index.value - 1);
            html += QStringLiteral("<td align='center' %1 style='%2'>&nbsp;%3&nbsp;</td>")
                        .arg(QLatin1StringView(isMarked  ? "bgcolor='#bbbbbb'"
                                               : isEntry ? "bgcolor='#eeeeee'"
                                                         : ""),
                             QLatin1StringView(isMarked   ? "font-weight:bold"
                                               : row == 0 ? "font-size:10px"
                                                          : ""),
                             rows[row][column].toHtmlEscaped());
        }
        html += QStringLiteral("</tr>");
    }
    return html + QStringLiteral("</table>");
}

QString sheetQuestionPartHtml(const practice::QuestionPart &part)
{
    constexpr qsizetype kMostInlineLabelLength = 20;
    QString html = QStringLiteral("<p>") + sheetHtmlElement("i", part.prompt);
    const bool isInOneLine = std::all_of(part.options.begin(), part.options.end(),
                                         [](const practice::QuestionPart::Option &option) {
                                             return option.label.size() <= kMostInlineLabelLength;
                                         });
    for (const practice::QuestionPart::Option &option : part.options)
        html += QLatin1StringView(isInOneLine ? " &nbsp; &nbsp; " : "<br>")
                + QStringLiteral("[&nbsp;&nbsp;&nbsp;]&nbsp;")
                + option.label.toHtmlEscaped().replace(u' ', QStringLiteral("&nbsp;"));
    return html + (part.options.empty() ? u' ' + QString(30, u'_') : QString())
           + QStringLiteral("</p>");
}

QString sheetQuestionHtml(const QString &number, const practice::Question &question)
{
    QString html = sheetTitleHtml(number, question.headline) + sheetLogTableHtml(question)
                   + sheetHtmlElement("p", question.text);
    if (!question.facts.isEmpty()) {
        html += QStringLiteral("<ul>");
        for (const QString &fact : question.facts)
            html += sheetHtmlElement("li", fact);
        html += QStringLiteral("</ul>");
    }
    for (const practice::QuestionPart &part : question.parts)
        html += sheetQuestionPartHtml(part);
    return html;
}

/// Formats one student's tasks as HTML. Each task gives one block for the question sheet and one
/// for the answer key.
class SheetTaskFormatter {
public:
    struct Blocks {
        QString sheet;
        QString key;
    };

    [[nodiscard]] Blocks format(const practice::Task &task, int number, bool showsPoints)
    {
        m_number = m_numberWithPoints = QStringLiteral("%1.").arg(number);
        if (showsPoints)
            m_numberWithPoints += u' ' + SheetText::tr("(points: %1)").arg(task.points);
        m_title = task.title();
        return std::visit([this](const auto &content) { return this->blocksOf(content); },
                          task.content);
    }

private:
    [[nodiscard]] Blocks blocksOf(const practice::Question &question, const QString &reason) const
    {
        return {sheetQuestionHtml(m_numberWithPoints, question),
                sheetTitleHtml(m_number, answerWords(question, question.right))
                    + sheetHtmlElement("p", reason)};
    }
    [[nodiscard]] Blocks blocksOf(const practice::QuestionTask &task) const
    {
        const auto question = makeQuestion(task.kind, task.grade, task.seed);
        Blocks blocks = blocksOf(question, solution(question).reason);
        blocks.key +=
            QStringLiteral("<p style='font-size:10px'>flotilla-cli question %1 --grade %2 "
                           "--seed %3</p>")
                .arg(task.kind, difficultyId(task.grade))
                .arg(task.seed);
        return blocks;
    }
    [[nodiscard]] Blocks blocksOf(const practice::SituationTask &task) const
    {
        return blocksOf(*task.question, solution(*task.question).reason);
    }
    [[nodiscard]] Blocks blocksOf(const practice::RolePlayTask &task)
    {
        std::unique_ptr<practice::Quiz> &run = m_roleQuizzes[task.seed];
        if (!run)
            run = practice::makeRolePlayQuiz(task.seed);
        practice::Question question = run->selectQuestion(task.index % run->size());
        question.headline = SheetText::tr("%1: %2").arg(question.title, question.headline);
        return blocksOf(question, run->solution(question).reason);
    }
    [[nodiscard]] Blocks blocksOf(const practice::PredictionTask &task) const
    {
        const practice::Prediction &asked = task.prediction();
        return {sheetTitleHtml(m_numberWithPoints, m_title)
                    + sheetHtmlElement("p", SheetText::tr("Read this lesson in Flotilla.")),
                sheetTitleHtml(m_number, asked.rightOptionsWords())
                    + sheetHtmlElement("p", asked.text) + sheetHtmlElement("p", asked.reason)};
    }
    [[nodiscard]] Blocks blocksOf(const practice::PuzzleTask &task) const
    {
        const QString title = sheetTitleHtml(m_numberWithPoints, task.puzzle->title);
        return {title + sheetHtmlElement("p", SheetText::tr("Solve this puzzle in Flotilla.")),
                title
                    + sheetHtmlElement("p", SheetText::tr("Moves in a shortest solution: %1")
                                                .arg(task.puzzle->par.value_or(0)))};
    }

    QString m_number;
    QString m_numberWithPoints; ///< The task's number, followed by its points if points are shown.
    QString m_title;
    /// A cache of the role-play quizzes ("You are S2"), keyed by seed.
    std::map<std::uint64_t, std::unique_ptr<practice::Quiz>> m_roleQuizzes;
};

void addStudentsSheet(const practice::Assignment &assignment, const QString &student,
                      SheetPdfWriter &sheet, SheetPdfWriter &key)
{
    const QString title = sheetHtmlElement("b", assignment.title) + QStringLiteral("<br>");
    const QString name = student.isEmpty() ? QString(40, u'_') : student;
    sheet.beginSection(title + SheetText::tr("Name: %1").arg(name).toHtmlEscaped());
    key.beginSection(title
                     + SheetText::tr("Key: %1")
                           .arg(student.isEmpty() ? assignment.id() : student)
                           .toHtmlEscaped());
    sheet.addBlock(sheetHtmlElement(
        "p", SheetText::tr("Each box is a log entry, and shows its term. The indexes "
                           "of the entries are above them.")));
    const bool showsPoints = std::ranges::any_of(
        assignment.tasks, [](const practice::Task &task) { return task.points != 1; });
    SheetTaskFormatter tasks;
    int place = 0;
    for (const practice::Task &task : assignment.tasksForStudent(student)) {
        const SheetTaskFormatter::Blocks blocks = tasks.format(task, ++place, showsPoints);
        sheet.addBlock(blocks.sheet);
        key.addBlock(blocks.key);
    }
}

} // namespace

SheetPdfs sheetPdfsOf(const practice::Assignment &assignment, const QStringList &students,
                      const QPageSize &paper, const practice::ProgressCallback &progress)
{
    SheetPdfs pdfs;
    {
        SheetPdfWriter sheet(&pdfs.questions, assignment.title, paper);
        SheetPdfWriter key(&pdfs.key, assignment.title, paper);
        for (qsizetype done = 0; done < students.size(); ++done) {
            progress("sheets made", done, students.size());
            addStudentsSheet(assignment, students[done], sheet, key);
        }
        pdfs.unprintableCharacter = sheet.unprintableCharacter();
    }
    makeSearchable(pdfs.questions);
    makeSearchable(pdfs.key);
    return pdfs;
}

} // namespace flotilla
