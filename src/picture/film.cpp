#include "picture/film.h"

#include "explain/telling/step_clock.h"
#include "formats/files/held_files.h"
#include "model/time_text.h"
#include "picture/gif_writer.h"
#include "picture/moving_picture.h"
#include "picture/stage/stage_painter.h"
#include "picture/text.h"

#include <QDir>
#include <QFileInfo>
#include <QPainter>
#include <QSaveFile>

#include <algorithm>
#include <cmath>
#include <optional>

namespace flotilla {

namespace {

/// Returns the layout of the stage in a frame of `film`, with text of the size in `theme`.
StageLayout stageLayoutIn(const Film &film, const ClusterView &view, const Theme &theme)
{
    return stageLayoutOf(view, {QPointF(), QSizeF(film.size)}, theme,
                         {.wishes = film.wishes,
                          .hasFooter = film.diagram.has_value(),
                          .isPresented = !film.diagram && theme.scale > 1});
}

/// Returns the number of frames at the constant Film::pace, without the pauses at bookmarks. The
/// result is capped at Film::kMostFrames + 1, which means that the film is too long.
std::size_t framesAtConstantPace(const Film &film)
{
    const double seconds = double((film.to - film.from).micros) / 1e6 / film.pace;
    return static_cast<std::size_t>(std::clamp<double>(
        std::floor(seconds * film.framesPerSecond + 1e-9) + 1, 0, Film::kMostFrames + 1));
}

/// Returns the number of frames for which the film pauses at `bookmark`. Returns 0 if the bookmark
/// is outside the film's time range, or if Film::isStage is false.
std::size_t framesOfBookmark(const Film &film, const ExportedBookmark &bookmark)
{
    constexpr double kSecondsToLook = 1;
    if (!film.isStage || !bookmark.isWithin(film.from, film.to))
        return 0;
    const double seconds = readingSeconds(bookmark.caption.toStdString(), {}) + kSecondsToLook;
    return static_cast<std::size_t>(std::ceil(seconds * film.framesPerSecond));
}

std::vector<Film::Shot> shotsAtConstantPace(const Film &film)
{
    const double seconds = 1.0 / film.framesPerSecond;
    std::vector<Film::Shot> all(framesAtConstantPace(film));
    for (int frame = 0; Film::Shot & shot : all) {
        shot.at = std::min(film.to,
                           film.from + Duration{std::llround(frame++ * seconds * film.pace * 1e6)});
        shot.moment = film.timeline.lastUpTo(shot.at);
        if (film.pace <= kFastestTold)
            shot.news =
                newsAt(film.timeline, placeInPlay(film.timeline, shot.moment, shot.at), kAudienceTelling);
    }
    return all;
}

std::vector<Film::Shot> shotsInSteps(const Film &film)
{
    const Timeline &timeline = film.timeline;
    const Instant end = std::min(film.to, timeline.frontier());
    const std::size_t steps = timeline.story().stepsUpTo(timeline.lastUpTo(end));
    // Start just before `film.from`, so that the film includes the steps at exactly that time.
    std::uint64_t moment = timeline.lastUpTo(film.from - Duration{1});
    StepClock clock;
    clock.jumpTo(timeline, placeAfter(timeline, moment, film.from));
    std::vector<Film::Shot> all;
    const auto isOver = [&] {
        return !all.empty() && all.back().at >= end && clock.steps() >= steps && clock.readingLeft() <= 0;
    };
    for (Instant now = film.from; std::ssize(all) <= Film::kMostFrames && !isOver();) {
        if (!clock.isUnderWay())
            clock.aimWithin(timeline, moment, now, end, Gait::Play);
        clock.pass(all.empty() ? 0 : 1.0 / film.framesPerSecond);
        now = clock.now();
        moment = clock.momentIn(timeline, moment);
        all.push_back({moment, now, clock.news(timeline, kAudienceTelling)});
    }
    return all;
}

/// Returns the marks that the logs have in any of the `shots` of `film`.
PassingMarks passingMarksIn(const Film &film, const std::vector<Film::Shot> &shots)
{
    PassingMarks marks;
    if (!film.isStage || film.diagram)
        return marks;
    for (std::size_t i = 0; i < shots.size(); ++i)
        if (i == 0 || shots[i].moment != shots[i - 1].moment)
            marks = withMarksOf(marks, film.timeline.at(shots[i].moment));
    return marks;
}

/// Draws its frames one after the other.
class Projector {
public:
    explicit Projector(const Film &film)
        : m_film(film), m_shots(film.shots()), m_stageTheme(film.stageTheme()),
          m_passingMarks(passingMarksIn(film, m_shots))
    {
    }

    [[nodiscard]] QImage frame(int number)
    {
        QImage image((QSizeF(m_film.size) * m_film.scale).toSize(), QImage::Format_RGB32);
        image.setDevicePixelRatio(m_film.scale);
        QPainter painter(&image);
        painter.setRenderHint(QPainter::Antialiasing);
        const Film::Shot &shot = m_shots[static_cast<std::size_t>(number)];
        const ClusterView view = viewAt(m_film.timeline, {shot.moment, shot.at});
        if (m_film.isStage)
            paintStage(painter, view, shot);
        else
            paintServers(painter, view);
        return image;
    }

private:
    [[nodiscard]] QRectF rect() const { return {QPointF(), QSizeF(m_film.size)}; }

    void paintStage(QPainter &painter, const ClusterView &view, const Film::Shot &shot)
    {
        const Timeline &timeline = m_film.timeline;
        StageContent content;
        const std::uint64_t moment = shot.moment;
        content.headline = headlineAt(timeline, moment, view, m_film.violations, shot.news);
        if (!shot.bookmark.isEmpty())
            content.headline = withBookmark(std::move(content.headline), shot.bookmark.toStdString());
        content.headline = withLookAt(std::move(content.headline), timeline, moment, shot.entry);
        content.named = entriesLookedAt(content.headline);
        content.corner = exportedTime(view.now);
        content.marks.fixedLegend = m_passingMarks;
        content.hasDiagramKey = m_film.diagram.has_value();
        const StageLayout layout = stageLayoutIn(m_film, view, m_stageTheme);
        std::optional<Diagram> diagram;
        if (m_film.diagram)
            content.diagram = &diagram.emplace(
                m_diagrams.make({timeline, moment, view.now, false, *m_film.diagram}, layout.body,
                                layout.em, m_film.theme));
        m_stage.paint(painter, view, m_stageTheme, layout, content);
    }

    void paintServers(QPainter &painter, const ClusterView &view)
    {
        PaintOptions marks;
        const Timeline &timeline = m_film.timeline;
        marks.argument =
            argumentOfState(view, &timeline, timeline.options(timeline.lastUpTo(view.now)));
        m_picture.paint(painter, m_film.size, view, m_film.theme,
                        circleAloneIn(view, rect(), m_film.theme, m_film.wishes), marks);
        painter.setFont(m_film.theme.font(m_film.theme.readingSize()));
        painter.setPen(m_film.theme.ink);
        painter.drawText(clockRect(), Qt::AlignRight | Qt::AlignVCenter,
                         Text::tr("%1 ms").arg(QString::fromStdString(inMillis(view.now))));
    }

    [[nodiscard]] QRectF clockRect() const
    {
        const qreal line = m_film.theme.readingSize() * 1.6;
        return {rect().right() - line * 6.5, line / 4, line * 6, line};
    }

    const Film &m_film;
    std::vector<Film::Shot> m_shots;
    Theme m_stageTheme;
    PassingMarks m_passingMarks;
    MovingPicture m_picture;
    StagePainter m_stage;
    DiagramMaker m_diagrams;
};

Result<Done> writeGif(const Film &film, const QString &name, const ExportProgress &goOn)
{
    bool isCancelled = false;
    const auto saved = saveOrStream(name, [&](QFileDevice &file) {
        Projector projector(film);
        GifWriter gif((QSizeF(film.size) * film.scale).toSize(),
                      [&](const QByteArray &bytes) { return file.write(bytes) == bytes.size(); });
        const int all = film.frames();
        const auto shownAt = [&](int frame) { return frame * 100 / film.framesPerSecond; };
        for (int i = 0; i < all; ++i) {
            isCancelled = goOn && !goOn(i, all);
            // The last one stands for a second, before it begins anew.
            const int centiseconds = i + 1 == all ? 100 : shownAt(i + 1) - shownAt(i);
            if (isCancelled || !gif.add(projector.frame(i), centiseconds))
                return false;
        }
        return gif.finish();
    });
    if (isCancelled)
        return cancelledExport();
    if (!saved)
        return unwrittenExport(name, whyUnsaved(saved));
    return Done{};
}

Result<Done> writeFrames(const Film &film, const QString &name, const ExportProgress &goOn)
{
    QDir folder(name);
    const bool wasThere = folder.exists();
    if (wasThere && !folder.isEmpty())
        return inputError(
            Text::tr("%1 is not empty. Choose a new or empty folder, so that only these "
                     "frames are in it.")
                .arg(QDir::toNativeSeparators(name)));
    if (!folder.mkpath(QStringLiteral(".")))
        return unwrittenExport(name, Text::tr("the folder cannot be created"));
    QStringList written;
    const auto undo = [&] {
        for (const QString &frame : written)
            folder.remove(frame);
        if (!wasThere)
            folder.rmdir(folder.absolutePath());
    };
    Projector projector(film);
    const int all = film.frames();
    for (int i = 0; i < all; ++i) {
        if (goOn && !goOn(i, all)) {
            undo();
            return cancelledExport();
        }
        written << QStringLiteral("frame-%1.png").arg(i + 1, 5, 10, QLatin1Char('0'));
        const QString path = folder.filePath(written.back());
        const QImage frame = projector.frame(i);
        const auto saved = saveFile(path, [&](QSaveFile &file) { return frame.save(&file, "png"); });
        if (!saved) {
            undo();
            return unwrittenExport(path, whyUnsaved(saved));
        }
    }
    return Done{};
}

} // namespace

Theme Film::stageTheme() const
{
    if (!isStage || diagram || timeline.isEmpty())
        return theme;
    const ClusterView last = timeline.at(timeline.lastUpTo(to));
    constexpr qreal kAsInPresentation = 1.5;
    return enlargedForAudience(theme, kAsInPresentation, [&](const Theme &one) {
        return countShownCommands(stageLayoutIn(*this, last, one).table, last);
    });
}

int Film::frames() const
{
    if (pace == 0)
        return static_cast<int>(shots().size());
    std::size_t count = framesAtConstantPace(*this);
    for (const ExportedBookmark &bookmark : bookmarks)
        count += framesOfBookmark(*this, bookmark);
    return static_cast<int>(std::min<std::size_t>(count, kMostFrames + 1));
}

std::vector<Film::Shot> Film::shots() const
{
    std::vector<Shot> all = pace > 0 ? shotsAtConstantPace(*this) : shotsInSteps(*this);
    std::size_t next = 0;
    for (const ExportedBookmark &bookmark : bookmarks) {
        const std::size_t count = framesOfBookmark(*this, bookmark);
        if (count == 0 || std::ssize(all) > kMostFrames)
            continue;
        const auto [moment, at] = bookmark.point;
        while (next < all.size() && isClearlyBefore({all[next].moment, all[next].at}, bookmark.point))
            ++next;
        all.insert(all.begin() + static_cast<std::ptrdiff_t>(next), count,
                   {moment, at, stillNewsAt(timeline, bookmark.point), bookmark.caption.simplified(),
                    bookmark.entry});
        next += count;
    }
    return all;
}

std::optional<Error> Film::whyNot() const
{
    if (timeline.isEmpty())
        return inputError(Text::tr("There is no run to draw."));
    if (to < from)
        return inputError(Text::tr("The time range ends before it starts. Swap its two times."));
    const QSizeF pixels = QSizeF(size) * scale;
    if (size.width() < 64 || size.height() < 64 || pixels.width() > kMostSide
        || pixels.height() > kMostSide)
        return inputError(Text::tr("A picture has 64 to %1 pixels each way, not %2 × %3.")
                              .arg(kMostSide)
                              .arg(pixels.width())
                              .arg(pixels.height()));
    if (!(pace >= 0) || !std::isfinite(pace) || framesPerSecond < 1 || framesPerSecond > 50)
        return inputError(Text::tr(
            "The speed must be above 0, and the frame rate from 1 to 50 frames per second."));
    if (frames() > kMostFrames)
        return inputError(
            Text::tr("That is more than %1 frames. Choose a shorter time range, a higher "
                     "speed or fewer frames per second.")
                .arg(kMostFrames));
    return std::nullopt;
}

Result<Done> writeFilm(const Film &film, const QString &name, const ExportProgress &goOn)
{
    if (auto error = film.whyNot())
        return *error;
    const bool gif =
        QFileInfo(name).suffix().compare(QStringLiteral("gif"), Qt::CaseInsensitive) == 0;
    return gif || name == u"-" ? writeGif(film, name, goOn) : writeFrames(film, name, goOn);
}

} // namespace flotilla
