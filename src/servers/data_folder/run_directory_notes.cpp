// Reads and writes what the window stores in run.ini: the time reached, the view and the bookmarks.

#include "servers/data_folder/run_directory.h"

#include <QSettings>

namespace flotilla {

namespace {

namespace run_notes {
constexpr QLatin1StringView kEnd("lived");
constexpr QLatin1StringView kSpeed("speed");
constexpr QLatin1StringView kMoved("moved");
constexpr QLatin1StringView kEndpoint("endpoint");
constexpr QLatin1StringView kX("x");
constexpr QLatin1StringView kY("y");
constexpr QLatin1StringView kBookmarks("bookmark");
constexpr QLatin1StringView kEntry("entry");
constexpr QLatin1StringView kAt("at");
constexpr QLatin1StringView kCaption("caption");
constexpr QLatin1StringView kActions("actions");
constexpr QLatin1StringView kEvents("events");
constexpr QLatin1StringView kBranch("branch");
constexpr QLatin1StringView kOnlyFlag("onlyFlag");
} // namespace run_notes

void writeStoredView(QSettings &ini, const StoredView &view)
{
    if (view.speed)
        ini.setValue(run_notes::kSpeed, *view.speed);
    ini.remove(run_notes::kMoved);
    if (view.moved.empty())
        return;
    ini.beginWriteArray(run_notes::kMoved);
    for (int i = 0; const auto &[endpoint, share] : view.moved) {
        ini.setArrayIndex(i++);
        ini.setValue(run_notes::kEndpoint, int{endpoint.value});
        ini.setValue(run_notes::kX, share.x());
        ini.setValue(run_notes::kY, share.y());
    }
    ini.endArray();
}

void writeStoredBookmark(QSettings &ini, const RunBookmark &bookmark)
{
    ini.setValue(run_notes::kAt, qlonglong{bookmark.at.micros});
    ini.setValue(run_notes::kCaption, bookmark.caption);
    if (bookmark.entry != Index{})
        ini.setValue(run_notes::kEntry, bookmark.entry.value);
    if (!bookmark.anchor)
        return ini.setValue(run_notes::kOnlyFlag, bookmark.isOnlyFlag);
    ini.setValue(run_notes::kActions, qulonglong{bookmark.anchor->actions});
    ini.setValue(run_notes::kEvents, qulonglong{bookmark.anchor->turnsFirst});
    ini.setValue(run_notes::kBranch, qulonglong{bookmark.anchor->branch});
}

} // namespace

Instant RunDirectory::storedEndTime() const
{
    return {QSettings(runIniFile(), QSettings::IniFormat).value(run_notes::kEnd).toLongLong()};
}

StoredView RunDirectory::view() const
{
    constexpr double kSlowest = 1.0 / 1000;
    QSettings ini(runIniFile(), QSettings::IniFormat);
    StoredView view;
    if (const double speed = ini.value(run_notes::kSpeed).toDouble(); speed >= kSlowest)
        view.speed = speed;
    const auto isShare = [](double value) { return value >= 0 && value <= 1; };
    const int count = ini.beginReadArray(run_notes::kMoved);
    for (int i = 0; i < count && i < static_cast<int>(kEndpoints); ++i) {
        ini.setArrayIndex(i);
        const uint endpoint = ini.value(run_notes::kEndpoint).toUInt();
        const QPointF share(ini.value(run_notes::kX, -1).toDouble(),
                            ini.value(run_notes::kY, -1).toDouble());
        if (endpoint < kEndpoints && isShare(share.x()) && isShare(share.y()))
            view.moved.emplace_back(NodeId{static_cast<std::uint8_t>(endpoint)}, share);
    }
    return view;
}

Result<Done> RunDirectory::setProgress(Instant end, const StoredView &view) const
{
    if (!lastPlayed().isValid())
        return Done{};
    return editIni(runIniFile(), [&](QSettings &ini) {
        ini.setValue(run_notes::kEnd, qlonglong{end.micros});
        writeStoredView(ini, view);
    });
}

Result<Done> RunDirectory::setView(const StoredView &view) const
{
    if (!lastPlayed().isValid())
        return Done{};
    return editIni(runIniFile(), [&](QSettings &ini) { writeStoredView(ini, view); });
}

std::vector<RunBookmark> RunDirectory::bookmarks() const
{
    QSettings ini(runIniFile(), QSettings::IniFormat);
    std::vector<RunBookmark> all;
    const int count = ini.beginReadArray(run_notes::kBookmarks);
    // If the run has several branches, a bookmark without a stored branch may belong to any of
    // them. Its caption may not fit the current branch. So by default, such a bookmark is shown
    // only as a flag on the timeline.
    const bool isBranchUnknown = count > 0 && !branchJournals().empty();
    for (int i = 0; i < count; ++i) {
        ini.setArrayIndex(i);
        RunBookmark &bookmark = all.emplace_back();
        bookmark.at = {ini.value(run_notes::kAt).toLongLong()};
        bookmark.caption = ini.value(run_notes::kCaption).toString();
        bookmark.entry = Index{ini.value(run_notes::kEntry).toUInt()};
        if (ini.contains(run_notes::kBranch))
            bookmark.anchor = {ini.value(run_notes::kActions).toUInt(),
                               ini.value(run_notes::kEvents).toULongLong(),
                               ini.value(run_notes::kBranch).toULongLong()};
        else
            bookmark.isOnlyFlag = ini.value(run_notes::kOnlyFlag, isBranchUnknown).toBool();
    }
    return all;
}

Result<Done> RunDirectory::setBookmarks(const std::vector<RunBookmark> &bookmarks) const
{
    if (!lastPlayed().isValid())
        return Done{};
    return editIni(runIniFile(), [&](QSettings &ini) {
        if (bookmarks.empty() && !ini.childGroups().contains(run_notes::kBookmarks))
            return;
        ini.remove(run_notes::kBookmarks);
        ini.beginWriteArray(run_notes::kBookmarks);
        for (int i = 0; const RunBookmark &bookmark : bookmarks) {
            ini.setArrayIndex(i++);
            writeStoredBookmark(ini, bookmark);
        }
        ini.endArray();
    });
}

} // namespace flotilla
