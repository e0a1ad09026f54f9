#pragma once

#include <utility>

#include "gui/panels/panel.h"

#include <memory>
#include <vector>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QTextEdit;

namespace flotilla {

/// Shows the most recent log output of the etcd members, up to the point in the run that the window
/// shows. A double click on a line takes the window to that line's time.
class OutputPanel : public Panel {
    Q_OBJECT

public:
    OutputPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);

    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    using Lines = std::vector<std::shared_ptr<const OutputLine>>;

    [[nodiscard]] Lines filteredLines() const;
    void updateText();
    void rebuildText();
    void appendLine(const OutputLine &line);

    QComboBox *m_memberFilter;
    QLineEdit *m_textFilter;
    QCheckBox *m_warningsOnlyBox;
    QCheckBox *m_rawLinesCheckBox;
    QTextEdit *m_outputView;
    Theme m_theme;
    /// True if the view should scroll to new lines. It is cleared when the user scrolls away from
    /// the last line, and set when the user scrolls back or the text is rebuilt.
    bool m_followsLastLine = true;
    std::shared_ptr<const Lines> m_allLines;
    /// The number of lines in m_allLines up to the time that the window shows.
    std::ptrdiff_t m_lineCountAtShownTime = 0;
    Lines m_shownLines; ///< The lines in m_outputView, one per text block.
};

} // namespace flotilla
