#include "practice/own_situation.h"

#include "formats/situation/situation_text.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"
#include "sim/situation/answers.h"
#include "sim/situation/proofs.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace flotilla::practice {

namespace {

using situation::EntryFate;
using situation::JudgedEntry;

constexpr std::uint32_t kLongestAskedLog = 20; ///< Longer logs do not fit on a printed sheet.

/// A question about the teacher's own logs. The right answer and the explanations come from the
/// analysis of those logs by situation::judge().
class OwnCase : public QuestionCase {
    Q_DECLARE_TR_FUNCTIONS(OwnCase)

public:
    OwnCase(situation::Verdicts verdicts, SituationQuestionSpec spec)
        : m_verdicts(std::move(verdicts)), m_spec(std::move(spec))
    {
    }

    /// Returns why the question cannot be asked, or "" if it can. For example, a log may be too
    /// long, or the analysis may be unable to decide the answer.
    [[nodiscard]] QString whyUnanswerable() const
    {
        if (logs().longestLogLength() > kLongestAskedLog)
            return tr("a log in an assignment can have at most %1 entries; shorten them")
                .arg(kLongestAskedLog);
        if (m_verdicts.isImpossible())
            return isKind("log-possible") ? QString()
                                          : tr("these logs cannot exist; correct them, or ask "
                                               "log-possible. %1")
                                                .arg(QString::fromStdString(m_verdicts.flaw.text));
        if (isKind("can-be-lost") && m_verdicts.reachability.history
            && !m_verdicts.find(m_spec.entry))
            return tr("name an entry of these logs by its index and term, such as: entry=2/3");
        const auto isOpenQuestion = [&](const JudgedEntry &entry) {
            return entry.fate == EntryFate::Undecided
                   && (isKind("committed") || (isKind("can-be-lost") && entry.key == m_spec.entry));
        };
        if (!m_verdicts.reachability.history
            || std::ranges::any_of(m_verdicts.entries, isOpenQuestion))
            return tr("Flotilla cannot decide the answer; give the servers' terms, or fewer "
                      "entries");
        return {};
    }

    void fillQuestion(Question &question) const override
    {
        fillViewAndFacts(question);
        question.detail = numberIsTermExplanation();
        if (isKind("electable"))
            poseElectable(question);
        else if (isKind("log-possible"))
            posePossible(question);
        else if (isKind("committed"))
            poseCommitted(question);
        else
            poseFate(question);
        question.text =
            joinSentences({tr("These are all servers. A value that is not given can be anything."),
                           question.text});
        if (!m_spec.text.isEmpty())
            question.text.prepend(m_spec.text + u'\n');
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        if (isKind("electable"))
            return reviewElectable(serversOf(answer.parts[0]));
        if (isKind("committed"))
            return reviewCommitted(singlePickOf(answer));
        if (isKind("can-be-lost"))
            return reviewFate(*m_verdicts.find(m_spec.entry), EntryFate(singlePickOf(answer)));
        Feedback feedback;
        feedback.verdict = QString::fromStdString(headlineOf(m_verdicts));
        feedback.reason = QString::fromStdString(describeWhetherLogsCanExist(m_verdicts));
        feedback.scenario = historyScenario(question);
        feedback.watchButtonLabel = feedback.scenario.isEmpty() ? QString() : tr("Watch how");
        return feedback;
    }

    [[nodiscard]] QString historyScenario(const Question & /*question*/) const override
    {
        return m_verdicts.reachability.history ? scenarioOf(demonstrateHistory(m_verdicts))
                                               : QString();
    }

private:
    [[nodiscard]] const situation::Situation &logs() const { return m_verdicts.situation; }
    [[nodiscard]] bool isKind(const char *kind) const
    {
        return m_spec.kind == QLatin1StringView(kind);
    }
    [[nodiscard]] QString nameOf(NodeId id) const
    {
        return QString::fromStdString(logs()[id].name);
    }

    void fillViewAndFacts(Question &question) const
    {
        MiniCluster cluster(static_cast<unsigned>(logs().rows.size()));
        for (const NodeId id : situation::idsOf(logs().all())) {
            const situation::Row &row = logs()[id];
            cluster[id].term = row.term.value_or(row.termAt(row.length()));
            cluster[id].up = !row.isCrashed;
            cluster[id].role = row.leads ? Role::Leader : Role::Follower;
            for (const situation::Cell &cell : row.log)
                cluster[id].log.push_back(cell.term);
            if (const QStringList values = valuesNotInPicture(row); !values.isEmpty())
                question.facts << nameOf(id) + QStringLiteral(": ") + values.join(u", ");
        }
        question.view = cluster.view(false);
        for (ServerView &server : question.view.servers) {
            server.name = logs()[server.id].name;
            server.traits.showsTerm = logs()[server.id].term.has_value();
        }
    }

    /// Returns the values that the teacher gave for a server but that the picture does not show.
    [[nodiscard]] QStringList valuesNotInPicture(const situation::Row &row) const
    {
        QStringList values;
        if (row.leads && row.isCrashed)
            values << tr("was the leader");
        if (row.term && row.isCrashed)
            values << QStringLiteral("currentTerm=%1").arg(*row.term);
        if (row.votedFor)
            values << QStringLiteral("votedFor=%1")
                          .arg(row.votedFor == situation::kVotedForNobody ? QStringLiteral("none")
                                                                          : nameOf(*row.votedFor));
        if (row.commitIndex)
            values << QStringLiteral("commitIndex=%1").arg(*row.commitIndex);
        QStringList commands;
        for (const situation::Cell &cell : row.log)
            commands << (cell.command.empty() ? QStringLiteral("?")
                                              : QString::fromStdString(cell.command));
        if (commands.count(QStringLiteral("?")) < commands.size())
            values << tr("commands: %1").arg(commands.join(u' '));
        return values;
    }

    void poseElectable(Question &question) const
    {
        question.headline = tr("Who can win the next election?");
        question.text = tr("Any timer may expire first, and the logs do not change before the "
                           "election. Crashed servers stay down.");
        question.parts = {{QStringLiteral("servers"),
                           tr("Choose every server that can win the next election."),
                           QuestionPart::InputType::Servers}};
        question.right.parts = {picksOf(m_verdicts.electable)};
    }

    void posePossible(Question &question) const
    {
        question.headline = tr("Can these logs exist at the same time?");
        question.text = tr("Servers may have crashed, and messages may have been dropped. A new "
                           "leader need not add an entry. Can a correct Raft reach this state?");
        question.parts = {
            {QStringLiteral("possible"),
             tr("Choose an answer."),
             QuestionPart::InputType::Option,
             {{QStringLiteral("possible"), tr("Yes")}, {QStringLiteral("impossible"), tr("No")}}}};
        question.right.parts = {{m_verdicts.isImpossible() ? 1U : 0U}};
    }

    [[nodiscard]] static QString failureAssumptionsText()
    {
        return tr("From now on, any server may crash or restart, and any message may be dropped. A "
                  "leader may send only a part of its log.");
    }

    void poseCommitted(Question &question) const
    {
        question.headline = tr("Up to which index are entries safe to apply?");
        question.text =
            joinSentences({tr("An entry is safe to apply if every later leader has it."),
                           failureAssumptionsText()});
        question.parts = {{QStringLiteral("index"),
                           tr("Choose the index of the last safe entry, or 0 if none is safe."),
                           QuestionPart::InputType::Option,
                           consecutiveNumberOptions(0, logs().longestLogLength() + 1)}};
        question.right.parts = {{lastSafeIndex()}};
    }

    void poseFate(Question &question) const
    {
        const auto [index, term] = m_spec.entry;
        question.headline = tr("What can happen to entry %1 of term %2?").arg(index).arg(term);
        question.text = failureAssumptionsText();
        question.highlighted = {situation::idsOf(logs().holders(m_spec.entry)).front(),
                                Index{index}};
        question.parts = {{QStringLiteral("fate"),
                           tr("Choose what is true of this entry."),
                           // The options follow the order of EntryFate.
                           QuestionPart::InputType::Option,
                           {{QStringLiteral("safe"), tr("It can never be lost")},
                            {QStringLiteral("open"), tr("It can still be committed or lost")},
                            {QStringLiteral("doomed"), tr("It can never be committed")}}}};
        question.right.parts = {{static_cast<unsigned>(m_verdicts.find(m_spec.entry)->fate)}};
    }

    [[nodiscard]] unsigned lastSafeIndex() const
    {
        return static_cast<unsigned>(
            std::ranges::count(m_verdicts.entries, EntryFate::Safe, &JudgedEntry::fate));
    }

    [[nodiscard]] Feedback reviewElectable(NodeSet chosen) const
    {
        const NodeSet wrong = chosen - m_verdicts.electable;
        const NodeSet missing = m_verdicts.electable - chosen;
        const NodeSet explained = (wrong | missing).empty() ? logs().all() : wrong | missing;
        Feedback feedback;
        feedback.verdict = wrongSelectionVerdict(
            wrong.empty() ? QString() : QString::fromStdString(namesOf(logs(), wrong)),
            missing.size());
        for (const NodeId id : situation::idsOf(explained)) {
            feedback.reason =
                joinSentences({feedback.reason, QString::fromStdString(reasonOf(logs(), id).text)});
            if (feedback.scenario.isEmpty() && !logs()[id].isCrashed) {
                feedback.watchButtonLabel = tr("Watch %1 try").arg(nameOf(id));
                feedback.scenario = scenarioOf(demonstrateElection(m_verdicts, id));
            }
        }
        return feedback;
    }

    /// Returns the feedback for a student who answered that `chosen` is the last index that is safe
    /// to apply. If `chosen` is too low, the feedback explains the last safe entry. If it is too
    /// high, it explains the first unsafe entry. If it is right, it explains both, where they
    /// exist.
    [[nodiscard]] Feedback reviewCommitted(unsigned chosen) const
    {
        const unsigned safe = lastSafeIndex();
        Feedback feedback;
        feedback.verdict =
            chosen < safe ? tr("More is safe.") : tr("No entry at index %1 is safe.").arg(chosen);
        for (const unsigned index : {safe, safe + 1}) {
            const JudgedEntry *entry = entryToExplainAt(index);
            if (entry == nullptr || (index == safe ? chosen > safe : chosen < safe))
                continue;
            const Feedback own = reviewFate(*entry, EntryFate::Safe);
            feedback.reason = joinSentences(
                {feedback.reason,
                 tr("%1: %2").arg(QString::fromStdString(entryWords(entry->key)), own.reason)});
            feedback.watchButtonLabel = own.watchButtonLabel;
            feedback.scenario = own.scenario;
        }
        return feedback;
    }

    /// Returns the safe entry at `index`, or else the entry there that the most servers hold.
    /// Returns nullptr if no log has that index.
    [[nodiscard]] const JudgedEntry *entryToExplainAt(unsigned index) const
    {
        const auto rank = [&](const JudgedEntry &entry) {
            return std::pair(entry.fate == EntryFate::Safe, logs().holders(entry.key).size());
        };
        const JudgedEntry *best = nullptr;
        for (const JudgedEntry &entry : m_verdicts.entries)
            if (entry.key.index == index && (best == nullptr || rank(entry) > rank(*best)))
                best = &entry;
        return best;
    }

    [[nodiscard]] Feedback reviewFate(const JudgedEntry &entry, EntryFate chosen) const
    {
        Feedback feedback;
        feedback.verdict = chosen == EntryFate::Safe     ? tr("It can be lost.")
                           : chosen == EntryFate::Doomed ? tr("It can be committed.")
                                                         : tr("Only one of the two can happen.");
        feedback.reason = QString::fromStdString(reasonOf(m_verdicts, entry).text);
        const bool isKept =
            entry.leaderWithEntry && (chosen == EntryFate::Doomed || !entry.leaderWithoutEntry);
        if (isKept || entry.leaderWithoutEntry) {
            feedback.watchButtonLabel = isKept ? tr("Watch it commit") : tr("Watch it vanish");
            feedback.scenario = scenarioOf(demonstrateEntryFate(m_verdicts, entry, isKept));
        }
        return feedback;
    }

    situation::Verdicts m_verdicts;
    SituationQuestionSpec m_spec;
};

} // namespace

QStringList situationKindIds()
{
    return QStringLiteral("electable log-possible committed can-be-lost").split(u' ');
}

Result<Question> makeSituationQuestion(const situation::Situation &logs,
                                       const SituationQuestionSpec &spec)
{
    auto verdicts = situation::judge(logs);
    if (!verdicts)
        return verdicts.error();
    const auto questionCase = std::make_shared<const OwnCase>(*std::move(verdicts), spec);
    if (const QString why = questionCase->whyUnanswerable(); !why.isEmpty())
        return Error{why.toStdString(), Fault::BadInput};
    const std::vector<QuestionKind> kinds = questionKinds();
    Question question;
    question.kind = spec.kind;
    question.title = std::ranges::find(kinds, spec.kind, &QuestionKind::id)->title;
    question.questionCase = questionCase;
    questionCase->fillQuestion(question);
    return question;
}

} // namespace flotilla::practice
