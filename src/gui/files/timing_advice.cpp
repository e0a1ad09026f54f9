#include "gui/files/timing_advice.h"

#include "model/time_text.h"

#include <QCoreApplication>

namespace flotilla {

namespace {

struct AdviceText {
    Q_DECLARE_TR_FUNCTIONS(TimingAdvice)
};

QString millis(Duration duration)
{
    return AdviceText::tr("%1 ms").arg(QString::fromStdString(withoutZeros(inMillis(duration, 3))));
}

} // namespace

QString timingAdvice(const RaftOptions &options, Duration latencyMax)
{
    const Duration shortest = options.electionTimeoutMin;
    const Duration silence{options.heartbeat.micros + latencyMax.micros};
    if (silence.micros >= shortest.micros)
        return AdviceText::tr(
                   "No leader will last: a heartbeat can take %1, but followers start an election "
                   "after %2. Shorten the heartbeat interval, or increase the election timeout.")
            .arg(millis(silence), millis(shortest));
    if (2 * latencyMax.micros >= shortest.micros)
        return AdviceText::tr(
                   "Elections may fail: votes can take %1 to arrive, but the next election can "
                   "start after %2. Reduce the network latency, or increase the election timeout.")
            .arg(millis(Duration{2 * latencyMax.micros}), millis(shortest));
    if (options.electionTimeoutMax.micros - shortest.micros < latencyMax.micros)
        return AdviceText::tr("Split votes are likely: all election timeouts are within %1, but a "
                              "RequestVote can take %2. Choose a wider range of election timeouts.")
            .arg(millis(Duration{options.electionTimeoutMax.micros - shortest.micros}),
                 millis(latencyMax));
    return {};
}

} // namespace flotilla
