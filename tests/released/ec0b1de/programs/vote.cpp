// Two servers of which one votes for a candidate with an older log: what the recorder for C++ has to show.

#include "flotilla_recorder.h"

struct Server {
    Server(int number, std::vector<std::pair<long, std::string>> entries)
        : me(number), log(std::move(entries))
    {
        mutex.watch(
            me, 2,
            [this] {
                flotilla::Seen now;
                now.term = term;
                now.vote = votedFor;
                now.role = role;
                now.log = log;
                now.timer = timer;
                return now;
            },
            "Vote");
    }

    void stand(Server &other)
    {
        const long last = static_cast<long>(log.size());
        long id = 0;
        {
            const flotilla::Section section(mutex);
            ++term;
            ++timer;
            votedFor = me;
            role = "Candidate";
            id = mutex.call(other.me, "RequestVote",
                            {{"term", term},
                             {"from", me},
                             {"lastIndex", last},
                             {"lastTerm", log.back().first}});
        }
        const flotilla::Reply reply = other.requestVote(term, me, last, log.back().first);
        const flotilla::Section section(mutex);
        mutex.back(id, reply);
        if (reply.yes)
            role = "Leader";
    }

    flotilla::Reply requestVote(long newTerm, long candidate, long lastIndex, long lastTerm)
    {
        const flotilla::Section section(mutex);
        const flotilla::Reply reply{newTerm, true};
        mutex.got("RequestVote",
                  {{"term", newTerm},
                   {"from", candidate},
                   {"lastIndex", lastIndex},
                   {"lastTerm", lastTerm}},
                  [&reply] { return reply; });
        term = newTerm;
        votedFor = candidate;
        ++timer;
        return reply;
    }

    int me;
    std::vector<std::pair<long, std::string>> log;
    long term = 1;
    long votedFor = -1;
    std::string role = "Follower";
    long timer = 0;
    flotilla::Watched mutex;
};

int main()
{
    Server one(0, {{1, "x"}});
    Server two(1, {{1, "x"}, {1, "y"}});
    one.mutex.note("S0 \x1b[31mstands");
    one.stand(two);
    one.mutex.killed();
    two.mutex.killed();
}
