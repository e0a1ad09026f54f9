#pragma once

#include <QFrame>
#include <QTimer>

#include <functional>

class QLabel;
class QPushButton;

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
    /// Changes the text of the current message, without announcing it again.
    void reword(const QString &text);
    /// Lets the current message end as soon as check() finds that this returns true, and not by itself.
    void endWhen(std::function<bool()> isOver);
    void check();
    /// Closes the message if it is an offer.
    void withdrawOffer();
    [[nodiscard]] QString text() const;

private:
    void act();

    QLabel *m_text;
    QPushButton *m_button;
    std::function<void()> m_action;
    std::function<bool()> m_isOver;
    QTimer m_reading;
    Tone m_tone = Tone::Offer;
};

} // namespace flotilla
