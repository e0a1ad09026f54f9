#pragma once

#include "picture/slides/deck.h"
#include "session/snapshot.h"

#include <QObject>

#include <functional>

namespace flotilla {

class Bookmarks;
class Commands;
class FileCommands;
class MessageBar;
class SessionLink;
class TapeView;

/// Carries out the command "Export slides". It only reads the window's snapshot, so the run stays
/// as it is.
class SlideExport : public QObject {
    Q_OBJECT

public:
    /// The parts of the window that the export uses.
    struct Parts {
        SessionLink *session = nullptr;
        Commands *commands = nullptr;
        FileCommands *files = nullptr;
        const Bookmarks *bookmarks = nullptr;
        const TapeView *timeline = nullptr;
        MessageBar *notice = nullptr;
    };

    /// `emptyDeck` returns a deck with the run's title and the window's look, but no branches.
    SlideExport(const Parts &parts, std::function<Deck()> emptyDeck, QObject *parent);

private:
    /// Exports the time range. If it has bookmarks, first asks whether the steps get pages too.
    void exportRange(Instant from, Instant to);
    void exportDeck(Deck deck);
    /// Returns sentences about the parts of the run that the slides lack, or "".
    [[nodiscard]] QString omissionWords() const;

    Parts m_parts;
    std::function<Deck()> m_emptyDeck;
};

} // namespace flotilla
