// Flotilla's recorder for a Raft in C++. It lets the mutex of your Raft write down what changes under it:
//
//     FLOTILLA=runs ./my-tests     records each cluster into the folder runs
//     flotilla-cli check runs      names the broken rules, with the lines of your source
//
// Without FLOTILLA it is a plain mutex. Standard library only, C++17. Servers may be separate processes.
//
//     flotilla::Watched mutex;                           // in place of std::mutex
//     mutex.watch(me, servers, [this] {                  // when the state has been read from the disk
//         flotilla::Seen now;
//         now.term = currentTerm; now.vote = votedFor;   // any value that is no server: no vote
//         now.role = "Follower";                         // "Candidate", "Leader"
//         now.commit = commitIndex; now.applied = lastApplied;
//         for (const auto &entry : log) now.log.push_back({entry.term, entry.command});
//         now.next = nextIndex; now.match = matchIndex;  // of a leader, by server; or nextOf[id] and matchOf[id]
//         now.timer = whenTheTimerWasSet;                // any number that changes with it; may be left out
//         now.fromZero = false;                          // true if your first entry has the index 0
//         return now;
//     });
//
//     flotilla::Section section(mutex);                  // in place of std::lock_guard: it knows its source line
//     flotilla::Handler handler(mutex, "RequestVote",    // at the top of a handler, before it locks
//         {{"term", args.term}, {"from", args.candidateId}, {"lastIndex", args.lastLogIndex},
//          {"lastTerm", args.lastLogTerm}}, [&] { return flotilla::Reply{reply.term, reply.voteGranted}; });
//     const long id = mutex.call(to, "AppendEntries", {{"term", term}, {"from", me}, {"prevIndex", prevLogIndex},
//                               {"prevTerm", prevLogTerm}, {"count", entries}, {"commit", leaderCommit}});
//     mutex.back(id, {reply.term, reply.success});       // in the section that handles the reply, or before it
//     mutex.lost(id);                                    // the call has failed
//     mutex.killed();                                    // when the server stops, and its process does not
//     mutex.apply(index);                                // optional: before an entry goes to the state machine
//     mutex.note("my own words");
//
// me and to are numbers or names. std::condition_variable has to become std::condition_variable_any, which can wait on
// a Section. Other mutexes: flotilla::WatchedAs<std::recursive_mutex>, flotilla::WatchedAs<std::shared_mutex>.

#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#ifdef _WIN32
#include <process.h>
#else
#include <signal.h>
#include <unistd.h>
#endif

namespace flotilla {

/// A number, or the name of a server.
struct Id {
    template<class Number, std::enable_if_t<std::is_convertible_v<const Number &, long>, int> = 0>
    Id(const Number &value) : number(static_cast<long>(value))
    {}
    Id(std::string text) : name(std::move(text)) {}
    Id(const char *text) : name(text) {}
    operator long() const { return number; }
    friend bool operator<(const Id &a, const Id &b)
    {
        return std::tie(a.name, a.number) < std::tie(b.name, b.number);
    }

    long number = -1;
    std::string name;
};

/// The state of a server (Figure 2).
struct Seen {
    static constexpr long kUnknown = std::numeric_limits<long>::min();

    long term = 0;
    Id vote = -1;
    std::string role = "Follower";
    long commit = kUnknown, applied = kUnknown;
    std::vector<std::pair<long, std::string>> log; ///< term and command
    long first = 1; ///< index of the first entry in log; below is a snapshot. Always counts from 1
    std::vector<long> next, match;
    long long timer = 0;
    std::map<Id, long> nextOf, matchOf; ///< in place of next and match, if ids are not 0, 1, 2
    std::optional<std::string> saved;   ///< the snapshot on the disk
    bool fromZero = false;              ///< your first entry has the index 0, in the state and in messages
};

struct Reply {
    long term = 0;
    bool yes = false; ///< voteGranted, or success
};

using Fields = std::vector<std::pair<const char *, Id>>;

namespace recorder {

using Clock = std::chrono::steady_clock;
using Guard = std::lock_guard<std::mutex>;

/// A section is reported at this age, and whenever its age has doubled.
constexpr std::chrono::milliseconds kLong{500};
/// A server that has written nothing for so long says that it is alive.
constexpr std::chrono::milliseconds kSilent{200};
/// Limits of the folder "earlier".
constexpr std::size_t kMostKept = 1000;
constexpr std::uintmax_t kMostKeptBytes = 1 << 30;

inline std::string environment(const char *name)
{
    const char *value = std::getenv(name);
    return value ? value : "";
}

inline std::atomic<bool> isOn{!environment("FLOTILLA").empty()};

template<class Duration> long long micros(Duration duration)
{
    return std::chrono::duration_cast<std::chrono::microseconds>(duration).count();
}

inline std::string json(const std::string &text)
{
    std::string out = "\"";
    for (const char c : text) {
        char code[8];
        if (c == '"' || c == '\\') {
            (out += '\\') += c;
        } else if (static_cast<unsigned char>(c) < 0x20) {
            std::snprintf(code, sizeof code, "\\u%04x", static_cast<unsigned>(c));
            out += code;
        } else {
            out += c;
        }
    }
    return out + '"';
}

inline std::string json(const Id &id)
{
    return id.name.empty() ? std::to_string(id.number) : json(id.name);
}

inline std::string json(const Reply &reply)
{
    return "{\"term\":" + std::to_string(reply.term) + ",\"yes\":" + (reply.yes ? "true}" : "false}");
}

/// Returns a key and its value, to be appended to a line.
inline std::string field(const std::string &key, const std::string &value)
{
    return ",\"" + key + "\":" + value;
}

inline std::string field(const std::string &key, long long value)
{
    return field(key, std::to_string(value));
}

inline std::string object(const std::string &fields)
{
    return fields.empty() ? "{}" : '{' + fields.substr(1) + '}';
}

/// Returns a short text that is the same for the same bytes, on all machines.
inline std::string digest(const std::string &bytes)
{
    unsigned hash = 2166136261U;
    for (const char c : bytes)
        hash = (hash ^ static_cast<unsigned char>(c)) * 16777619U;
    return std::to_string(bytes.size()) + ':' + std::to_string(hash);
}

/// A line of your source. file: null if it is unknown.
struct Place {
    const char *file = nullptr;
    int line = 0;
    const char *function = "";

    std::string as(const char *key) const
    {
        if (!file)
            return {};
        return field(key, json(std::filesystem::path(file).filename().string() + ':' + std::to_string(line)));
    }
    std::string named(const char *key) const
    {
        return (*function ? field("fn", json(std::string(function))) : "") + as(key);
    }
};

#ifdef _WIN32
inline long process() { return _getpid(); }
inline std::string host() { return environment("COMPUTERNAME"); }
#else
inline long process() { return getpid(); }
inline std::string host()
{
    char name[256] = {};
    return gethostname(name, sizeof name - 1) == 0 ? name : "";
}
#endif

/// What an existing recording says of itself.
struct OldFile {
    explicit OldFile(const std::filesystem::path &file) : path(file)
    {
        std::ifstream lines(path);
        std::getline(lines, header);
        if (const auto at = header.find("\"began\":"); at != std::string::npos)
            began = std::atoll(header.c_str() + at + 8);
        const std::string join = "{\"ev\":\"join\",\"n\":";
        for (std::string line; std::getline(lines, line);)
            if (const auto at = line.find(",\"pid\":"); line.rfind(join, 0) == 0 && at != std::string::npos)
                processes[line.substr(join.size(), at - join.size())] = std::atol(line.c_str() + at + 7);
    }

    /// Returns the servers whose process is running.
    std::set<std::string> running([[maybe_unused]] const std::string &me) const
    {
        std::set<std::string> all;
        for (const auto &[server, pid] : processes) {
#ifdef _WIN32
            std::error_code ignored;
            const bool isRunning = server != me
                                   && std::filesystem::file_time_type::clock::now()
                                              - std::filesystem::last_write_time(path, ignored)
                                          < std::chrono::seconds(1);
#else
            std::string status; // Z: ended, but its parent has not asked yet
            std::getline(std::ifstream("/proc/" + std::to_string(pid) + "/stat"), status);
            const bool isRunning = pid > 0 && ::kill(static_cast<pid_t>(pid), 0) == 0
                                   && status.find(") Z ") == std::string::npos;
#endif
            if (isRunning && pid != process())
                all.insert(server);
        }
        return all;
    }

    /// True if one process has run the whole cluster.
    bool isWhole() const
    {
        return processes.size() > 1 && std::all_of(processes.begin(), processes.end(), [&](const auto &one) {
                   return one.second == processes.begin()->second;
               });
    }

    std::filesystem::path path;
    std::string header;
    long long began = 0;                   ///< Unix time in microseconds; 0: it cannot be joined
    std::map<std::string, long> processes; ///< the last one of each server
};

/// The folder "earlier", which keeps the recordings of earlier runs.
class Earlier {
public:
    explicit Earlier(const std::filesystem::path &folder) : m_folder(folder / "earlier")
    {
        for (const Kept &kept : list())
            m_serial = (std::max)(m_serial, kept.serial + 1);
    }

    /// Moves the recording `path` to NAME.kept-SERIAL.raft.old, or NAME.failed-SERIAL.raft.old. Returns true on success.
    bool keep(const std::filesystem::path &path) const
    {
        std::filesystem::path target = m_folder / path.stem();
        target += (hasFailed(path) ? ".failed-" : ".kept-") + std::to_string(m_serial) + ".raft.old";
        std::error_code error;
        std::filesystem::create_directory(m_folder, error);
        if (!std::filesystem::exists(std::filesystem::symlink_status(target, error))) {
            std::filesystem::rename(path, target, error);
            if (!error)
                return true;
        }
        std::fprintf(stderr,
                     "Flotilla cannot move %s to the folder \"earlier\". Move it yourself, or check reports it again.\n",
                     path.string().c_str());
        return false;
    }

    /// Deletes recordings until the folder is within its limits: the oldest first, and failed tests last. The
    /// recordings that this object has moved stay.
    void trim() const
    {
        std::vector<Kept> files = list();
        std::sort(files.begin(), files.end(), [](const Kept &a, const Kept &b) {
            return std::tie(a.hasFailed, a.serial, a.path) < std::tie(b.hasFailed, b.serial, b.path);
        });
        std::size_t count = files.size();
        std::uintmax_t size = 0;
        for (const Kept &kept : files)
            size += kept.size;
        for (const Kept &kept : files) {
            if (kept.serial < m_serial && (count > kMostKept || size > kMostKeptBytes)) {
                --count;
                size -= kept.size;
                std::error_code ignored;
                std::filesystem::remove(kept.path, ignored);
            }
        }
    }

private:
    struct Kept {
        bool hasFailed;
        long serial;
        std::filesystem::path path;
        std::uintmax_t size;
    };

    static bool hasFailed(const std::filesystem::path &path)
    {
        std::ifstream lines(path);
        for (std::string line; std::getline(lines, line);)
            if (line.rfind("{\"ev\":\"end\",\"failed\":true", 0) == 0)
                return true;
        return false;
    }

    /// Returns the files that keep() has named.
    std::vector<Kept> list() const
    {
        std::vector<Kept> found;
        std::error_code error;
        for (std::filesystem::directory_iterator at(m_folder, error), end; !error && at != end; at.increment(error)) {
            const auto utf8 = at->path().filename().u8string(); // On Windows, string() throws for some names.
            const std::string name(utf8.begin(), utf8.end());
            for (const std::string tag : {".kept-", ".failed-"}) {
                const std::string rest = name.substr((std::min)(name.rfind(tag), name.size()));
                const std::size_t ending = rest.find_first_not_of("0123456789", tag.size());
                if (ending == tag.size() || ending > tag.size() + 9 || rest.substr(ending) != ".raft.old")
                    continue;
                std::error_code unreadable;
                const std::uintmax_t size = at->file_size(unreadable);
                if (!unreadable && std::filesystem::is_regular_file(at->symlink_status(unreadable)))
                    found.push_back({tag == ".failed-", std::atol(rest.c_str() + tag.size()), at->path(), size});
            }
        }
        return found;
    }

    std::filesystem::path m_folder;
    long m_serial = 1; ///< The number in the names that keep() gives. It is above all others in the folder.
};

/// The recording of one cluster. Its servers may be in several processes, which append to one file.
class Run {
public:
    /// Adds a server to the recording of its cluster. isFresh: it has no state from an earlier start.
    static std::shared_ptr<Run> join(const std::string &me, int servers, const std::string &name, bool isFresh)
    {
        static std::mutex guard;
        static std::map<std::string, std::vector<std::shared_ptr<Run>>> byTest; // the newest first
        static std::set<std::filesystem::path> opened;
        const Guard lock(guard);
        const std::filesystem::path folder(environment("FLOTILLA"));
        std::error_code error;
        std::filesystem::create_directories(folder, error);
        // No other process may choose a file now. The wait has an end: the lock's owner may have been killed.
        for (int tries = 0; !std::filesystem::create_directory(folder / ".lock", error) && !error && tries < 500; ++tries)
            std::this_thread::sleep_for(std::chrono::milliseconds(2));
        auto &runs = byTest[name];
        auto found = std::find_if(runs.begin(), runs.end(), [&](const auto &run) {
            const Guard inside(run->m_guard);
            return run->m_running.count(me) == 0 && (!run->m_running.empty() || !isFresh);
        });
        if (found == runs.end()) {
            found = runs.insert(runs.begin(), open(folder, name, servers, me, isFresh, opened));
            opened.insert((*found)->m_path);
        }
        {
            const Guard inside((*found)->m_guard);
            (*found)->m_running.insert(me);
        }
        (*found)->write("join", me, field("pid", process()));
        std::filesystem::remove(folder / ".lock", error);
        return *found;
    }

    Run(const std::filesystem::path &path, long long began)
        : m_path(path), m_begun(Clock::now() - std::chrono::microseconds(unixMicros() - began))
    {
        m_file.rdbuf()->pubsetbuf(nullptr, 0);
        m_file.open(path, std::ios::app | std::ios::binary);
        if (!m_file)
            std::fprintf(stderr, "Flotilla cannot record the test: %s cannot be written\n", path.string().c_str());
    }

    long long time(Clock::time_point when) const { return micros(when - m_begun); }

    void write(const std::string &event, const std::string &server, const std::string &fields)
    {
        const Guard lock(m_guard);
        put("{\"ev\":\"" + event + '"' + field("n", server) + fields + field("t", time(Clock::now())) + '}');
        if (event == "kill")
            m_running.erase(server);
    }

private:
    static long long unixMicros() { return micros(std::chrono::system_clock::now().time_since_epoch()); }

    /// Joins one of NAME.raft, NAME-2.raft and so on, or creates a file. A server joins if it is not running there,
    /// and others are or it continues. A whole cluster in one process that has ended is stale, and makes room for
    /// the new file.
    static std::shared_ptr<Run> open(const std::filesystem::path &folder, const std::string &name, int servers,
                                     const std::string &me, bool isFresh,
                                     const std::set<std::filesystem::path> &opened)
    {
        const auto title = [&](int number) { return number == 1 ? name : name + '-' + std::to_string(number); };
        const auto pathOf = [&](int number) { return folder / (title(number) + ".raft"); };
        const std::string here = field("host", json(host()));
        std::vector<int> stale;
        int number = 1;
        for (;; ++number) {
            const std::filesystem::path path = pathOf(number);
            if (opened.count(path) != 0)
                continue;
            std::error_code ignored;
            if (!std::filesystem::exists(path, ignored) || std::filesystem::file_size(path, ignored) == 0)
                break;
            const OldFile old(path);
            if (old.header.rfind('{', 0) != 0 || old.header.find("\"flotilla-raft/1\"") == std::string::npos)
                continue;
            if (old.began != 0) {
                if (old.header.find(here) == std::string::npos)
                    continue;
                const std::set<std::string> running = old.running(me);
                const bool continues = !isFresh && OldFile(pathOf(number + 1)).began < old.began;
                if (!old.isWhole() && running.count(me) == 0 && (!running.empty() || continues)) {
                    auto run = std::make_shared<Run>(path, old.began);
                    run->put({}); // a process that was killed may have left half a line
                    return run;
                }
                if (!running.empty() || !old.isWhole())
                    continue;
            }
            stale.push_back(number);
        }
        if (!stale.empty()) {
            const Earlier earlier(folder);
            // A gap in the numbers would hide the later files from the search above.
            for (auto old = stale.rbegin(); old != stale.rend(); ++old)
                if ((*old == number - 1 || *old == stale.front()) && earlier.keep(pathOf(*old)))
                    number = *old;
            earlier.trim();
        }
        const long long began = unixMicros();
        auto run = std::make_shared<Run>(pathOf(number), began);
        run->put("{\"schema\":\"flotilla-raft/1\"" + field("test", json(title(number))) + field("servers", servers)
                 + field("began", began) + here + '}');
        return run;
    }

    /// Writes a line at once and in one piece: the program may end at any time, and other processes write too.
    void put(std::string line)
    {
        line += '\n';
        m_file.write(line.data(), static_cast<std::streamsize>(line.size())).flush();
    }

    std::mutex m_guard;
    std::filesystem::path m_path;
    std::ofstream m_file;
    Clock::time_point m_begun;
    std::set<std::string> m_running; ///< the servers of this process
};

/// The state of a server as it was written last.
class State {
public:
    /// Returns the fields that have changed.
    std::string change(Seen now)
    {
        const bool all = !m_isBegun;
        if (now.fromZero)
            countFromOne(now);
        std::string line = all && now.fromZero ? field("fromZero", "true") : "";
        const auto number = [&](const char *name, long value, long before) {
            if ((all || value != before) && value != Seen::kUnknown)
                line += field(name, value);
        };
        number("term", now.term, m_last.term);
        if (all || json(now.vote) != json(m_last.vote))
            line += field("vote", json(now.vote));
        number("commit", now.commit, m_last.commit);
        number("applied", now.applied, m_last.applied);
        number("snap", now.first - 1, m_last.first - 1);
        const bool isNewRole = all || now.role != m_last.role;
        if (isNewRole)
            line += field("role", json(now.role));
        const auto indexes = [&](const char *name, const std::string &text, const std::string &before) {
            if (now.role == "Leader" && !text.empty() && (isNewRole || text != before))
                line += field(name, object(text));
        };
        indexes("next", byServer(now.next, now.nextOf), byServer(m_last.next, m_last.nextOf));
        indexes("match", byServer(now.match, now.matchOf), byServer(m_last.match, m_last.matchOf));
        line += changedLog(now, all);
        if (now.saved && now.saved != m_last.saved)
            line += field("saved", json(now.saved->empty() ? std::string() : digest(*now.saved)));
        if (now.timer != m_last.timer)
            line += field("timer", "true");
        m_last = std::move(now);
        m_isBegun = true;
        return line;
    }

    std::string request(const char *method, const Fields &fields) const
    {
        std::string all;
        for (const auto &[name, value] : fields) {
            const std::string key = name;
            const bool isIndex = key == "prevIndex" || key == "lastIndex" || key == "commit";
            all += isIndex ? field(key, index(value)) : field(key, json(value));
        }
        return field("type", json(std::string(method))) + field("msg", object(all));
    }

    long index(long yours) const { return yours + (m_last.fromZero ? 1 : 0); }

private:
    static void countFromOne(Seen &now)
    {
        for (long *index : {&now.commit, &now.applied})
            *index += *index == Seen::kUnknown ? 0 : 1;
        for (auto *indexes : {&now.next, &now.match})
            for (long &index : *indexes)
                ++index;
        for (auto *indexes : {&now.nextOf, &now.matchOf})
            for (auto &one : *indexes)
                ++one.second;
    }

    static std::string byServer(const std::vector<long> &byPlace, const std::map<Id, long> &byId)
    {
        std::string out;
        for (std::size_t i = 0; i < byPlace.size(); ++i)
            out += field(std::to_string(i), byPlace[i]);
        for (const auto &[id, index] : byId)
            out += ',' + json(id.name.empty() ? std::to_string(id.number) : id.name) + ':' + std::to_string(index);
        return out;
    }

    /// The log from its first entry that has changed. A long command is replaced by its digest.
    std::string changedLog(const Seen &now, bool all) const
    {
        const long end = now.first + static_cast<long>(now.log.size());
        const long lastEnd = m_last.first + static_cast<long>(m_last.log.size());
        long same = now.first;
        while (!all && same < end && same < lastEnd && same >= m_last.first
               && now.log[static_cast<std::size_t>(same - now.first)]
                      == m_last.log[static_cast<std::size_t>(same - m_last.first)])
            ++same;
        if (!all && same == end && end == lastEnd)
            return {};
        std::string out = '[' + std::to_string(same) + ",[";
        for (long at = same; at < end; ++at) {
            const auto &[term, command] = now.log[static_cast<std::size_t>(at - now.first)];
            const std::string text = command.size() > 200 ? ".." + digest(command) : command;
            out += (at > same ? ",[" : "[") + std::to_string(term) + ',' + json(text) + ']';
        }
        return field("log", out + "]]");
    }

    Seen m_last;
    bool m_isBegun = false;
};

/// What a thread has done that belongs to its next section.
struct Pending {
    std::string request; ///< of a handler that is not written yet
    std::function<Reply()> reply;
    long handler = 0;
    bool hasEnd = false; ///< the handler goes on after a section
    long call = 0;
};

/// All that a Watched shares with the thread that reports long sections. guard protects the other fields.
struct Server {
    void write(const std::string &event, const std::string &fields)
    {
        if (!run)
            return;
        run->write(event, me, fields);
        wroteAt = Clock::now();
    }

    /// Tells a server that is blocked from a process that has ended. Returns false when the server is killed.
    bool patrol()
    {
        const Guard lock(guard);
        const auto age = Clock::now() - since;
        if (run && depth > 0 && age >= kLong && age >= 2 * reported) {
            reported = age;
            std::map<std::string, long> counts;
            for (const auto &one : waiting)
                ++counts[one.second.named("lock")];
            std::string all;
            for (const auto &[where, count] : counts)
                all += (all.empty() ? "" : ",") + object(where + field("count", count));
            write("held", field("since", run->time(since)) + place.named("lock") + field("waiting", '[' + all + ']')
                              + (waiting.count(holder) > 0 ? field("blocked", "\"lock\"") : ""));
        }
        if (Clock::now() - wroteAt >= kSilent)
            write("alive", {});
        return run != nullptr;
    }

    std::mutex guard;
    std::shared_ptr<Run> run; ///< null: nothing is recorded
    std::string me;           ///< as JSON
    long lastId = 0;
    Clock::time_point wroteAt;
    State state;
    std::map<std::thread::id, Pending> pending;
    std::map<std::thread::id, Place> waiting;
    std::set<std::thread::id> users; ///< the threads that have locked before watch

    std::thread::id holder;
    int depth = 0; ///< 0: the mutex is free
    Place place;
    Clock::time_point since;
    Clock::duration reported{}; ///< the section's age when it was last reported as long
};

} // namespace recorder

/// A mutex that records what has changed when it is unlocked.
class Watched {
public:
    Watched() = default;
    Watched(const Watched &) = delete;
    Watched &operator=(const Watched &) = delete;
    virtual ~Watched() { killed(); }

    /// Begins to record. name: of the test; by default from the environment variable FLOTILLA_TEST.
    void watch(const Id &me, int servers, std::function<Seen()> look, std::string name = {},
               const char *file = __builtin_FILE(), int line = __builtin_LINE())
    {
        using namespace recorder;
        if (environment("FLOTILLA").empty())
            return;
        isOn = true;
        name = name.empty() ? environment("FLOTILLA_TEST") : name;
        std::replace(name.begin(), name.end(), '/', '_');
        const bool isLocked = isHolder();
        if (!isLocked)
            plainLock();
        m_look = std::move(look);
        Seen now = m_look();
        const bool hasDummy = now.term == 0 && now.first == 1 && !now.log.empty() && now.log[0].first == 0;
        {
            Server &s = *m_server;
            const Guard lock(s.guard);
            s.me = json(me);
            s.run = Run::join(s.me, servers, name.empty() ? "run" : name, now.term == 0);
            s.lastId = static_cast<long>(s.run->time(Clock::now())); // above all numbers from before a restart
            s.state = {};
            s.users.erase(std::this_thread::get_id());
            s.write("make", field("pid", process()) + s.state.change(std::move(now)) + Place{file, line}.as("at")
                                + (s.users.empty() ? "" : field("late", "true")));
            if (hasDummy) {
                const std::string text = "log begins with your dummy entry. Leave it out";
                s.write("setup", field("what", "\"log\"") + field("text", json(text)) + Place{file, line}.as("at"));
                std::fprintf(stderr, "Flotilla: %s.\n", text.c_str());
            }
        }
        if (!isLocked)
            plainUnlock();
        std::thread([server = m_server] {
            while (server->patrol())
                std::this_thread::sleep_for(kSilent / 2);
        }).detach();
    }

    void lock() { lockAt({}); }
    bool try_lock()
    {
        const bool isLocked = plainTryLock();
        if (isLocked && recorder::isOn)
            begin({});
        return isLocked;
    }
    void unlock()
    {
        if (recorder::isOn)
            end();
        plainUnlock();
    }
    /// Locks, with the place where the section begins. Section calls it.
    void lockAt(const recorder::Place &place)
    {
        if (!recorder::isOn)
            return plainLock();
        {
            const recorder::Guard lock(m_server->guard);
            m_server->waiting[std::this_thread::get_id()] = place;
        }
        plainLock();
        begin(place);
    }
    /// Sets the place of a section that was not begun by a Section.
    void at(const char *file, int line)
    {
        record([&](recorder::Server &s) { s.place = {file, line}; });
    }
    /// Records what has changed, for a state that one thread owns without a mutex. Call it after each event.
    void step(const char *file = __builtin_FILE(), int line = __builtin_LINE(), const char *function = __builtin_FUNCTION())
    {
        if (!recorder::isOn)
            return;
        lockAt({file, line, function});
        unlock();
    }

    /// Tells that this section alone handles a request. reply is called when the section ends.
    void got(const char *method, const Fields &request, std::function<Reply()> reply)
    {
        record([&](recorder::Server &s) {
            s.pending[std::this_thread::get_id()] = {s.state.request(method, request), std::move(reply), ++s.lastId};
        });
    }
    /// Records a request, and returns its number.
    long call(const Id &to, const char *method, const Fields &request, const char *file = __builtin_FILE(),
              int line = __builtin_LINE())
    {
        using namespace recorder;
        long id = 0;
        record([&](Server &s) {
            id = ++s.lastId;
            s.write("call", field("id", id) + field("to", json(to)) + s.state.request(method, request)
                                + Place{file, line}.as("at"));
        });
        return id;
    }
    /// Records the reply to a request, which this thread's present or next section handles.
    void back(long id, const Reply &reply)
    {
        using namespace recorder;
        record([&](Server &s) {
            s.write("back", field("id", id) + field("reply", json(reply)));
            s.pending[std::this_thread::get_id()].call = id;
        });
    }
    void lost(long id)
    {
        record([&](recorder::Server &s) { s.write("back", recorder::field("id", id)); });
    }
    /// Tells that the entry of this index, or a snapshot up to it, goes to the state machine next.
    void apply(long index, bool isSnapshot = false, const char *file = __builtin_FILE(), int line = __builtin_LINE())
    {
        using namespace recorder;
        record([&](Server &s) {
            s.write("apply", field("index", s.state.index(index)) + (isSnapshot ? field("snapshot", "true") : "") + Place{file, line}.as("at"));
        });
    }
    /// Tells that the server is down from now on.
    void killed()
    {
        record([](recorder::Server &s) {
            s.write("kill", {});
            s.run = nullptr; // the server may go on for a while
        });
    }
    void note(const std::string &words)
    {
        record([&](recorder::Server &s) { s.write("note", recorder::field("text", recorder::json(words))); });
    }

protected:
    virtual void plainLock() { m_mutex.lock(); }
    virtual bool plainTryLock() { return m_mutex.try_lock(); }
    virtual void plainUnlock() { m_mutex.unlock(); }

private:
    friend class Handler;

    /// Calls write if the server is being recorded.
    template<class Write> void record(const Write &write)
    {
        if (!recorder::isOn)
            return;
        const recorder::Guard lock(m_server->guard);
        if (m_server->run)
            write(*m_server);
    }

    bool isHolder()
    {
        const recorder::Guard lock(m_server->guard);
        return m_server->depth > 0 && m_server->holder == std::this_thread::get_id();
    }

    void begin(const recorder::Place &place)
    {
        recorder::Server &s = *m_server;
        const recorder::Guard lock(s.guard);
        s.holder = std::this_thread::get_id();
        s.waiting.erase(s.holder);
        if (s.me.empty())
            s.users.insert(s.holder);
        if (s.depth++ > 0)
            return;
        s.place = place;
        s.since = recorder::Clock::now();
        s.reported = {};
    }

    void end()
    {
        using namespace recorder;
        Server &s = *m_server;
        std::unique_lock<std::mutex> lock(s.guard);
        if (s.depth != 1 || !s.run) {
            s.depth = std::max(s.depth - 1, 0);
            return;
        }
        const Pending done = std::exchange(s.pending[s.holder], {});
        if (done.hasEnd)
            s.pending[s.holder] = {{}, {}, done.handler, true};
        else
            s.pending.erase(s.holder);
        lock.unlock(); // your functions may lock a recursive mutex again
        Seen now = m_look();
        const std::string reply = done.reply ? field("reply", json(done.reply())) : "";
        lock.lock();
        std::string line = s.state.change(std::move(now)) + done.request + reply;
        if (done.call != 0)
            line += field("re", done.call);
        if (s.reported > Clock::duration::zero())
            line += field("heldFor", micros(Clock::now() - s.since));
        if (!line.empty() || done.handler != 0)
            s.write(done.request.empty() ? "st" : "got",
                    line + (done.handler != 0 ? field("h", done.handler) : "") + s.place.named("lock") + s.place.as("at"));
        s.depth = 0;
    }

    std::mutex m_mutex;
    std::function<Seen()> m_look;
    std::shared_ptr<recorder::Server> m_server = std::make_shared<recorder::Server>();
};

/// Watched for another kind of mutex. Changes under a shared lock are recorded with the next section.
template<class Mutex> class WatchedAs : public Watched {
public:
    void lock_shared() { m_other.lock_shared(); }
    bool try_lock_shared() { return m_other.try_lock_shared(); }
    void unlock_shared() { m_other.unlock_shared(); }

private:
    void plainLock() override { m_other.lock(); }
    bool plainTryLock() override { return m_other.try_lock(); }
    void plainUnlock() override { m_other.unlock(); }

    Mutex m_other;
};

/// A locked section, recorded with the function and the line where it begins.
class Section {
public:
    explicit Section(Watched &mutex, const char *file = __builtin_FILE(), int line = __builtin_LINE(),
                     const char *function = __builtin_FUNCTION())
        : m_mutex(mutex), m_place{file, line, function}
    {
        lock();
    }
    ~Section()
    {
        if (m_isLocked)
            m_mutex.unlock();
    }
    Section(const Section &) = delete;
    Section &operator=(const Section &) = delete;

    void lock()
    {
        m_mutex.lockAt(m_place);
        m_isLocked = true;
    }
    void unlock()
    {
        m_isLocked = false;
        m_mutex.unlock();
    }

private:
    Watched &m_mutex;
    recorder::Place m_place;
    bool m_isLocked = false;
};

/// The handling of a request, with all sections of this thread until it is destroyed. reply is called then.
class Handler {
public:
    Handler(Watched &mutex, const char *method, const Fields &request, std::function<Reply()> reply,
            const char *file = __builtin_FILE(), int line = __builtin_LINE(), const char *function = __builtin_FUNCTION())
        : m_mutex(mutex), m_reply(std::move(reply)), m_place{file, line, function}
    {
        m_mutex.record([&](recorder::Server &s) {
            m_number = ++s.lastId;
            s.pending[std::this_thread::get_id()] = {s.state.request(method, request), {}, m_number, true};
        });
    }
    ~Handler()
    {
        using namespace recorder;
        if (m_number == 0)
            return;
        const Reply reply = m_reply();
        const bool isLocked = m_mutex.isHolder();
        m_mutex.record([&](Server &s) {
            Pending &pending = s.pending[std::this_thread::get_id()];
            pending.hasEnd = false;
            pending.reply = [reply] { return reply; };
            if (isLocked) // the section goes on, and its end writes the reply
                return;
            s.write(pending.request.empty() ? "st" : "got",
                    pending.request + field("reply", json(reply)) + field("h", m_number) + m_place.named("at"));
            s.pending.erase(std::this_thread::get_id());
        });
    }
    Handler(const Handler &) = delete;
    Handler &operator=(const Handler &) = delete;

private:
    Watched &m_mutex;
    std::function<Reply()> m_reply;
    recorder::Place m_place;
    long m_number = 0;
};

} // namespace flotilla
