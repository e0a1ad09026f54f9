"""Two servers of which one votes for a candidate with an older log: what the recorder for Python has to show."""

import time

from flotilla_recorder import Watched


class Server:
    def __init__(self, me, log):
        self.me, self.log = me, log
        self.term, self.voted_for, self.role, self.heard = 1, None, "Follower", 0
        self.lock = Watched()
        self.lock.watch(me, 2, lambda: dict(term=self.term, vote=self.voted_for, role=self.role, commit=0, applied=0,
                                            log=self.log, next=[], match=[], timer=self.heard), name="Vote")

    def stand(self, other):
        with self.lock:
            self.term, self.voted_for, self.role, self.heard = self.term + 1, self.me, "Candidate", time.monotonic()
            args = {"term": self.term, "candidate_id": self.me, "last_log_index": len(self.log),
                    "last_log_term": self.log[-1][0]}
        reply = self.lock.call(other.me, "RequestVote", args, lambda: other.request_vote(args))
        with self.lock:
            if reply["vote_granted"]:
                self.role = "Leader"

    def request_vote(self, args):
        reply = {"term": args["term"], "vote_granted": True}
        with self.lock:
            self.lock.got("RequestVote", args, reply)
            self.term, self.voted_for, self.heard = args["term"], args["candidate_id"], time.monotonic()
        return reply


servers = [Server(0, [(1, "x")]), Server(1, [(1, "x"), (1, "y")])]
servers[0].lock.note("S0 \x1b[31mstands")
servers[0].stand(servers[1])
for server in servers:
    server.lock.killed()
