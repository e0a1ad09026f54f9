#pragma once

#include "gui/base/key_claims.h"

#include <QSpinBox>

namespace flotilla {

/// A field for a whole number, in which the user can also type its specialValueText().
class CountBox : public QSpinBox, public KeyClaimant {
public:
    using QSpinBox::QSpinBox;

    void stepBy(int steps) override;
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const KeyContext &context) const override;

protected:
    QValidator::State validate(QString &text, int &position) const override;
    [[nodiscard]] int valueFromText(const QString &text) const override;
    void focusInEvent(QFocusEvent *event) override;

private:
    [[nodiscard]] QString withoutSuffix(const QString &text) const;

    /// True if an arrow has changed the number since the field got the focus.
    bool m_isStepped = false;
};

} // namespace flotilla
