#pragma once

#include "mixing/scenario_writer.h"
#include "sim/random/adversary.h"

#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <vector>

namespace flotilla::mixing {

/// The topic of most moves of a run.
enum class Focus {
    None,
    Disks,  ///< slow and failing disks; with Focus::None a seed has no such move
    Stalls, ///< pauses, slow saves, held messages and delays that outlast the timeouts
    Lags,   ///< lost answers, snapshots in many chunks, and transfers to servers that lag
    Hazards ///< disabled rules, disks that lose state, and external clients that ask again
};

/// Writes a random scenario that mixes all commands and options of the language. Each run prefers
/// some kinds of moves and leaves others out, which reaches further than an even mix.
///
/// A new command gets a move in moves(), a new option a line in option().
class Generator {
public:
    explicit Generator(std::uint64_t seed, Focus focus = Focus::None);

    /// False for runs with disabled rules, made-up messages, or leases with clocks that jump. Such
    /// a run may violate a guarantee.
    [[nodiscard]] bool isSafe() const { return m_isSafe; }
    /// True for a run that is safe but for caches and damaged files, which may lose saved state.
    [[nodiscard]] bool losesState() const { return m_losesState; }

    /// Writes the lines that say how a run begins.
    void writeSetUp(ScenarioWriter &writer);
    /// Writes about so many moves into a run that has started.
    void writeMoves(ScenarioWriter &writer, int count);
    /// Crashes all servers, so that the run's state is what their disks hold.
    void writeEnd(ScenarioWriter &writer);

private:
    using Words = std::initializer_list<std::string>;
    using Move = void (Generator::*)();
    using Fits = std::function<bool(const ServerView &)>;

    // generator.cpp
    bool add(Words words);
    [[nodiscard]] const Engine &engine() const { return m_writer->engine(); }
    [[nodiscard]] std::string oneOf(Words words) { return m_dice.oneOf(words); }
    /// Returns the text, or "" in the other cases.
    [[nodiscard]] std::string maybe(double share, const std::string &text);
    [[nodiscard]] std::string number(std::int64_t low, std::int64_t high);
    [[nodiscard]] std::string millis(std::int64_t low, std::int64_t high);
    [[nodiscard]] std::string onOff(double share = 0.5);
    [[nodiscard]] std::string option();
    [[nodiscard]] std::string leaseOption();
    [[nodiscard]] std::string clientOptions();
    void writePresets(std::int64_t servers);

    // generator_moves.cpp
    [[nodiscard]] static std::vector<Move> moves();
    /// Returns the name of a server that fits; of any server if none does.
    [[nodiscard]] std::string server(const Fits &fits = {});
    [[nodiscard]] std::string serverBut(const std::string &name);
    [[nodiscard]] std::string leader();
    [[nodiscard]] std::string client();
    [[nodiscard]] std::string value();
    [[nodiscard]] std::string match();
    [[nodiscard]] std::string traits();
    [[nodiscard]] bool mayJump() const { return !m_isSafe || !m_usesLeases; }
    void passTime();
    void work();
    void read();
    void workFromOutside();
    void setOptions();
    void toggleOption();
    void crash();
    void restart();
    void pause();
    void persist();
    void cutLinks();
    void heal();
    void changeNetwork();
    void handleMessages();
    void jump();
    void transfer();
    void compact();
    void changeMembers();
    void overthrow();
    void reelect();
    void forge();
    void lookAround();

    // generator_disk.cpp
    [[nodiscard]] static std::vector<Move> diskMoves();
    [[nodiscard]] std::string diskOptions();
    [[nodiscard]] std::string fileDamage(const ServerView &server);
    void changeDisks();
    void failPower();
    void failDuringSave();
    void damageFile();

    // generator_stalls.cpp
    [[nodiscard]] static std::vector<Move> stallMoves();
    void outlastTimeouts();
    void beginWait();
    void pauseLong();
    void blockBySave();
    void holdMessages();
    void slowDown();
    void electSlowly();

    // generator_lags.cpp
    [[nodiscard]] static std::vector<Move> lagMoves();
    void loseAnswer();
    [[nodiscard]] std::string leaveBehind();
    void sendSnapshot();
    void transferToLaggard();

    // generator_hazards.cpp
    [[nodiscard]] static std::vector<Move> hazardMoves();
    [[nodiscard]] std::string ruleOff();
    void switchRule();
    void injectFromOutside(std::uint64_t op);
    void askFromOutside();
    void askAgainFromOutside();
    void leadApart();

    explore::Dice m_dice;
    Focus m_focus;
    bool m_isSafe;
    bool m_usesLeases; ///< then clocks don't jump, if the run is safe
    bool m_usesDisks;
    bool m_losesState = false;
    int m_measures = 0; ///< lines with a name of their own
    std::vector<Move> m_moves;
    std::map<std::uint64_t, std::string> m_outsideCommands; ///< by their numbers
    ScenarioWriter *m_writer = nullptr;
};

} // namespace flotilla::mixing
