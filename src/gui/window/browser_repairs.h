#pragma once

#include <QObject>

namespace flotilla {

/// Works around the gaps of Qt for WebAssembly, in any widget of the program:
/// * It turns off the context menus of scroll bars and spin boxes, and the dragging of selected
///   text. These need a nested event loop, which would end the program.
/// * It gives the focus to the first field of a dialog. Qt activates a dialog before its fields are
///   visible, and therefore moves the focus on to the next widget.
/// * It keeps the cells of lists and tables current for screen readers. Qt does that only while it
///   knows of a screen reader, which it never does in a browser.
class BrowserRepairs : public QObject {
public:
    explicit BrowserRepairs(QObject *parent);
};

} // namespace flotilla
