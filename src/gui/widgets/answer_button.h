#pragma once

#include <QPushButton>

class QLabel;

namespace flotilla {

/// A button for one of several answers. It shows plain text with word wrap, and can also be pressed
/// with Enter.
class AnswerButton : public QPushButton {
public:
    /// Creates a button with the text `words`. Set `isShort` for a short text in a row of several
    /// buttons: the text is then centred, with narrow margins.
    AnswerButton(const QString &words, bool isShort, QWidget *parent);

    void setWords(const QString &words);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    QLabel *m_label;
};

} // namespace flotilla
