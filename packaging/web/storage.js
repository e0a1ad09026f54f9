// Keeps the program's files, with the visitor's runs, in the browser's storage (IndexedDB).
'use strict';

const kHome = '/home/web_user/.local/share';

/** A lock file in a run's folder says that the run is open. Stored ones also name the tab, which may be gone. */
const kLock = 'flotilla.lock';
const kTab = crypto.randomUUID?.() ?? '';
const kOpenTab = 'flotilla tab ';
navigator.locks?.request(kOpenTab + kTab, () => new Promise(() => {})); // held until the tab is closed

/** Returns the database, or null if this browser keeps nothing, as some private windows do. */
function openStorage() {
    return new Promise(done => {
        try {
            const request = indexedDB.open('flotilla', 1);
            request.onupgradeneeded = () => request.result.createObjectStore('files');
            request.onsuccess = () => done(request.result);
            request.onerror = () => done(null);
        } catch {
            done(null);
        }
    });
}

function finished(request) {
    return new Promise((done, fail) => {
        request.onsuccess = () => done(request.result);
        request.onerror = () => fail(request.error);
    });
}

/** Returns the time of change of each file in a folder, by path. */
function timesOfFiles(FS, folder, times = new Map()) {
    for (const name of FS.readdir(folder)) {
        if (name === '.' || name === '..')
            continue;
        const path = `${folder}/${name}`;
        const {mode, mtime} = FS.stat(path);
        if (FS.isDir(mode))
            timesOfFiles(FS, path, times);
        else
            times.set(path, mtime.getTime());
    }
    return times;
}

/** Returns whether a tab is closed. One that is being left or loaded again takes a moment. */
async function isClosed(tab) {
    try {
        return await navigator.locks.request(kOpenTab + tab, {signal: AbortSignal.timeout(1000)}, () => true);
    } catch {
        return false;
    }
}

async function readFiles(FS, database) {
    const files = database.transaction('files').objectStore('files');
    const [paths, stored] = await Promise.all([finished(files.getAllKeys()), finished(files.getAll())]);
    await Promise.all(paths.map(async (path, i) => {
        const {content, tab} = stored[i];
        if (path.endsWith(`/${kLock}`) && await isClosed(tab))
            return;
        FS.mkdirTree(path.slice(0, path.lastIndexOf('/')));
        FS.writeFile(path, content);
    }));
}

/**
 * Brings back the files of the last visit and stores them again whenever they have changed. Another tab may store its
 * own, so only files that this one has changed or removed are written or removed there.
 *
 * Calls tell(problem) when that changes: 'none' (no storage), 'unread', 'full', 'failed', or '' if all is stored again.
 */
async function keepFiles(FS, database, tell) {
    FS.mkdirTree(kHome);
    if (!database)
        return tell('none');
    try {
        await readFiles(FS, database);
    } catch {
        return tell('unread'); // new files could overwrite the runs that were not read
    }
    let stored = timesOfFiles(FS, kHome);
    let writing = false;
    let problem = '';
    const end = now => {
        writing = false; // a failed write is tried again a second later
        if (now !== problem)
            tell(problem = now);
    };
    const fail = error => end(error?.name === 'QuotaExceededError' ? 'full' : 'failed');
    const store = () => {
        if (writing)
            return;
        const times = timesOfFiles(FS, kHome);
        const changed = [...times].filter(([path, time]) => stored.get(path) !== time);
        const removed = [...stored.keys()].filter(path => !times.has(path));
        if (!changed.length && !removed.length)
            return end('');
        writing = true;
        let transaction;
        try {
            transaction = database.transaction('files', 'readwrite');
            const files = transaction.objectStore('files');
            removed.forEach(path => files.delete(path));
            changed.forEach(([path]) => files.put({content: FS.readFile(path), tab: kTab}, path));
        } catch (error) { // such as after the visitor has cleared the site's data
            transaction?.abort();
            return fail(error);
        }
        transaction.oncomplete = () => {
            stored = times;
            end('');
        };
        transaction.onabort = () => fail(transaction.error);
    };
    setInterval(store, 1000);
    addEventListener('visibilitychange', store);
    addEventListener('pagehide', store);
}
