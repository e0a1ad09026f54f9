#pragma once

#include "core/result.h"

#include <QByteArray>
#include <QElapsedTimer>
#include <QString>
#include <QStringList>

#include <functional>
#include <memory>

class QWidget;

namespace flotilla {

/// The settings of a file dialog. Filters have the format of QFileDialog: "GIF animation (*.gif)".
struct FileDialogOptions {
    QString title;
    QStringList filters;
    int initialFilterIndex = 0; ///< An index into `filters`.
    QString folder;
    QString suggestedName; ///< The file name that a save dialog proposes.
};

/// Lets the user choose files to read and to save.
///
/// On a desktop, these are files on disk. In a browser, the program has an in-memory file system: a
/// chosen file is copied into it, and a saved file is handed to the browser as a download.
class FileChooser {
public:
    using PathCallback = std::function<void(const QString &file)>;
    /// Receives the path to write to, and the index of the chosen filter in
    /// FileDialogOptions::filters.
    using SavePathCallback = std::function<void(const QString &file, int filter)>;

    virtual ~FileChooser() = default;
    /// Returns the chooser for the current platform. `window` is the parent for its Qt dialogs.
    [[nodiscard]] static std::unique_ptr<FileChooser> make(QWidget *window);

    virtual void chooseToRead(const FileDialogOptions &options, const PathCallback &onChosen) = 0;
    /// Chooses where to save a file; on a desktop, it asks the user. Unless the user cancels,
    /// `onChosen` receives the path. That callback should write the file and then call deliver().
    /// save() does both.
    virtual void chooseToSave(const FileDialogOptions &options, const SavePathCallback &onChosen,
                              const std::function<void()> &onCancelled = {}) = 0;
    /// Asks for a folder, starting in `folder`. Does nothing unless hasDisk() is true.
    virtual void chooseFolder(const QString &title, const QString &folder,
                              const PathCallback &onChosen) = 0;
    /// Hands a completely written file to the user. In a browser, offers `file` as a download and
    /// then deletes it. Does nothing on a desktop.
    virtual void deliver(const QString &file) = 0;
    /// Fails if saving `file` would replace a run's database, or one of SQLite's files beside it.
    [[nodiscard]] static Result<Done> checkIsNoDatabase(const QString &file);
    /// Writes `content` to `file` atomically, and calls deliver() if that has succeeded.
    [[nodiscard]] Result<Done> save(const QString &file, const QByteArray &content);
    /// Returns a sentence that tells the user where to find `file` after deliver().
    [[nodiscard]] QString savedWords(const QString &file) const;
    /// True if files outlive the program and folders can be chosen. False in a browser.
    [[nodiscard]] virtual bool hasDisk() const = 0;
};

/// The FileChooser for desktops, which uses QFileDialog to choose files on disk.
class DesktopFileChooser final : public FileChooser {
public:
    explicit DesktopFileChooser(QWidget *window) : m_window(window) {}

    /// Selects the platform theme of the desktop portal if the file `flatpakInfo` exists, as it
    /// does in a Flatpak. Any other dialog would save files inside the sandbox, where they are lost
    /// at exit. Call this function before the QApplication is created.
    static void
    choosePortalInFlatpak(const QString &flatpakInfo = QStringLiteral("/.flatpak-info"));

    void chooseToRead(const FileDialogOptions &options, const PathCallback &onChosen) override;
    void chooseToSave(const FileDialogOptions &options, const SavePathCallback &onChosen,
                      const std::function<void()> &onCancelled) override;
    void chooseFolder(const QString &title, const QString &folder,
                      const PathCallback &onChosen) override;
    void deliver(const QString &) override {}
    [[nodiscard]] bool hasDisk() const override { return true; }

private:
    QWidget *m_window;
};

/// The FileChooser for browsers. It copies chosen files into the in-memory file system, and offers
/// saved files as downloads.
class BrowserFileChooser final : public FileChooser {
public:
    /// Makes the folder for chosen and saved files the working directory.
    explicit BrowserFileChooser(QWidget *window);

    void chooseToRead(const FileDialogOptions &options, const PathCallback &onChosen) override;
    /// Asks for the file type if there are several filters. The user is not asked for a name.
    void chooseToSave(const FileDialogOptions &options, const SavePathCallback &onChosen,
                      const std::function<void()> &onCancelled) override;
    void chooseFolder(const QString &, const QString &, const PathCallback &) override {}
    void deliver(const QString &file) override;
    [[nodiscard]] bool hasDisk() const override { return false; }

private:
    QWidget *m_window;
    QString m_lastSavedName; ///< The name that the last call of chooseToSave() has suggested.
    QElapsedTimer m_sinceLastSave;
};

} // namespace flotilla
