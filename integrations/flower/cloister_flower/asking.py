"""Resends messages to hospitals that have not replied."""

from __future__ import annotations

import time
from collections.abc import Iterable
from typing import Any

from flwr.app import Message
from flwr.serverapp import Grid

PULL_EVERY = 3.0
# ErrorCode values from flwr/common/constant.py: the message, the reply or the node is unavailable.
AWAY = (3, 4, 5)


class PatientGrid:
    """Wraps a Grid and resends a message after `patience` seconds without a reply. The first reply is used.

    A SuperLink delivers each message only once, so an interrupted delivery is lost. If a hospital is offline, the
    SuperLink replies with an error. That error is ignored, and the message is resent when the hospital reconnects.
    All other calls are delegated to the wrapped grid.
    """

    def __init__(self, grid: Grid, patience: float, pull_every: float = PULL_EVERY) -> None:
        self._grid = grid
        self._patience = patience
        self._pull_every = pull_every

    def __getattr__(self, name: str) -> Any:
        return getattr(self._grid, name)

    def send_and_receive(self, messages: Iterable[Message], *, timeout: float | None = None) -> Iterable[Message]:
        """Returns one reply from each hospital that replied before the timeout."""
        questions = {message.metadata.dst_node_id: message for message in messages}
        answers: dict[int, Message] = {}
        asked: dict[str, int] = {}
        asked_at: dict[int, float] = {}
        end = None if timeout is None else time.monotonic() + timeout
        present = set(questions)
        while len(answers) < len(questions) and (end is None or time.monotonic() < end):
            now = time.monotonic()
            due = [
                node
                for node in questions
                if node not in answers and node in present and now - asked_at.get(node, -self._patience) >= self._patience
            ]
            again = [self._copy(questions[node]) for node in due]
            for node, message_id in zip(due, self._grid.push_messages(again), strict=True):
                asked[message_id] = node
                asked_at[node] = now
            for answer in self._grid.pull_messages(list(asked)):
                node = asked.pop(answer.metadata.reply_to_message_id)
                if answer.has_error() and answer.error.code in AWAY:
                    asked_at.pop(node, None)
                else:
                    answers.setdefault(node, answer)
            if len(answers) < len(questions):
                time.sleep(self._pull_every)
                present = set(self._grid.get_node_ids())
        return list(answers.values())

    @staticmethod
    def _copy(message: Message) -> Message:
        meta = message.metadata
        return Message(content=message.content, dst_node_id=meta.dst_node_id, message_type=meta.message_type)
