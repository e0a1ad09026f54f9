#include "practice/kinds/wording.h"

#include <QCoreApplication>

namespace flotilla::practice {

namespace {

class Wording {
    Q_DECLARE_TR_FUNCTIONS(Wording)
};

} // namespace

QString serverName(NodeId server)
{
    return QStringLiteral("S%1").arg(server.value + 1);
}

QStringList serverNames(NodeSet servers)
{
    QStringList names;
    servers.forEach([&](NodeId id) { names << serverName(id); });
    return names;
}

QString serverListWords(NodeSet servers)
{
    QStringList names = serverNames(servers);
    if (names.size() < 2)
        return names.value(0);
    const QString last = names.takeLast();
    return Wording::tr("%1 and %2").arg(names.join(Wording::tr(", ")), last);
}

QJsonArray serversJson(NodeSet servers)
{
    return QJsonArray::fromStringList(serverNames(servers));
}

QString termsText(const EntryTerms &terms, QChar separator)
{
    QStringList numbers;
    for (const unsigned term : terms)
        numbers << QString::number(term);
    return numbers.join(separator);
}

QString joinSentences(const QStringList &sentences)
{
    // CJK punctuation starts at this code point. Such punctuation includes its own spacing, so no
    // space is added after it.
    constexpr char16_t kFirstWideCharacter = 0x3000;
    QString text;
    for (const QString &sentence : sentences) {
        if (!text.isEmpty() && !sentence.isEmpty() && text.back().unicode() < kFirstWideCharacter)
            text += u' ';
        text += sentence;
    }
    return text;
}

QString numberIsTermExplanation()
{
    return Wording::tr("The number in an entry is its term.");
}

QString possibleVotesWords(const MiniCluster &cluster, NodeId candidate, NodeSet voters)
{
    const MiniServerState &own = cluster[candidate];
    const NodeSet votes = cluster.votersAcceptingLogOf(candidate, voters);
    const NodeSet later = voters & cluster.where([&](const MiniServerState &voter) {
        return voter.lastTerm() > own.lastTerm();
    });
    const NodeSet longer = voters - votes - later;
    QStringList sentences;
    if (own.log.empty())
        sentences << fillPlaceholders(Wording::tr("The log of %1 is empty."), candidate);
    else
        sentences << fillPlaceholders(Wording::tr("The log of %1 ends at index %2, in term %3."),
                                      candidate, own.length(), own.lastTerm());
    if (!later.empty())
        sentences << fillPlaceholders(
            Wording::tr("It gets no vote from %1: a log that ends in a later term "
                        "is more up to date, whatever its length."),
            later);
    if (!longer.empty())
        sentences << fillPlaceholders(
            Wording::tr("It gets no vote from %1: if the last terms are equal, the "
                        "longer log is more up to date."),
            longer);
    sentences << fillPlaceholders(
        Wording::tr("%1 can get %2 of %3 votes, including its own, and needs %4 (§5.4.1)."),
        candidate, votes.size(), cluster.size(), cluster.majority());
    return joinSentences(sentences);
}

QString wrongSelectionVerdict(const QString &wrong, std::size_t missing)
{
    if (wrong.isEmpty())
        return missing == 1 ? Wording::tr("One is missing.")
                            : Wording::tr("Your answer lacks %1 others.").arg(missing);
    if (missing == 0)
        return Wording::tr("Not %1.").arg(wrong);
    return missing == 1 ? Wording::tr("Not %1, and one is missing.").arg(wrong)
                        : fillPlaceholders(Wording::tr("Not %1, and your answer lacks %2 others."),
                                           wrong, missing);
}

QString watchElectionLabel(NodeId server)
{
    return fillPlaceholders(Wording::tr("Watch %1 try"), server);
}

std::vector<QuestionPart::Option> consecutiveNumberOptions(unsigned first, unsigned count)
{
    std::vector<QuestionPart::Option> options;
    for (unsigned number = first; number < first + count; ++number)
        options.push_back({QString::number(number), QString::number(number)});
    return options;
}

Picks logIndexPicksBetween(unsigned first, unsigned last)
{
    Picks picks;
    for (unsigned index = first; first > 0 && index <= last; ++index)
        picks.insert(index);
    return picks;
}

Picks picksOf(NodeSet servers)
{
    Picks picks;
    servers.forEach([&](NodeId id) { picks.insert(id.value); });
    return picks;
}

NodeSet serversOf(const Picks &picks)
{
    NodeSet servers;
    for (const unsigned picked : picks)
        servers.insert({static_cast<std::uint8_t>(picked)});
    return servers;
}

} // namespace flotilla::practice
