#include "practice/hand_in.h"

#include "formats/files/held_files.h"
#include "formats/input/text_input.h"
#include "practice/assignment.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <tuple>
#include <utility>

namespace flotilla::practice {

namespace {

class HandInText {
    Q_DECLARE_TR_FUNCTIONS(HandIn)
};

constexpr QByteArrayView kHandInMarker = "(flotilla-hand-in)";
constexpr QByteArrayView kHandInEnd = "(end)";
constexpr QByteArrayView kHintsField = "hints-";
constexpr qsizetype kChecksumDigits = 12;

QByteArray handInField(const QByteArray &key, const QString &value)
{
    return '(' + key + ") " + value.toUtf8().toPercentEncoding(",;[]") + '\n';
}

/// Removes what editors and mail programs add to ASCII text: whitespace, the ">" of quoted mail,
/// quoted-printable escapes, and non-ASCII characters.
QByteArray withoutMailFormatting(const QByteArray &text)
{
    const auto isHex = [&](qsizetype at) {
        return at < text.size() && QByteArrayView("0123456789ABCDEF").contains(text[at]);
    };
    QByteArray bare;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == '=' && isHex(at + 1) && isHex(at + 2))
            at += 2;
        else if (c >= '!' && c <= '~' && c != '=' && c != '>')
            bare += c;
    }
    return bare;
}

/// Strips the tags from HTML or XML, and decodes the numeric entities of visible ASCII characters.
/// Other entities are dropped, because the data of a hand-in does not need them.
QByteArray withoutMarkup(const QByteArray &page)
{
    static const QRegularExpression markup(
        QStringLiteral("<[^<>]*+>|&(?:#(\\d++)|#[xX]([0-9a-fA-F]++)|\\w++);"));
    QByteArray text;
    qsizetype from = 0;
    for (const auto &match : markup.globalMatch(QString::fromLatin1(page))) {
        constexpr int kHexadecimal = 16;
        text += page.sliced(from, match.capturedStart() - from);
        from = match.capturedEnd();
        const uint code =
            match.captured(1).toUInt() + match.captured(2).toUInt(nullptr, kHexadecimal);
        if (code > ' ' && code <= '~')
            text += static_cast<char>(code);
    }
    return text + page.sliced(from);
}

/// Strips the control words and braces from RTF, and returns other text unchanged. This is safe
/// because the data of a hand-in contains no backslash or brace.
QByteArray withoutRtf(const QByteArray &text)
{
    static const QRegularExpression control(
        QStringLiteral(R"(\{\\\*[^{}]*+\}|\\(?:[a-zA-Z]++(?:-?\d++)?|'..|[^a-zA-Z])|[{}])"));
    return text.contains("{\\rtf") ? QString::fromLatin1(text).remove(control).toLatin1() : text;
}

QByteArray handInChecksum(const QByteArray &fields)
{
    return QCryptographicHash::hash(withoutMailFormatting(fields), QCryptographicHash::Sha256)
        .toHex()
        .left(kChecksumDigits);
}

/// Returns four texts in which to look for hand-ins. The first is the file's text. The second holds
/// the decoded base64 parts, in case the file is a mail. The last two are the same texts without
/// HTML markup. RTF markup is removed from all four.
QByteArrayList candidateTextsIn(const QByteArray &bytes)
{
    static const QRegularExpression part(
        QStringLiteral("^content-transfer-encoding: *base64.*\\n(?:.+\\n)*+\\n([a-z0-9+/=\\n]*+)"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::MultilineOption);
    // Removing the NULs is enough to decode UTF-16 without a byte-order mark, because a hand-in
    // consists of ASCII characters.
    const auto decode = [](const QByteArray &text) {
        return TextInput(u'(').decode(text).replace('\0', "");
    };
    QByteArrayList texts{decode(bytes), {}};
    for (const auto &match : part.globalMatch(QString::fromLatin1(texts.front()).remove(u'\r')))
        texts.back() += decode(QByteArray::fromBase64(match.captured(1).toLatin1()));
    std::ranges::transform(texts, texts.begin(), withoutRtf);
    return texts + QByteArrayList{withoutMarkup(texts.front()), withoutMarkup(texts.back())};
}

/// Parses one hand-in. `text` must come from withoutMailFormatting(), and start at kHandInMarker.
Result<HandIn> parseHandIn(const QByteArray &text)
{
    const QByteArray format = text.mid(kHandInMarker.size(), 2);
    if (format != "1(" && format != "2(" && text.contains(kHandInEnd))
        return inputError(
            HandInText::tr("it has an unknown format; try a newer version of Flotilla"));
    const qsizetype end = text.indexOf(kHandInEnd);
    if (end < 0 || text.size() < end + kHandInEnd.size() + kChecksumDigits)
        return inputError(HandInText::tr("its end is missing; ask for the file again"));
    const QByteArray fields = text.left(end);
    const Error changed =
        inputError(HandInText::tr("it was changed after it was saved; ask for the file again"));
    if (text.mid(end + kHandInEnd.size(), kChecksumDigits) != handInChecksum(fields))
        return changed;
    HandIn handIn;
    for (const QByteArray &field : fields.split('(').mid(2)) {
        const qsizetype close = field.indexOf(')');
        const QByteArray key = field.left(close);
        const QString value =
            QString::fromUtf8(QByteArray::fromPercentEncoding(field.mid(close + 1)));
        const uint hinted = key.startsWith(kHintsField) ? key.mid(kHintsField.size()).toUInt() : 0;
        if (hinted > 0 && value.toInt() > 0)
            handIn.hints[hinted - 1] = value.toInt();
        else if (key == "assignment")
            handIn.assignment = value;
        else if (key == "student")
            handIn.student = value;
        else if (key.toUInt() == 0 || !handIn.answers.emplace(key.toUInt() - 1, value).second)
            return changed;
    }
    if (!studentNameError(handIn.student).isEmpty())
        return changed;
    return handIn;
}

/// Parses all hand-ins in `text`, which must come from withoutMailFormatting(). Drops duplicates,
/// because a mail can contain the same hand-in as plain text and as HTML.
std::vector<Result<HandIn>> parseHandIns(const QByteArray &text)
{
    std::vector<Result<HandIn>> found;
    for (qsizetype begin = text.indexOf(kHandInMarker); begin >= 0;) {
        const qsizetype next = text.indexOf(kHandInMarker, begin + 1);
        Result<HandIn> one = parseHandIn(text.mid(begin, next < 0 ? next : next - begin));
        const auto isSame = [&](const Result<HandIn> &other) {
            return one ? other && *other == *one
                       : !other && other.error().message == one.error().message;
        };
        if (std::ranges::none_of(found, isSame))
            found.push_back(std::move(one));
        begin = next;
    }
    return found;
}

} // namespace

QByteArray HandIn::write(const QString &title) const
{
    const auto numberOf = [](std::size_t task) { return QByteArray::number(qulonglong{task} + 1); };
    QByteArray text = kHandInMarker.toByteArray() + " 2\n" + handInField("assignment", assignment)
                      + handInField("student", student);
    for (const auto &[task, answer] : answers)
        text += handInField(numberOf(task), answer);
    for (const auto &[task, count] : hints)
        text += handInField(kHintsField.toByteArray() + numberOf(task), QString::number(count));
    return text + kHandInEnd.toByteArray() + ' ' + handInChecksum(text) + "\n\n"
           + HandInText::tr("Answers of %1 to “%2”. Hand this file in as it is.")
                 .arg(student.simplified(), title)
                 .toUtf8()
           + '\n';
}

std::vector<Result<HandIn>> HandIn::read(const QByteArray &bytes)
{
    const auto worth = [](const std::vector<Result<HandIn>> &found) {
        const auto good = std::ranges::count(found, true, &Result<HandIn>::ok);
        return std::tuple(good, !found.empty(), good > 0 ? good - std::ssize(found) : 0);
    };
    std::vector<Result<HandIn>> best;
    for (const QByteArray &text : candidateTextsIn(bytes))
        if (auto found = parseHandIns(withoutMailFormatting(text)); worth(found) > worth(best))
            best = std::move(found);
    return best;
}

QString HandIn::fileName(const QString &title) const
{
    static const QRegularExpression unsafe(QStringLiteral("[^\\p{L}\\p{M}\\p{N}_-]+"));
    const auto tidy = [](const QString &text) {
        return text.left(35).replace(unsafe, QStringLiteral(" ")).trimmed();
    };
    return QStringLiteral("%1 - %2.hand-in.txt").arg(tidy(title), tidy(student));
}

QString serializePuzzleMoves(const std::vector<search::Move> &moves)
{
    QStringList texts;
    for (const search::Move &move : moves) {
        QStringList words{QLatin1StringView(search::moveKindName(move.kind)),
                          QString::number(move.server.value + 1)};
        if (move.peer.isServer())
            words << QString::number(move.peer.value + 1);
        if (move.late != search::HeldBackMessage::None)
            words << QLatin1StringView(move.late == search::HeldBackMessage::Request ? "request"
                                                                                     : "reply");
        if (move.kind == search::MoveKind::Release)
            words << QString::number(move.lateMessageIndex + 1);
        texts << words.join(u'-');
    }
    return texts.join(u',');
}

} // namespace flotilla::practice
