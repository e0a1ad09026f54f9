#include "app/bench/bench_figures.h"
#include "app/window_measure.h"
#include "gui/main_window.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTextStream>

namespace flotilla {

namespace {

constexpr int kWarmUpFrames = 20;
constexpr int kMeasuredFrames = 240;

/// Measures the CPU time per frame, first while the run plays step by step and then in real time.
class PlaybackCpuMeasurement : public QObject {
public:
    explicit PlaybackCpuMeasurement(MainWindow &window) : QObject(&window), m_window(window)
    {
        connect(&window.session(), &SessionLink::snapshotShown, this,
                &PlaybackCpuMeasurement::countFrame, Qt::QueuedConnection);
    }

private:
    void countFrame()
    {
        if (++m_frames == 1)
            Q_EMIT m_window.session().playRequested();
        if (m_frames == kWarmUpFrames)
            m_cpuBefore = bench::cpuMillis();
        if (m_frames != kWarmUpFrames + kMeasuredFrames)
            return;
        m_cpuMillisPerFrame.append((bench::cpuMillis() - m_cpuBefore) / kMeasuredFrames);
        if (m_cpuMillisPerFrame.size() == 1) {
            m_frames = 0;
            return Q_EMIT m_window.session().speedRequested(1);
        }
        QTextStream(stdout) << QJsonDocument(m_cpuMillisPerFrame).toJson(QJsonDocument::Compact)
                            << '\n';
        m_window.close();
    }

    MainWindow &m_window;
    int m_frames = 0;
    double m_cpuBefore = 0;
    QJsonArray m_cpuMillisPerFrame;
};

} // namespace

void measurePlay(MainWindow &window)
{
    new PlaybackCpuMeasurement(
        window); // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): the window's child
}

} // namespace flotilla
