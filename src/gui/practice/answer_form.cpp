#include "gui/practice/answer_form.h"

#include "gui/widgets/answer_button.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"
#include "practice/answer.h"
#include "practice/question_table.h"

#include <QGridLayout>
#include <QPointer>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

using PartInputKind = practice::QuestionPart::InputType;

QLabel *addPartLabel(QWidget *form, const char *name)
{
    auto *label = new QLabel(form);
    setUpPlainLabel(label, name);
    form->layout()->addWidget(label);
    return label;
}

/// Returns how many option buttons to put in one row. Shorter labels allow more buttons.
int optionsPerRow(const practice::QuestionPart &part)
{
    qsizetype longest = 0;
    for (const practice::QuestionPart::Option &option : part.options)
        longest = std::max(longest, option.label.size());
    const int count = static_cast<int>(part.options.size());
    return longest <= 3 ? std::min(count, 5) : longest <= 8 ? std::min(count, 3) : 1;
}

} // namespace

AnswerForm::AnswerForm(practice::Question question, QWidget *parent)
    : QWidget(parent), m_question(std::move(question)), m_answer(practice::emptyAnswer(m_question))
{
    columnIn(this, {}, 6);
    for (std::size_t part = 0; part < m_question.parts.size(); ++part)
        addWidgetsForPart(part);
    updateWidgets();
}

void AnswerForm::addWidgetsForPart(std::size_t part)
{
    const practice::QuestionPart &asked = m_question.parts[part];
    addPartLabel(this, "partPrompt")->setText(asked.prompt);
    m_pickSummaryLabels.push_back(
        asked.inputType == PartInputKind::Option ? nullptr : addPartLabel(this, "partChosen"));
    m_noneButtons.push_back(asked.allowsMultiplePicks() ? new AnswerButton(tr("None"), true, this)
                                                        : nullptr);
    if (QAbstractButton *none = m_noneButtons.back()) {
        none->setObjectName(QStringLiteral("noneButton"));
        none->setAccessibleDescription(asked.prompt);
        connect(none, &QAbstractButton::clicked, this, [this, part] { chooseNone(part); });
        layout()->addWidget(none);
    }
    if (asked.inputType != PartInputKind::Option)
        return;
    auto *grid = new QGridLayout;
    grid->setSpacing(5);
    static_cast<QBoxLayout *>(layout())->addLayout(grid);
    const int perRow = optionsPerRow(asked);
    int place = 0;
    for (const practice::QuestionPart::Option &option : asked.options) {
        auto *button = new AnswerButton(option.label, perRow > 1, this);
        button->setAccessibleDescription(asked.prompt);
        const PickInPart choice{part, static_cast<unsigned>(place)};
        connect(button, &QAbstractButton::clicked, this, [this, choice] { choose(choice); });
        grid->addWidget(button, place / perRow, place % perRow);
        grid->setColumnStretch(place % perRow, 1);
        m_optionButtons.push_back({choice, button});
        ++place;
    }
}

QList<QWidget *> AnswerForm::buttons() const
{
    QList<QWidget *> all;
    for (const OptionButton &button : m_optionButtons)
        all << button.widget;
    for (QAbstractButton *none : m_noneButtons)
        if (none != nullptr)
            all << none;
    return all;
}

/// Returns the choice that a click on `what` makes, if any. A click on a log entry can count as a
/// click on the server that owns the log. This makes a server easier to hit.
std::optional<AnswerForm::PickInPart> AnswerForm::choiceAt(const Hit &what) const
{
    const auto *entry = std::get_if<EntryHit>(&what);
    const NodeId *server = entry != nullptr ? &entry->server : std::get_if<NodeId>(&what);
    std::optional<PickInPart> found;
    for (std::size_t i = 0; i < m_question.parts.size() && server != nullptr && !m_isReadOnly;
         ++i) {
        const practice::QuestionPart &part = m_question.parts[i];
        const bool isServer = part.asksForServers();
        if (part.inputType == PartInputKind::Option
            || (!isServer && (entry == nullptr || *server != part.logOwner)))
            continue;
        const unsigned pick = isServer ? server->value : entry->index.value;
        const std::vector<unsigned> possible = practice::possiblePicks(m_question, i);
        if (std::ranges::contains(possible, pick) && (!found || !isServer))
            found = PickInPart{i, pick};
    }
    return found;
}

QString AnswerForm::clickEffectWords(const Hit &what) const
{
    const auto choice = choiceAt(what);
    if (!choice)
        return {};
    const bool releases = m_question.parts[choice->part].allowsMultiplePicks()
                          && m_answer.parts[choice->part].contains(choice->pick);
    return (releases ? tr("take %1 out of the answer") : tr("choose %1"))
        .arg(practice::pickWords(m_question, choice->part, {choice->pick}));
}

void AnswerForm::handleStageClick(const Hit &what)
{
    if (const auto choice = choiceAt(what))
        choose(*choice);
}

void AnswerForm::handleDigitKey(int number)
{
    const auto named = std::ranges::find_if(m_optionButtons, [&](const OptionButton &button) {
        return button.widget->accessibleName() == QString::number(number);
    });
    const auto place = static_cast<std::size_t>(number - 1);
    if (m_optionButtons.empty() && m_question.parts.front().asksForServers())
        handleStageClick(Names::serverId(place));
    else if (m_optionButtons.empty())
        handleStageClick(
            EntryHit{m_question.parts.front().logOwner, Index{static_cast<std::uint32_t>(number)}});
    else if (named != m_optionButtons.end())
        choose(named->choice);
    else if (place < m_optionButtons.size())
        choose(m_optionButtons[place].choice);
}

void AnswerForm::choose(PickInPart choice)
{
    const bool isChanged =
        !m_isReadOnly && practice::pick(m_question, m_answer, choice.part, choice.pick);
    if (isChanged)
        m_partsAnsweredNone.erase(choice.part);
    updateWidgets();
    if (!isChanged)
        return;
    // Announce the label's new text. A screen reader would miss the change, because the label does
    // not have the focus.
    if (const QLabel *chosen = m_pickSummaryLabels[choice.part])
        announce(this, chosen->text());
    Q_EMIT answerChanged();
}

void AnswerForm::chooseNone(std::size_t part)
{
    if (m_isReadOnly)
        return updateWidgets();
    m_answer.parts[part].clear();
    m_partsAnsweredNone.insert(part);
    updateWidgets();
    Q_EMIT answerChanged();
}

bool AnswerForm::isEveryPartAnswered() const
{
    for (std::size_t part = 0; part < m_answer.parts.size(); ++part)
        if (m_answer.parts[part].empty() && !m_partsAnsweredNone.contains(part))
            return false;
    return true;
}

void AnswerForm::showFinalAnswer(const practice::Answer &answer)
{
    m_answer = answer;
    m_isReadOnly = true;
    updateWidgets();
}

void AnswerForm::updateWidgets()
{
    for (const OptionButton &button : m_optionButtons)
        button.widget->setChecked(m_answer.parts[button.choice.part].contains(button.choice.pick));
    for (std::size_t part = 0; part < m_pickSummaryLabels.size(); ++part) {
        const practice::Picks &picks = m_answer.parts[part];
        if (m_pickSummaryLabels[part] == nullptr)
            continue;
        const bool isNone = picks.empty() && (m_isReadOnly || m_partsAnsweredNone.contains(part));
        if (m_noneButtons[part] != nullptr) {
            m_noneButtons[part]->setChecked(isNone);
            m_noneButtons[part]->setHidden(m_isReadOnly && !isNone);
        }
        if (picks.empty() && !m_question.parts[part].allowsMultiplePicks())
            m_pickSummaryLabels[part]->setText(tr("Click it in the picture."));
        else if (picks.empty() && !isNone)
            m_pickSummaryLabels[part]->setText(tr("Click them in the picture, or choose “None”."));
        else
            m_pickSummaryLabels[part]->setText(
                tr("Chosen: %1").arg(practice::pickWords(m_question, part, picks)));
    }
}

CanvasTask AnswerForm::canvasTask() const
{
    CanvasTask task = canvasTaskFor(m_question, m_answer);
    task.pressWords = [form = QPointer(this)](const Hit &what) {
        return form ? form->clickEffectWords(what) : QString();
    };
    for (const practice::QuestionPart &part : m_question.parts)
        if (part.inputType != PartInputKind::Option && !m_isReadOnly)
            task.prompt = part.prompt;
    return task;
}

CanvasTask canvasTaskFor(const practice::Question &question, const practice::Answer &answer)
{
    CanvasTask task;
    task.hidesCommits = !question.shown.commits;
    task.hidesReach = true;
    task.hasLongTitle = true;
    task.timeouts = practice::electionTimeoutTexts(question);
    if (const auto &highlighted = question.highlighted)
        task.asked = highlighted->index == Index{}
                         ? Hit(highlighted->server)
                         : Hit(EntryHit{highlighted->server, highlighted->index});
    for (std::size_t i = 0; i < question.parts.size(); ++i) {
        const practice::QuestionPart &part = question.parts[i];
        if (part.inputType == PartInputKind::Option)
            continue;
        for (const unsigned pick : answer.parts[i])
            task.picked.push_back(part.asksForServers()
                                      ? Hit(Names::serverId(pick))
                                      : Hit(EntryHit{part.logOwner, Index{pick}}));
    }
    return task;
}

} // namespace flotilla
