#pragma once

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

/// A lesson's question, with a button for each answer. The box takes the focus first, since an
/// answer with the focus would look chosen.
class PredictionBox : public QFrame {
    Q_OBJECT

public:
    /// parent: within a QScrollArea.
    explicit PredictionBox(QWidget *parent);

    /// Sets the question. areOptionsShort: the options are single words, which share a row.
    void setQuestion(const QString &question, const QStringList &options, bool areOptionsShort);
    /// Marks the reader's answer. mayChange: the buttons can be pressed.
    void setChosenOption(std::optional<std::size_t> option, bool mayChange);
    /// Moves the focus to the first answer, or from one answer to the next.
    void focusNextAnswer();
    /// While this is on, a hint replaces answers that the lower edge of the page would cut, since
    /// a part of them would look like all.
    void setAllOrNone(bool isOn);
    /// True while that hint is shown.
    [[nodiscard]] bool withholdsAnswers() const;
    /// Returns the question and its options for a screen reader; "" while the box is hidden.
    [[nodiscard]] QString screenReaderText() const;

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

/// Says whether a prediction was right, what the answer is, and why.
class PredictionVerdict : public QFrame {
    Q_OBJECT

public:
    enum class Tone { Neutral, Right, Wrong };

    explicit PredictionVerdict(QWidget *parent);

    /// Names the question above the verdict; "" for none.
    void setQuestion(const QString &question);
    /// Shows the card.
    void showResult(Tone tone, const QString &caption, const QString &reason);
    /// Returns the whole card for a screen reader; "" while it is hidden.
    [[nodiscard]] QString screenReaderText() const;
    /// Returns the tab stop at which a screen reader says words().
    [[nodiscard]] QWidget *tabStopWidget() const;

private:
    QLabel *m_verdictLabel;
    QLabel *m_reasonLabel;
    QLabel *m_questionLabel;
};

} // namespace flotilla
