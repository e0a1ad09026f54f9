#pragma once

#include <QFrame>

#include <memory>

namespace flotilla {

namespace Ui {
class VerdictCard;
}

/// Says whether an answer or a move was right, and why. It is hidden while it has nothing to say.
class VerdictCard : public QFrame {
    Q_OBJECT

public:
    enum class Tone { Note, Right, Wrong };
    struct Content {
        Tone tone = Tone::Note;
        QString title;
        QString reason = {};
        QString buttonText = {}; ///< "": there is none
        QString footnote = {};
    };

    explicit VerdictCard(QWidget *parent);
    ~VerdictCard() override;

    /// Shows the card, scrolls to it, and announces it to screen readers.
    void showVerdict(const Content &content);
    [[nodiscard]] QWidget *button() const;
    /// Returns the tab stop at which a screen reader says the whole card.
    [[nodiscard]] QWidget *titleLabel() const;

Q_SIGNALS:
    void buttonClicked();

private:
    void scrollIntoView();

    std::unique_ptr<Ui::VerdictCard> m_ui;
};

} // namespace flotilla
