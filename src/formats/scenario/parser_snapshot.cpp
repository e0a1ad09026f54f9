#include "core/hash.h"
#include "core/state_machine.h"
#include "formats/scenario/parser.h"

#include <QRegularExpression>

namespace flotilla {

/// Parses a cluster configuration: `S1+S2+S3`, or `S1+S2/S2+S3` in joint consensus. Learners follow
/// a tilde, as in `S1+S2~S3`.
std::optional<Configuration> Parser::members(const Value &value)
{
    Configuration read;
    const auto set = [&](const QString &names, NodeSet &into) {
        for (const QString &name : names.split(u'+')) {
            const auto id = server({name, false, value.column});
            if (!id)
                return false;
            into.insert(*id);
        }
        return true;
    };
    const QString voters = value.text.section(u'~', 0, 0);
    const bool isRead =
        set(voters.section(u'/', 0, 0), read.voters)
        && (!voters.contains(u'/') || set(voters.section(u'/', 1), read.next))
        && (!value.text.contains(u'~') || set(value.text.section(u'~', 1), read.learners));
    return isRead ? std::optional(read) : std::nullopt;
}

/// Parses a list such as `sessions=-,C1.3,S1+S2`, with one value per log entry. `C1.3` means
/// command 3 of client C1. `S1+S2` means a configuration entry with these members. A dash means an
/// entry that has neither a client nor a configuration. A snapshot's `answered=` uses the same
/// syntax, with one value per client.
bool Parser::readSessions(const Word &word, Sessions &sessions)
{
    for (const Value &value : word.values) {
        const qsizetype dot = value.text.lastIndexOf(u'.');
        if (value.text == u"-") {
            sessions.emplace_back(std::string(), 0);
            continue;
        }
        static const QRegularExpression end(QStringLiteral("[+/~]"));
        const auto first = m_names.find(value.text.section(end, 0, 0).toStdString());
        if (!value.quoted && dot < 0 && first && first->isServer()) {
            const auto configuration = members(value);
            if (!configuration)
                return false;
            sessions.emplace_back(std::string(), makeCommand(*configuration)->op);
            continue;
        }
        if (value.quoted || dot <= 0)
            return refuse(value.column,
                          QStringLiteral("\"%1\" is not a session: write a client and the "
                                         "number of its command, as in C1.3, or -")
                              .arg(value.text));
        if (static_cast<std::size_t>(value.text.left(dot).toUtf8().size()) > kMaxClientNameBytes)
            return refuse(
                value.column,
                QStringLiteral("the name of this client is too long: write at most %1 bytes")
                    .arg(kMaxClientNameBytes));
        const auto op = number({value.text.mid(dot + 1), false, value.column}, 1, kMostOp);
        if (!op)
            return false;
        sessions.emplace_back(value.text.left(dot).toStdString(), *op);
    }
    return true;
}

std::vector<Parser::Option> Parser::snapshotOptions(SnapshotWords &words)
{
    // The size limit of one text in `holds=`, such as "put KEY VALUE". The key and the value can
    // each have kMaxCommandBytes bytes, and escaping can double both.
    constexpr std::size_t kMostHoldsTextBytes = 5 * kMaxCommandBytes;
    const auto part = [&words](const char *name, auto read) {
        return Option{QString::fromLatin1(name), [&words, read](const Word &option) {
                          words.column = option.column;
                          return read(option);
                      }};
    };
    return {
        {QStringLiteral("snapshot"), into(words.last, &Parser::termAndIndex)},
        part("logHash", into(words.logHash, &Parser::number, 0U, UINT64_MAX)),
        part("holds",
             [&](const Word &word) { return readValues(word, words.holds, kMostHoldsTextBytes); }),
        part("answered", [&](const Word &word) { return readSessions(word, words.answered); }),
        part("answers", [&](const Word &word) { return readValues(word, words.answers); }),
        part("members", into(words.members, &Parser::members)),
    };
}

std::optional<SnapshotPtr> Parser::snapshotOf(const SnapshotWords &words)
{
    const bool isNamed = words.logHash || !words.holds.empty() || !words.answered.empty()
                         || !words.answers.empty() || !words.members.voters.empty();
    if (!words.last && !isNamed)
        return SnapshotPtr();
    if (!words.last || words.last->second.value == 0)
        return complain(words.column,
                        QStringLiteral("this belongs to a snapshot: add its last term "
                                       "and index, as in snapshot=2.16"));
    if (words.answers.size() != words.answered.size())
        return complain(
            words.column,
            QStringLiteral("answered has %1 commands and answers has %2 texts: give one "
                           "for each")
                .arg(words.answered.size())
                .arg(words.answers.size()));
    StateMachine state;
    for (const std::string &text : words.holds) {
        const auto call = callIn(text);
        if (!call || call->value.size() > kMaxCommandBytes)
            return complain(words.column,
                            QStringLiteral("\"%1\" is not a command such as \"put x 1\": write one")
                                .arg(QString::fromStdString(text)));
        state.values.apply(*call);
    }
    for (std::size_t i = 0; i < words.answered.size(); ++i)
        state.sessions[words.answered[i].first] = {words.answered[i].second, words.answers[i]};
    const auto [term, index] = *words.last;
    // logHash=0 without any state or members means a snapshot without data. The `inject` command
    // can create such a snapshot, and a recorded run writes it this way.
    if (words.logHash == 0U && state.values.all().empty() && state.sessions.empty()
        && words.members.voters.empty())
        return readSnapshot(index, term, {});
    return makeSnapshot(
        {index, term, words.logHash.value_or(hashOf(term.value, index.value)), words.members, {}},
        state);
}

} // namespace flotilla
