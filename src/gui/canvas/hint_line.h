#pragma once

#include "explain/hints.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <memory>
#include <string>

namespace flotilla {

/// Chooses the hint for a newcomer. A hint ends when it has been read, and as soon as the cluster no
/// longer shows what it is about. The settings keep the topics that were seen.
class HintLine : public QObject {
    Q_OBJECT

public:
    explicit HintLine(QObject *parent = nullptr);

    /// Starts to show the hints that have not been seen. There are none before.
    void begin();
    /// Shows all hints again.
    void beginAgain();
    /// A lesson has its own explanations, so it silences the hints.
    void setSilent(bool isSilent);
    void setView(std::shared_ptr<const ClusterView> view);

    /// True while basic hints are still to come.
    [[nodiscard]] bool isExplaining() const;
    /// Returns "" if there is no hint.
    [[nodiscard]] const QString &words() const { return m_words; }

Q_SIGNALS:
    void changed(const QString &words);

private:
    void update();
    void take(const std::string &topic);

    std::shared_ptr<const ClusterView> m_view;
    HintTopics m_seen;
    std::string m_topic; ///< of the current hint; "" if there is none
    QString m_words;
    QElapsedTimer m_since;
    QTimer m_reading; ///< runs until the hint has been read
    bool m_isOn = false;
    bool m_isSilent = false;
};

} // namespace flotilla
