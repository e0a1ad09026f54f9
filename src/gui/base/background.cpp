#include "gui/base/background.h"

#include <QCoreApplication>
#include <QPointer>

#include <algorithm>

namespace flotilla {

QThreadPool &backgroundPool()
{
    static QPointer<QThreadPool> pool;
    if (pool.isNull()) {
        pool = new QThreadPool(QCoreApplication::instance());
        // On one CPU, an export would otherwise hold up all other work.
        pool->setMaxThreadCount(std::max(2, pool->maxThreadCount()));
        // The work may use fonts, which the application destroys before its children.
        qAddPostRoutine([] { pool->waitForDone(); });
    }
    return *pool;
}

} // namespace flotilla
