#pragma once

#include "picture/log_figure.h"
#include "picture/paragraph.h"
#include "sim/situation/flaws.h"

#include <QWidget>

#include <optional>

namespace flotilla {

/// Draws a table of logs with the verdicts on it, and lets the user edit the table cell by cell.
class SituationStage : public QWidget {
    Q_OBJECT

public:
    SituationStage();

    void setTheme(const Theme &theme);
    void setSituation(const situation::Situation &logs, const situation::Annotation &answers,
                      const situation::Reason &detail, bool isImpossible);
    /// Highlights the cells that the explanation of the selected entry or server refers to.
    void setHighlightedCells(std::vector<situation::CellPosition> cells);

    /// Returns the selected cell. Index 0 is the server itself, and the index after the last entry
    /// is the free cell for appending.
    [[nodiscard]] situation::CellPosition selectedCell() const { return m_selectedCell; }
    void select(situation::CellPosition spot);
    /// Returns the rectangle of the cell `spot`, in widget coordinates.
    [[nodiscard]] QRectF rectOf(situation::CellPosition spot) const { return m_grid.cell(spot); }

    // These four functions request an edit by emitting edited(), if the edit is possible. All but
    // addServer() act on the selected server.
    void toggleCrashed();
    void toggleLeader();
    void removeServer();
    void addServer();

Q_SIGNALS:
    /// Emitted with the logs that result from an edit. The stage shows them only after
    /// setSituation() is called.
    void edited(const flotilla::situation::Situation &logs);
    void selectionChanged();

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;

private:
    void layOut();
    void moveSelectionBy(int rows, int columns);
    void typeDigit(std::uint32_t digit);
    void eraseEntry(std::uint32_t index);
    template <typename Change>
    void editSelectedRow(const Change &change);

    Theme m_theme = Theme::light();
    situation::Situation m_logs;
    situation::Annotation m_verdictAnnotation;
    situation::Reason m_detailReason;
    bool m_isSituationImpossible = false;
    std::vector<situation::CellPosition> m_highlightedCells;
    situation::CellPosition m_selectedCell{NodeId{0}, 1};
    /// True while the user is typing a term into the selected cell. The next digit then extends the
    /// cell's term, unless the term would become too large.
    bool m_isTypingTerm = false;
    situation::LogGrid m_grid;
    QRectF m_titleBox;
    QRectF m_detailBox;
    /// The area for the circle of servers; empty if the circle is left out.
    QRectF m_electionCircleBox;
    QRectF m_tableBox;
    Paragraph m_titleText;
    Paragraph m_detailText;
    Paragraph m_hintText;
};

} // namespace flotilla
