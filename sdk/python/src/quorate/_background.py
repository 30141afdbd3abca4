"""Work whose result the caller may abandon."""

import threading
from collections.abc import Callable
from concurrent.futures import Future


def in_background[T](task: Callable[[], T]) -> Future[T]:
    """An executor's thread would delay the exit of the program until an abandoned task has timed out."""
    result: Future[T] = Future()

    def run() -> None:
        try:
            result.set_result(task())
        except Exception as failure:
            result.set_exception(failure)

    threading.Thread(target=run, daemon=True).start()
    return result
