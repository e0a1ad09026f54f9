#include "gui/possible_commands.h"

namespace flotilla {

void showPossibleCommands(const Commands &commands, const EngineParts &parts)
{
    using enum CommandId;
    const auto show = [&](bool isPossible, std::initializer_list<CommandId> some) {
        for (const CommandId command : some)
            commands[command]->setVisible(isPossible);
    };
    show(parts.takes(act::Submit{{}, "put x 1", {}}), {SubmitCommand, SubmitSomething, SubmitHere});
    show(parts.takes(act::Crash{}),
         {CrashLeader, RestartLeader, CrashRandom, BringAllBack, ToggleServer, PauseServer});
    show(parts.takes(act::Heal{}), {Partition, HealAll, IsolateServer, HealServer, CutLink,
                                    CutLinkOneWay, SlowLink, HealLink});
    show(parts.takes(act::Deliver{}), {DeliverMessage, DropMessage, DelayMessage});
    show(parts.takes(act::Duplicate{}), {DuplicateMessage});
    show(parts.takes(act::Timeout{}), {TimeOutServer, AlignTimers, SpreadTimers});
    show(parts.takes(act::Transfer{}), {TransferLeadership});
    show(parts.takes(act::Compact{}), {TakeSnapshot});
    show(parts.takes(act::Rebuild{}), {RebuildServer});
    show(parts.takes(act::Reconfig{}), {AddServer, RemoveServer});
    show(parts.repeats, {FindRun, MendRules, CommandId::Autopilot, UndoAct});
    show(parts.paces, {CommandId::RunUntil, RunToChosen, Slower, Faster, SaveRun, ShowLogs,
                       ShowSpacetime, ShowUpNext, ShowNetwork, ShowClients});
    show(parts.paces && !parts.proxies, {Follow, ShowRules, ShowTiming, ShowDisk});
    show(parts.ports, {TakeClients});
    show(parts.proxies, {Hold, KeepMark, BackToMark, ShowTerminal});
}

} // namespace flotilla
