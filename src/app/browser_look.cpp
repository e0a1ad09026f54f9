#include <QAccessible>
#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QWidget>

#include <emscripten/bind.h>

#include <string>

namespace {

/// Appends `element` and its visible descendants to `all`, as a screen reader would find them.
void appendVisibleElements(QJsonArray &all, QAccessibleInterface *element)
{
    if (!element || element->state().invisible)
        return;
    const QRect place = element->rect();
    const QObject *object = element->object();
    all.append(QJsonObject{
        {QStringLiteral("name"), object ? object->objectName() : QString()},
        {QStringLiteral("text"), element->text(QAccessible::Name)},
        {QStringLiteral("value"), element->text(QAccessible::Value)},
        {QStringLiteral("description"), element->text(QAccessible::Description)},
        {QStringLiteral("enabled"), !element->state().disabled},
        {QStringLiteral("x"), place.center().x()},
        {QStringLiteral("y"), place.center().y()},
        {QStringLiteral("width"), place.width()},
        {QStringLiteral("height"), place.height()},
    });
    for (int i = 0; i < element->childCount(); ++i)
        appendVisibleElements(all, element->child(i));
}

/// Returns the visible accessibility elements of the application's windows as JSON. The tests of
/// the web page use this list to find out where to click and what is shown.
std::string visibleElements()
{
    QJsonArray all;
    for (QWidget *window : QApplication::topLevelWidgets()) {
        if (window->isVisible())
            appendVisibleElements(all, QAccessible::queryAccessibleInterface(window));
    }
    return QJsonDocument(all).toJson(QJsonDocument::Compact).toStdString();
}

} // namespace

EMSCRIPTEN_BINDINGS(flotilla)
{
    emscripten::function("look", &visibleElements);
}
