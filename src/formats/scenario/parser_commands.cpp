#include "formats/scenario/parser.h"

namespace flotilla {

const std::vector<Parser::Verb> &Parser::verbs()
{
    using When = Verb::When;
    static const std::vector<Verb> all{
        {"engine", &Parser::readEngine, When::Always, "choose what plays the scenario",
         "engine builtin|etcd\n"
         "engine file \"NAME\""},
        {"cluster", &Parser::readCluster, When::Always, "name the servers",
         "cluster S1 S2 S3 .. [voters=S1,S2] [links=up|down] [OPTION=VALUE ..]\n"
         "cluster COUNT"},
        {"set", &Parser::readSet, When::SetUp, "change options", "set [S1 ..] OPTION=VALUE .."},
        {"preset", &Parser::readPreset, When::SetUp, "give a server its first state",
         "preset S1 [term=T] [votedFor=S2|none] [log=T,T,..] [values=\"a\",\"b\",..] [commit=N] "
         "[state=Leader|Follower]\n"
         "preset S1 disk=lost [term=T]\n"
         "preset S1 disk=damaged [term=T] [votedFor=S2] [log=T,T,..]"},
        {"ledger", &Parser::readLedger, When::SetUp, "entries that an earlier run committed",
         "ledger log=1,1 [values=..] [sessions=..] [from=1] [leaderTerms=1,2]"},
        {"create", &Parser::readCreate, When::SetUp, "start a server that is no member yet",
         "create S4 [connect=all|none|S1,S2]"},
        {"client", &Parser::readClient, When::SetUp, "add a client",
         "client C1 [at=S1] [retry=twice|all|next] [timeout=TIME] [outside]"},
        {"run", &Parser::readRun, When::Run, "let time pass",
         "run TIME[..TIME]\n"
         "run until CONDITION [within TIME]"},
        {"measure", &Parser::readMeasure, When::Run, "run until a condition, and report the time",
         "measure NAME until CONDITION [within TIME]"},
        {"step", &Parser::readStep, When::Run, "handle the next events", "step [COUNT]"},
        {"at", &Parser::readAt, When::Run, "run up to this time", "at TIME"},
        {"advance", &Parser::readAdvance, When::Run, "move clocks forward", "advance TIME [S1 ..]"},
        {act::Timeout::kCommand, &Parser::onOneServer<act::Timeout>, When::Run,
         "let an election timer expire", "timeout SERVER"},
        {act::Heartbeat::kCommand, &Parser::onOneServer<act::Heartbeat>, When::Run,
         "let a leader send heartbeats", "heartbeat SERVER"},
        {"timers", &Parser::readTimers, When::Run,
         "let election timers expire together, or far apart", "timers align|spread [S1 ..]"},
        {"reseed", &Parser::readReseed, When::Run, "continue with other random values",
         "reseed SEED"},
        {"net", &Parser::readNet, When::SetUp, "change how messages travel",
         "net [delay=5ms..15ms] [loss=0] [dup=0] [reorder=0] [longreorder=on|off]\n"
         "net S1 S2 OPTION=VALUE .. [oneway]\n"
         "net manual\n"
         "net auto [OPTION=VALUE ..]"},
        {"link", &Parser::readLink, When::SetUp, "cut or heal a link",
         "link S1 S2 up|down [oneway]"},
        {act::Isolate::kCommand, &Parser::onOneServer<act::Isolate>, When::SetUp,
         "cut all links of a server", "isolate S1"},
        {"heal", &Parser::readHeal, When::SetUp, "restore links", "heal [S1]"},
        {"partition", &Parser::readPartition, When::SetUp, "cut the links between groups",
         "partition {S1 S2} {S3 S4 S5}"},
        {"deliver", &Parser::readDeliver, When::Run, "deliver messages now",
         "deliver [MATCH] [max=K]\n"
         "deliver round\n"
         "deliver all [rounds=K]"},
        {"drop", &Parser::readDrop, When::Run, "drop messages",
         "drop [MATCH] [max=K]\n"
         "drop all"},
        {"dup", &Parser::readDup, When::Run, "duplicate messages", "dup [MATCH] [max=K]"},
        {"delay", &Parser::readDelay, When::Run, "deliver messages later",
         "delay [MATCH] [max=K] by=30ms"},
        {"inject", &Parser::readInject, When::Run, "make up a message",
         "inject RECEIVER TYPE from=SENDER [term=T] [FIELD=VALUE ..]"},
        {act::Crash::kCommand, &Parser::onOneServer<act::Crash>, When::Run, "crash a server",
         "crash SERVER"},
        {"restart", &Parser::readRestart, When::Run, "start crashed servers",
         "restart S1 .. | all"},
        {act::Rebuild::kCommand, &Parser::onOneServer<act::Rebuild>, When::Run,
         "start a server whose file is lost", "rebuild SERVER"},
        {"disk", &Parser::readDisk, When::SetUp, "change how servers save",
         "disk [S1 ..] [delay=5ms..15ms] [blocking=on|off] [flush=TIME]"},
        {"powerfail", &Parser::readPowerFail, When::Run, "crash servers, and lose their caches",
         "powerfail S1 .. | all"},
        {"damage", &Parser::readDamage, When::Run, "damage the file of a crashed server",
         "damage SERVER wipe|tail=N|entry=N"},
        {act::Wipe::kCommand, &Parser::onOneServer<act::Wipe>, When::Run,
         "delete the data of an etcd member", "wipe SERVER"},
        {act::Pause::kCommand, &Parser::onOneServer<act::Pause>, When::Run,
         "stop a server, which keeps its state", "pause SERVER"},
        {act::Resume::kCommand, &Parser::onOneServer<act::Resume>, When::Run,
         "continue a paused server", "resume SERVER"},
        {act::Persist::kCommand, &Parser::onOneServer<act::Persist>, When::Run,
         "save a server's state", "persist SERVER"},
        {"propose", &Parser::readPropose, When::Run, "append an entry without a client",
         "propose SERVER \"TEXT\""},
        {"submit", &Parser::readSubmit, When::Run, "give a client a command",
         "submit C1 \"TEXT\" [at=S2]"},
        {"call", &Parser::readCall, When::Run, "use the key-value store",
         "call C1 put KEY VALUE [at=S2]\n"
         "call C1 get KEY\n"
         "call C1 append KEY VALUE\n"
         "call C1 cas KEY VALUE EXPECTED"},
        {"expect", &Parser::readExpect, When::Run, "fail unless this is satisfied",
         "expect [not] SERVER FIELD=VALUE ..\n"
         "expect [not] CHECK"},
        {"mark", &Parser::readMark, When::Run, "count messages from here", "mark NAME"},
        {"settle", &Parser::readSettle, When::Run, "bring the cluster to rest",
         "settle [rounds=40] [mayFail]"},
        {"transfer", &Parser::readTransfer, When::Run, "hand the leadership over",
         "transfer LEADER SERVER"},
        {act::Compact::kCommand, &Parser::onOneServer<act::Compact>, When::Run, "take a snapshot",
         "compact SERVER"},
        {"reconfig", &Parser::readReconfig, When::Run, "change the members",
         "reconfig LEADER voters=S1,S2,S4 [learners=S5|none]"},
        {"learner", &Parser::readLearner, When::Run, "change a member without a vote",
         "learner add|promote|remove SERVER"},
        {"query", &Parser::readQuery, When::Run, "return the state as JSON", "query [SERVER]"},
        {"title", &Parser::withOneText<line::Title>, When::Always, "name a lesson",
         "title \"TEXT\""},
        {"say", &Parser::withOneText<line::Say>, When::Always, "start a page of a lesson",
         "say \"TEXT\""},
        {"look", &Parser::readLook, When::SetUp, "highlight something",
         "look "
         "S1|S1-S2|log|terms|ledger|votes|entry.N[.TERM]|circle|clients|rules|rule.NAME|safety|"
         "luck"},
        {"bookmark", &Parser::readBookmark, When::Always, "put a flag on the timeline",
         "bookmark \"TEXT\" [look entry.N]"},
        {"speed", &Parser::readSpeed, When::Always,
         "set the window's speed, or fast-forward a lesson", "speed 1/50|max [\"CAPTION\"]"},
        {"ask", &Parser::readAsk, When::SetUp, "ask the reader for a prediction",
         "ask \"QUESTION\" \"WRONG\" right=\"RIGHT\" .. [because=\"REASON\"]\n"
         "ask \"QUESTION\" server S1 ..|FIELD=VALUE .. [because=\"REASON\"]\n"
         "ask \"QUESTION\" whether CONDITION [because=\"REASON\"]"},
        {"try", &Parser::readTry, When::Run, "give the reader a task",
         "try \"TEXT\" until CONDITION [within 10s]"},
        {"answer", &Parser::readAnswer, When::Run, "solve the task before", "answer ACTION"},
        {"goal", &Parser::readGoal, When::SetUp, "make the scenario a puzzle with this goal",
         "goal [not] CONDITION"},
        {"moves", &Parser::readMoves, When::SetUp, "allow moves in a puzzle",
         "moves KIND[=S1,S2] .. [terms=N] [entries=N] [late=N] [par=N]"},
        {"end", &Parser::readEnd, When::Always, "end the script", "end"},
    };
    return all;
}

QStringList Parser::commandNames()
{
    QStringList names;
    for (const Verb &verb : verbs())
        names.append(QLatin1StringView(verb.name));
    return names;
}

QString Parser::help()
{
    QString text;
    for (const Verb &verb : verbs()) {
        for (const QString &form : QString::fromLatin1(verb.syntax).split(u'\n'))
            text += QStringLiteral("  %1\n").arg(form);
        text += QStringLiteral("      %1\n").arg(QLatin1StringView(verb.help));
    }
    return text;
}

} // namespace flotilla
