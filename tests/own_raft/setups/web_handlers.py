"""Handlers as web frameworks call them: with numbers as texts, and without arguments. And a reply over HTTP."""

from flotilla_recorder import Watched

lock = Watched()
lock.watch(0, 3, lambda: dict(term=2, vote=None, role="follower", commit=0, log=[]))


@lock.handler
def request_vote(args: dict[str, str]) -> dict[str, object]:
    """Grants a vote of an older term."""
    return {"term": "2", "vote_granted": True}


@lock.handler
def append_entries() -> dict[str, object]:
    return {"term": 2, "success": False}


class Response:
    """What the library requests returns."""

    status_code = 200

    def json(self) -> list[object]:
        return [False, 7, 0]


request_vote({"term": "1", "candidate_id": "1", "last_log_index": "0", "last_log_term": "0"})
append_entries()
lock.call(1, "request_vote", {"term": 2}, Response)
