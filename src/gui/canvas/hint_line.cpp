#include "gui/canvas/hint_line.h"

#include "gui/keys/key_bindings.h"
#include "gui/keys/key_texts.h"

#include <QSettings>
#include <QStringList>

#include <utility>

namespace flotilla {

namespace {

constexpr int kReadingMillis = 6'500;
/// A hint that is still true stays so long, even if the next one is waiting.
constexpr int kLeastHintMillis = 4'000;

QString seenHintsKey()
{
    return QStringLiteral("signsExplained");
}

} // namespace

HintLine::HintLine(QObject *parent) : QObject(parent)
{
    m_reading.setSingleShot(true);
    m_reading.setInterval(kReadingMillis);
    connect(&m_reading, &QTimer::timeout, this, [this] {
        m_topic.clear();
        update();
    });
    KeyBindings::follow(this, [this] { update(); });
}

void HintLine::begin()
{
    m_seen.clear();
    for (const QString &topic : QSettings().value(seenHintsKey()).toStringList())
        m_seen.insert(topic.toStdString());
    m_topic.clear();
    m_isOn = true;
    update();
}

void HintLine::beginAgain()
{
    QSettings().remove(seenHintsKey());
    begin();
}

void HintLine::setSilent(bool isSilent)
{
    m_isSilent = isSilent;
    m_view.reset(); // it is of the run before
    update();
}

void HintLine::setView(std::shared_ptr<const ClusterView> view)
{
    m_view = std::move(view);
    update();
}

bool HintLine::isExplaining() const
{
    return m_isOn && !m_isSilent && !isGuideOver(m_seen);
}

void HintLine::update()
{
    const bool mayShow = m_isOn && !m_isSilent && m_view && m_view->now > Instant{};
    if (!mayShow || hintOn(m_topic, *m_view).empty())
        m_topic.clear();
    if (mayShow && (m_topic.empty() || m_since.hasExpired(kLeastHintMillis)))
        if (const std::string next = nextHintTopic(*m_view, m_seen); !next.empty())
            take(next);
    const QString words =
        mayShow ? withKeys(QString::fromStdString(hintOn(m_topic, *m_view))) : QString();
    if (std::exchange(m_words, words) != words)
        Q_EMIT changed(words);
}

void HintLine::take(const std::string &topic)
{
    m_topic = topic;
    m_seen.insert(topic);
    m_since.start();
    m_reading.start();
    QStringList kept = QSettings().value(seenHintsKey()).toStringList(); // of other windows too
    kept << QString::fromStdString(topic);
    kept.removeDuplicates();
    QSettings().setValue(seenHintsKey(), kept);
}

} // namespace flotilla
