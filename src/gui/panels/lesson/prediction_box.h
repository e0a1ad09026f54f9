#pragma once

#include "gui/base/key_claims.h"

#include <QFrame>
#include <QList>
#include <QStringList>

#include <cstddef>
#include <optional>

class QAbstractButton;
class QGridLayout;
class QLabel;
class QScrollArea;

namespace flotilla {

/// Shows a lesson's question, with a button for each answer. The box itself takes the focus first,
/// because a focused answer would look as if it had been chosen.
class PredictionBox : public QFrame, public KeyClaimant {
    Q_OBJECT

public:
    /// Creates the box. `parent` must be inside a QScrollArea.
    explicit PredictionBox(QWidget *parent);

    /// Sets the question and creates a button for each option. If `areOptionsShort` is true, the
    /// options are single words, and several of them share a row. Does nothing if the question and
    /// its options are unchanged.
    void setQuestion(const QString &question, const QStringList &options, bool areOptionsShort);
    /// Marks `option` as the reader's answer, or clears the mark if it is empty. The buttons are
    /// enabled only if `mayChange` is true.
    void setChosenOption(std::optional<std::size_t> option, bool mayChange);
    /// Moves the focus to the first answer, or from one answer to the next.
    void focusNextAnswer();
    /// Sets whether the hint "The answers follow below." replaces all answers while some of them
    /// are below the visible area. Without it, the visible answers could be mistaken for the
    /// complete list. The hint is not used if the answers are too tall to be visible all at once.
    void setAllOrNone(bool isOn);
    /// True while a hint replaces the answers; see setAllOrNone().
    [[nodiscard]] bool withholdsAnswers() const;
    /// Returns the question and its options for a screen reader; "" while the box is hidden.
    [[nodiscard]] QString screenReaderText() const;
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const KeyContext &context) const override;

Q_SIGNALS:
    void answered(std::size_t option);

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *answer, QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void updateAnswerMasks();
    void extendScrollToAnswers();

    QScrollArea *m_scrollArea;
    QLabel *m_questionLabel;
    QLabel *m_answersBelowHint;
    QGridLayout *m_answerGrid;
    QStringList m_answerTexts;
    QList<QAbstractButton *> m_answerButtons;
    bool m_hidesClippedAnswers = false;
};

/// A card that says whether the reader's prediction was right, what the answer is, and why.
class PredictionVerdict : public QFrame {
    Q_OBJECT

public:
    enum class Tone { Neutral, Right, Wrong };

    explicit PredictionVerdict(QWidget *parent);

    /// Sets the question that is repeated above the verdict; "" hides it.
    void setQuestion(const QString &question);
    /// Fills the card with `caption` and `reason`, styles it for `tone`, and shows it. Does nothing
    /// if the card already shows these two texts.
    void showResult(Tone tone, const QString &caption, const QString &reason);
    /// Returns all text of the card for a screen reader; "" while the card is hidden.
    [[nodiscard]] QString screenReaderText() const;
    /// Returns the widget that takes the focus for the card, so that a screen reader reads the
    /// card's text.
    [[nodiscard]] QWidget *tabStopWidget() const;

private:
    QLabel *m_verdictLabel;
    QLabel *m_reasonLabel;
    QLabel *m_questionLabel;
};

} // namespace flotilla
