#pragma once

#include "picture/theme.h"

#include <QTableView>

namespace flotilla {

class StoryDelegate;
class StoryModel;
struct StoryRow;

/// Shows the rows of a StoryModel. It keeps StoryModel::currentRow() visible, unless the user has
/// scrolled away from that row or is searching. Row heights are computed on demand.
class StoryView : public QTableView {
    Q_OBJECT

public:
    StoryView(StoryModel *model, QWidget *parent);

    void setTheme(const Theme &theme);
    /// Does nothing, because Qt's keyboard search would build the caption of every step.
    void keyboardSearch(const QString & /*search*/) override {}

Q_SIGNALS:
    /// Emitted when the user activates a step, an event or a bookmark in order to go there.
    void chosen(const flotilla::StoryRow &row);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;

private:
    void followCurrentStep();
    void selectCurrentStep();
    void scrollToRow(int row);
    int updateRowHeight(int row);
    void handleScrolled();
    void activateRow(const QModelIndex &index);
    void setRowUnfolded(const QModelIndex &index, bool isUnfolded);

    StoryModel *m_model;
    StoryDelegate *m_delegate;
    int m_highlightedRow = -1; ///< StoryModel::currentRow() at the last change of the model.
    bool m_followsCurrentStep = true;
    bool m_isAutoScrolling = false;
    bool m_isUnfoldArrowPressed = false;
};

} // namespace flotilla
