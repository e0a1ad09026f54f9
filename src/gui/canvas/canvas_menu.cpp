#include "gui/canvas/canvas_menu.h"

#include "core/types.h"

namespace flotilla {

std::initializer_list<CommandId> commandsFor(const Hit &what)
{
    using enum CommandId;
    static constexpr std::initializer_list<CommandId> kServer = {
        ToggleServer,  CrashWithMessages, PauseServer, TimeOutServer, TransferLeadership, TakeSnapshot,
        IsolateServer, HealServer,        SubmitHere,  RemoveServer,  Inspect,            Why,
        RunToChosen,
    };
    static constexpr std::initializer_list<CommandId> kClient = {SubmitCommand, Inspect, Why};
    static constexpr std::initializer_list<CommandId> kEntry = {Why, Inspect, DamageEntry};
    static constexpr std::initializer_list<CommandId> kMessage = {
        DeliverMessage, DropMessage, DelayMessage, DuplicateMessage, Hold, Inspect, Why,
    };
    static constexpr std::initializer_list<CommandId> kLink = {
        CutLink, CutLinkOneWay, CutLinkOtherWay, SlowLink, EditLink, HealLink, Hold, Inspect,
    };
    static constexpr std::initializer_list<CommandId> kCluster = {
        SubmitSomething, CrashLeader,  CutAllPower, BringAllBack, Partition,  HealAll,
        AlignTimers,     SpreadTimers, AddServer,   AddClient,    ZoomToFit,  ExportFilm,
        CopyPicture,
    };
    return std::visit(Overload{
                          [](std::monostate) { return kCluster; },
                          [](NodeId id) { return id.isServer() ? kServer : kClient; },
                          [](MessageHit) { return kMessage; },
                          [](const LinkHit &) { return kLink; },
                          [](const EntryHit &in) {
                              return !in.server.isServer() ? kCluster
                                     : in.index == Index{} ? kServer
                                                           : kEntry;
                          },
                      },
                      what);
}

} // namespace flotilla
