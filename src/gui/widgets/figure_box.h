#pragma once

#include "core/result.h"
#include "gui/base/key_claims.h"

#include <QDoubleSpinBox>

namespace flotilla {

/// A field for a number, shown without trailing zeros: "5 %", "0.25 %". It takes both decimal signs,
/// whatever the language. It does not filter what is typed. Instead, it refuses a wrong text as a
/// whole when the user leaves the field.
class FigureBox : public QDoubleSpinBox, public KeyClaimant {
    Q_OBJECT

public:
    explicit FigureBox(QWidget *parent);

    /// Sets the value. If it is unchanged, a text that the user is typing stays.
    void showValue(double number);
    /// Returns why the current text cannot be applied; "" if it can, or if the field is empty.
    [[nodiscard]] QString refusal() const;
    /// Applies the typed text. If it is refused, selects it, emits refused() and returns false.
    bool applyText();

    [[nodiscard]] QString textFromValue(double value) const override;
    [[nodiscard]] double valueFromText(const QString &text) const override;
    QValidator::State validate(QString &text, int &place) const override;
    void stepBy(int steps) override;
    /// Does nothing. Qt would remove the group separators, and so read "2,5,1" as 251.
    void fixup(QString & /*text*/) const override {}

    /// Room for four digits: there is no more in a narrow panel.
    [[nodiscard]] QSize minimumSizeHint() const override;
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const KeyContext &context) const override;

Q_SIGNALS:
    void refused(const QString &reason);

protected:
    /// Returns the text that follows the number, such as " %".
    [[nodiscard]] virtual QString unitText() const { return suffix(); }
    /// Parses `typed`, which has ASCII digits and signs, and lacks the trailing unitText().
    [[nodiscard]] virtual Result<double> parse(const QString &typed) const;

    /// A click on the empty part puts the cursor behind the unit. A digit then replaces the number.
    void keyPressEvent(QKeyEvent *event) override;
    bool focusNextPrevChild(bool next) override;
    void focusOutEvent(QFocusEvent *event) override;
    /// Only who has the focus turns it: else it would be turned while its panel is scrolled.
    void wheelEvent(QWheelEvent *event) override;

private:
    [[nodiscard]] QString withoutUnit(const QString &text) const;
    [[nodiscard]] Result<double> checkedValue(const QString &text) const;
};

/// Returns the first refusal() among the FigureBoxes of `form`, or "".
[[nodiscard]] QString refusalIn(const QWidget *form);
/// Calls applyText() for the FigureBoxes of `form`. Returns false at the first refused text.
[[nodiscard]] bool applyFiguresIn(const QWidget *form);

/// The second of a pair is never under the first.
void keepInOrder(FigureBox *least, FigureBox *most);

} // namespace flotilla
