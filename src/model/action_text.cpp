#include "model/action.h"

#include "core/key_value.h"
#include "model/message_fields.h"
#include "model/option_text.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <type_traits>

namespace flotilla {

namespace {

bool isPlain(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-'
           || c == '_' || c == ',' || c == '.';
}

/// In quotes only where the language asks for them.
std::string word(const std::string &text)
{
    const bool plain = !text.empty() && std::all_of(text.begin(), text.end(), isPlain);
    return plain ? text : quoted(text);
}

/// What an entry is besides its term and text: `C1.3`, the members that it says, or `-`.
std::string sessionText(const Entry &entry, const Names &names)
{
    if (const auto configuration = entry.configuration())
        return membersText(*configuration, names);
    return entry.fromClient() ? entry.command->client + "." + std::to_string(entry.command->op)
                              : std::string("-");
}

/// One line that grows word by word.
class Line {
public:
    explicit Line(const Names &names) : m_names(names) {}

    Line &verb(std::string_view text)
    {
        m_text = text;
        return *this;
    }
    Line &add(std::string_view text)
    {
        (m_text += ' ') += text;
        return *this;
    }
    Line &add(NodeId id) { return add(m_names.of(id)); }
    Line &add(const std::vector<NodeId> &ids)
    {
        for (const NodeId id : ids)
            add(id);
        return *this;
    }
    Line &flag(std::string_view name, bool isSet) { return isSet ? add(name) : *this; }
    Line &option(std::string_view name, std::string_view value)
    {
        (add(name).m_text += '=') += value;
        return *this;
    }
    Line &option(std::string_view name, const std::vector<NodeId> &ids)
    {
        return list(name, ids, [this](NodeId id) { return m_names.of(id); });
    }
    /// Nothing for an empty list.
    template <typename T, typename Write>
    Line &list(std::string_view name, const std::vector<T> &values, Write &&write)
    {
        std::string text;
        for (const T &value : values)
            text += (text.empty() ? "" : ",") + write(value);
        return values.empty() ? *this : option(name, text);
    }
    /// Left out if it has the value that is read where it is missing.
    template <typename T>
    Line &unless(std::string_view name, const T &value, const T &usual = {})
    {
        return value == usual ? *this : option(name, valueText(value));
    }
    template <typename T>
    Line &given(std::string_view name, const std::optional<T> &value)
    {
        return value ? option(name, valueText(*value)) : *this;
    }
    Line &given(std::string_view name, std::optional<NodeId> id)
    {
        return id ? option(name, m_names.of(*id)) : *this;
    }
    Line &given(std::string_view name, const std::optional<std::vector<NodeId>> &ids)
    {
        return !ids ? *this : ids->empty() ? option(name, "none") : option(name, *ids);
    }
    Line &add(const OptionsChange &change)
    {
        forEachValue(change, [this](const char *name, const auto &value) { given(name, value); });
        const auto nameOf = [](Rule rule) { return "rule." + std::string(ruleName(rule)); };
        change.rulesOff.forEach([&](Rule rule) { option(nameOf(rule), "off"); });
        change.rulesOn.forEach([&](Rule rule) { option(nameOf(rule), "on"); });
        return *this;
    }
    Line &add(const TraitsChange &change)
    {
        forEachValue(change, [this](const char *name, const auto &value) { given(name, value); });
        return *this;
    }
    Line &add(const Match &match)
    {
        option("from", match.from).option("to", match.to);
        list("type", match.types, [](const std::string &type) { return type; });
        list("id", match.ids, numeral<std::uint32_t>);
        for (const auto &[field, value] : match.fields)
            option(field, word(value));
        return given("max", match.max);
    }
    Line &entries(std::string_view name, const std::vector<Entry> &all, bool withValues)
    {
        list(name, all, [](const Entry &one) { return numeral(one.term); });
        if (withValues)
            list("values", all, [](const Entry &one) { return quoted(std::string(one.value())); });
        if (std::ranges::any_of(all, [](const Entry &e) { return e.command && e.command->op > 0; }))
            list("sessions", all, [this](const Entry &one) { return sessionText(one, m_names); });
        return *this;
    }

    [[nodiscard]] std::string take() { return std::move(m_text); }
    [[nodiscard]] const Names &names() const { return m_names; }

private:
    const Names &m_names;
    std::string m_text;
};

/// The fields of a message or of a part of one; what is 0, off or empty is left out, since it is read so
/// where it is missing.
template <typename Message>
void addFields(Line &line, const Message &message)
{
    const auto isNamed = [](const Entry &entry) {
        return entry.value() != madeUpValue(entry.term);
    };
    forEachField(message, [&](std::string_view name, const auto &value, auto...) {
        using Field = std::decay_t<decltype(value)>;
        if constexpr (std::is_same_v<Field, std::string>) {
            if (!value.empty())
                line.option(name, name == "client" ? word(value) : quoted(value));
        } else if constexpr (std::is_same_v<Field, std::optional<Conflict>>) {
            if (value) // written even at 0, which says that there is one
                line.option("conflictIndex", numeral(value->index))
                    .unless("conflictTerm", value->term);
        } else if constexpr (std::is_same_v<Field, CommandPtr>) {
            if (value)
                addFields(line, *value);
        } else if constexpr (std::is_same_v<Field, std::vector<Entry>>) {
            line.entries(name, value, std::ranges::any_of(value, isNamed));
        } else if constexpr (std::is_same_v<Field, std::optional<NodeId>>) {
            line.given(name, value);
        } else {
            line.unless(name, value);
        }
    });
}

void writeAction(Line &line, const act::Set &set)
{
    line.verb("set").add(set.servers).add(set.change);
}

void writeAction(Line &line, const act::CreateServer &create)
{
    line.verb("create").add(create.name).given("connect", create.connect);
    line.flag("connect=all", !create.connect);
}

void writeAction(Line &line, const act::AddClient &client)
{
    line.verb("client").add(client.name).given("at", client.at);
    line.flag("retry=all", client.options.retry == ClientOptions::Retry::All);
    line.flag("retry=twice", client.options.retry == ClientOptions::Retry::Twice);
    line.unless("timeout", client.options.timeout, kClientPatience).flag("outside", client.outside);
}

void writeAction(Line &line, const act::Advance &advance)
{
    line.verb("advance").add(durationText(advance.by)).add(advance.servers);
}

void writeAction(Line &line, const act::Timers &timers)
{
    line.verb("timers").add(timers.align ? "align" : "spread").add(timers.servers);
}

void writeAction(Line &line, const act::Net &net)
{
    if (net.manual)
        line.verb("net manual");
    else
        line.verb("net").add(net.change).flag("auto", net.change == TraitsChange{});
}

void writeAction(Line &line, const act::NetLink &link)
{
    line.verb("net").add(link.from).add(link.to).add(link.change).flag("oneway", link.oneWay);
}

void writeAction(Line &line, const act::SetLink &link)
{
    line.verb("link").add(link.from).add(link.to).add(link.up ? "up" : "down");
    line.flag("oneway", link.oneWay);
}

void writeAction(Line &line, const act::Heal &heal)
{
    line.verb("heal");
    if (heal.server)
        line.add(*heal.server);
}

void writeAction(Line &line, const act::Partition &partition)
{
    line.verb("partition");
    for (const std::vector<NodeId> &group : partition.groups) {
        std::string members;
        for (const NodeId id : group)
            members += (members.empty() ? "" : " ") + line.names().of(id);
        line.add("{" + members + "}");
    }
}

void writeAction(Line &line, const act::DeliverAll &deliver)
{
    line.verb("deliver all").unless("rounds", deliver.rounds, act::DeliverAll{}.rounds);
}

void writeAction(Line &line, const act::DeliverRound &)
{
    line.verb("deliver round");
}

void writeAction(Line &line, const act::Deliver &deliver)
{
    line.verb("deliver").add(deliver.match);
}

void writeAction(Line &line, const act::Drop &drop)
{
    const std::string match = line.add(drop.match).take();
    line.verb("drop" + match).flag("all", match.empty());
}

void writeAction(Line &line, const act::Duplicate &duplicate)
{
    line.verb("dup").add(duplicate.match);
}

void writeAction(Line &line, const act::Delay &delay)
{
    line.verb("delay").add(delay.match).option("by", durationText(delay.by));
}

void writeAction(Line &line, const act::Inject &inject)
{
    const Message &message = inject.message;
    line.verb("inject").add(message.to).add(typeName(message));
    line.option("from", line.names().of(message.from)).unless("term", message.term);
    std::visit([&](const auto &body) { addFields(line, body); }, message.body);
}

void writeAction(Line &line, const act::Restart &restart)
{
    line.verb("restart").add(restart.servers).flag("all", restart.servers.empty());
}

void writeAction(Line &line, const act::Disk &disk)
{
    line.verb("disk").add(disk.servers);
    if (const auto &delay = disk.change.delay)
        line.option("delay",
                    delay->first == delay->second ? valueText(delay->first) : valueText(*delay));
    line.given("blocking", disk.change.blocking).given("flush", disk.change.flush);
}

void writeAction(Line &line, const act::PowerFail &failure)
{
    line.verb("powerfail").add(failure.servers).flag("all", failure.servers.empty());
}

void writeAction(Line &line, const act::Damage &damage)
{
    line.verb("damage").add(damage.server);
    if (damage.how == act::Damage::How::Wipe)
        line.add("wipe");
    else
        line.option(damage.how == act::Damage::How::Tail ? "tail" : "entry",
                    numeral(damage.number));
}

void writeAction(Line &line, const act::Propose &propose)
{
    line.verb("propose").add(propose.server).add(quoted(propose.text));
}

void writeAction(Line &line, const act::Submit &submit)
{
    const bool isCall = callIn(submit.text).has_value();
    line.verb(isCall ? "call" : "submit").add(submit.client);
    line.add(isCall ? submit.text : quoted(submit.text)).given("at", submit.at);
}

void writeAction(Line &line, const act::Transfer &transfer)
{
    line.verb("transfer").add(transfer.from).add(transfer.to);
}

void writeAction(Line &line, const act::Reconfig &reconfig)
{
    line.verb("reconfig").add(reconfig.server).option("voters", reconfig.voters);
    line.given("learners", reconfig.learners);
}

void writeAction(Line &line, const act::Learner &learner)
{
    constexpr std::array kHow{"add", "promote", "remove"};
    line.verb("learner").add(kHow[static_cast<std::size_t>(learner.how)]).add(learner.server);
}

void writeAction(Line &line, const act::Reseed &reseed)
{
    line.verb("reseed").add(numeral(reseed.seed));
}

void writeAction(Line &line, const act::Settle &settle)
{
    line.verb("settle").unless("rounds", settle.rounds, act::Settle{}.rounds);
}

template <typename Act>
void writeAction(Line &line, const Act &action)
{
    line.verb(Act::kCommand).add(action.server);
}

} // namespace

std::string optionsText(const OptionsChange &change)
{
    return Line(Names()).add(change).take();
}

std::string logText(const std::vector<Entry> &entries, const Names &names)
{
    return Line(names).entries("log", entries, true).take();
}

std::string actionText(const Action &action, const Names &names)
{
    Line line(names);
    std::visit([&](const auto &what) { writeAction(line, what); }, action);
    return line.take();
}

std::string membersText(const Configuration &configuration, const Names &names)
{
    const auto list = [&](NodeSet set) { return names.of(set, "+"); };
    return list(configuration.voters)
           + (configuration.isJoint() ? "/" + list(configuration.next) : std::string())
           + (configuration.learners.empty() ? std::string() : "~" + list(configuration.learners));
}

std::string durationText(Duration duration)
{
    return duration.micros % 1000 == 0 ? std::to_string(duration.micros / 1000) + "ms"
                                       : std::to_string(duration.micros) + "us";
}

std::string quoted(const std::string &text)
{
    std::string out = "\"";
    for (const char c : text) {
        if (c == '\n') {
            out += "\\n";
            continue;
        }
        if (c == '"' || c == '\\')
            out += '\\';
        out += c;
    }
    return out += '"';
}

} // namespace flotilla
