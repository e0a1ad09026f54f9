#pragma once

#include "formats/situation/situation_text.h"
#include "picture/theme.h"

#include <QPlainTextEdit>

namespace flotilla {

/// A text editor for a table of logs. Colours and tooltips show how the parser has interpreted the
/// words. The caller supplies the parser's result with setClassifiedWords().
class LogsEdit : public QPlainTextEdit {
    Q_OBJECT

public:
    using QPlainTextEdit::QPlainTextEdit;

    void setTheme(const Theme &theme);
    void setClassifiedWords(const QList<situation::ClassifiedWord> &words);
    /// Returns how the parser has interpreted the character at `position`, such as "Term of an
    /// entry".
    [[nodiscard]] QString meaningAt(int position) const;

protected:
    bool viewportEvent(QEvent *event) override;
    void insertFromMimeData(const QMimeData *source) override;

private:
    void highlightWords();

    Theme m_theme = Theme::light();
    QList<situation::ClassifiedWord> m_classifiedWords;
};

} // namespace flotilla
