#include "formats/scenario/nearest.h"
#include "formats/scenario/parser.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Keywords that can appear in place of a server's name, and so cannot be used as names.
const QStringList kReservedNames{QStringLiteral("leader"), QStringLiteral("all"),
                                 QStringLiteral("none"), QStringLiteral("not")};
constexpr qsizetype kMaxNameLength = 32;

/// Normalizes `name` (Unicode NFKC), so that variants such as full-width letters compare equal.
QString canonicalName(const QString &name)
{
    return name.normalized(QString::NormalizationForm_KC);
}

/// True if `name` has 1 to kMaxNameLength characters: letters, digits and combining marks of any
/// script, - and _.
bool isValidEndpointName(const QString &name)
{
    const auto characters = name.toUcs4();
    return !characters.isEmpty() && characters.size() <= kMaxNameLength
           && std::all_of(characters.begin(), characters.end(), [](char32_t c) {
                  return QChar::isLetterOrNumber(c) || QChar::isMark(c) || c == U'-' || c == U'_';
              });
}

bool isLeaderKeyword(const Value &value)
{
    return !value.quoted && (value.text == u"leader" || value.text.startsWith(u"leader@"));
}

} // namespace

std::optional<NodeId> Parser::named(const Value &value, const std::vector<NodeId> &candidates,
                                    const QString &kind)
{
    const QString wanted = canonicalName(value.text);
    QStringList known;
    for (const NodeId id : candidates) {
        const QString name = QString::fromStdString(m_names.of(id));
        if (!value.quoted && name == wanted) {
            m_usesDoubtfulName = m_usesDoubtfulName || m_doubtfulNames.contains(name);
            return id;
        }
        if (value.text == u'"' + name + u'"')
            return complain(value.column,
                            QStringLiteral("a name has no quotes: write %1").arg(name));
        known.append(name);
    }
    if (known.isEmpty())
        return complain(
            value.column,
            QStringLiteral("the %1 %2 is unknown: add it first, with a line such as \"client C1\"")
                .arg(kind, told(value.text)));
    if (candidates.front().isServer() && m_counted.contains(wanted))
        return complain(
            value.column,
            QStringLiteral("the %1 %2 is unknown: in the cluster line it means the servers %3. Use "
                           "one of these names")
                .arg(kind, told(value.text), known.join(QStringLiteral(", "))));
    return complain(value.column, QStringLiteral("the %1 %2 is unknown.%3")
                                      .arg(kind, told(value.text), suggestion(value.text, known)));
}

std::optional<NodeId> Parser::server(const Value &value)
{
    return isLeaderKeyword(value) ? leader(value)
                                  : named(value, m_names.serverIds(), QStringLiteral("server"));
}

bool Parser::isEndpointName(const Value &value) const
{
    return isLeaderKeyword(value)
           || (!value.quoted && m_names.find(canonicalName(value.text).toStdString()).has_value());
}

/// Adds `server` to `servers` unless it is already there. Returns false if the line has an error. A
/// duplicate is an error, except once the word `leader` has appeared in the line, because the
/// leader may be a server that is also listed by name.
bool Parser::addOnce(std::vector<NodeId> &servers, NodeId server, const Value &value)
{
    if (!std::ranges::contains(servers, server))
        servers.push_back(server);
    else if (!m_leader)
        complain(value.column,
                 QStringLiteral("%1 is named twice: remove one").arg(told(value.text)));
    return !m_complaint;
}

std::optional<NodeId> Parser::client(const Value &value)
{
    std::vector<NodeId> clients = m_names.all();
    std::erase_if(clients, [](NodeId id) { return id.isServer(); });
    return named(value, clients, QStringLiteral("client"));
}

std::optional<NodeId> Parser::endpoint(const Value &value)
{
    return isLeaderKeyword(value) ? leader(value)
                                  : named(value, m_names.all(), QStringLiteral("server or client"));
}

std::optional<std::vector<NodeId>> Parser::serverList(const Word &option)
{
    std::vector<NodeId> result;
    for (const Value &value : option.values) {
        const auto one = server(value);
        if (!one || !addOnce(result, *one, value))
            return std::nullopt;
    }
    return result;
}

std::optional<std::vector<NodeId>> Parser::serversOrNone(const Word &option)
{
    return option.hasOnly(u"none") ? std::vector<NodeId>() : serverList(option);
}

std::optional<std::vector<NodeId>> Parser::endpointList(const Word &option)
{
    std::vector<NodeId> result;
    for (const Value &value : option.values) {
        const auto one = endpoint(value);
        if (!one)
            return std::nullopt;
        if (!std::ranges::contains(result, *one))
            result.push_back(*one);
    }
    return result;
}

std::optional<std::vector<NodeId>> Parser::takeServers()
{
    std::vector<NodeId> result;
    for (; !atEnd() && !here().option; ++m_at) {
        const auto one = server(valueOf(here()));
        if (!one || !addOnce(result, *one, valueOf(here())))
            return std::nullopt;
    }
    return result;
}

std::optional<NodeId> Parser::takeServer()
{
    return takeAs(QStringLiteral("a server's name"), &Parser::server);
}

std::optional<NodeId> Parser::takeClient()
{
    return takeAs(QStringLiteral("a client's name"), &Parser::client);
}

std::optional<NodeId> Parser::takeEndpoint()
{
    return takeAs(QStringLiteral("a server's or client's name"), &Parser::endpoint);
}

std::optional<std::string> Parser::freshName(const Value &value)
{
    const QString name = canonicalName(value.text);
    if (value.quoted || !isValidEndpointName(name))
        return complain(value.column,
                        QStringLiteral("%1 is not a name: use at most %2 letters, digits, - and _")
                            .arg(told(value.text), QString::number(kMaxNameLength)));
    if (kReservedNames.contains(name))
        return complain(value.column,
                        QStringLiteral("%1 is a word of the scenario language: choose another name")
                            .arg(told(name)));
    if (m_names.find(name.toStdString()))
        return complain(
            value.column,
            QStringLiteral("the name %1 is already used: choose another name").arg(told(name)));
    return name.toStdString();
}

} // namespace flotilla
