#pragma once

#include <utility>

#include "core/types.h"
#include "picture/theme.h"

#include <QTextBrowser>

#include <cstdint>
#include <memory>

namespace flotilla {

struct Diagnosis;
struct FailureChain;
struct RecordedFinding;

/// Shows the diagnosis of a recorded test of another Raft program: the test's result, what is known
/// about the cause of a failure, and the findings with the events before them.
class DiagnosisView : public QTextBrowser {
    Q_OBJECT

public:
    explicit DiagnosisView(QWidget *parent);

    /// Shows `diagnosis`, or clears the view if it is null.
    void setDiagnosis(std::shared_ptr<const Diagnosis> diagnosis);
    void setTheme(const Theme &theme);

Q_SIGNALS:
    /// Emitted when the user clicks a timestamp, to ask the window to show that event.
    void lookRequested(flotilla::Instant at, std::uint64_t seq);

private:
    void rebuildHtml();
    [[nodiscard]] QString testResultHtml() const;
    [[nodiscard]] QString failureHtml(const FailureChain &failure) const;
    [[nodiscard]] QString findingHtml(const RecordedFinding &finding) const;

    std::shared_ptr<const Diagnosis> m_diagnosis;
    Theme m_theme;
};

} // namespace flotilla
