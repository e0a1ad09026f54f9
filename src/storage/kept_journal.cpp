#include "storage/kept_journal.h"

#include <utility>

namespace flotilla {

namespace {

/// How often the journal is told how far time has come; what is done it gets at once.
constexpr qint64 kBetweenWritingsMillis = 500;

} // namespace

void KeptJournal::open(const QString &folder)
{
    m_folder = folder;
    m_isMissed = false;
}

Result<QString> KeptJournal::keepCopy(const QString &files)
{
    if (!isOpen())
        return m_folder;
    auto copy = m_journal->keepCopy(m_folder, files);
    if (!copy)
        m_folder.clear();
    return copy;
}

void KeptJournal::begin(const RunSetup &begun, const Engine &run, const Branches &branches)
{
    if (isOpen())
        note(m_journal->begin(m_folder, begun, run));
    tell(branches);
}

void KeptJournal::goOn(const Engine &run)
{
    if (isOpen())
        note(m_journal->goOn(run));
}

void KeptJournal::leave(int branch, const Engine &run)
{
    goOn(run);
    if (isOpen())
        note(m_journal->leave(branch));
}

void KeptJournal::tell(const Branches &branches)
{
    if (isOpen())
        m_journal->tell(branches);
}

bool KeptJournal::isDue() const
{
    return m_sinceWritten.hasExpired(kBetweenWritingsMillis);
}

void KeptJournal::note(const Result<Done> &written)
{
    m_sinceWritten.start();
    if (!written && !std::exchange(m_isMissed, true))
        onFailure(written.error());
}

} // namespace flotilla
