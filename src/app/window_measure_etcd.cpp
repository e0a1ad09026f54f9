#include "app/window_measure.h"

#include "gui/main_window.h"
#include "session/backend_list.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTextStream>
#include <QTimer>

namespace flotilla {

void measureWithEtcd(MainWindow &window)
{
    constexpr qint64 kMinuteMillis = 60'000;
    constexpr qint64 kWritesPerMinute = 10'200;
    struct Counts {
        QElapsedTimer wallTimer; ///< Started when the cluster first has a leader.
        bool isOpened = false;
        qint64 frames = 0;
        qint64 sentWrites = 0;
        qint64 confirmedWrites = 0;
    };
    const auto counts = std::make_shared<Counts>();
    QObject::connect(&window.session(), &SessionLink::snapshotShown, &window,
                     [counts] { ++counts->frames; });
    QObject::connect(
        &window.session(), &SessionLink::printed, &window,
        [counts](const QString &reply) { counts->confirmedWrites += reply == u"OK" ? 1 : 0; });
    const auto prepare = [counts, &window] {
        if (counts->frames == 0 || window.opener().isOpening())
            return;
        if (!std::exchange(counts->isOpened, true)) {
            const RunSetup setup = plainSetup(3, 1, 0);
            const RunSource source{NewRun{setup}, kEtcdEngine};
            if (!checkSource(source))
                return QCoreApplication::exit(4);
            window.opener().open(LoadedRun{source, setup, LoadedRun::Storage::AsGiven});
            return;
        }
        Q_EMIT window.session().playRequested();
        if (const auto view = window.shown().view; view && view->leader()) {
            counts->frames = 0;
            counts->wallTimer.start();
        }
    };
    auto *timer = new QTimer(&window);
    QObject::connect(timer, &QTimer::timeout, &window, [=, &window] {
        if (!counts->wallTimer.isValid())
            return prepare();
        while (counts->sentWrites < counts->wallTimer.elapsed() * kWritesPerMinute / kMinuteMillis)
            Q_EMIT window.session().backendRequested(
                request::ExecuteTerminalLine{QStringLiteral("put x %1").arg(++counts->sentWrites)});
        if (!counts->wallTimer.hasExpired(kMinuteMillis))
            return;
        timer->stop();
        const QJsonObject found{{QStringLiteral("frames"), counts->frames},
                                {QStringLiteral("writes"), counts->confirmedWrites}};
        QTextStream(stdout) << QJsonDocument(found).toJson(QJsonDocument::Compact) << '\n';
        window.close();
    });
    timer->start(std::chrono::milliseconds(5));
}

} // namespace flotilla
