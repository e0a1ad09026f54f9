#include "app/cli/cli_verbs.h"

#include "app/bench/bench_figures.h"
#include "formats/scenario/nearest.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTextStream>

#include <algorithm>

namespace flotilla {

namespace bench {

bool Figure::holds() const
{
    return bound == Bound::None || (bound == Bound::AtLeast ? value >= limit : value <= limit);
}

} // namespace bench

namespace {

using bench::Figure;
using bench::Figures;

#ifdef FLOTILLA_WHOLE_ENGINE
constexpr bool kIsPackage = true;
#else
constexpr bool kIsPackage = false;
#endif

bool fails(const Figure &figure)
{
    return !figure.holds() && (kIsPackage || !figure.isOfPackage);
}

struct Part {
    QLatin1StringView name;
    Result<Done> (*measure)(Figures &figures) = nullptr;
    bool isUsual = true; ///< else it is measured only if it is named
};
/// In the order in which they are measured.
constexpr Part kParts[] = {{QLatin1StringView("pure"), bench::measurePure},
                           {QLatin1StringView("timeline"), bench::measureTimeline},
                           {QLatin1StringView("branch"), bench::measureBranch},
                           {QLatin1StringView("search"), bench::measureSearch},
                           {QLatin1StringView("elections"), bench::measureElections},
                           {QLatin1StringView("situation"), bench::measureSituations},
                           {QLatin1StringView("servers"), bench::measureReal},
                           {QLatin1StringView("guard"), bench::measureGuard},
                           {QLatin1StringView("paint"), bench::measurePaint},
                           {QLatin1StringView("slides"), bench::measureSlides},
                           {QLatin1StringView("window"), bench::measureWindow},
                           {QLatin1StringView("faults"), bench::measureFaults, false},
                           {QLatin1StringView("etcd"), bench::measureEtcd, false}};

QStringList partNames()
{
    QStringList names;
    for (const Part &part : kParts)
        names << part.name;
    return names;
}

QString helpOfBench()
{
    return QStringLiteral(
               "Usage: flotilla-cli bench [--json] [PART..]\n\n"
               "Measures the speed of the program and compares each figure with its limit.\n"
               "Exit code: 0 success, 1 a figure misses its limit.\n\n"
               "  PART        measure this part only: %1\n"
               "  --json      print the figures as JSON\n")
        .arg(partNames().join(QStringLiteral(", ")));
}

/// Of a figure that has a bound.
const char *boundText(Figure::Bound bound)
{
    return bound == Figure::Bound::AtLeast ? "at least" : "at most";
}

/// Returns the table's words for a unit of the JSON.
QString printedUnit(QString unit)
{
    if (unit == u"share" || unit == u"of the CPU" || unit == u"times the event")
        return QStringLiteral("ratio");
    return unit.replace(QStringLiteral("in a "), QStringLiteral("per "))
        .replace(QStringLiteral(" a "), QStringLiteral(" per "))
        .replace(QStringLiteral("per s "), QStringLiteral("per second "));
}

QString asTable(const Figures &figures)
{
    QString table;
    for (const Figure &figure : figures) {
        table += QStringLiteral("%1 %2 %3  ")
                     .arg(fails(figure) ? QStringLiteral("!") : QStringLiteral(" "))
                     .arg(figure.label, -60)
                     .arg(figure.value, 12, 'f', 3)
                 + printedUnit(figure.unit);
        if (figure.bound != Figure::Bound::None)
            table += (figure.isOfPackage ? QStringLiteral(" (%1 %2 in the package)")
                                         : QStringLiteral(" (%1 %2)"))
                         .arg(QLatin1String(boundText(figure.bound)))
                         .arg(figure.limit);
        table += u'\n';
    }
    return table;
}

QByteArray asJson(const Figures &figures)
{
    QJsonArray array;
    for (const Figure &figure : figures) {
        QJsonObject object{{QStringLiteral("name"), figure.name},
                           {QStringLiteral("value"), figure.value},
                           {QStringLiteral("unit"), figure.unit}};
        if (figure.bound != Figure::Bound::None) {
            object.insert(QStringLiteral("bound"), QLatin1String(boundText(figure.bound)));
            object.insert(QStringLiteral("limit"), figure.limit);
            object.insert(QStringLiteral("holds"), figure.holds());
            if (figure.isOfPackage)
                object.insert(QStringLiteral("packageOnly"), true);
        }
        array.append(object);
    }
    return QJsonDocument(QJsonObject{{QStringLiteral("figures"), array}}).toJson();
}

} // namespace

int runBench(const QStringList &arguments)
{
    QTextStream out(stdout);
    QTextStream err(stderr);
    QStringList parts = arguments;
    const bool json = parts.removeAll(QStringLiteral("--json")) > 0;
    if (parts.contains(QLatin1StringView("--help")) || parts.contains(QLatin1StringView("-h"))) {
        out << helpOfBench();
        return 0;
    }
    for (const QString &part : parts)
        if (!partNames().contains(part)) {
            err << "flotilla-cli bench: unknown part \"" << part << "\"."
                << suggestion(part, partNames()) << " (see flotilla-cli bench --help)\n";
            return 2;
        }
    Figures figures;
    for (const Part &part : kParts) {
        if (parts.isEmpty() ? !part.isUsual : !parts.contains(part.name))
            continue;
        Figures ofPart;
        if (const auto done = part.measure(ofPart); !done) {
            err << "flotilla-cli bench: " << QString::fromStdString(done.error().message) << '\n';
            return 4;
        }
        if (!json && !ofPart.empty())
            out << part.name << ":\n" << asTable(ofPart) << Qt::flush;
        for (const Figure &figure : ofPart)
            if (!figure.warning.isEmpty())
                err << "flotilla-cli bench: " << figure.warning << Qt::endl;
        figures.insert(figures.end(), ofPart.begin(), ofPart.end());
    }
    if (json)
        out << asJson(figures);
    return std::ranges::any_of(figures, fails) ? 1 : 0;
}

} // namespace flotilla
