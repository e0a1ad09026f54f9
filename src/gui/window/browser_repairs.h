#pragma once

#include <QObject>

namespace flotilla {

/// Works around limitations of Qt for WebAssembly, for all widgets of the application:
/// * It disables the context menus of scroll bars and spin boxes, and the dragging of selected
///   text. These need a nested event loop, which would abort the program in a browser.
/// * It removes Paste from the context menus of text fields. Qt learns the content of the browser's
///   clipboard only from the key for Paste, so that item would insert an old text.
/// * It focuses the first input field of a dialog. Qt would skip that field, because it activates
///   the dialog before the fields are visible.
/// * It keeps the cells of lists and tables up to date for screen readers. Qt does so only after
///   detecting a screen reader, and in a browser it never detects one.
class BrowserRepairs : public QObject {
public:
    explicit BrowserRepairs(QObject *parent);
};

} // namespace flotilla
