#include "formats/scenario/parser.h"

#include <limits>

namespace flotilla {

Parser::Reading Parser::readEngine()
{
    if (m_hasEngine || m_begun)
        return complain(m_words.front().column,
                        QStringLiteral("a file can have one engine line, before the run begins: "
                                       "remove this one, or move it to the top"));
    const Word *name = take(QStringLiteral("the name of an engine, such as etcd,"));
    if (!name)
        return std::nullopt;
    const auto argument = atEnd() ? std::optional(QString()) : takeText(QStringLiteral("a file"));
    if (!argument || !expectEnd())
        return std::nullopt;
    m_hasEngine = true;
    return line::UseEngine{name->raw.toLower(), *argument};
}

Parser::Reading Parser::readLook()
{
    const Word *word = take(QStringLiteral("a target"));
    if (!word || !expectEnd())
        return std::nullopt;
    const auto isKnown = [this](const QString &name) { return isEndpointName({name, false, 0}); };
    const QString &what = word->raw;
    static const QStringList panels =
        QStringLiteral("ledger log clients rules safety votes circle terms luck").split(u' ');
    const bool isRule = what.startsWith(u"rule.") && ruleNamed(what.mid(5).toStdString());
    const bool isEntry = what.startsWith(u"entry.") && what.section(u'.', 1, 1).toUInt() > 0
                         && (what.count(u'.') == 1 || what.section(u'.', 2).toUInt() > 0);
    bool known = word->isPlain() && (isKnown(what) || panels.contains(what) || isRule || isEntry);
    // A link is written `S1-S2`, but names may contain dashes too, so try splitting at each dash.
    for (qsizetype dash = what.indexOf(u'-'); !known && dash >= 0;
         dash = what.indexOf(u'-', dash + 1))
        known = isKnown(what.left(dash)) && isKnown(what.mid(dash + 1));
    if (!known)
        return complain(
            word->column,
            QStringLiteral("\"%1\" is not possible here: write a server, a link such as S1-S2, "
                           "ledger, log, terms, votes, an entry such as entry.2, circle, "
                           "clients, rules, a rule such as rule.oneVote, safety, or luck")
                .arg(what));
    return line::Look{what};
}

Parser::Reading Parser::readBookmark()
{
    const auto caption = takeText(QStringLiteral("a text"));
    if (!caption)
        return std::nullopt;
    if (!skip(u"look"))
        return ended(line::Bookmark{*caption});
    const Word *target = take(QStringLiteral("an entry, such as entry.2,"));
    if (!target)
        return std::nullopt;
    const QString prefix = QStringLiteral("entry.");
    const uint index = target->raw.startsWith(prefix) ? target->raw.mid(prefix.size()).toUInt() : 0;
    if (index == 0 || index > kMostIndex)
        return complain(target->column,
                        QStringLiteral("a bookmark cannot look at %1: write an entry such as "
                                       "entry.2")
                            .arg(told(target->raw)));
    return ended(line::Bookmark{.text = *caption, .entry = Index{index}});
}

Parser::Reading Parser::readSpeed()
{
    const Word *word = take(QStringLiteral("a speed, such as 1/50,"));
    if (word && word->is(u"max")) {
        const auto caption =
            atEnd() ? std::optional(QString()) : takeText(QStringLiteral("a caption"));
        if (!caption || !expectEnd())
            return std::nullopt;
        return line::Speed{std::numeric_limits<double>::infinity(), *caption};
    }
    if (!word || !expectEnd())
        return std::nullopt;
    const QStringList parts = word->raw.split(u'/');
    bool ok = parts.size() <= 2 && word->isPlain();
    double speed = ok ? parts[0].toDouble(&ok) : 0;
    if (ok && parts.size() == 2)
        speed /= parts[1].toDouble(&ok);
    if (!ok || !(speed > 0) || speed > 1e6)
        return complain(word->column, QStringLiteral("\"%1\" is not a speed: write virtual time "
                                                     "per real time, such as 1/50 or 0.5, or max")
                                          .arg(word->raw));
    return line::Speed{speed};
}

Parser::Reading Parser::readTry()
{
    const auto text = takeText(QStringLiteral("a text"));
    const Word *until = text ? take(QStringLiteral("until and a condition")) : nullptr;
    if (!until)
        return std::nullopt;
    if (!until->is(u"until"))
        return complain(
            until->column,
            QStringLiteral("expected until instead of \"%1\": write until and a condition")
                .arg(until->raw));
    auto what = readUntil();
    return what ? Reading(line::Try{*text, std::move(*what)}) : std::nullopt;
}

Parser::Reading Parser::readAnswer()
{
    const int column = columnHere();
    if (!m_isTask)
        return complain(m_words.front().column,
                        QStringLiteral("\"answer\" needs a task: put it after a line such as try "
                                       "\"Crash the leader\" until leaders 0"));
    if (atEnd())
        return missing(QStringLiteral("an action"));
    auto what = here().is(u"answer") ? Reading(line::End{}) : readStatement();
    if (!what)
        return std::nullopt;
    auto *act = std::get_if<line::Do>(&*what);
    if (!act)
        return complain(
            column, QStringLiteral("\"%1\" is not an action: write an action such as crash leader")
                        .arg(m_words[1].raw));
    return line::Answer{std::move(*act)};
}

} // namespace flotilla
