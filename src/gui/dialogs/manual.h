#pragma once

#include "gui/search/article_index.h"

#include <QUrl>
#include <QWidget>

class QLabel;
class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace flotilla {

/// Shows the manual in a separate window, with a list of its pages beside the open page. The window
/// is not modal, so the run continues while the user reads.
class Manual : public QWidget {
    Q_OBJECT

public:
    explicit Manual(QWidget *parent = nullptr);

    /// Opens the page named `page`, such as "scenario". Scrolls to `heading`, or to the top if
    /// `heading` is empty.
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
    /// The search index of the manual's sections, built on first use.
    ArticleIndex m_sectionSearchIndex;
    /// The sections that the search index finds for the query. Empty if a page contains the exact
    /// query. findNext() opens the first section and moves it to the end of the list.
    QList<Article> m_relatedSections;
};

} // namespace flotilla
