#include "app/cli/cli_verbs.h"

#include "app/cli/cli_slides.h"
#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"
#include "model/time_text.h"
#include "picture/diagram/mermaid.h"
#include "picture/film.h"
#include "picture/picture_export.h"
#include "picture/slides/slide_painter.h"
#include "servers/data_folder/run_directory.h"
#include "session/backend/run_source.h"
#include "session/backend/trace_file.h"
#include "session/branch_course.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <cmath>
#include <utility>

namespace flotilla {

namespace {

struct RenderChoices {
    QCommandLineOption at = cliOption(
        "at", "Draw the cluster at this time: 183250us, 50ms, 1.5s, 50 (milliseconds), or end.",
        "T");
    QCommandLineOption from =
        cliOption("from", "Start of the animation or of the slides (default: 0).", "T");
    QCommandLineOption to = cliOption(
        "to", "End of the animation or of the slides (default: the end of the run).", "T");
    QCommandLineOption out =
        cliOption("out",
                  "Output file. With --at: .svg, .png or .pdf. Without --at, "
                  ".pdf writes slides: a page for each step and bookmark. "
                  "With --from or --to: .gif, or a new folder for PNG frames. "
                  "- is standard output, as SVG or GIF. .mmd writes the "
                  "messages from --from to --to as a Mermaid sequence diagram.",
                  "OUT");
    QCommandLineOption size =
        cliOption("size", "Size in pixels (default: 960x640).", "WIDTHxHEIGHT", "960x640");
    QCommandLineOption scale = cliOption(
        "scale", "Scale factor of a PNG or GIF, for high-resolution screens (default: 1).", "N",
        "1");
    QCommandLineOption theme =
        cliOption("theme", "Colours: light (default), dark, contrast, contrast-dark or print.",
                  "NAME", "light");
    QCommandLineOption view =
        cliOption("view",
                  "What to draw: servers (default); stage for the window's picture with "
                  "headline, logs, leader_logs.db and values; or messages for the messages "
                  "over time.",
                  "NAME", "servers");
    QCommandLineOption pace =
        cliOption("pace",
                  "Virtual seconds per second of the animation (default: 0.02); auto: "
                  "time waits until each headline can be read.",
                  "N|auto", "0.02");
    QCommandLineOption fps =
        cliOption("fps", "Frames per second, 1 to 50 (default: 25).", "N", "25");
    QCommandLineOption seed =
        cliOption("seed", "Seed of a scenario. Overrides the seed of the file.", "N");
    QCommandLineOption bookmarksOnly = cliOption(
        "bookmarks-only", "Slides get a page only for each bookmark and each other ending.");

    [[nodiscard]] QList<QCommandLineOption> all() const
    {
        return {at, from, to, out, size, scale, theme, view, pace, fps, seed, bookmarksOnly};
    }
};

CliVerb renderVerb(const RenderChoices &choices)
{
    CliVerb render(
        QStringLiteral("render"), choices.all(),
        QStringLiteral(
            "Draws a cluster at one time, or a time range as slides or as an animation.\n"
            "Exit code: 0 success, 1 an expectation of the scenario failed, 2 wrong usage or an "
            "error in the file,\n"
            "3 a safety property was violated, 4 the output cannot be written."));
    render.takesFile(QStringLiteral(
        "A scenario (.flotilla), a trace (.ndjson), or the folder of a stored run."));
    return render;
}

Error usage(const QString &text)
{
    return renderVerb({}).wrong(text);
}

struct RenderOptions {
    QString file;
    QString folder; ///< The folder of a stored run, whose journal is `file`; otherwise empty.
    QString out;
    std::optional<Instant> at; ///< never: the end of the run
    std::optional<Instant> from;
    std::optional<Instant> to;
    std::optional<std::uint64_t> seed;
    Film film; ///< its look
    bool hasOnlyBookmarks = false;

    [[nodiscard]] bool asksForSlides() const
    {
        return !at && out.endsWith(u".pdf", Qt::CaseInsensitive);
    }
};

bool isMermaidFile(const QString &name)
{
    return name.endsWith(u".mmd", Qt::CaseInsensitive);
}

Result<Instant> instantIn(const CliVerb &render, const QCommandLineOption &option)
{
    static const QRegularExpression form(QStringLiteral("^(\\d{1,12}(?:\\.\\d{1,6})?)(us|ms|s)?$"));
    const auto match = form.match(render.value(option));
    const QString unit = match.captured(2);
    const double micros = unit == u"us" ? 1 : unit == u"s" ? 1e6 : 1e3;
    if (!match.hasMatch())
        return render.mustBe(option, "a time such as 183250us, 50ms, 1.5s or 50 (milliseconds)");
    return Instant{std::llround(match.captured(1).toDouble() * micros)};
}

Result<double> numberIn(const CliVerb &render, const QCommandLineOption &option, double least,
                        double most)
{
    bool ok = false;
    const double number = render.value(option).toDouble(&ok);
    if (ok && number >= least && number <= most)
        return number;
    return render.mustBe(option, QStringLiteral("a number from %1 to %2").arg(least).arg(most));
}

Result<Theme> themeIn(const CliVerb &render, const QCommandLineOption &option)
{
    using Ground = Theme::Ground;
    const std::pair<QStringView, Ground> grounds[] = {{u"light", Ground::Light},
                                                      {u"dark", Ground::Dark},
                                                      {u"contrast", Ground::HighContrast},
                                                      {u"contrast-dark", Ground::HighContrastDark},
                                                      {u"print", Ground::Print}};
    for (const auto &[word, ground] : grounds)
        if (render.value(option) == word)
            return Theme::make(ground, Theme::Palette::Standard);
    return render.mustBe(option, "light, dark, contrast, contrast-dark or print");
}

std::optional<Error> readLook(const CliVerb &render, const RenderChoices &choices, Film &film)
{
    static const QRegularExpression form(QStringLiteral("^(\\d{1,5})x(\\d{1,5})$"));
    const auto match = form.match(render.value(choices.size));
    film.size = QSize(match.captured(1).toInt(), match.captured(2).toInt());
    if (!match.hasMatch())
        return render.mustBe(
            choices.size, QStringLiteral("WIDTHxHEIGHT in pixels, at most %1 each, such as 960x640")
                              .arg(Film::kMostSide));
    const auto theme = themeIn(render, choices.theme);
    const auto scale = numberIn(render, choices.scale, 0.25, 8);
    const auto pace = render.value(choices.pace) == u"auto"
                          ? Result<double>(0.0)
                          : numberIn(render, choices.pace, 1e-6, 1e6);
    const auto fps = numberIn(render, choices.fps, 1, 50);
    if (fps && *fps != std::floor(*fps))
        return render.mustBe(choices.fps, "a whole number");
    if (!theme)
        return theme.error();
    for (const auto *number : {&scale, &pace, &fps})
        if (!*number)
            return number->error();
    const QString view = render.value(choices.view);
    if (view != u"servers" && view != u"stage" && view != u"messages")
        return render.mustBe(choices.view, "servers, stage or messages");
    film.isStage = view != u"servers";
    if (view == u"messages")
        film.diagram.emplace();
    film.theme = *theme;
    film.scale = *scale;
    film.pace = *pace;
    film.framesPerSecond = static_cast<int>(*fps);
    return std::nullopt;
}

std::optional<Error> readInstants(const CliVerb &render, const RenderChoices &choices,
                                  RenderOptions &options)
{
    const std::pair<const QCommandLineOption &, std::optional<Instant> &> all[] = {
        {choices.at, options.at}, {choices.from, options.from}, {choices.to, options.to}};
    for (const auto &[option, instant] : all) {
        if (!render.isSet(option))
            continue;
        const bool isEnd = &option == &choices.at && render.value(option) == u"end";
        const auto read = isEnd ? Instant::never() : instantIn(render, option);
        if (!read)
            return read.error();
        instant = *read;
    }
    const bool moving = options.from || options.to;
    if (options.at && moving)
        return usage(
            QStringLiteral("use either --at for a picture, or --from and --to for an animation"));
    if (options.at && isMermaidFile(options.out))
        return usage(QStringLiteral("a Mermaid diagram shows a time range; use --from and --to"));
    if (!options.at && !moving && !isMermaidFile(options.out) && !options.asksForSlides())
        return usage(QStringLiteral("no time given; add --at T for a picture, or --from A --to B "
                                    "for an animation, or write slides to a .pdf file"));
    return std::nullopt;
}

Result<RenderOptions> readOptions(const CliVerb &render, const RenderChoices &choices)
{
    RenderOptions options;
    if (render.files().size() != 1)
        return usage(QStringLiteral("give one file: a scenario or a trace"));
    options.file = render.files().constFirst();
    if (const QString record = RunDirectory(options.file).journalFile();
        QFileInfo(options.file).isDir() && QFileInfo::exists(record))
        options.folder = std::exchange(options.file, record);
    options.out = render.value(choices.out);
    if (options.out.isEmpty())
        return usage(QStringLiteral("no output given; add --out FILE"));
    if (auto distinct = checkOutputs({options.out}, {options.file}); !distinct)
        return distinct.error();
    if (auto error = readInstants(render, choices, options))
        return *error;
    if (auto error = readLook(render, choices, options.film))
        return *error;
    const bool hasOtherView = render.isSet(choices.view) && render.value(choices.view) != u"stage";
    if (options.asksForSlides() && (hasOtherView || render.isSet(choices.size)))
        return usage(QStringLiteral("slides always show the stage in 16:9; leave out --%1, or add "
                                    "--at T for one picture")
                         .arg(QLatin1StringView(hasOtherView ? "view" : "size")));
    options.hasOnlyBookmarks = render.isSet(choices.bookmarksOnly);
    if (options.hasOnlyBookmarks && !options.asksForSlides())
        return usage(QStringLiteral("--bookmarks-only is for slides; write to a .pdf file without "
                                    "--at, or leave the option out"));
    if (render.isSet(choices.seed)) {
        const auto seed = render.seedIn(choices.seed);
        if (!seed)
            return seed.error();
        options.seed = *seed;
    }
    return options;
}

/// What is to be drawn, and how the run ended: the exit code that this makes.
struct Source {
    Timeline timeline;
    int code = 0;
    std::vector<Violation> violations;
    std::vector<ExportedBookmark> bookmarks = {};
    QString title = {};
    /// The scenario with the seed of the options, if it is a saved run that lists its branches.
    std::shared_ptr<const Script> savedRun = {};
};

/// Adds the title and the bookmarks that the window has stored in `folder`, outside the journal.
/// `engine` has played that journal.
void addNotesOfFolder(const RunDirectory &folder, const Engine &engine, Source &source)
{
    if (const auto past = folder.describe(); past && past->hasOwnTitle.value_or(false))
        source.title = past->title;
    Branches branches = folder.readBranches().facts;
    if (branches.find(branches.current) == nullptr)
        branches = {1, {BranchFacts{}}};
    const BranchCourse course{branches.current, source.timeline,
                              std::make_shared<const Recording>(engine.recording()),
                              engine.place()};
    for (const ShownBookmark &one : bookmarksIn(course, branches, folder.bookmarks()))
        if (one.place)
            source.bookmarks.push_back({one.place->point(), one.mark.caption, one.mark.entry});
}

Result<Source> playScenario(const RenderOptions &options)
{
    auto script = loadScript(options.file);
    if (!script)
        return script.error();
    if (const QString &named = script->engine.name; !named.isEmpty() && named != kBuiltInEngine)
        return inputError(
            QStringLiteral("%1 has the line \"engine %2\", but render plays only the built-in "
                           "servers; render a trace of that run, or delete the line")
                .arg(options.file, named));
    if (options.seed)
        script->setup.seed = *options.seed;
    auto savedRun = script->branches.empty() ? nullptr : std::make_shared<const Script>(*script);
    PureEngine engine(script->setup);
    engine.keepTimeline();
    if (const auto started = engine.start(); !started)
        return started.error();
    std::vector<ExportedBookmark> bookmarks;
    const QString title = script->title();
    const bool skipsFlags = options.asksForSlides() && script->hasOnlyFlags();
    const auto [ending, played] =
        playScript(*std::move(script), engine, [&](const Statement &line) {
            if (const auto *bookmark = line.as<line::Bookmark>();
                bookmark && (bookmark->isHere || !skipsFlags))
                bookmarks.push_back(
                    {{engine.timeline().end() - 1, engine.now()}, bookmark->text, bookmark->entry});
        });
    if (!played)
        say(stderr, played.error().message);
    Source source{
        engine.timeline(),  exitCode(ending), engine.violations(), std::move(bookmarks), title,
        std::move(savedRun)};
    if (!options.folder.isEmpty())
        addNotesOfFolder(RunDirectory(options.folder), engine, source);
    return source;
}

Result<Source> readTrace(const RenderOptions &options)
{
    if (options.seed)
        return usage(QStringLiteral("a trace has no seed to change; leave out --seed"));
    auto imported = loadTrace(options.file);
    if (!imported)
        return imported.error();
    return Source{std::move(imported->timeline), 0, std::move(imported->violations)};
}

/// Why an instant can't be drawn: the run has not come so far.
std::optional<Error> notReached(const char *option, Instant at, Instant end)
{
    if (at <= end)
        return std::nullopt;
    return usage(QStringLiteral("--%1 is after the end of the run at %2us; choose an earlier time")
                     .arg(QLatin1StringView(option))
                     .arg(end.micros));
}

Result<Done> writeMermaid(const Timeline &timeline, Instant from, Instant to, const QString &file)
{
    if (to < from)
        return usage(QStringLiteral("--to is before --from; swap the two times"));
    const std::uint64_t last = timeline.lastUpTo(to);
    std::uint64_t first = timeline.lastUpTo(from - Duration{1});
    if (first < last && timeline.moment(first).at < from)
        ++first;
    const auto text = mermaidOf(timeline, first, last);
    if (!text)
        return text.error();
    if (const auto saved = saveOrStream(file, text->toUtf8()); !saved)
        return fileError(QStringLiteral("%1 cannot be written: %2. Choose another place.")
                             .arg(QDir::toNativeSeparators(file), whyUnsaved(saved)));
    return Done{};
}

/// Returns the slides' content without a time range. A folder and a saved run have all their told
/// branches. Sets `source.code` if a part of another branch is left out.
Result<Deck> deckOf(const RenderOptions &options, Source &source)
{
    Deck deck{.branches = {{source.timeline, source.violations, source.bookmarks}},
              .title = source.title,
              .theme = options.film.theme,
              .hasOnlyBookmarks = options.hasOnlyBookmarks,
              .runFile = QFileInfo(options.file).fileName()};
    Result<bool> isWhole = true;
    if (!options.folder.isEmpty())
        isWhole = takeBranchesOfFolder(RunDirectory(options.folder), options.seed, deck);
    else if (source.savedRun)
        isWhole = takeBranchesOfFile(source.savedRun, deck);
    if (!isWhole)
        return isWhole.error();
    if (!*isWhole && source.code == 0)
        source.code = exitCode(Ending::Failed);
    return deck;
}

Result<Done> writeDeck(const RenderOptions &options, Source &source)
{
    auto whole = deckOf(options, source);
    if (!whole)
        return whole.error();
    Deck &deck = *whole;
    Instant end;
    for (const Deck::Branch &branch : deck.branches)
        end = std::max(end, branch.timeline.frontier());
    deck.from = options.from.value_or(Instant{});
    deck.to = options.to.value_or(end);
    for (const auto &[option, at] : {std::pair("from", deck.from), std::pair("to", deck.to)})
        if (auto error = notReached(option, at, end))
            return *error;
    if (deck.to < deck.from)
        return usage(QStringLiteral("--to is before --from; swap the two times"));
    if (deck.hasOnlyBookmarks && deck.bookmarkCount() == 0)
        return usage(QStringLiteral("there is no bookmark in this time range; leave out "
                                    "--bookmarks-only"));
    const std::vector<Slide> slides = slidesOf(deck);
    if (slides.empty())
        return usage(QStringLiteral("there is no step and no bookmark in this time range; choose a "
                                    "longer one, or add --at T for one picture"));
    if (slides.size() > Deck::kMostPages)
        return usage(
            QStringLiteral("that is more than %1 slides; choose a shorter time range with "
                           "--from and --to. Slide %1 is at %2s")
                .arg(Deck::kMostPages)
                .arg(QString::fromStdString(inSeconds(slides[Deck::kMostPages - 1].point.at))));
    catchInterruption();
    return writeSlides(deck, slides, options.out, [](int done, int all) {
        showProgress("slides", static_cast<std::size_t>(done), static_cast<std::size_t>(all));
        return interruption() == 0;
    });
}

Result<Done> draw(const RenderOptions &options, Timeline timeline)
{
    const Instant end = timeline.frontier();
    if (options.at) {
        const Instant at = options.at->isNever() ? end : *options.at;
        if (auto error = notReached("at", at, end))
            return *error;
        Film still = options.film; // held to the same bounds
        still.timeline = timeline;
        if (auto error = still.whyNot())
            return *error;
        const auto view = std::make_shared<const ClusterView>(timeline.at(at));
        Picture picture{view, still.theme, still.size, {}};
        const std::uint64_t moment = timeline.lastUpTo(view->now);
        if (still.isStage)
            picture.headline =
                withNews(headlineOf(*view, timeline.options(moment), still.violations, &timeline),
                         newsSoFar(newsAt(timeline, moment, view->now), timeline, moment));
        if (still.diagram)
            picture.diagram = DiagramSource{timeline, moment, view->now};
        return exportPicture(picture, options.out, still.scale);
    }
    Film film = options.film;
    film.from = options.from.value_or(Instant{});
    film.to = options.to.value_or(end);
    for (const auto &[option, at] : {std::pair("from", film.from), std::pair("to", film.to)})
        if (auto error = notReached(option, at, end))
            return *error;
    film.timeline = std::move(timeline);
    if (isMermaidFile(options.out))
        return writeMermaid(film.timeline, film.from, film.to, options.out);
    const QString kind = QFileInfo(options.out).suffix().toLower();
    if (kind != u"gif" && !kind.isEmpty())
        return usage(QStringLiteral("an animation needs a .gif file or a folder for PNG frames, "
                                    "and slides a .pdf file, not \"%1\"")
                         .arg(options.out));
    catchInterruption();
    return writeFilm(film, options.out, [](int, int) { return interruption() == 0; });
}

} // namespace

int runRender(const QStringList &arguments)
{
    const RenderChoices choices;
    CliVerb render = renderVerb(choices);
    if (const auto code = render.start(
            arguments, "render FILE --at T --out X.svg|.png|.pdf\n"
                       "       flotilla-cli render FILE [--from A] [--to B] --out X.pdf\n"
                       "       flotilla-cli render FILE --from A --to B --out X.gif|.mmd"))
        return *code;
    auto options = readOptions(render, choices);
    if (!options)
        return fail(options.error());
    auto source = isTraceFile(options->file) ? readTrace(*options) : playScenario(*options);
    if (!source)
        return fail(source.error());
    options->film.violations = source->violations;
    options->film.bookmarks = source->bookmarks;
    const auto drawn = options->asksForSlides() ? writeDeck(*options, *source)
                                                : draw(*options, std::move(source->timeline));
    return drawn ? source->code : fail(drawn.error());
}

} // namespace flotilla
