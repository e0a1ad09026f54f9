#pragma once

#include <utility>

#include "gui/panel.h"

#include <memory>
#include <vector>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QTextEdit;

namespace flotilla {

/// The members' own log output, up to the time that the window shows. A double click on a line goes to its time.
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
    bool m_followsLastLine = true; ///< the reader has not scrolled away from the last line
    std::shared_ptr<const Lines> m_allLines;
    std::ptrdiff_t m_lineCountAtShownTime = 0; ///< of these, up to the time that is shown
    Lines m_shownLines;                        ///< one for each block of the text
};

} // namespace flotilla
