#include "practice/progress.h"

#include "formats/input/text_input.h"
#include "model/text/json_reader.h"
#include "model/text/json_writer.h"
#include "practice/coursework.h"
#include "practice/kept_work.h"

#include <QCoreApplication>
#include <QMap>
#include <QRegularExpression>
#include <QSettings>

#include <algorithm>
#include <string>

namespace flotilla::progress {

namespace {

struct ProgressText {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Progress)
};

constexpr std::string_view kFormat = "flotilla-progress/1";
constexpr std::int64_t kLargestProgressValue = 1'000'000;

/// True if `key` has the form of a progress key, and may therefore be exported and imported. A key
/// below "practice/" need not be known, so that progress from a later release is preserved.
bool isProgressKey(const QString &key)
{
    static const QRegularExpression form(
        QStringLiteral("\\A(practice(/[\\w-]{1,80}){1,4}|lessons/[\\w-]{1,80}/done)\\z"));
    return form.match(key).hasMatch();
}

/// Puts `number` into KeptWork if it is positive and better than the value under `key`. Returns
/// true if it did so. Move counts are negated, so that fewer moves rank higher.
bool offerNumber(const QString &key, int number)
{
    return number > 0
           && KeptWork::instance().putUnlessOutranked(key,
                                                      {key.endsWith(u"/moves") ? -number : number});
}

} // namespace

QString rightAnswerCountKey(const QString &kind, const QString &grade)
{
    return QStringLiteral("practice/questions/%1/%2/right").arg(kind, grade);
}

QString unhintedBestMovesKey(const QString &id)
{
    return QStringLiteral("practice/puzzles/%1/moves").arg(id);
}

QString hintedBestMovesKey(const QString &id)
{
    return QStringLiteral("practice/puzzles/%1/hinted/moves").arg(id);
}

QString predictionKey(const QString &lesson, int number)
{
    return QStringLiteral("practice/predictions/%1/%2").arg(lesson).arg(number);
}

QString rolePlayRightCountKey()
{
    return QStringLiteral("practice/role/right");
}

int of(const QString &key)
{
    return static_cast<int>(qAbs(KeptWork::instance().item(key).value_or(KeptWork::Item{}).rank));
}

int rightPredictionCount(const QString &lesson)
{
    return static_cast<int>(KeptWork::instance().items(predictionKey(lesson, 1).chopped(1)).size());
}

void improve(const QString &key, int number)
{
    if (offerNumber(key, number))
        KeptWork::instance().store();
}

void increment(const QString &key)
{
    improve(key, static_cast<int>(std::min<std::int64_t>(of(key), kLargestProgressValue)) + 1);
}

QByteArray exportJson()
{
    std::string out;
    JsonWriter json(out);
    json.object([&] {
        json.field("format", kFormat).key("progress").object([&] {
            for (const QString &key : KeptWork::instance().items().keys())
                if (isProgressKey(key))
                    json.field(key.toStdString(), of(key));
        });
    });
    return QByteArray::fromStdString(out) + '\n';
}

Result<int> merge(const QString &fileName, const QByteArray &content)
{
    const std::string text = TextInput(u'{').decode(content).simplified().toStdString();
    JsonReader json(text, JsonReader::Mode::Tolerant);
    std::string format;
    QMap<QString, int> numbers;
    json.object([&](std::string_view name) {
        if (name == "format")
            format = json.text();
        else if (name != "progress")
            json.skip();
        else
            json.object([&](std::string_view key) {
                numbers[QString::fromStdString(std::string(key))] = static_cast<int>(
                    std::clamp<std::int64_t>(json.number(), 0, kLargestProgressValue));
            });
    });
    json.finish();
    if (format != kFormat || json.failed()) {
        const QString why =
            format == kFormat
                ? ProgressText::tr("%1 is damaged. Export your progress again.")
                : ProgressText::tr("%1 is not a file of progress that this version can read. "
                                   "Choose a file made by “Export progress”.");
        return Error{why.arg(fileName).toStdString(), Fault::BadInput};
    }
    int improved = 0;
    for (auto each = numbers.cbegin(); each != numbers.cend(); ++each)
        improved += isProgressKey(each.key()) && offerNumber(each.key(), each.value()) ? 1 : 0;
    KeptWork::instance().store();
    return improved;
}

QString userEnteredLogsKey()
{
    return QStringLiteral("ownLogs");
}

void adoptSettings(const QSettings &settings)
{
    KeptWork &work = KeptWork::instance();
    for (const QString &key : settings.allKeys()) {
        const QVariant value = settings.value(key);
        if (isProgressKey(key))
            offerNumber(key, key.endsWith(u"/done") ? int{value.toBool()} : value.toInt());
        else if (key == userEnteredLogsKey())
            work.putUnlessOutranked(key, {0, value.toString()});
        else if (key.startsWith(u"assignments/")
                 && !practice::importLegacyHandIn(key, value.toString().toUtf8())
                 && work.putUnlessOutranked(QStringLiteral("damaged/") + key,
                                            {0, value.toString()}))
            work.reportDamagedFile(settings.fileName());
    }
    work.store();
}

} // namespace flotilla::progress
