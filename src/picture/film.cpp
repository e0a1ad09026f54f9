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

Error cannotWrite(const QString &name, const QString &why)
{
    return fileError(Text::tr("%1 cannot be written: %2. Choose another place.")
                         .arg(QDir::toNativeSeparators(name), why));
}

Error brokenOff()
{
    return {Text::tr("The export was cancelled. Nothing was written.").toStdString(),
            Fault::Refused};
}

/// Draws its frames one after the other.
class Projector {
public:
    explicit Projector(const Film &film) : m_film(film), m_shots(film.shots()) {}

    [[nodiscard]] QImage frame(int number)
    {
        QImage image((QSizeF(m_film.size) * m_film.scale).toSize(), QImage::Format_RGB32);
        image.setDevicePixelRatio(m_film.scale);
        QPainter painter(&image);
        painter.setRenderHint(QPainter::Antialiasing);
        const Film::Shot &shot = m_shots[static_cast<std::size_t>(number)];
        ClusterView view = m_film.timeline.at(shot.moment);
        view.now = std::max(view.now, shot.at);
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
        std::vector<Violation> violations = m_film.violations;
        std::erase_if(violations, [seq = timeline.moment(moment).seq](const Violation &one) {
            return one.seq > seq;
        });
        content.headline =
            withNews(headlineOf(view, timeline.options(moment), violations, &timeline), shot.news);
        content.corner = Text::tr("%1 s").arg(QString::fromStdString(inSeconds(view.now - Instant{}, 3)));
        content.hasDiagramKey = m_film.diagram.has_value();
        const StageLayout layout =
            stageLayoutOf(view, rect(), m_film.theme, {m_film.wishes, content.hasDiagramKey});
        std::optional<Diagram> diagram;
        if (m_film.diagram)
            content.diagram = &diagram.emplace(
                m_diagrams.make({timeline, moment, view.now, false, *m_film.diagram}, layout.body,
                                layout.em, m_film.theme));
        m_stage.paint(painter, view, m_film.theme, layout, content);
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
    MovingPicture m_picture;
    StagePainter m_stage;
    DiagramMaker m_diagrams;
};

Result<Done> writeGif(const Film &film, const QString &name, const FilmProgress &goOn)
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
        return brokenOff();
    if (!saved)
        return cannotWrite(name, whyUnsaved(saved));
    return Done{};
}

Result<Done> writeFrames(const Film &film, const QString &name, const FilmProgress &goOn)
{
    QDir folder(name);
    const bool wasThere = folder.exists();
    if (wasThere && !folder.isEmpty())
        return inputError(
            Text::tr("%1 is not empty. Choose a new or empty folder, so that only these "
                     "frames are in it.")
                .arg(QDir::toNativeSeparators(name)));
    if (!folder.mkpath(QStringLiteral(".")))
        return cannotWrite(name, Text::tr("the folder cannot be created"));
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
            return brokenOff();
        }
        written << QStringLiteral("frame-%1.png").arg(i + 1, 5, 10, QLatin1Char('0'));
        const QString path = folder.filePath(written.back());
        const QImage frame = projector.frame(i);
        const auto saved = saveFile(path, [&](QSaveFile &file) { return frame.save(&file, "png"); });
        if (!saved) {
            undo();
            return cannotWrite(path, whyUnsaved(saved));
        }
    }
    return Done{};
}

} // namespace

int Film::frames() const
{
    if (pace == 0)
        return static_cast<int>(shots().size());
    const double seconds = double((to - from).micros) / 1e6 / pace;
    const double count = std::floor(seconds * framesPerSecond + 1e-9) + 1;
    return count > kMostFrames ? kMostFrames + 1 : static_cast<int>(count);
}

std::vector<Film::Shot> Film::shots() const
{
    const double seconds = 1.0 / framesPerSecond;
    std::vector<Shot> all;
    if (pace > 0) {
        for (int frame = 0; frame < frames(); ++frame) {
            const Instant at =
                std::min(to, from + Duration{std::llround(frame * seconds * pace * 1e6)});
            const std::uint64_t moment = timeline.lastUpTo(at);
            all.push_back({moment, at, pace > kFastestTold ? News() : newsAt(timeline, moment, at)});
        }
        return all;
    }
    const Instant end = std::min(to, timeline.frontier());
    const std::uint64_t last = timeline.lastUpTo(end);
    const std::size_t steps = timeline.story().stepsUpTo(last);
    // The steps of the first instant are a part of the film.
    std::uint64_t moment = timeline.lastUpTo(from - Duration{1});
    StepClock clock;
    clock.jumpTo(timeline, placeAfter(timeline, moment, from));
    const auto isOver = [&] {
        return !all.empty() && all.back().at >= end && clock.steps() >= steps && clock.readingLeft() <= 0;
    };
    for (Instant now = from; std::ssize(all) <= kMostFrames && !isOver();) {
        if (!clock.isUnderWay())
            clock.aimWithin(timeline, moment, now, end, Gait::Play);
        clock.pass(all.empty() ? 0 : seconds);
        now = clock.now();
        moment = clock.momentIn(timeline, moment);
        all.push_back({moment, now, clock.news(timeline)});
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

Result<Done> writeFilm(const Film &film, const QString &name, const FilmProgress &goOn)
{
    if (auto error = film.whyNot())
        return *error;
    const bool gif =
        QFileInfo(name).suffix().compare(QStringLiteral("gif"), Qt::CaseInsensitive) == 0;
    return gif || name == u"-" ? writeGif(film, name, goOn) : writeFrames(film, name, goOn);
}

} // namespace flotilla
