#pragma once

#include <QObject>
#include <QPointer>
#include <QString>

#include <functional>
#include <memory>

class QMimeData;

namespace flotilla {

/// Copies for commands that confirm it to the user, and reads for commands other than Paste.
///
/// QClipboard is enough on a desktop. In a browser, it is only the program's own copy of the
/// clipboard. The browser may refuse to take its content, and updates it only when the user presses
/// the key for Paste.
class Clipboard : public QObject {
public:
    using Confirmation = std::function<void()>;

    /// Returns the instance, which the QApplication owns.
    [[nodiscard]] static Clipboard &instance();

    /// Copies `content`. Calls `confirm` when the system's clipboard has it, unless `context` has
    /// been destroyed or something else has been copied by then.
    void copy(std::unique_ptr<QMimeData> content, QObject *context, Confirmation confirm);
    void copy(const QString &text, QObject *context, Confirmation confirm);
    /// Returns the text in the system's clipboard, or "" if a browser does not reveal it.
    [[nodiscard]] QString text() const;

    /// Makes each copy wait for finishCopy() if `isInBrowser` is true.
    void setInBrowser(bool isInBrowser) { m_isInBrowser = isInBrowser; }
    /// Reports whether the system has accepted the latest copy.
    void finishCopy(bool isAccepted);

private:
    using QObject::QObject;

    QPointer<QObject> m_context;
    Confirmation m_confirm; ///< Empty if no copy is waiting.
    bool m_isInBrowser = false;
};

} // namespace flotilla
