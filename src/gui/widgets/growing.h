#pragma once

class QWidget;

namespace flotilla {

/// Makes a window higher where a text of it has become longer. Else its layout would squeeze the fields.
void growToText(QWidget *window);

} // namespace flotilla
