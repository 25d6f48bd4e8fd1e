"""Synchronous training (FedSGD) with secure aggregation.

This module relays frames between the hospitals and Cloister's coordinator (`cloister flower-steps`), so it produces the
same model as Cloister's server. The server sees only the sum of all gradients, never one hospital's gradient.
"""

from __future__ import annotations

import json
import shlex
import subprocess
import time
from base64 import b64decode, b64encode
from collections.abc import Callable
from logging import INFO, WARNING
from pathlib import Path
from typing import Any

import numpy as np
from flwr.app import Array, ArrayRecord, Message, RecordDict
from flwr.common.logger import log
from flwr.serverapp import Grid

from .asking import AWAY
from .study import Study

PULL_EVERY = 0.1
TELL_EVERY = 30.0

Exchange = Callable[[dict[str, Any]], dict[str, Any]]


def run_steps(grid: Grid, study: Study, out: Path, cloister: str) -> None:
    """Runs the study to completion, resuming from the state in `out` if there is one."""
    command = [*shlex.split(cloister), "flower-steps", str(study.folder), str(out)]
    try:
        coordinator = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    except FileNotFoundError as error:
        raise RuntimeError(
            f"A study in steps needs Cloister on this computer, and there is no {command[0]}. "
            "Name it: --run-config 'cloister=\"/path/to/cloister\"'."
        ) from error

    def exchange(news: dict[str, Any]) -> dict[str, Any]:
        assert coordinator.stdin is not None and coordinator.stdout is not None
        print(json.dumps(news), file=coordinator.stdin, flush=True)
        line = coordinator.stdout.readline()
        if line == "":
            raise RuntimeError("The coordinator has ended; it says why above. Started again, the study goes on.")
        return dict(json.loads(line))

    with coordinator:
        carry(grid, exchange)


def carry(grid: Grid, exchange: Exchange, pull_every: float = PULL_EVERY) -> None:
    """Relays frames until the coordinator reports that the study has ended."""
    asked: set[str] = set()
    told_at = -TELL_EVERY
    while True:
        answers = []
        for reply in grid.pull_messages(list(asked)) if asked else []:
            asked.discard(reply.metadata.reply_to_message_id)
            node = str(reply.metadata.src_node_id)
            if reply.has_content():
                answers.append({"node": node, "frames": _frames_of(reply)})
            elif reply.error.code not in AWAY:
                log(WARNING, "Node %s refuses: %s", node, reply.error.reason)
        told = exchange({"online": [str(node) for node in grid.get_node_ids()], "answers": answers})
        if told["isOver"] or time.monotonic() - told_at > TELL_EVERY:
            log(INFO, told["status"])
            told_at = time.monotonic()
        if told["isOver"]:
            return
        if told["messages"]:
            asked.update(filter(None, grid.push_messages([_message(**message) for message in told["messages"]])))
        time.sleep(pull_every)


def _message(node: str, frames: str) -> Message:
    arrays = ArrayRecord({"frames": Array(np.frombuffer(b64decode(frames), np.float32))})
    return Message(content=RecordDict({"arrays": arrays}), dst_node_id=int(node), message_type="train")


def _frames_of(reply: Message) -> str:
    """Returns the reply's frames as Base64, or an empty string if it has none, as when the node runs another app."""
    arrays = reply.content.array_records.get("arrays")
    return b64encode(arrays["frames"].numpy().tobytes()).decode() if arrays is not None and "frames" in arrays else ""
