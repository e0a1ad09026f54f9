#pragma once

#include <QFrame>
#include <QTimer>

#include <functional>

class QHBoxLayout;
class QLabel;
class QPushButton;
class QToolButton;

namespace flotilla {

/// A message or an offer to the user, shown among the notices. It goes away when there was time to read it, unless
/// it is a problem or has a button.
class MessageBar : public QFrame {
    Q_OBJECT

public:
    enum class Tone { Offer, Note, Problem };

    explicit MessageBar(QWidget *parent);

    /// Shows a text and, if actionText is not empty, a button that runs the action and closes the message.
    void tell(Tone tone, const QString &text, const QString &actionText = {},
              std::function<void()> action = {});
    /// Gives the current message a second button, where there is room for it; nullptr removes it.
    /// briefText replaces the command's name in a narrow bar.
    void offerAlso(QAction *command, const QString &briefText = {});
    /// Lets the current message go away when there was time to read it, even if it has a button.
    void fade();
    [[nodiscard]] bool isFading() const { return m_reading.isActive(); }
    /// Changes the text of the current message, without announcing it again.
    void reword(const QString &text);
    /// Lets the current message end as soon as check() finds that this returns true, and not by itself.
    void endWhen(std::function<bool()> isOver);
    void check();
    /// Closes the message if it is an offer.
    void withdrawOffer();
    [[nodiscard]] QString text() const;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void act();

    QLabel *m_text;
    QString m_plainText; ///< The text of the label, without the marks that let long words wrap.
    QPushButton *m_button;
    QToolButton *m_second = nullptr; ///< made when it is first needed
    QAction *m_command = nullptr;    ///< of that
    QString m_briefText;             ///< of that
    QHBoxLayout *m_buttons;
    std::function<void()> m_action;
    std::function<bool()> m_isOver;
    QTimer m_reading;
    Tone m_tone = Tone::Offer;
};

} // namespace flotilla
