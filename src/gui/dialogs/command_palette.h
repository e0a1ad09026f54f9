#pragma once

#include "gui/base/selection.h"
#include "gui/input/commands.h"
#include "gui/search/window_search.h"

#include <QFrame>
#include <QPointer>

#include <optional>

class QLabel;
class QLineEdit;
class QListView;
class QPushButton;
class QStandardItemModel;

namespace flotilla {

/// A line for a question or a few letters of a command, and the results; Enter opens the first.
/// It lies over the top of the cluster and goes with the focus.
class CommandPalette : public QFrame {
    Q_OBJECT

public:
    CommandPalette(const Commands *commands, Selection *selection, QWidget *window);

    /// Opens the palette over the area `over` of the window. `serverNames` are the names by which a
    /// query can refer to a server, as in "crash S2".
    void open(const QRect &over, const QStringList &serverNames);

Q_SIGNALS:
    void answerChosen(const QString &file);
    void sectionChosen(const QString &page, const QString &heading);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void filter(const QString &typed);
    /// Returns the search results for `typed`. If `typed` is an instruction that names a server,
    /// such as "crash S2", also selects that server, so that the command acts on it. Otherwise
    /// restores the user's own selection.
    [[nodiscard]] QList<SearchRow> rowsFor(const QString &typed);
    void restoreSelection();
    void showFound();
    void showAnswer(const QModelIndex &index);
    void run(const QModelIndex &index);
    void giveWay();
    void fit();

    const Commands *m_commands;
    QPointer<Selection> m_selection;
    /// The user's own selection, saved while a query such as "crash S2" has selected a server in
    /// its place; empty otherwise.
    std::optional<Hit> m_chosenBefore;
    QLineEdit *m_line;
    QLabel *m_note;
    QListView *m_list;
    QLabel *m_answer;
    QPushButton *m_show;
    QStandardItemModel *m_model;
    std::optional<WindowSearch> m_search; ///< made when it is first needed
    QList<SearchRow> m_found;          ///< by row
    QPointer<QWidget> m_focusBefore;
    QRect m_over;
    QStringList m_serverNames;
};

} // namespace flotilla
