#pragma once

#include <QStringList>

#include <algorithm>

namespace flotilla {

/// Sorts `names` so that embedded numbers of up to 20 digits compare by value: S2 before S10.
/// QCollator does this only in some locales and on some systems.
inline void sortNaturally(QStringList &names)
{
    const auto padded = [](QString name) {
        constexpr qsizetype kDigits = 20;
        qsizetype digits = 0;
        for (qsizetype at = name.size(); at >= 0; --at) {
            const bool isInNumber = at > 0 && name[at - 1].isDigit();
            if (!isInNumber && digits > 0 && digits < kDigits)
                name.insert(at, QString(kDigits - digits, u'0'));
            digits = isInNumber ? digits + 1 : 0;
        }
        return name;
    };
    std::ranges::sort(names, {},
                      [&](const QString &name) { return std::pair(padded(name), name); });
}

} // namespace flotilla
