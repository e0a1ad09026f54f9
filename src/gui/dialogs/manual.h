#pragma once

#include "gui/search/article_index.h"

#include <QUrl>
#include <QWidget>

class QLabel;
class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace flotilla {

/// The manual in a window of its own: a list of its pages, and the page that is open. It can be read
/// beside the main window, which continues meanwhile.
class Manual : public QWidget {
    Q_OBJECT

public:
    explicit Manual(QWidget *parent = nullptr);

    /// Opens a page by its name, such as "scenario", at a heading or at its top.
    void open(const QString &page, const QString &heading = {});

private:
    void fillPageList();
    void handlePageLoaded(const QUrl &source);
    void filterPages(const QString &words);
    void findNext();

    QLineEdit *m_searchEdit;
    QLabel *m_noResultsLabel;
    QListWidget *m_pageList;
    QTextBrowser *m_browser;
    ArticleIndex m_sectionSearchIndex; ///< filled when it is first needed
    QList<Article> m_relatedSections;  ///< if no page has the exact words; the next to show first
};

} // namespace flotilla
