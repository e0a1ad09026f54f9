#include <QAbstractButton>
#include <QAccessible>
#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMetaEnum>
#include <QWidget>

#include <emscripten/bind.h>

#include <string>

namespace {

/// Returns the name of `role` in the enum, such as "ButtonMenu".
QString roleName(QAccessible::Role role)
{
    return QString::fromLatin1(QMetaEnum::fromType<QAccessible::Role>().valueToKey(role));
}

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
        {QStringLiteral("role"), roleName(element->role())},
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

/// Returns all buttons with a menu that exist now, visible or not, as JSON. Some of them are not
/// in the list of visibleElements(), such as those on the menu bar.
std::string menuButtons()
{
    QJsonArray buttons;
    for (QWidget *widget : QApplication::allWidgets()) {
        if (qobject_cast<QAbstractButton *>(widget) == nullptr
            || QAccessible::queryAccessibleInterface(widget)->role() != QAccessible::ButtonMenu)
            continue;
        const QPoint centre = widget->mapToGlobal(widget->rect().center());
        buttons.append(QJsonObject{
            {QStringLiteral("name"), widget->objectName()},
            {QStringLiteral("visible"), widget->isVisible()},
            {QStringLiteral("x"), centre.x()},
            {QStringLiteral("y"), centre.y()},
        });
    }
    return QJsonDocument(buttons).toJson(QJsonDocument::Compact).toStdString();
}

} // namespace

EMSCRIPTEN_BINDINGS(flotilla)
{
    emscripten::function("look", &visibleElements);
    emscripten::function("menuButtons", &menuButtons);
}
