// Flotilla's recorder for a Raft in C++. It lets the mutex of your Raft write down what changes under it:
//
//     FLOTILLA=runs ./my-tests     records each cluster into the folder runs
//     flotilla-cli check runs      names the broken rules, with the lines of your source
//
// Without FLOTILLA it is a plain mutex. Standard library only, C++17. All servers have to run in one process.
//
//     flotilla::Watched mutex;                           // in place of std::mutex
//     mutex.watch(me, servers, [this] {                  // when the state has been read from the disk
//         flotilla::Seen now;
//         now.term = currentTerm; now.vote = votedFor;   // any number that is no server: no vote
//         now.role = "Follower";                         // "Candidate", "Leader"
//         now.commit = commitIndex; now.applied = lastApplied;
//         for (const auto &entry : log) now.log.push_back({entry.term, entry.command});
//         now.next = nextIndex; now.match = matchIndex;  // of a leader, by server
//         now.timer = whenTheTimerWasSet;                // any number that changes with it; may be left out
//         return now;
//     });
//
//     flotilla::Section section(mutex);                  // in place of std::lock_guard: it knows its source line
//     mutex.got("RequestVote", {{"term", args.term}, {"from", args.candidateId}, {"lastIndex", args.lastLogIndex},
//                               {"lastTerm", args.lastLogTerm}},
//               [&] { return flotilla::Reply{reply.term, reply.voteGranted}; });     // in a handler
//     const long id = mutex.call(to, "AppendEntries", {{"term", term}, {"from", me}, {"prevIndex", prevLogIndex},
//                               {"prevTerm", prevLogTerm}, {"count", entries}, {"commit", leaderCommit}});
//     mutex.back(id, {reply.term, reply.success});       // in the section that handles the reply
//     mutex.lost(id);                                    // the call has failed
//     mutex.killed();                                    // when the server stops
//     mutex.note("my own words");

#pragma once

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

/// The state of a server (Figure 2).
struct Seen {
    long term = 0, vote = -1;
    std::string role = "Follower";
    long commit = 0, applied = 0;
    std::vector<std::pair<long, std::string>> log; ///< term and command
    long first = 1; ///< index of the first entry in log; below is a snapshot
    std::vector<long> next, match;
    long long timer = 0;
};

struct Reply {
    long term = 0;
    bool yes = false; ///< voteGranted, or success
};

using Fields = std::vector<std::pair<const char *, long>>;

/// The recording of one cluster.
class Run {
public:
    Run(const std::string &name, int servers) : m_begun(std::chrono::steady_clock::now())
    {
        const std::filesystem::path folder(std::getenv("FLOTILLA"));
        std::error_code ignored;
        std::filesystem::create_directories(folder, ignored);
        m_file.open(folder / (name + ".raft"));
        m_file << "{\"schema\":\"flotilla-raft/1\",\"test\":" << quoted(name)
               << ",\"servers\":" << servers << "}" << std::endl;
    }

    static std::string quoted(const std::string &text)
    {
        std::string out = "\"";
        for (const char c : text) {
            char code[8];
            if (c == '"' || c == '\\')
                (out += '\\') += c;
            else if (static_cast<unsigned char>(c) < 0x20)
                std::snprintf(code, sizeof code, "\\u%04x", static_cast<unsigned>(c)), out += code;
            else
                out += c;
        }
        return out + '"';
    }

    /// Every line is written at once, since the program may end at any time.
    void write(int server, const void *who, const std::string &line)
    {
        const std::lock_guard<std::mutex> lock(mutex);
        if (current[server] != who)
            return; // a server that was killed may go on for a while
        const auto micros = std::chrono::duration_cast<std::chrono::microseconds>(
            std::chrono::steady_clock::now() - m_begun);
        m_file << "{\"n\":" << server << ",\"t\":" << micros.count() << line << "}" << std::endl;
    }

    std::mutex mutex;
    std::map<int, const void *> current;
    long calls = 0;

private:
    std::ofstream m_file;
    std::chrono::steady_clock::time_point m_begun;
};

/// A mutex that records what has changed when it is unlocked.
class Watched {
public:
    /// Begins to record. name: of the test; a cluster whose server is still alive gets a new recording.
    void watch(int me, int servers, std::function<Seen()> look, const std::string &name = "run",
               const char *file = __builtin_FILE(), int line = __builtin_LINE())
    {
        const char *folder = std::getenv("FLOTILLA");
        if (!folder || !*folder)
            return;
        static std::mutex guard;
        static std::map<std::string, std::shared_ptr<Run>> runs;
        std::shared_ptr<Run> found;
        {
            const std::lock_guard<std::mutex> lock(guard);
            for (int number = 1; !found; ++number) {
                const std::string title = number == 1 ? name : name + '-' + std::to_string(number);
                std::shared_ptr<Run> &run = runs[title];
                if (!run)
                    run = std::make_shared<Run>(title, servers);
                const std::lock_guard<std::mutex> inside(run->mutex);
                if (!run->current[me]) {
                    run->current[me] = this;
                    found = run;
                }
            }
        }
        const std::lock_guard<std::mutex> lock(m_mutex);
        m_me = me;
        m_look = std::move(look);
        m_run = found;
        m_source = source(file, line);
        record("make");
    }

    void lock() { m_mutex.lock(); }
    bool try_lock() { return m_mutex.try_lock(); }
    void unlock()
    {
        if (m_run)
            record("st");
        m_mutex.unlock();
    }
    /// Where the section begins; Section calls it.
    void at(const char *file, int line)
    {
        if (m_run)
            m_source = source(file, line);
    }

    /// Tells that this locked section handles a request. reply is called when the section ends.
    void got(const char *method, const Fields &request, std::function<Reply()> reply)
    {
        if (!m_run)
            return;
        m_got = ",\"type\":\"" + std::string(method) + "\",\"msg\":" + object(request);
        m_reply = std::move(reply);
    }
    /// Records a request, and returns its number.
    long call(int to, const char *method, const Fields &request,
              const char *file = __builtin_FILE(), int line = __builtin_LINE())
    {
        if (!m_run)
            return 0;
        long id = 0;
        {
            const std::lock_guard<std::mutex> lock(m_run->mutex);
            id = ++m_run->calls;
        }
        write(",\"ev\":\"call\",\"id\":" + std::to_string(id) + ",\"to\":" + std::to_string(to)
              + ",\"type\":\"" + method + "\",\"msg\":" + object(request)
              + ",\"at\":" + Run::quoted(source(file, line)));
        return id;
    }
    /// Records the reply to a request, which this locked section handles.
    void back(long id, const Reply &reply)
    {
        if (!m_run)
            return;
        write(",\"ev\":\"back\",\"id\":" + std::to_string(id) + ",\"reply\":" + text(reply));
        m_call = id;
    }
    void lost(long id) { write(",\"ev\":\"back\",\"id\":" + std::to_string(id)); }
    void killed()
    {
        if (!m_run)
            return;
        write(",\"ev\":\"kill\"");
        const std::lock_guard<std::mutex> lock(m_run->mutex);
        if (m_run->current[m_me] == this)
            m_run->current[m_me] = nullptr;
    }
    void note(const std::string &words)
    {
        write(",\"ev\":\"note\",\"text\":" + Run::quoted(words));
    }

private:
    static std::string source(const char *file, int line)
    {
        return std::filesystem::path(file).filename().string() + ':' + std::to_string(line);
    }
    static std::string text(const Reply &reply)
    {
        return "{\"term\":" + std::to_string(reply.term)
               + ",\"yes\":" + (reply.yes ? "true}" : "false}");
    }
    static std::string object(const Fields &fields)
    {
        std::string out;
        for (const auto &[name, value] : fields)
            out +=
                (out.empty() ? "{\"" : ",\"") + std::string(name) + "\":" + std::to_string(value);
        return out.empty() ? "{}" : out + '}';
    }
    static std::string object(const std::vector<long> &indexes)
    {
        std::string out = "{";
        for (std::size_t i = 0; i < indexes.size(); ++i)
            out += (i > 0 ? ",\"" : "\"") + std::to_string(i) + "\":" + std::to_string(indexes[i]);
        return out + '}';
    }
    void write(const std::string &line)
    {
        if (m_run)
            m_run->write(m_me, this, line);
    }

    void record(const std::string &event)
    {
        const Seen now = m_look();
        const bool all = event == "make";
        std::string line;
        const auto number = [&](const char *name, long value, long before) {
            if (all || value != before)
                line += ",\"" + std::string(name) + "\":" + std::to_string(value);
        };
        number("term", now.term, m_last.term);
        number("vote", now.vote, m_last.vote);
        number("commit", now.commit, m_last.commit);
        number("applied", now.applied, m_last.applied);
        number("snap", now.first - 1, m_last.first - 1);
        if (all || now.role != m_last.role)
            line += ",\"role\":" + Run::quoted(now.role);
        if (now.role == "Leader" && (now.next != m_last.next || m_last.role != now.role))
            line += ",\"next\":" + object(now.next);
        if (now.role == "Leader" && (now.match != m_last.match || m_last.role != now.role))
            line += ",\"match\":" + object(now.match);
        line += changedLog(now, all);
        if (now.timer != m_last.timer)
            line += ",\"timer\":true";
        m_last = now;
        const bool isEmpty = line.empty() && m_call == 0;
        if (!m_got.empty())
            line += m_got + ",\"reply\":" + text(m_reply());
        if (m_call != 0)
            line += ",\"re\":" + std::to_string(m_call);
        if (!isEmpty || !m_got.empty())
            write(",\"ev\":\"" + (m_got.empty() ? event : "got") + '"' + line
                  + (m_source.empty() ? "" : ",\"at\":" + Run::quoted(m_source)));
        m_got.clear();
        m_source.clear();
        m_reply = nullptr;
        m_call = 0;
    }

    /// The log from its first entry that has changed.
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
        std::string out = ",\"log\":[" + std::to_string(same) + ",[";
        for (long at = same; at < end; ++at) {
            const auto &[term, command] = now.log[static_cast<std::size_t>(at - now.first)];
            out +=
                (at > same ? ",[" : "[") + std::to_string(term) + ',' + Run::quoted(command) + ']';
        }
        return out + "]]";
    }

    std::mutex m_mutex;
    std::shared_ptr<Run> m_run; ///< null: nothing is recorded
    int m_me = 0;
    std::function<Seen()> m_look;
    Seen m_last;
    std::string m_got;
    std::function<Reply()> m_reply;
    long m_call = 0;
    std::string m_source;
};

/// A locked section, recorded with the line where it begins.
class Section {
public:
    explicit Section(Watched &mutex, const char *file = __builtin_FILE(),
                     int line = __builtin_LINE())
        : m_mutex(mutex)
    {
        m_mutex.lock();
        m_mutex.at(file, line);
    }
    ~Section() { m_mutex.unlock(); }
    Section(const Section &) = delete;
    Section &operator=(const Section &) = delete;

private:
    Watched &m_mutex;
};

} // namespace flotilla
