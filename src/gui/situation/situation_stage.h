#pragma once

#include "picture/log_figure.h"
#include "picture/paragraph.h"
#include "sim/situation/flaws.h"

#include <QWidget>

#include <optional>

namespace flotilla {

/// Shows a situation with its answers, and lets the user change it cell by cell.
class SituationStage : public QWidget {
    Q_OBJECT

public:
    SituationStage();

    void setTheme(const Theme &theme);
    void setSituation(const situation::Situation &logs, const situation::Annotation &answers,
                      const situation::Reason &detail, bool isImpossible);
    /// Marks the cells that the reason for the selected entry or server is about.
    void setHighlightedCells(std::vector<situation::CellPosition> cells);

    /// Returns the selected cell. Index 0 is the server itself, and the last one is free.
    [[nodiscard]] situation::CellPosition selectedCell() const { return m_selectedCell; }
    void select(situation::CellPosition spot);
    /// Returns where a cell is drawn.
    [[nodiscard]] QRectF rectOf(situation::CellPosition spot) const { return m_grid.cell(spot); }

    // These change the selected server.
    void toggleCrashed();
    void toggleLeader();
    void removeServer();
    void addServer();

Q_SIGNALS:
    /// Emitted with the situation that the user wants; the stage shows it when it is set.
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
    bool m_isTypingTerm = false; ///< the next digit continues the term in the selected cell
    situation::LogGrid m_grid;
    QRectF m_titleBox;
    QRectF m_detailBox;
    QRectF m_electionCircleBox; ///< empty if there is no room for it
    QRectF m_tableBox;
    Paragraph m_titleText;
    Paragraph m_detailText;
    Paragraph m_hintText;
};

} // namespace flotilla
