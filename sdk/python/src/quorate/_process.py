"""State that a forked process must not share with its parent."""

import os
from collections.abc import Callable


class PerProcess[T]:
    """A value of which each process creates its own. Thread-safe.

    A child inherits its parent's sockets, and locks in whatever state the parent's threads have left them. This looks
    at the process id, because servers that fork in C do not run the hooks of `os.register_at_fork`.
    """

    def __init__(self, create: Callable[[], T]) -> None:
        self._create = create
        self._values = {os.getpid(): create()}

    def get(self) -> T:
        pid = os.getpid()
        return self._values[pid] if pid in self._values else self._values.setdefault(pid, self._create())
