#include "practice/puzzle_game.h"

#include "model/text/phrases.h"
#include "session/player/staged_run.h"
#include "sim/exhaustive/shortest.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

namespace flotilla::practice {

namespace {

constexpr std::size_t kMostHintBytes = std::size_t{256} << 20;

/// True if `move` is a Vote move that repeats one in `played`, with the same candidate and voter.
/// Moves before the candidate's latest timeout do not count, because they belong to an earlier
/// election.
bool repeatsVoteRequest(const search::Move &move, const std::vector<search::Move> &played)
{
    const search::Move timeout{search::MoveKind::Timeout, move.server};
    return move.kind == search::MoveKind::Vote
           && std::any_of(played.rbegin(), std::find(played.rbegin(), played.rend(), timeout),
                          [&](const search::Move &earlier) {
                              return earlier.kind == move.kind && earlier.server == move.server
                                     && earlier.peer == move.peer;
                          });
}

/// Returns the label and the description of a Vote or Append move. Both have placeholders for the
/// message type (%1), the sender (%2) and the receiver (%3).
std::pair<Phrase, Phrase> exchangePhrases(search::HeldBackMessage late, bool isCopy)
{
    if (late == search::HeldBackMessage::Request)
        return {phrase("Puzzle", "%1 %2 → %3, late"),
                phrase("Puzzle", "Hold back the %1 from %2 to %3. You can deliver it later.")};
    if (late == search::HeldBackMessage::Reply)
        return {phrase("Puzzle", "%1 %2 → %3, late reply"),
                phrase("Puzzle", "Deliver the %1 from %2 to %3, and hold back the reply.")};
    if (isCopy)
        return {phrase("Puzzle", "%1 %2 → %3, again"),
                phrase("Puzzle", "Deliver a copy of the %1 from %2 to %3, and then the reply.")};
    return {phrase("Puzzle", "%1 %2 → %3"),
            phrase("Puzzle", "Deliver the %1 from %2 to %3, and then the reply.")};
}

PuzzleMove describeMove(const search::Move &move, const search::MoveStepper &walk,
                        const Names &names)
{
    const auto with = [&](const Phrase &label, const Phrase &sentence, const auto &...words) {
        return PuzzleMove{move, QString::fromStdString(label.arg(words...)),
                          QString::fromStdString(sentence.arg(words...))};
    };
    const std::string &server = names.of(move.server);
    switch (move.kind) {
    case search::MoveKind::Timeout:
        return with(phrase("Puzzle", "Time out %1"),
                    phrase("Puzzle", "Let the election timer of %1 expire."), server);
    case search::MoveKind::Command:
        return with(phrase("Puzzle", "Give %1 a command"),
                    phrase("Puzzle", "Let the leader %1 append a command to its log."), server);
    case search::MoveKind::Reboot:
        return with(
            phrase("Puzzle", "Reboot %1"),
            phrase("Puzzle", "Crash and restart %1. Messages on their way to it are dropped."),
            server);
    case search::MoveKind::Release: {
        const Message &late = walk.lateMessage(move);
        return with(phrase("Puzzle", "Deliver late %1 %2 → %3"),
                    phrase("Puzzle", "Deliver the %1 that %2 sent to %3 in term %4."),
                    std::string(typeName(late)), server, names.of(move.peer), numeral(late.term));
    }
    case search::MoveKind::Vote:
    case search::MoveKind::Append:
        break;
    }
    const auto [label, sentence] =
        exchangePhrases(move.late, repeatsVoteRequest(move, walk.playedMoves()));
    const std::string type =
        move.kind == search::MoveKind::Vote ? RequestVote::kName : AppendEntries::kName;
    return with(label, sentence, type, server, names.of(move.peer));
}

} // namespace

PuzzleHint findHint(const Puzzle &puzzle, const std::vector<search::Move> &played,
                    const std::atomic<bool> &isCancelled)
{
    search::Effort effort;
    effort.memoryLimit = kMostHintBytes;
    effort.goOn = [&isCancelled](const search::Progress &) { return !isCancelled; };
    const search::ShortestRunResult answer =
        search::findShortestRun(puzzle.problem, effort, played);
    if (answer.outcome == search::SearchOutcome::Exhausted)
        return {PuzzleHint::Kind::NoSolution};
    if (answer.outcome == search::SearchOutcome::Cancelled)
        return {PuzzleHint::Kind::Cancelled};
    if (answer.outcome != search::SearchOutcome::Found)
        return {PuzzleHint::Kind::Unknown, {}, static_cast<int>(answer.progress.depth)};
    if (answer.moves.empty())
        return {PuzzleHint::Kind::Solved};
    search::MoveStepper walk(puzzle.problem);
    for (const search::Move &move : played)
        walk.play(move);
    return {PuzzleHint::Kind::Move,
            describeMove(answer.moves.front(), walk, puzzle.problem.setup.names()),
            static_cast<int>(answer.moves.size())};
}

PuzzleGame::PuzzleGame(Puzzle puzzle) : m_puzzle(std::move(puzzle)), m_moveStepper(m_puzzle.problem)
{
    updateMovesAndSolvedState();
}

bool PuzzleGame::play(const search::Move &move)
{
    const auto offer = std::ranges::find(m_possibleMoves, move, &PuzzleMove::move);
    if (offer == m_possibleMoves.end())
        return false;
    m_moveStepper.play(move);
    m_playedMoves.push_back(*offer);
    updateMovesAndSolvedState();
    m_playedMoves.back().sentence = QString::fromStdString(m_stagedRun.moves.back().sentence);
    return true;
}

bool PuzzleGame::undo()
{
    if (m_playedMoves.empty())
        return false;
    m_playedMoves.pop_back();
    m_moveStepper.undo();
    updateMovesAndSolvedState();
    return true;
}

void PuzzleGame::restart()
{
    for (; !m_playedMoves.empty(); m_playedMoves.pop_back())
        m_moveStepper.undo();
    updateMovesAndSolvedState();
}

void PuzzleGame::updateMovesAndSolvedState()
{
    m_stagedRun = search::stage(m_puzzle.problem, moves(), search::UndeliveredPolicy::KeptInFlight);
    m_isSolved = m_moveStepper.isAtGoal();
    m_possibleMoves.clear();
    if (m_isSolved || m_playedMoves.size() == search::kMostMoves)
        return;
    const Names names = m_puzzle.problem.setup.names();
    for (const search::Move &move : m_moveStepper.possibleMoves())
        if (!repeatsVoteRequest(move, moves()) || m_moveStepper.wouldChangeState(move))
            m_possibleMoves.push_back(describeMove(move, m_moveStepper, names));
    std::ranges::stable_sort(m_possibleMoves, {},
                             [](const PuzzleMove &one) { return one.move.server; });
}

ClusterView PuzzleGame::viewDuringLastMove(double share) const
{
    const double left = m_playedMoves.empty() ? 0 : 1 - std::clamp(share, 0.0, 1.0);
    const Instant now =
        m_stagedRun.end()
        - Duration{std::llround(left * static_cast<double>(search::kMoveLength.micros))};
    ClusterView view = m_stagedRun.timeline.at(now);
    for (ServerView &server : view.servers)
        server.timer = {}; // Hide the timer, because only a move makes it expire.
    // Draw each message as travelling for search::kMessageDelay, and then as waiting at its
    // receiver until a move delivers it.
    for (MessageView &message : view.inFlight) {
        message.arrives = message.sent + search::kMessageDelay;
        if (now >= *message.arrives)
            message.arrives.reset();
    }
    return view;
}

QString PuzzleGame::lesson() const
{
    return lessonOf(search::stage(m_puzzle.problem, moves()), m_puzzle.title, m_puzzle.text,
                    m_isSolved ? m_puzzle.textWhenSolved : QString());
}

QString PuzzleGame::scenario() const
{
    QString text = scenarioOf(search::stage(m_puzzle.problem, moves()), m_puzzle.title);
    if (m_isSolved)
        for (const QString &goal : m_puzzle.goalConditions)
            text += QStringLiteral("expect %1\n").arg(goal);
    return text;
}

} // namespace flotilla::practice
