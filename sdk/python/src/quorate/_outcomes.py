"""The results of appends."""

from dataclasses import dataclass, field
from typing import Literal

Status = Literal["appended", "repeated", "conflict", "unknown", "not appended"]


@dataclass(frozen=True)
class Appended:
    """The index and the id of an entry that this call has appended, or an earlier one with the same id and content.

    `created` is the node's word that this call has created the log.
    """

    index: int
    id: str
    created: bool = field(default=False, compare=False)


@dataclass(frozen=True)
class Outcome:
    """What has become of one entry of `Log.append_all`. It is proven to be in the log exactly if it has an `index`.

    The `status` is one of these:

    - `appended`, or `repeated` if the node says that an earlier call or attempt had appended it;
    - `conflict`: the member has used the id for other content;
    - `unknown`: it may be in the log, or may still be appended;
    - `not appended`: this call has not appended it, and will not.
    """

    id: str
    status: Status
    index: int | None = None
