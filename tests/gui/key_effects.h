#pragma once

#include "gui/base/words.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/canvas/cut_tool.h"
#include "gui/main_window.h"
#include "gui/situation/situation_stage.h"
#include "gui/time/tape_view.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QLineEdit>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QScrollBar>

#include <map>

namespace flotilla::test {

/// The state of everything in a window that a key can change, apart from the run.
class KeyEffects {
public:
    explicit KeyEffects(MainWindow &window)
    {
        const QWidget *popup = QApplication::activePopupWidget();
        m_texts[QStringLiteral("focus")] = nameOf(QApplication::focusWidget());
        m_texts[QStringLiteral("popup")] = nameOf(popup);
        if (window.shown().view)
            m_positions[QStringLiteral("time")] = window.shown().view->now.micros;
        m_positions[QStringLiteral("moment")] = static_cast<qint64>(window.shown().moment());
        for (const QWidget *widget : window.findChildren<QWidget *>())
            if (widget->isVisible() && widget->window()->windowType() != Qt::Popup) {
                addText(*widget);
                addPosition(*widget);
            }
    }

    bool operator==(const KeyEffects &) const = default;

    /// Returns the object name of `widget`, or else the name of its class. The editor of a spin box
    /// or a combo box has the name of that box.
    [[nodiscard]] static QString nameOf(const QWidget *widget)
    {
        if (widget == nullptr)
            return QStringLiteral("none");
        if (qobject_cast<QAbstractSpinBox *>(widget->parentWidget()) != nullptr
            || qobject_cast<QComboBox *>(widget->parentWidget()) != nullptr)
            return nameOf(widget->parentWidget());
        if (widget->objectName() == u"answerButton")
            return QStringLiteral("answer %1").arg(answerNumberOf(*widget));
        return widget->objectName().isEmpty()
                   ? QString::fromLatin1(widget->metaObject()->className()).section(u':', -1)
                   : widget->objectName();
    }

    /// Returns the name of the focused widget, and its text if it has one.
    [[nodiscard]] QString focusAndText() const
    {
        const QString focus = m_texts.at(QStringLiteral("focus"));
        return m_texts.contains(focus) ? focus + u' ' + m_texts.at(focus) : focus;
    }

    /// Returns a phrase for each difference from `before`. A part that has appeared or disappeared
    /// is left out, and so is a field that has only lost its cursor.
    [[nodiscard]] QStringList changesSince(const KeyEffects &before) const
    {
        QStringList changes;
        for (const auto &[name, text] : m_texts)
            if (before.m_texts.contains(name) && before.m_texts.at(name) != text
                && unmarked(before.m_texts.at(name)) != text)
                changes << name + u' ' + text;
        for (const auto &[name, position] : m_positions)
            if (before.m_positions.contains(name) && before.m_positions.at(name) != position)
                changes << name
                               + (position > before.m_positions.at(name) ? QStringLiteral(" +")
                                                                         : QStringLiteral(" -"));
        return changes;
    }

private:
    [[nodiscard]] static qsizetype answerNumberOf(const QWidget &answer)
    {
        return answer.parentWidget()->findChildren<QWidget *>(answer.objectName()).indexOf(&answer)
               + 1;
    }

    /// Returns `text` in quotation marks, with "|" at the cursor or brackets around the selection.
    [[nodiscard]] static QString marked(QString text, int from, int to)
    {
        if (from == to)
            text.insert(from, u'|');
        else
            text.insert(to, u']').insert(from, u'[');
        return u'“' + text.replace(u'\n', u'↵') + u'”';
    }

    [[nodiscard]] static QString unmarked(QString text)
    {
        return text.remove(u'|').remove(u'[').remove(u']');
    }

    [[nodiscard]] static QString selectionOf(const ClusterCanvas &stage)
    {
        static const QStringList kKinds =
            QStringLiteral("nothing endpoint message link entry").split(u' ');
        const Hit &chosen = stage.selection().chosen();
        const auto *endpoint = std::get_if<NodeId>(&chosen);
        const QString name = endpoint != nullptr
                                 ? flotilla::nameOf(*stage.view(), *endpoint)
                                 : kKinds.at(static_cast<qsizetype>(chosen.index()));
        return (stage.isNavigated() ? QStringLiteral("navigates, selects ")
                                    : QStringLiteral("selects "))
               + name;
    }

    void addText(const QWidget &widget)
    {
        const auto add = [&](const QString &text) { m_texts[nameOf(&widget)] = text; };
        if (const auto *edit = qobject_cast<const QLineEdit *>(&widget)) {
            // Qt's spin boxes keep a selection that they show only while they have the focus.
            if (!edit->hasFocus())
                add(u'“' + edit->text() + u'”');
            else if (edit->hasSelectedText())
                add(marked(edit->text(), edit->selectionStart(), edit->selectionEnd()));
            else
                add(marked(edit->text(), edit->cursorPosition(), edit->cursorPosition()));
        } else if (const auto *editor = qobject_cast<const QPlainTextEdit *>(&widget)) {
            add(marked(editor->toPlainText(), editor->textCursor().selectionStart(),
                       editor->textCursor().selectionEnd()));
        } else if (const auto *choice = qobject_cast<const QComboBox *>(&widget)) {
            add(u'“' + choice->currentText() + u'”');
        } else if (const auto *stage = qobject_cast<const ClusterCanvas *>(&widget)) {
            add(selectionOf(*stage));
        } else if (qobject_cast<const CutTool *>(&widget) != nullptr) {
            add(u'“' + widget.accessibleDescription() + u'”');
        } else if (const auto *table = qobject_cast<const SituationStage *>(&widget)) {
            add(QStringLiteral("selects row %1, column %2")
                    .arg(table->selectedCell().server.value + 1)
                    .arg(table->selectedCell().index));
        } else if (const auto *bar = qobject_cast<const QMenuBar *>(&widget)) {
            const QAction *title = bar->activeAction();
            add(title != nullptr ? Commands::nameOf(title) : QStringLiteral("left"));
        }
    }

    void addPosition(const QWidget &widget)
    {
        const auto add = [&](const char *what, qint64 position) {
            m_positions[nameOf(&widget) + u' ' + QLatin1StringView(what)] = position;
        };
        if (const auto *list = qobject_cast<const QAbstractItemView *>(&widget)) {
            add("row", list->currentIndex().row());
            add("selection", list->selectionModel()->selectedIndexes().size());
        } else if (const auto *area = qobject_cast<const QScrollArea *>(&widget)) {
            add("scrolls", area->verticalScrollBar()->value());
        } else if (const auto *slider = qobject_cast<const QSlider *>(&widget)) {
            add("value", slider->value());
        } else if (const auto *tape = qobject_cast<const TapeView *>(&widget)) {
            add("zoom", -(tape->place().to - tape->place().from).micros);
        }
    }

    std::map<QString, QString> m_texts;
    /// Numbers that may depend on fonts and sizes, so that only the sign of a change is reported.
    std::map<QString, qint64> m_positions;
};

} // namespace flotilla::test
