#include "gui/actions/possible_commands.h"

namespace flotilla {

void showPossibleCommands(const Commands &commands, const Capabilities &can)
{
    using enum CommandId;
    const auto show = [&](bool isPossible, std::initializer_list<CommandId> some) {
        for (const CommandId command : some)
            commands[command]->setVisible(isPossible);
    };
    show(can.takes(act::Submit{{}, "put x 1", {}}), {SubmitCommand, SubmitSomething, SubmitHere});
    show(can.takes(act::Propose{}), {GiveCommand});
    show(can.takes(act::Crash{}),
         {CrashLeader, RestartLeader, CrashRandom, BringAllBack, ToggleServer, PauseServer});
    show(can.takes(act::Heal{}),
         {Partition, HealAll, IsolateServer, HealServer, CutLink, CutLinkOneWay, CutLinkOtherWay,
          SlowLink, EditLink, HealLink, ShowNetwork});
    show(can.takes(act::Deliver{}), {DeliverMessage, DropMessage, DelayMessage});
    show(can.takes(act::Duplicate{}), {DuplicateMessage});
    show(can.takes(act::Timeout{}), {TimeOutServer, AlignTimers, SpreadTimers});
    show(can.takes(act::Transfer{}), {TransferLeadership});
    show(can.takes(act::Compact{}), {TakeSnapshot});
    show(can.takes(act::Disk{}), {SlowDisk, StallDisk, DiskDelay, CacheDisk});
    show(can.takes(act::PowerFail{}), {CutPower, CutAllPower});
    show(can.takes(act::Damage{}), {WipeFile});
    show(can.takes(act::Damage{{}, act::Damage::How::Tail, 1}), {CutFile, DamageEntry});
    show(can.takes(act::Rebuild{}), {RebuildServer});
    show(can.takes(act::Reconfig{}), {AddServer, RemoveServer});
    show(can.takes(act::AddClient{}), {AddClient});
    show(can.repeats, {FindRun, MendRules, CommandId::Autopilot, UndoAct, RedoAct, BackToParent,
                       RepeatActions, CompareBranch, CrashWithMessages});
    show(can.clock != Capabilities::Clock::Wall,
         {CommandId::RunUntil, RunToChosen, Slower, Faster, SaveRun, ShowSpacetime, CopyMermaid});
    show(!can.isRealTime(), {Follow, ShowDisk});
    show(!can.isRealTime() && can.takes(act::Set{}), {ShowTiming});
    show(can.ports, {TakeClients});
    show(can.canHoldMessages, {Hold});
    show(can.marks, {KeepMark, BackToMark});
    show(can.hasTerminal, {ShowTerminal, ShowOutput});
}

} // namespace flotilla
