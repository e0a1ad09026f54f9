#include "gui/panels/why/inspector_panel.h"

#include "gui/panels/why/inspector_model.h"
#include "gui/widgets/elided_label.h"
#include "gui/widgets/empty_note.h"
#include "gui/widgets/plain_tip.h"
#include "gui/widgets/reader_name.h"
#include "gui/widgets/row_copier.h"
#include "gui/widgets/set_up.h"

#include <QAction>
#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QTreeView>

namespace flotilla {

InspectorPanel::InspectorPanel(SessionLink *link, Selection *selection, Commands *commands,
                               QWidget *parent)
    : Panel(link, selection, commands, parent), m_fold(new QCheckBox(this)),
      m_kind(new ElidedLabel(this)), m_list(new QTreeView(this)), m_model(new InspectorModel(this))
{
    auto *column = columnIn(this, {9, 1, 0, 0});
    setAttribute(Qt::WA_StyledBackground);
    m_fold->setObjectName(QStringLiteral("inspectorFold"));
    m_fold->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_kind->setObjectName(QStringLiteral("inspectedKind"));
    m_kind->setTextFormat(Qt::PlainText); // commands stand in it
    m_kind->setContentsMargins(3, 0, 12, 0);
    column->addWidget(m_fold);
    column->addWidget(m_kind);
    column->addWidget(m_list, 1);
    connect(m_fold, &QCheckBox::toggled, this, [this](bool isOpen) {
        follow();
        Q_EMIT unfolded(isOpen);
    });
    commands->when(CommandId::Inspect, this, [this] { m_fold->setChecked(true); });
    setUpList();
    new EmptyNote(m_list, tr("Point at a server, message, link or client, or select one. This "
                             "panel shows its state."));
    connect(selection, &Selection::changed, this, [this] {
        if (isVisible())
            follow();
    });
    connect(m_model, &QAbstractItemModel::modelReset, this, [this] {
        for (int row = 0; row < m_model->rowCount(); ++row)
            m_list->setFirstColumnSpanned(row, {}, m_model->line(row).isHeading);
    });
    follow();
}

void InspectorPanel::setUpList()
{
    m_list->setObjectName(QStringLiteral("inspectorView"));
    m_list->setAccessibleName(tr("State of the selection"));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setRootIsDecorated(false);
    m_list->setIndentation(0);
    m_list->setHeaderHidden(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_list->setModel(m_model);
    m_list->header()->setStretchLastSection(true);
    m_list->header()->setMinimumSectionSize(20);

    const auto addCopy = [this](const QString &text, const QString &tip, bool selectedOnly) {
        auto *copy = new QAction(text, m_list);
        copy->setToolTip(tip);
        copy->setStatusTip(tip);
        connect(copy, &QAction::triggered, this, [this, selectedOnly] {
            QGuiApplication::clipboard()->setText(this->text(selectedOnly));
        });
        m_list->addAction(copy);
        return copy;
    };
    QAction *copy = addCopy(tr("&Copy"), tr("Copy the selected lines"), true);
    copy->setShortcut(QKeySequence::Copy);
    copy->setShortcutContext(Qt::WidgetShortcut);
    addCopy(tr("Copy &all"), tr("Copy all lines of the inspector"), false);
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);
}

void InspectorPanel::beginRun()
{
    follow();
}

void InspectorPanel::showSnapshot(const Snapshot &)
{
    follow();
}

void InspectorPanel::setTheme(const Theme &theme)
{
    m_model->setTheme(theme);
    m_kind->setFont(theme.font(theme.readingSize()));
    m_list->header()->resizeSection(InspectorModel::FieldColumn,
                                    static_cast<int>(theme.readingSize() * 11));
    m_list->doItemsLayout();
}

void InspectorPanel::fold()
{
    m_fold->setChecked(false);
}

void InspectorPanel::follow()
{
    const Inspection inspection = inspect(shown(), selection().current());
    const QString name = inspection.name.isEmpty() ? tr("State of the selection")
                                                   : tr("State of %1").arg(inspection.name);
    m_fold->setText(name);
    setReaderName(m_fold, name);
    m_list->setVisible(m_fold->isChecked());
    m_kind->setText(inspection.kind);
    m_kind->setToolTip(inspection.kind.isEmpty() ? QString() : plainTip(inspection.kind));
    m_kind->setVisible(m_fold->isChecked() && !inspection.kind.isEmpty());
    m_model->show(inspection.lines);
}

QString InspectorPanel::text(bool selectedOnly) const
{
    const Inspection all = inspect(shown(), selection().current());
    QString text = selectedOnly ? QString() : all.name + u'\t' + all.kind + u'\n';
    const QItemSelectionModel *selected = m_list->selectionModel();
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (selectedOnly && !selected->isRowSelected(row))
            continue;
        const InspectionLine &line = m_model->line(row);
        text += asCell(line.field) + (line.isHeading ? QString() : u'\t' + asCell(line.value)) + u'\n';
    }
    return text;
}

} // namespace flotilla
