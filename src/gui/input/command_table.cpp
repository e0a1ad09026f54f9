#include "gui/input/command_table.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla {

namespace {

// The macro SAYS only marks a text for translation. Qt's lupdate tool collects the marked texts
// under this translation context.
constexpr const char *kCommandTranslationContext = "flotilla";
#define SAYS(text) text

constexpr std::array<MenuSpec, kMenuTopicCount> kMenuSpecs{{
    {Menu::File, "menuFile", SAYS("&File")},
    {Menu::Cluster, "menuCluster", SAYS("&Cluster")},
    {Menu::Selection, "menuSelection", SAYS("&Selection")},
    {Menu::Time, "menuTime", SAYS("&Time")},
    {Menu::Time, "menuHistory", SAYS("&History")},
    {Menu::View, "menuView", SAYS("&View")},
    {Menu::View, "menuPanels", SAYS("&Panels")},
    {Menu::View, "menuTheme", SAYS("&Theme")},
    {Menu::View, "menuTerms", SAYS("&Colours of the terms")},
    {Menu::Lessons, "menuLessons", SAYS("&Learn")},
    {Menu::Help, "menuHelp", SAYS("&Help")},
}};

#define COMMAND(name) CommandId::name, #name

constexpr std::array<CommandSpec, kCommands> kCommandSpecs{{
    {COMMAND(NewCluster), Menu::File, 1, "Ctrl+N", false, SAYS("&New cluster…"),
     SAYS("Start a new run: choose the servers and their names, the seed and the timing")},
    {COMMAND(NewEtcd), Menu::File, 1, "", false, SAYS("New etc&d cluster…"),
     SAYS("Start real etcd members on this computer, with Flotilla between them")},
    {COMMAND(WatchEtcd), Menu::File, 1, "", false, SAYS("&Watch an etcd cluster…"),
     SAYS("Show the state of a running etcd cluster, without changing it")},
    {COMMAND(OpenFile), Menu::File, 1, "Ctrl+O", false, SAYS("&Open…"),
     SAYS("Open a scenario, a saved run or a trace")},
    {COMMAND(OpenLink), Menu::File, 1, "Ctrl+V", false, SAYS("Open lin&k…"),
     SAYS("Open the run, scenario or lesson that a link leads to, or a copied table of logs")},
    {COMMAND(PreviousRun), Menu::File, 1, "Ctrl+Backspace", false, SAYS("Back to &your run"),
     SAYS("Return to where this branch began, or else to your last run as you left it")},
    {COMMAND(SaveRun), Menu::File, 2, "Ctrl+S", false, SAYS("&Save run…"),
     SAYS("Save your actions as a scenario that can be played again, or all events as a trace")},
    {COMMAND(CopyLink), Menu::File, 2, "Ctrl+Shift+L", false, SAYS("Copy &link"),
     SAYS("Copy a link that opens this run in Flotilla, at this time")},
    {COMMAND(ExportPicture), Menu::File, 3, "Ctrl+E", false, SAYS("&Export picture…"),
     SAYS("Save the picture of the cluster as PNG, SVG or PDF")},
    {COMMAND(CopyPicture), Menu::File, 3, "Ctrl+Shift+C", false, SAYS("&Copy picture"),
     SAYS("Copy the picture of the cluster to the clipboard")},
    {COMMAND(CopyMermaid), Menu::File, 3, "", false, SAYS("Copy as Merm&aid"),
     SAYS("Copy the messages in sight as a Mermaid sequence diagram, for an issue or a README")},
    {COMMAND(ExportSlides), Menu::File, 3, "", false, SAYS("Export sl&ides…"),
     SAYS("Save the story and its endings as a PDF, with a page for each step and bookmark")},
    {COMMAND(ExportFilm), Menu::File, 3, "Ctrl+Shift+E", false, SAYS("Export ani&mation…"),
     SAYS("Save a time range of the run as a GIF or as PNG frames")},
    {COMMAND(Preferences), Menu::File, 4, "Ctrl+,", false, SAYS("&Preferences…"),
     SAYS("Change the look of the window, the keys, and how runs are written to disk")},
    {COMMAND(Quit), Menu::File, 5, "Ctrl+Q", false, SAYS("&Quit"),
     SAYS("Stop the run and close the window")},

    {COMMAND(SubmitCommand), Menu::Cluster, 1, "", false, SAYS("&Send a command…"),
     SAYS("Go to the field where you type a client's command")},
    {COMMAND(SubmitSomething), Menu::Cluster, 1, "Ctrl+G", false, SAYS("Send an e&xample"),
     SAYS("Let a client send a command such as x=1 to the leader")},
    {COMMAND(CrashLeader), Menu::Cluster, 2, "Ctrl+Shift+X", false, SAYS("Crash the &leader"),
     SAYS("Crash the server that leads")},
    {COMMAND(RestartLeader), Menu::Cluster, 2, "", false, SAYS("&Restart the leader"),
     SAYS("Crash the leader and restart it at once: it keeps what is on its disk")},
    {COMMAND(CrashRandom), Menu::Cluster, 2, "", false, SAYS("Crash a rando&m server"),
     SAYS("Crash one of the servers that are up")},
    {COMMAND(CutAllPower), Menu::Cluster, 2, "", false, SAYS("Cut the po&wer of all servers"),
     SAYS("A power failure: all servers crash, and lose what is only in their caches")},
    {COMMAND(BringAllBack), Menu::Cluster, 3, "", false, SAYS("Restart &all servers"),
     SAYS("Restart every server that is down and resume every paused one")},
    {COMMAND(Partition), Menu::Cluster, 3, "", false, SAYS("&Partition…"),
     SAYS("Draw a line through the cluster: all links that cross it are cut")},
    {COMMAND(HealAll), Menu::Cluster, 3, "Ctrl+Shift+H", false, SAYS("&Heal all links"),
     SAYS("Restore every link that is cut")},
    {COMMAND(AlignTimers), Menu::Cluster, 4, "", false, SAYS("Cause a spl&it vote"),
     SAYS("Crash the leader, and let all election timers expire at the same time")},
    {COMMAND(SpreadTimers), Menu::Cluster, 4, "", false, SAYS("Let the &timers expire far apart"),
     SAYS("Let the election timers expire far apart: this makes an easy election")},
    {COMMAND(FindRun), Menu::Cluster, 4, "Ctrl+B", false, SAYS("Search &for a safety violation"),
     SAYS("Search thousands of runs for one that violates a safety property, and show it in slow "
          "motion")},
    {COMMAND(MendRules), Menu::Cluster, 4, "", false, SAYS("&Enable all rules"),
     SAYS("Enable every rule of Raft that is off")},
    {COMMAND(Autopilot), Menu::Cluster, 5, "Ctrl+Shift+P", true, SAYS("Aut&opilot"),
     SAYS("Let random faults and commands happen, from a seed, at a rate that you choose")},
    {COMMAND(TakeClients), Menu::Cluster, 5, "", true, SAYS("Ac&cept external clients"),
     SAYS("Open a port on each server for client programs on this machine")},
    {COMMAND(DivergedLogs), Menu::Cluster, 5, "", false, SAYS("Open the logs of Figure 7"),
     SAYS("Open the situation of Figure 7: logs that differ and are repaired")},
    {COMMAND(AddServer), Menu::Cluster, 6, "Ctrl+Shift+A", false, SAYS("A&dd a server"),
     SAYS("Start a new server. It joins the cluster as soon as there is a leader")},
    {COMMAND(RemoveServer), Menu::Cluster, 6, "Ctrl+Shift+R", false, SAYS("Remo&ve a server"),
     SAYS("The leader removes the selected server, which is then stopped")},
    {COMMAND(AddClient), Menu::Cluster, 6, "", false, SAYS("Add a client"),
     SAYS("Start another client. Click a client to send commands through it")},
    {COMMAND(UndoAct), Menu::Cluster, 7, "Ctrl+Z", false, SAYS("&Undo the last action"),
     SAYS("Go back to the time before your last action and continue without it")},
    {COMMAND(RedoAct), Menu::Cluster, 7, "Ctrl+Shift+Z", false, SAYS("Redo the actio&n"),
     SAYS("Return to the run as it was before you took the action back")},

    {COMMAND(ToggleServer), Menu::Selection, 1, "", false, SAYS("&Crash or restart"),
     SAYS("Crash the selected server, or restart it if it is down")},
    {COMMAND(CrashWithMessages), Menu::Selection, 1, "", false,
     SAYS("Crash, and lose its &messages in flight"),
     SAYS("Crash the selected server, and drop all its messages that have not arrived yet")},
    {COMMAND(RebuildServer), Menu::Selection, 1, "", false, SAYS("Rebuild &from the leader"),
     SAYS("For a server whose file is lost: it starts with the leader's log, if it cannot have "
          "voted since")},
    {COMMAND(PauseServer), Menu::Selection, 1, "", false, SAYS("&Pause or resume"),
     SAYS("A paused server handles no events and keeps its state")},
    {COMMAND(TimeOutServer), Menu::Selection, 1, "", false, SAYS("Let the &timer expire"),
     SAYS("Let the election timer of the selected server expire now; a leader sends heartbeats")},
    {COMMAND(TransferLeadership), Menu::Selection, 1, "", false, SAYS("Transfer leadership"),
     SAYS("The leader brings the selected server up to date and tells it to start an election")},
    {COMMAND(TakeSnapshot), Menu::Selection, 1, "", false, SAYS("Take a snapshot"),
     SAYS("Let the selected server replace the applied entries of its log by a snapshot")},
    {COMMAND(IsolateServer), Menu::Selection, 1, "", false, SAYS("&Isolate"),
     SAYS("Cut all links of the selected server")},
    {COMMAND(HealServer), Menu::Selection, 1, "", false, SAYS("&Heal its links"),
     SAYS("Restore every link of the selected server that is cut")},
    {COMMAND(GiveCommand), Menu::Selection, 1, "", false, SAYS("&Give it a command"),
     SAYS("The selected leader appends a command such as v1 at once, without a client's request")},
    {COMMAND(SubmitHere), Menu::Selection, 1, "", false, SAYS("&Send here…"),
     SAYS("Type a command that the client sends to the selected server first")},
    {COMMAND(SlowDisk), Menu::Selection, 4, "", true, SAYS("Slow disk"),
     SAYS("Each save of the selected server takes 40 ms, and its replies wait for it")},
    {COMMAND(StallDisk), Menu::Selection, 4, "", true, SAYS("Stalling disk"),
     SAYS("Each save takes two election timeouts, and the server handles nothing meanwhile")},
    {COMMAND(DiskDelay), Menu::Selection, 4, "", false, SAYS("Set the disk's delay…"),
     SAYS("Type how many milliseconds each save of the selected server takes")},
    {COMMAND(CacheDisk), Menu::Selection, 4, "", true, SAYS("Save to the cache only"),
     SAYS("Saves end without fsync, and reach the disk every two minutes. This is not Raft")},
    {COMMAND(CutPower), Menu::Selection, 5, "", false, SAYS("Cut the power"),
     SAYS("A power failure: the selected server crashes, and loses what is only in its cache")},
    {COMMAND(WipeFile), Menu::Selection, 6, "", false, SAYS("Delete its file"),
     SAYS("Crash the selected server and damage its disk: all its data is gone")},
    {COMMAND(CutFile), Menu::Selection, 6, "", false, SAYS("Cut off its last entry"),
     SAYS("Crash the selected server and damage its disk: its file loses the last entry")},
    {COMMAND(DamageEntry), Menu::Selection, 6, "", false, SAYS("Crash with an unreadable entry"),
     SAYS("Crash the selected server and damage the selected entry on its disk, or the last one")},
    {COMMAND(DeliverMessage), Menu::Selection, 2, "", false, SAYS("&Deliver now"),
     SAYS("Deliver the selected message at once")},
    {COMMAND(DropMessage), Menu::Selection, 2, "Del", false, SAYS("D&rop"),
     SAYS("Drop the selected message: it never arrives")},
    {COMMAND(DelayMessage), Menu::Selection, 2, "", false, SAYS("De&lay"),
     SAYS("Deliver the selected message 50 ms later")},
    {COMMAND(DuplicateMessage), Menu::Selection, 2, "", false, SAYS("D&uplicate"),
     SAYS("Deliver the selected message twice")},
    {COMMAND(CutLink), Menu::Selection, 3, "", true, SAYS("Cut the lin&k"),
     SAYS("Cut the selected link in both directions")},
    {COMMAND(CutLinkOneWay), Menu::Selection, 3, "", true, SAYS("Cut it &one way"),
     SAYS("Cut the selected link in the direction that you point at")},
    {COMMAND(CutLinkOtherWay), Menu::Selection, 3, "", true, SAYS("Cut it the other way"),
     SAYS("Cut the selected link against the direction that you point at")},
    {COMMAND(SlowLink), Menu::Selection, 3, "", true, SAYS("Slo&w it down"),
     SAYS("Make messages take ten times as long on the selected link")},
    {COMMAND(EditLink), Menu::Selection, 3, "", false, SAYS("Change its &latency and loss…"),
     SAYS("Show the selected link in the panel “Network”")},
    {COMMAND(HealLink), Menu::Selection, 3, "", false, SAYS("&Heal the link"),
     SAYS("Restore the selected link in both directions, with the usual delay and losses")},
    {COMMAND(Hold), Menu::Selection, 3, "", true, SAYS("Hold"),
     SAYS("Hold the selected message, or all messages of the selected link; or release them")},
    {COMMAND(Inspect), Menu::Selection, 4, "Ctrl+I", false, SAYS("I&nspect"),
     SAYS("Show all details of the selection")},
    {COMMAND(Why), Menu::Selection, 4, "Ctrl+J", false, SAYS("Wh&y?"),
     SAYS("Show how it came about, step by step, or what is still missing")},

    {COMMAND(PlayPause), Menu::Time, 1, "Space", false, SAYS("Play"), SAYS("Start or stop time")},
    {COMMAND(NextStep), Menu::Time, 1, "Right; .", false, SAYS("&Step"),
     SAYS("Play one step of the story, and wait")},
    {COMMAND(PreviousStep), Menu::Time, 1, "Left; ,", false, SAYS("Step &back"),
     SAYS("Show the end of the step before")},
    {COMMAND(Step), Menu::Time, 1, "Shift+Right", false, SAYS("One e&vent"), SAYS("Run one event")},
    {COMMAND(StepBack), Menu::Time, 1, "Shift+Left", false, SAYS("One eve&nt back"),
     SAYS("Show the state before the last event")},
    {COMMAND(RunToMessage), Menu::Time, 2, "", false, SAYS("Run to the next &message"),
     SAYS("Run until a message arrives")},
    {COMMAND(RunToElection), Menu::Time, 2, "", false, SAYS("Run to the next &election"),
     SAYS("Run until a server starts an election or becomes leader")},
    {COMMAND(RunToCommit), Menu::Time, 2, "", false, SAYS("Run to the next &commit"),
     SAYS("Run until an entry is committed")},
    {COMMAND(RunToChosen), Menu::Time, 2, "", false,
     SAYS("Run to the selected server's &next event"),
     SAYS("Run until an event happens on the selected server")},
    {COMMAND(RunUntil), Menu::Time, 2, "Ctrl+U", false, SAYS("Run &until…"),
     SAYS("Run until a condition is met: a leader, a committed entry, a message in flight …")},
    {COMMAND(BackToMessage), Menu::History, 2, "", false, SAYS("Back to the last &message"),
     SAYS("Show the last time before this one when a message arrived")},
    {COMMAND(BackToElection), Menu::History, 2, "", false, SAYS("Back to the last &election"),
     SAYS("Show the last time before this one when a server started an election or became leader")},
    {COMMAND(BackToCommit), Menu::History, 2, "", false, SAYS("Back to the last &commit"),
     SAYS("Show the last time before this one when an entry was committed")},
    {COMMAND(BackToChosen), Menu::History, 2, "", false,
     SAYS("Back to the selected server's &last event"),
     SAYS("Show the last time before this one when an event happened on the selected server")},
    {COMMAND(ToBeginning), Menu::History, 3, "Home", false, SAYS("Go to the be&ginning"),
     SAYS("Show the start of the run")},
    {COMMAND(ToPresent), Menu::History, 3, "End", false, SAYS("Go to li&ve"),
     SAYS("Show the servers as they are now")},
    {COMMAND(GoToBranch), Menu::History, 4, "", false, SAYS("Switch to the &branch"),
     SAYS("Continue the branch that is selected in the panel, from where you left it")},
    {COMMAND(RenameBranch), Menu::History, 4, "F2", false, SAYS("Re&name the branch…"),
     SAYS("Give the branch that is selected in the panel a name")},
    {COMMAND(DeleteBranch), Menu::History, 4, "", false, SAYS("&Delete the branch"),
     SAYS(
         "Delete the branch that is selected in the panel, and all branches that started from it")},
    {COMMAND(BackToParent), Menu::History, 4, "", false, SAYS("Back to &where the branch began"),
     SAYS("Return to the branch that this one started from, at that moment. Both are kept")},
    {COMMAND(RepeatActions), Menu::History, 4, "", false, SAYS("&Repeat my later actions"),
     SAYS("Do in this branch what you did later in the branch that it started from")},
    {COMMAND(CompareBranch), Menu::History, 4, "", false, SAYS("&Compare with its parent"),
     SAYS("Judge the change in the selected branch by 1,000 runs of it and of its parent")},
    {COMMAND(Bookmark), Menu::Time, 3, "Ctrl+D", false, SAYS("Boo&kmark this time…"),
     SAYS("Give this moment a caption, a flag on the timeline and a stop for Step, or change its "
          "caption")},
    {COMMAND(KeepMark), Menu::Time, 3, "Ctrl+Shift+M", false, SAYS("Keep a ma&rk"),
     SAYS("Copy the members' data, so that you can go back to this time")},
    {COMMAND(BackToMark), Menu::Time, 3, "", false, SAYS("&Go back to the last mark"),
     SAYS("Restart all members with their data of the last mark, in a new branch")},
    {COMMAND(Slower), Menu::Time, 4, "Ctrl+Shift+Left", false, SAYS("S&lower"),
     SAYS("Move the speed slider one position to the left")},
    {COMMAND(Faster), Menu::Time, 4, "Ctrl+Shift+Right", false, SAYS("&Faster"),
     SAYS("Move the speed slider one position to the right")},
    {COMMAND(Follow), Menu::Time, 4, "", true, SAYS("Play &in steps"),
     SAYS("Give each step the time to read it. Without this, time runs at a constant speed")},
    {COMMAND(Cancel), Menu::Time, 5, "", false, SAYS("C&ancel"),
     SAYS("Stop a run to an event or to a condition")},

    {COMMAND(ShowFeed), Menu::Panels, 1, "Ctrl+1", true, SAYS("&Events"),
     SAYS("List the steps of the run so far, or every event")},
    {COMMAND(ShowLessons), Menu::Panels, 1, "Ctrl+2", true, SAYS("&Learn"),
     SAYS("Show the lesson that is open, or the list of lessons")},
    {COMMAND(ShowWhy), Menu::Panels, 1, "Ctrl+3", true, SAYS("Wh&y?"),
     SAYS("Show how something came about, and the state of the selection")},
    {COMMAND(ShowSpacetime), Menu::Panels, 1, "Ctrl+5", true, SAYS("Me&ssages over time"),
     SAYS("Show a space-time diagram, with an arrow for each message, in place of the stage")},
    {COMMAND(ShowDisk), Menu::Panels, 1, "Ctrl+6", true, SAYS("On &disk"),
     SAYS("Read the servers' SQLite files and the ledger")},
    {COMMAND(ShowRules), Menu::Panels, 1, "Ctrl+9", true, SAYS("&Break a rule"),
     SAYS("Disable a rule of Raft, and see which safety properties are satisfied")},
    {COMMAND(ShowNetwork), Menu::Panels, 1, "Ctrl+4", true, SAYS("&Network"),
     SAYS("Change the latency and the loss of all links or of one")},
    {COMMAND(ShowTiming), Menu::Panels, 1, "Ctrl+7", true, SAYS("&Timing"),
     SAYS("Change the election timeouts and heartbeats, and turn on extensions such as pre-vote")},
    {COMMAND(ShowBranches), Menu::Panels, 1, "Ctrl+8", true, SAYS("B&ranches"),
     SAYS("List the branches of this run and switch between them")},
    {COMMAND(ShowTerminal), Menu::Panels, 1, "", true, SAYS("Ter&minal"),
     SAYS("Send put, get, watch and lease commands to etcd, and go back to marks")},
    {COMMAND(ShowOutput), Menu::Panels, 1, "", true, SAYS("etcd lo&g"),
     SAYS("Show the log output of the etcd members, up to the time that the window shows")},
    {COMMAND(HidePanel), Menu::View, 1, "F9", true, SAYS("&Hide the side panel"),
     SAYS("Give the stage the whole window")},
    {COMMAND(Everything), Menu::View, 1, "", true, SAYS("Include h&eartbeats"),
     SAYS("List heartbeats and other routine events too, and draw them in the diagram")},
    {COMMAND(FindEvent), Menu::View, 1, "Ctrl+F", false, SAYS("Find in Events"),
     SAYS("Type a text, and list the steps that contain it")},
    {COMMAND(ThemeSystem), Menu::Theme, 1, "", true, SAYS("Like the &system"),
     SAYS("Light or dark, as the system is")},
    {COMMAND(ThemeLight), Menu::Theme, 1, "", true, SAYS("&Light"),
     SAYS("Dark ink on light paper")},
    {COMMAND(ThemeDark), Menu::Theme, 1, "", true, SAYS("&Dark"), SAYS("Light ink on dark paper")},
    {COMMAND(ThemeHighContrast), Menu::Theme, 1, "", true, SAYS("&High contrast"),
     SAYS("Stronger lines and inks")},
    {COMMAND(ThemePrint), Menu::Theme, 1, "", true, SAYS("For &print"),
     SAYS("White paper, little ink")},
    {COMMAND(TermsStandard), Menu::Terms, 1, "", true, SAYS("&Standard"),
     SAYS("Eight colours that most people tell apart best")},
    {COMMAND(TermsOkabeIto), Menu::Terms, 1, "", true, SAYS("&Okabe–Ito"),
     SAYS("The eight colours of Okabe and Ito, chosen for colour-blind eyes")},
    {COMMAND(BiggerType), Menu::View, 2, "Ctrl++; Ctrl+=", false, SAYS("&Bigger type"),
     SAYS("Make all letters larger, up to three times, for a projector")},
    {COMMAND(SmallerType), Menu::View, 2, "Ctrl+-", false, SAYS("S&maller type"),
     SAYS("Make all letters smaller")},
    {COMMAND(ZoomIn), Menu::View, 3, "Ctrl+Shift+Up", false, SAYS("Zoom &in"),
     SAYS("Show a part of the cluster larger")},
    {COMMAND(ZoomOut), Menu::View, 3, "Ctrl+Shift+Down", false, SAYS("Zoom &out"),
     SAYS("Show more of the cluster")},
    {COMMAND(ZoomToFit), Menu::View, 3, "Ctrl+0", false, SAYS("Show the whole cl&uster"),
     SAYS("No zoom, and every server back in its place on the ring")},
    {COMMAND(FullScreen), Menu::View, 4, "F11", true, SAYS("&Full screen"),
     SAYS("Fill the screen with the window")},
    // F5 is the key that presenter remotes send to start a presentation.
    {COMMAND(Present), Menu::View, 4, "F5", true, SAYS("&Present to a class"),
     SAYS("Large type on the full screen. {key:PgDown} goes on, {key:PgUp} goes back")},
    {COMMAND(ResetLayout), Menu::View, 4, "", false, SAYS("&Reset layout"),
     SAYS("Show the side panel as at the first start")},

    {COMMAND(Lessons), Menu::Lessons, 1, "Ctrl+L", false, SAYS("&All lessons"),
     SAYS("Learn Raft in short lessons")},
    {COMMAND(Questions), Menu::Lessons, 1, "", false, SAYS("&Questions"),
     SAYS("Predict what Raft does, in new cases every time")},
    {COMMAND(Puzzles), Menu::Lessons, 1, "", false, SAYS("&Puzzles"),
     SAYS("Play the network and the failures, and reach a goal in few moves")},
    {COMMAND(OwnLogs), Menu::Lessons, 1, "", false, SAYS("&Your own logs"),
     SAYS("Paste or type a table of logs: can it exist, who can win, which entries are safe")},
    {COMMAND(EditLogs), Menu::Lessons, 1, "", false, SAYS("E&dit these logs"),
     SAYS("Change, judge, copy or export the logs that the stage shows")},
    {COMMAND(LessonNext), Menu::Lessons, 2, "Alt+Right", false, SAYS("&Next page"),
     SAYS("Go to the next page of the lesson")},
    {COMMAND(LessonBack), Menu::Lessons, 2, "Alt+Left", false, SAYS("&Back one page"),
     SAYS("Show the page before, and the servers as they were then")},
    {COMMAND(LessonAnswer), Menu::Lessons, 2, "Alt+Down", false, SAYS("Go to the next ans&wer"),
     SAYS("Move the focus to the answers of the page's question. {key:Return} chooses one")},
    {COMMAND(LessonRestart), Menu::Lessons, 2, "", false, SAYS("&Restart the lesson"),
     SAYS("Start again at the first page, with new servers")},
    {COMMAND(OpenAssignment), Menu::Lessons, 3, "", false, SAYS("Open an assi&gnment…"),
     SAYS("Work on the file that your teacher has given you")},
    {COMMAND(ExportProgress), Menu::Lessons, 4, "", false, SAYS("&Export progress…"),
     SAYS("Save your lessons, questions and puzzles that are done as a file")},
    {COMMAND(ImportProgress), Menu::Lessons, 4, "", false, SAYS("&Import progress…"),
     SAYS("Add the progress of such a file to yours")},

    {COMMAND(CommandPalette), Menu::Help, 1, "Ctrl+K", false, SAYS("Ask a &question…"),
     SAYS("Ask a question about Raft, or find a command, a lesson or a section of the manual")},
    {COMMAND(CheatSheet), Menu::Help, 1, "Ctrl+/", false, SAYS("&Keys"),
     SAYS("Show all keys on one sheet")},
    {COMMAND(FirstSteps), Menu::Help, 1, "", false, SAYS("Explain the &signs"),
     SAYS("Open the page of the manual that lists all signs of the stage")},
    {COMMAND(Manual), Menu::Help, 2, "F1", false, SAYS("&Manual"),
     SAYS("Open the manual: the window, scenarios, the command line, teaching")},
    {COMMAND(ScenarioLanguage), Menu::Help, 2, "", false, SAYS("Scenario &language"),
     SAYS("The language of scenarios and saved runs")},
    {COMMAND(TraceFormat), Menu::Help, 2, "", false, SAYS("&Trace format"),
     SAYS("The format of traces, which flotilla-cli writes with --trace")},
    {COMMAND(About), Menu::Help, 3, "", false, SAYS("&About Flotilla"),
     SAYS("Show the version, the libraries and the licence")},
}};

#undef COMMAND
#undef SAYS

constexpr bool isTableInEnumOrder()
{
    for (std::size_t i = 0; i < kCommands; ++i) {
        if (kCommandSpecs[i].command != static_cast<CommandId>(i))
            return false;
    }
    return true;
}
static_assert(isTableInEnumOrder(),
              "the table tells every command, in the order of the enumeration");

} // namespace

const std::array<MenuSpec, kMenuTopicCount> &menuTable()
{
    return kMenuSpecs;
}

const std::array<CommandSpec, kCommands> &commandTable()
{
    return kCommandSpecs;
}

const CommandSpec *commandNamed(QStringView name)
{
    for (const CommandSpec &spec : kCommandSpecs) {
        if (name == QLatin1StringView(spec.name))
            return &spec;
    }
    return nullptr;
}

const CommandSpec *commandNamedOrReplacement(QStringView name)
{
    using enum CommandId;
    constexpr std::pair<const char *, CommandId> kSuccessors[] = {
        {"Print", ExportPicture},    {"SideBySide", ShowBranches}, {"CompareWithFile", OpenFile},
        {"ShowFaults", ShowNetwork}, {"ShowUpNext", ShowFeed},     {"ShowInspector", ShowWhy},
        {"ShowSafety", ShowRules},   {"ShowClients", ShowWhy},     {"Legend", FirstSteps},
    };
    for (const auto &[removed, successor] : kSuccessors)
        if (name == QLatin1StringView(removed))
            return &kCommandSpecs[static_cast<std::size_t>(successor)];
    return commandNamed(name);
}

bool isInMenuBar(CommandId command)
{
    using enum CommandId;
    // clang-format off
    constexpr CommandId kInMenuBar[] = {
        NewCluster, NewEtcd, OpenFile, PreviousRun, SaveRun, CopyLink, ExportPicture, CopyPicture,
        ExportSlides, ExportFilm, Preferences, Quit,
        CrashLeader, CutAllPower, BringAllBack, Partition, HealAll, AlignTimers, Autopilot, AddServer,
        RemoveServer, UndoAct, RedoAct,
        PlayPause, NextStep, PreviousStep, Step, RunUntil, Bookmark, KeepMark, BackToMark, Slower, Faster,
        ShowSpacetime, HidePanel, FullScreen, Present,
        Lessons, Questions, Puzzles, OwnLogs, EditLogs,
        CommandPalette, CheatSheet, FirstSteps, Manual, About,
    };
    // clang-format on
    return std::find(std::begin(kInMenuBar), std::end(kInMenuBar), command) != std::end(kInMenuBar);
}

QString saidInTable(const char *text)
{
    return QCoreApplication::translate(kCommandTranslationContext, text);
}

} // namespace flotilla
