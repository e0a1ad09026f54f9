#include "picture/lettering.h"

#include "picture/pdf_pages.h"
#include "picture/text_cuts.h"
#include "picture/two_lines.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QHash>
#include <QStaticText>
#include <QTextLayout>
#include <QThreadStorage>
#include <QtMath>

#include <algorithm>
#include <map>

namespace flotilla {

namespace {

constexpr qsizetype kMostTexts = 4096; ///< of one face; then they are laid out anew

struct Laid {
    QStaticText text;
    qreal width = 0;
    qreal ascent = 0; ///< more than the face's where letters of another face stand in
};

struct Face {
    QFont font;
    qreal capitals = 0;
    QHash<QString, Laid> texts;
    QHash<QPair<QString, int>, QString> fitted;
    QHash<QPair<size_t, size_t>, QString> labels; ///< by the hashes of a text and of its set
    QHash<char16_t, qreal> advances;
    QHash<QString, qreal> clusterAdvances; ///< For clusters of more than one code unit.
    QHash<QPair<QChar::Script, char16_t>, qreal> signAdvances; ///< See signWidthBeside().
};

/// The texts that one thread has laid out.
struct Faces {
    QFont base;
    std::map<int, Face> bySize;
};

/// Returns those of the calling thread. They are not thread_local because MinGW's runtime frees such
/// objects before it runs their destructors (GCC bug 80816).
Faces &faces()
{
    static QThreadStorage<Faces> kept;
    return kept.localData();
}

/// Laid out text must not outlive the application's fonts.
void forgetFaces()
{
    faces().bySize.clear();
    faces().base = QFont();
}

Face &faceOf(const Theme &theme, Lettering::Type type)
{
    Faces &kept = faces();
    if (kept.bySize.empty() || kept.base != theme.base) {
        static const bool registered = (qAddPostRoutine(forgetFaces), true);
        Q_UNUSED(registered)
        kept.bySize.clear();
        kept.base = theme.base;
    }
    Face &face = kept.bySize[qRound(type.pixels) * 2 + (type.bold ? 1 : 0)];
    if (face.capitals <= 0) {
        face.font = theme.font(type.pixels, type.bold);
        const QFontMetricsF metrics(face.font);
        face.capitals = std::max(1.0, metrics.capHeight());
    }
    return face;
}

const Laid &laid(Face &face, const QString &text)
{
    const auto found = face.texts.constFind(text);
    if (found != face.texts.constEnd())
        return *found;
    if (face.texts.size() >= kMostTexts)
        face.texts.clear();
    Laid fresh;
    fresh.text.setTextFormat(Qt::PlainText);
    fresh.text.setPerformanceHint(QStaticText::AggressiveCaching);
    QTextOption option;
    option.setTextDirection(Qt::LeftToRight); // also if it begins with a command in Hebrew
    fresh.text.setTextOption(option);
    fresh.text.setText(text);
    fresh.text.prepare({}, face.font);
    fresh.width = fresh.text.size().width();
    QTextLayout layout(text, face.font);
    layout.beginLayout();
    QTextLine line = layout.createLine();
    line.setNumColumns(static_cast<int>(text.size())); // only now it is laid out
    layout.endLayout();
    fresh.ascent = line.ascent();
    return *face.texts.insert(text, fresh);
}

/// Returns the width of a grapheme, or of letters that join as in Arabic.
qreal clusterWidth(Face &face, QStringView cluster)
{
    const auto shaped = [&] {
        return QFontMetricsF(face.font).horizontalAdvance(cluster.toString());
    };
    if (cluster.size() == 1) {
        const char16_t character = cluster.front().unicode();
        const auto known = face.advances.constFind(character);
        return known != face.advances.constEnd() ? *known
                                                 : *face.advances.insert(character, shaped());
    }
    QHash<QString, qreal> &advances = face.clusterAdvances;
    const auto known = advances.constFind(QString::fromRawData(cluster.data(), cluster.size()));
    if (known != advances.constEnd())
        return *known;
    if (advances.size() >= kMostTexts)
        advances.clear();
    return *advances.insert(cluster.toString(), shaped());
}

bool hasScript(QChar character)
{
    return character.script() > QChar::Script_Common;
}

/// Returns the width of a digit or other sign in a text with the script of `letter`. Qt may draw
/// such a sign with the font of that script, in which it has another width.
qreal signWidthBeside(Face &face, QChar sign, QChar letter)
{
    const QPair<QChar::Script, char16_t> key(letter.script(), sign.unicode());
    if (const auto known = face.signAdvances.constFind(key); known != face.signAdvances.constEnd())
        return *known;
    const QFontMetricsF metrics(face.font);
    const QString before = QString(letter) + u' '; // The space prevents kerning.
    return *face.signAdvances.insert(key, metrics.horizontalAdvance(before + sign)
                                              - metrics.horizontalAdvance(before));
}

/// Returns the width of a text, without kerning between its clusters. Many texts are tried for one
/// label, and shaping each of them would be too slow.
qreal summedWidth(Face &face, QStringView text)
{
    const TextCuts cuts(text);
    // Qt gives a sign the script of the last letter before it, or else that of the first letter.
    const auto *firstLetter = std::ranges::find_if(text, hasScript);
    QChar letter = firstLetter != text.end() ? *firstLetter : QChar(u'a');
    qreal width = 0;
    for (qsizetype from = 0, to = 0; from < text.size(); from = to) {
        to = cuts.endOfCluster(from);
        const bool isLetter = hasScript(text[from]);
        if (isLetter)
            letter = text[from];
        width += !isLetter && to == from + 1 && letter.script() != QChar::Script_Latin
                     ? signWidthBeside(face, text[from], letter)
                     : clusterWidth(face, text.sliced(from, to - from));
    }
    return width;
}

/// Returns the best place to break a name into two lines that fit; 0 if there is none.
qsizetype lineBreakIn(Face &face, QStringView name, qreal width)
{
    qsizetype best = 0;
    qreal leastCost = 3 * width;
    const TextCuts cuts(name);
    for (qsizetype at = 1; at < name.size(); ++at) {
        const qreal wider =
            std::max(summedWidth(face, name.first(at)), summedWidth(face, name.sliced(at)));
        const bool endsWord =
            name[at - 1].isPunct() || (name[at - 1].isLower() && name[at].isUpper());
        const qreal cost = wider + (endsWord ? 0 : width);
        if (wider <= width && cost < leastCost && !cuts.splitsGrapheme(at)) {
            best = at;
            leastCost = cost;
        }
    }
    return best;
}

/// room: a hash of the text and of all that its label depends on, except for the set.
template <typename Make>
QString keptLabel(Face &face, size_t room, const QStringList &set, Make make)
{
    const QPair<size_t, size_t> key(room, qHash(set));
    if (const auto found = face.labels.constFind(key); found != face.labels.constEnd())
        return *found;
    if (face.labels.size() >= kMostTexts)
        face.labels.clear();
    return *face.labels.insert(key, make());
}

} // namespace

qreal roughWidthOf(const QString &text)
{
    constexpr char16_t kFirstSquare = 0x2026; // the ellipsis, arrows, and East Asian scripts
    qreal width = 0;
    for (const QChar sign : QStringView(text).left(kLongestLabel)) {
        if (sign.unicode() >= kFirstSquare || QStringView(u"mwMW").contains(sign))
            width += 1;
        else if (QStringView(u" ,.-fijlrt").contains(sign))
            width += 0.38;
        else
            width += sign.isLower() || sign.isDigit() ? 0.62 : 0.78;
    }
    return width;
}

Lettering::Lettering(QPainter &painter, const Theme &theme) : m_painter(painter), m_theme(theme) {}

void Lettering::draw(QPointF at, const QString &text, Type type, const QColor &colour,
                     Anchor anchor)
{
    Face &face = faceOf(m_theme, type);
    const Laid &kept = laid(face, text);
    const qreal back = anchor == Anchor::Left    ? 0
                       : anchor == Anchor::Right ? kept.width
                                                 : kept.width / 2;
    m_painter.setFont(face.font);
    m_painter.setPen(colour);
    drawTextLine(m_painter, at - QPointF(back, kept.ascent - face.capitals / 2), kept.text);
}

qreal Lettering::width(const QString &text, Type type)
{
    return letteredWidth(m_theme, text, type);
}

qreal letteredWidth(const Theme &theme, const QString &text, Lettering::Type type)
{
    return laid(faceOf(theme, type), text).width;
}

QString Lettering::fitted(const QString &text, Type type, qreal width, Qt::TextElideMode where)
{
    Face &face = faceOf(m_theme, type);
    const QPair<QString, int> key(text, qFloor(width) * (Qt::ElideNone + 1) + where);
    const auto found = face.fitted.constFind(key);
    if (found != face.fitted.constEnd())
        return *found;
    if (face.fitted.size() >= kMostTexts)
        face.fitted.clear();
    return *face.fitted.insert(key, QFontMetricsF(face.font).elidedText(text, where, width));
}

bool Lettering::fits(const QString &text, Type type, qreal width)
{
    return text.size() <= kLongestLabel && fitted(text, type, width) == text;
}

QString Lettering::fittedAmong(const QString &text, const QStringList &set, Type type, qreal width,
                               Qt::TextElideMode where)
{
    if (fits(text, type, width))
        return text;
    Face &face = faceOf(m_theme, type);
    const auto hasRoom = [&](const QString &label) {
        return label.size() <= kLongestLabel && summedWidth(face, label) <= qFloor(width);
    };
    return keptLabel(face, qHashMulti(0, text, qFloor(width), int{where}), set,
                     [&] { return shortenedAmong(text, set, hasRoom, where == Qt::ElideMiddle); });
}

QString Lettering::brokenAmong(const QString &text, const QStringList &set, Type type, qreal first,
                               qreal width)
{
    if (fits(text, type, width))
        return text;
    Face &face = faceOf(m_theme, type);
    const auto widthOf = [&face](QStringView line) { return summedWidth(face, line); };
    const auto inLines = [&](const QString &label) {
        return widthOf(label) <= qFloor(width)
                   ? label
                   : brokenInTwo(label, qFloor(first), qFloor(width), widthOf);
    };
    const auto hasRoom = [&](const QString &label) {
        return label.size() <= kLongestLabel && !inLines(label).isEmpty();
    };
    return keptLabel(face, qHashMulti(1, text, qFloor(width), qFloor(first)), set,
                     [&] { return inLines(shortenedAmong(text, set, hasRoom)); });
}

QStringList Lettering::inTwoLines(const QString &name, const QStringList &set, Type type,
                                  qreal width)
{
    if (fits(name, type, width))
        return {name};
    // A name that is shortened anyway gives up a few more characters to break between its words.
    QStringList lines;
    for (int less = 0; less < 4; ++less) {
        const QString label = fittedAmong(name, set, type, 2 * width - less * type.pixels * 0.7);
        const qsizetype at = lineBreakIn(faceOf(m_theme, type), label, width);
        if (at > 0 && (label == name || label[at - 1].isPunct()))
            return {label.left(at), label.mid(at)};
        if (at > 0 && lines.isEmpty())
            lines = {label.left(at), label.mid(at)};
    }
    return lines.isEmpty() ? QStringList{fittedAmong(name, set, type, width)} : lines;
}

} // namespace flotilla
