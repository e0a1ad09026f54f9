#pragma once

#include <QFrame>

#include <memory>

namespace flotilla {

namespace Ui {
class VerdictCard;
}

/// A card that shows feedback, such as a hint or the reason why an answer is wrong. It starts
/// hidden, and showVerdict() shows it.
class VerdictCard : public QFrame {
    Q_OBJECT

public:
    enum class Tone { Note, Right, Wrong };
    struct Content {
        Tone tone = Tone::Note;
        QString title;
        QString reason = {};
        QString buttonText = {}; ///< Empty to hide the button.
        QString footnote = {};
    };

    explicit VerdictCard(QWidget *parent);
    ~VerdictCard() override;

    /// Shows the card and announces it to screen readers. An enclosing QScrollArea scrolls to the
    /// card shortly afterwards.
    void showVerdict(const Content &content);
    [[nodiscard]] QWidget *button() const;
    /// Returns the title label. When it gets the focus, a screen reader reads the card's texts.
    [[nodiscard]] QWidget *titleLabel() const;

Q_SIGNALS:
    void buttonClicked();

private:
    void scrollIntoView();

    std::unique_ptr<Ui::VerdictCard> m_ui;
};

} // namespace flotilla
