#include "gui/dialogs/manual.h"

#include "formats/files/held_files.h"
#include "gui/input/key_bindings.h"
#include "gui/input/key_texts.h"

#include <QAction>
#include <QDir>
#include <QHash>
#include <QImage>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPalette>
#include <QRegularExpression>
#include <QResizeEvent>
#include <QScreen>
#include <QSignalBlocker>
#include <QSplitter>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextTable>
#include <QVBoxLayout>
#include <QtMath>

#include <algorithm>

namespace flotilla {

namespace {

const QString kManualFolder = QStringLiteral(":/flotilla/docs/");
enum ItemRole { Source = Qt::UserRole, Content };

/// True if `block` is part of a code block. Qt's Markdown importer sets the language property on
/// each such block, even if the language is "". The font is not a reliable test, because it depends
/// on the installed fonts.
bool isCodeBlock(const QTextBlock &block)
{
    return block.blockFormat().hasProperty(QTextFormat::BlockCodeLanguage);
}

/// True if the code line `block` has the same language as the previous block, and so counts as part
/// of the same example.
bool continuesCodeBlock(const QTextBlock &block)
{
    const QTextBlock before = block.previous();
    return before.blockFormat().property(QTextFormat::BlockCodeLanguage)
           == block.blockFormat().property(QTextFormat::BlockCodeLanguage);
}

/// Returns the anchor that links use for `heading`: "Exit codes" becomes "exit-codes".
QString anchorOf(const QString &heading)
{
    QString anchor;
    for (const QChar c : heading.toLower()) {
        if (c.isLetterOrNumber() || c == u'-' || c == u'_')
            anchor += c;
        else if (c == u' ')
            anchor += u'-';
    }
    return anchor;
}

/// Adds space between paragraphs, a background behind code blocks, and a link anchor to each
/// heading.
void formatBlocks(QTextDocument &document, const QPalette &palette, qreal em)
{
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        QTextCursor cursor(block);
        if (cursor.currentTable() != nullptr)
            continue;
        QTextBlockFormat format = block.blockFormat();
        format.setTopMargin(em * (format.headingLevel() > 0 ? 1.3 : 0.6));
        if (isCodeBlock(block)) {
            format.setTopMargin(continuesCodeBlock(block) ? 0 : em * 0.6);
            format.setBackground(palette.alternateBase());
            format.setLeftMargin(em);
            format.setNonBreakableLines(true);
        }
        cursor.setBlockFormat(format);
        if (format.headingLevel() > 0) {
            QTextCharFormat anchor;
            anchor.setAnchor(true);
            anchor.setAnchorNames({anchorOf(block.text())});
            cursor.select(QTextCursor::BlockUnderCursor);
            cursor.mergeCharFormat(anchor);
        }
    }
}

void formatTables(QTextDocument &document, const QPalette &palette, qreal em)
{
    for (QTextFrame *frame : document.rootFrame()->childFrames()) {
        auto *table = qobject_cast<QTextTable *>(frame);
        if (table == nullptr)
            continue;
        QTextTableFormat format = table->format();
        format.setBorder(1);
        format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
        format.setBorderBrush(palette.mid());
        format.setBorderCollapse(true);
        format.setCellPadding(em * 0.35);
        format.setTopMargin(em * 0.8);
        format.setBottomMargin(em * 0.4);
        table->setFormat(format);
        // If a table follows a code block, Qt's Markdown importer starts the first cell with an
        // empty paragraph. Remove that paragraph, and restore the header's format.
        QTextCursor first = table->cellAt(0, 0).firstCursorPosition();
        if (first.block() != table->cellAt(0, 0).lastCursorPosition().block()) {
            first.deleteChar();
            first.setBlockFormat(table->cellAt(0, 1).firstCursorPosition().blockFormat());
            first.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
            QTextCharFormat bold;
            bold.setFontWeight(QFont::Bold);
            first.mergeCharFormat(bold);
        }
    }
}

/// A browser for the manual. It inserts the user's current keyboard shortcuts into each page, and
/// scales images down to its own width.
class ManualBrowser : public QTextBrowser {
public:
    QVariant loadResource(int type, const QUrl &name) override
    {
        const QVariant loaded = QTextBrowser::loadResource(type, name);
        if (type == QTextDocument::ImageResource) {
            const QImage picture = QImage::fromData(loaded.toByteArray());
            m_originalImages.insert(name, picture);
            return scaledToViewport(picture);
        }
        return type == QTextDocument::MarkdownResource
                   ? withShortcutsInManualPage(QString::fromUtf8(loaded.toByteArray()))
                   : loaded;
    }

protected:
    void doSetSource(const QUrl &name, QTextDocument::ResourceType type) override
    {
        if (source().resolved(name).path() != source().path())
            m_originalImages.clear();
        // Disable the layout while the page loads. Otherwise Qt would lay out the page again for
        // every table cell. Manual::handlePageLoaded() enables the layout again.
        document()->setLayoutEnabled(false);
        QTextBrowser::doSetSource(name, type);
    }

    void resizeEvent(QResizeEvent *event) override
    {
        if (event->size().width() != event->oldSize().width()) {
            for (auto picture = m_originalImages.cbegin(); picture != m_originalImages.cend();
                 ++picture)
                document()->addResource(QTextDocument::ImageResource, picture.key(),
                                        scaledToViewport(picture.value()));
        }
        QTextBrowser::resizeEvent(event);
    }

private:
    /// Returns `picture`, scaled down to the width of the text if it is wider. The scaling is done
    /// here, because QTextDocument does not scale smoothly.
    [[nodiscard]] QImage scaledToViewport(const QImage &picture) const
    {
        const qreal room = viewport()->width() - 2 * document()->documentMargin() - 1;
        if (room < 1 || picture.width() <= room)
            return picture;
        QImage smaller =
            picture.scaledToWidth(qFloor(room * devicePixelRatio()), Qt::SmoothTransformation);
        smaller.setDevicePixelRatio(devicePixelRatio());
        return smaller;
    }

    QHash<QUrl, QImage> m_originalImages; ///< The unscaled images of the open page.
};

} // namespace

Manual::Manual(QWidget *parent)
    : QWidget(parent, Qt::Window), m_searchEdit(new QLineEdit), m_noResultsLabel(new QLabel),
      m_pageList(new QListWidget), m_browser(new ManualBrowser)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Manual"));
    m_searchEdit->setPlaceholderText(tr("Search all pages"));
    m_searchEdit->setAccessibleName(tr("Search all pages"));
    m_searchEdit->setClearButtonEnabled(true);
    m_noResultsLabel->setText(tr("Nothing was found. Try other words."));
    m_noResultsLabel->setWordWrap(true);
    m_noResultsLabel->hide();
    m_pageList->setAccessibleName(tr("Pages"));
    m_pageList->setWordWrap(true);
    m_pageList->setSpacing(2);
    m_pageList->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_browser->setAccessibleName(tr("Manual"));
    m_browser->setOpenExternalLinks(true);
    m_browser->document()->setDocumentMargin(20);

    auto *side = new QWidget;
    auto *sideLayout = new QVBoxLayout(side);
    sideLayout->setContentsMargins(8, 8, 8, 8);
    sideLayout->addWidget(m_searchEdit);
    sideLayout->addWidget(m_noResultsLabel);
    sideLayout->addWidget(m_pageList);
    auto *parts = new QSplitter;
    parts->addWidget(side);
    parts->addWidget(m_browser);
    parts->setStretchFactor(1, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(parts);
    const int em = fontInfo().pixelSize();
    const QSize room = screen()->availableSize() - QSize(40, 80);
    // On a phone, stack the parts vertically, because the manual's text needs the whole width.
    if (room.width() < 480)
        parts->setOrientation(Qt::Vertical);
    parts->setSizes({em * 17, em * 70});
    resize(QSize(em * 87, em * 55).boundedTo(room));

    auto *close = new QAction(this);
    close->setShortcuts({QKeySequence(Qt::Key_Escape), QKeySequence(QKeySequence::Close)});
    auto *find = new QAction(this);
    find->setShortcut(QKeySequence::Find);
    addActions({close, find});
    connect(close, &QAction::triggered, this, &QWidget::close);
    connect(find, &QAction::triggered, m_searchEdit, [this] { m_searchEdit->setFocus(); });
    connect(m_searchEdit, &QLineEdit::textChanged, this, &Manual::filterPages);
    connect(m_searchEdit, &QLineEdit::returnPressed, this, &Manual::findNext);
    connect(m_browser, &QTextBrowser::sourceChanged, this, &Manual::handlePageLoaded);
    connect(m_pageList, &QListWidget::currentItemChanged, this,
            [this](const QListWidgetItem *page) {
                if (page != nullptr)
                    m_browser->setSource(page->data(Source).toUrl());
            });
    fillPageList();
    KeyBindings::follow(this, [this] {
        if (!m_browser->source().isEmpty())
            m_browser->reload();
    });
}

void Manual::open(const QString &page, const QString &heading)
{
    QUrl source(QStringLiteral("qrc") + kManualFolder + page + QStringLiteral(".md"));
    if (!heading.isEmpty())
        source.setFragment(anchorOf(heading));
    m_browser->setSource(source);
}

/// Fills the list with the title of each built-in page. The table of contents comes first, then the
/// pages in the order of its links, and then any other pages.
void Manual::fillPageList()
{
    QStringList names{QStringLiteral("README.md")};
    static const QRegularExpression link(QStringLiteral(R"(\]\(([\w-]+\.md)\))"));
    for (const auto &match :
         link.globalMatch(QString::fromUtf8(bytesOfFile(kManualFolder + names[0]))))
        names << match.captured(1);
    names += QDir(kManualFolder).entryList({QStringLiteral("*.md")});
    names.removeDuplicates();
    for (const QString &name : names) {
        const QString content =
            withShortcutsInManualPage(QString::fromUtf8(bytesOfFile(kManualFolder + name)));
        if (content.isEmpty())
            continue;
        auto *item = new QListWidgetItem(content.section(u'\n', 0, 0).remove(QStringLiteral("# ")));
        item->setData(Source, QUrl(QStringLiteral("qrc") + kManualFolder + name));
        item->setData(Content, content);
        m_pageList->addItem(item);
    }
}

void Manual::handlePageLoaded(const QUrl &source)
{
    const qreal em = fontInfo().pixelSize();
    QTextCursor editing(m_browser->document());
    editing.beginEditBlock(); // Avoids a new layout after every change.
    formatBlocks(*m_browser->document(), palette(), em);
    formatTables(*m_browser->document(), palette(), em);
    editing.endEditBlock();
    m_browser->document()->setLayoutEnabled(true);
    // Scroll to the heading now, because formatBlocks() has only just created the anchors.
    if (source.hasFragment())
        m_browser->scrollToAnchor(source.fragment());
    const QSignalBlocker blocker(m_pageList);
    for (int row = 0; row < m_pageList->count(); ++row) {
        if (m_pageList->item(row)->data(Source).toUrl() == source.adjusted(QUrl::RemoveFragment))
            m_pageList->setCurrentRow(row);
    }
}

/// Hides the pages that do not contain the text `words`. If no page contains that exact text, looks
/// it up in the search index, and lists the pages of the sections found.
void Manual::filterPages(const QString &words)
{
    const auto list = [this](const auto &isListed) {
        bool isAny = false;
        for (int row = 0; row < m_pageList->count(); ++row) {
            QListWidgetItem *page = m_pageList->item(row);
            page->setHidden(!isListed(*page));
            isAny = isAny || !page->isHidden();
        }
        m_noResultsLabel->setVisible(!isAny);
        return isAny;
    };
    m_relatedSections.clear();
    if (list([&words](const QListWidgetItem &page) {
            return page.data(Content).toString().contains(words, Qt::CaseInsensitive);
        }))
        return;
    if (m_sectionSearchIndex.articles().isEmpty())
        m_sectionSearchIndex.add(manualSections());
    for (const ArticleIndex::Match &match : m_sectionSearchIndex.find(words))
        m_relatedSections.append(m_sectionSearchIndex.articles()[match.articleIndex]);
    list([this](const QListWidgetItem &page) {
        return std::ranges::any_of(m_relatedSections, [&page](const Article &section) {
            return page.data(Source).toUrl().fileName() == section.file + QStringLiteral(".md");
        });
    });
}

/// Goes to the next occurrence of the search text, on this page or on the next listed page. If no
/// page contains the exact text, opens the next related section instead.
void Manual::findNext()
{
    if (!m_relatedSections.isEmpty()) {
        m_relatedSections.append(m_relatedSections.takeFirst());
        return open(m_relatedSections.back().file, m_relatedSections.back().title);
    }
    const QString words = m_searchEdit->text();
    if (words.isEmpty() || m_browser->find(words))
        return;
    for (int step = 1; step <= m_pageList->count(); ++step) {
        const int row = (m_pageList->currentRow() + step) % m_pageList->count();
        if (m_pageList->item(row)->isHidden())
            continue;
        m_pageList->setCurrentRow(row);
        m_browser->moveCursor(QTextCursor::Start);
        m_browser->find(words);
        return;
    }
}

} // namespace flotilla
