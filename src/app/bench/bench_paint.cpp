#include "app/bench/bench_figures.h"
#include "picture/lettering.h"
#include "picture/stage/stage_painter.h"
#include "sim/pure_engine.h"

#include <QFontMetricsF>
#include <QImage>

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace flotilla::bench {

namespace {

/// Frames in which a message goes from one server to the other: 10 ms at 1/50 of the wall clock's pace.
constexpr int kFrames = 30;

struct Scene {
    std::size_t servers = 0;
    std::uint32_t messages = 0;
    std::uint32_t logLength = 0;
};

ServerView serverOf(std::size_t place, const Scene &scene, Instant now)
{
    ServerView server;
    server.id = Names::serverId(place);
    server.name = "S" + std::to_string(place + 1);
    server.status.currentTerm = Term{4};
    server.status.role = place == 2 ? Role::Leader : Role::Follower;
    for (std::uint32_t entry = 0; entry < scene.logLength; ++entry)
        server.log.append({Term{1 + entry / 4000}, nullptr});
    server.status.lastLogIndex = server.status.commitIndex = server.log.lastIndex();
    server.timer = {now - Duration::millis(80), now + Duration::millis(120)};
    return server;
}

MessageBody bodyOf(std::uint32_t place)
{
    switch (place % 4) {
    case 0:
        return AppendEntries{};
    case 1:
        return AppendEntries{Index{}, Term{}, {Entry{Term{4}, nullptr}}, Index{}};
    case 2:
        return AppendEntriesReply{place % 8 == 2, Index{3}, std::nullopt};
    default:
        return RequestVote{};
    }
}

/// Of one of the frames; the next one is a little later.
ClusterView viewOf(const Scene &scene, std::uint32_t frame)
{
    ClusterView view;
    view.now = Instant{10'000'000};
    for (std::size_t i = 0; i < scene.servers; ++i) {
        view.servers.push_back(serverOf(i, scene, view.now));
        view.voters.insert(view.servers.back().id);
    }
    for (std::uint32_t i = 0; i < scene.messages; ++i) {
        const NodeId from = Names::serverId(i % scene.servers);
        const NodeId to =
            Names::serverId((i + 1 + i / scene.servers % (scene.servers - 1)) % scene.servers);
        MessageView message;
        message.id = i + 1;
        message.message =
            std::make_shared<const Message>(Message{from, to, Term{3 + i % 3}, bodyOf(i)});
        constexpr std::uint32_t kWay = 10'000;
        const std::uint32_t gone = (i * 37 + frame * kWay / kFrames) % kWay;
        message.sent = view.now - Duration{gone};
        message.arrives = message.sent + Duration{kWay};
        view.inFlight.push_back(std::move(message));
    }
    return view;
}

/// What the window's stage does each frame, while messages fly: it keeps what stands still, and the
/// figures that it has drawn before.
class Reel {
public:
    Reel(const Scene &scene, QSize size) : m_image(size, QImage::Format_RGB32)
    {
        for (std::uint32_t frame = 0; frame < kFrames; ++frame)
            m_views.push_back(viewOf(scene, frame));
        m_layout = stageLayoutOf(m_views.front(), QRectF(m_image.rect()), m_theme);
    }

    /// CPU a frame.
    double millis()
    {
        const double before = fineCpuMillis();
        for (const ClusterView &view : m_views) {
            QPainter painter(&m_image);
            m_stage.paint(painter, view, m_theme, m_layout, {});
        }
        return (fineCpuMillis() - before) / kFrames;
    }

private:
    Theme m_theme = Theme::light();
    QImage m_image;
    std::vector<ClusterView> m_views;
    StageLayout m_layout;
    StagePainter m_stage;
};

/// Returns the least time of each reel: what disturbs a frame only makes it dearer. The reels take
/// turns, so that a slow second of the machine does not change their ratios.
template <std::size_t count>
std::array<double, count> leastMillis(std::array<Reel, count> reels)
{
    std::array<double, count> least{};
    least.fill(std::numeric_limits<double>::max());
    for (int round = 0; round <= kRounds; ++round) // the first warms up
        for (std::size_t i = 0; i < count; ++i)
            least[i] = std::min(least[i], reels[i].millis());
    return least;
}

/// Returns the CPU time of the stage for one frame, with 15 servers that append to logs of 10,000.
Result<double> stageMillis(QSize size)
{
    constexpr std::uint32_t kEntries = 10'000;
    RunSetup setup = workload();
    setup.addVotersUpTo(kMaxServers);
    PureEngine engine(std::move(setup));
    engine.keepTimeline();
    if (auto started = engine.start(); !started)
        return started.error();
    for (std::uint32_t i = 0; i < kEntries + 1000; ++i)
        (void)engine.act(act::Submit{Names::clientId(i % kClients),
                                     "put k" + std::to_string(i % 7) + ' ' + std::to_string(i), {}});
    while (engine.ledger().size() < kEntries + 100)
        if (auto done = engine.run(engine.now() + Duration::millis(100)); !done)
            return done.error();

    const Timeline timeline = engine.timeline();
    const Theme theme = Theme::light();
    QImage image(size, QImage::Format_RGB32);
    const StageLayout layout = stageLayoutOf(engine.view(), image.rect(), theme);
    StagePainter stage;
    Instant at = engine.now() - Duration::millis(2 * kFrames * (kRounds + 1));
    std::vector<double> rounds;
    for (int round = 0; round <= kRounds; ++round) {
        const double before = fineCpuMillis();
        for (int frame = 0; frame < kFrames; ++frame, at = at + Duration::millis(2)) {
            const ClusterView view = timeline.at(at);
            StageContent content;
            content.headline = headlineOf(view);
            QPainter painter(&image);
            stage.paint(painter, view, theme, layout, content);
        }
        rounds.push_back((fineCpuMillis() - before) / kFrames);
    }
    return median(std::move(rounds));
}

/// Returns the CPU time for shortening and laying out the labels of eight similar writes of
/// `value`. Their keys are numbered from `firstKey`; new numbers bypass the cache of labels.
double labelMillis(const QString &value, int firstKey)
{
    const Theme theme = Theme::light();
    QPainter unused;
    Lettering lettering(unused, theme);
    const Lettering::Type type{11};
    QStringList set;
    for (int key = firstKey; key < firstKey + 8; ++key)
        set << QStringLiteral("orders/2027/customer-%1/status=%2").arg(key).arg(value);
    const double before = fineCpuMillis();
    for (const QString &text : set)
        for (const qreal width : {60.0, 90.0, 150.0}) {
            const QString broken = lettering.brokenAmong(text, set, type, width - 20, width);
            for (const QString &line : broken.split(u'\n'))
                (void)lettering.width(line, type);
            (void)lettering.width(lettering.fittedAmong(text, set, type, width), type);
        }
    return fineCpuMillis() - before;
}

/// Returns the values whose labels are measured, each with the name of its script. ASCII is first.
std::vector<std::pair<QString, QString>> valuesOfScripts()
{
    return {{QStringLiteral("ASCII"), QStringLiteral("The parcel has left the warehouse today")},
            {QStringLiteral("emoji"), QStringLiteral("📦 The parcel has left the warehouse today")},
            {QStringLiteral("Thai"), QStringLiteral("พัสดุของคุณออกจากคลังสินค้าแล้วเมื่อเช้านี้")},
            {QStringLiteral("Arabic"), QStringLiteral("غادر الطرد المستودع في صباح هذا اليوم")},
            {QStringLiteral("Chinese"), QStringLiteral("您的包裹已于今天上午离开仓库正在运往目的地")}};
}

/// Returns a warning that names the scripts which are drawn as boxes, or "" if there are none.
QString missingFontWarning()
{
    const QFontMetricsF metrics(Theme::light().base);
    QStringList scripts;
    for (const auto &[script, value] : valuesOfScripts())
        if (!metrics.inFontUcs4(value.toUcs4().constFirst()))
            scripts << script;
    return scripts.isEmpty() ? QString()
                             : QStringLiteral("no font is installed for %1, so the time for labels "
                                              "is that of boxes")
                                   .arg(scripts.join(QStringLiteral(", ")));
}

/// Returns the time for labels in the slowest of several scripts, divided by the time in ASCII.
double labelRatioOfScripts()
{
    const auto values = valuesOfScripts();
    std::vector<double> least(values.size(), std::numeric_limits<double>::max());
    int firstKey = 1000;
    for (int round = 0; round <= kRounds; ++round) // The first round loads the fonts.
        for (std::size_t i = 0; i < values.size(); ++i, firstKey += 10)
            least[i] = std::min(least[i], labelMillis(values[i].second, firstKey));
    return *std::max_element(least.begin() + 1, least.end()) / least.front();
}

} // namespace

Result<Done> measurePaint(Figures &figures)
{
    using B = Figure::Bound;
    const QString unit = QStringLiteral("ms of CPU a frame");
    const QString ratio = QStringLiteral("ratio");
    const QSize small(1280, 800);
    const QSize large(1920, 1080);
    const QString name = QStringLiteral("paint: %1 servers, %2 messages, %3");
    const QString atSmallName = name.arg(7).arg(200).arg(QStringLiteral("1280x800"));
    const QString atLargeName = name.arg(7).arg(200).arg(QStringLiteral("1920x1080"));
    const auto add = [&](const QString &what, const char *label, double value, double limit,
                         const QString &in) {
        figures.push_back({what, QString::fromLatin1(label), value, B::AtMost, limit, in});
    };
    const auto [smallEmpty, smallFilled, largeEmpty, largeFilled, crowded] = leastMillis<5>(
        {Reel({7, 200, 0}, small), Reel({7, 200, 10'000}, small), Reel({7, 200, 0}, large),
         Reel({7, 200, 10'000}, large), Reel({15, 300, 10'000}, large)});
    add(atSmallName + QStringLiteral(", log of 10,000"),
        "7 servers, 200 messages, 10,000 entries, 1280x800", smallFilled, 4, unit);
    add(atSmallName + QStringLiteral(", log of 10,000 / of 0"),
        "time with 10,000 entries / with empty logs, 1280x800", smallFilled / smallEmpty, 1.2,
        ratio);
    // What is drawn grows with the picture's sides, what is filled with its area: at most by as much
    // as that, which still leaves half of a frame at 60 a second.
    const double more = double(large.width() * large.height()) / (small.width() * small.height());
    add(atLargeName + QStringLiteral(", log of 10,000"),
        "7 servers, 200 messages, 10,000 entries, 1920x1080", largeFilled, 4 * more, unit);
    add(atLargeName + QStringLiteral(", log of 10,000 / of 0"),
        "time with 10,000 entries / with empty logs, 1920x1080", largeFilled / largeEmpty, 1.2,
        ratio);
    add(atLargeName + QStringLiteral(" / at 1280x800"), "time at 1920x1080 / at 1280x800",
        largeFilled / smallFilled, more, ratio);
    add(name.arg(15).arg(300).arg(QStringLiteral("1920x1080")),
        "15 servers, 300 messages, 10,000 entries, 1920x1080", crowded, 8, unit);
    const auto stage = stageMillis(large);
    if (!stage)
        return stage.error();
    add(QStringLiteral("paint: the stage, 15 servers, 1920x1080, log of 10,000"),
        "15 servers that append to 10,000 entries, 1920x1080", *stage, 8, unit);
    add(QStringLiteral("paint: labels, slowest script / ASCII"),
        "time for labels in the slowest script / in ASCII", labelRatioOfScripts(), 2, ratio);
    figures.back().warning = missingFontWarning();
    return Done{};
}

} // namespace flotilla::bench
