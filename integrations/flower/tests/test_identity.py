"""Tests which nodes are admitted to training in rounds."""

from __future__ import annotations

import json
from base64 import b64decode
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from cloister_flower.identity import CHALLENGE, HOSPITAL, PROOF, MembersGrid, prove
from flwr.app import ConfigRecord, RecordDict

ASH = json.loads((Path(__file__).parent / "node-proof.json").read_text())
OFFICE, TERMS = b64decode(ASH["membership"]["office"]).hex(), ASH["terms"]

Answer = Callable[[int, str], ConfigRecord]


def honest(node: int, challenge: str) -> ConfigRecord:
    return prove(ASH, TERMS, node, challenge)


class Nodes:
    """A grid whose nodes answer each challenge with the given function."""

    def __init__(self, answers: dict[int, Answer]) -> None:
        self.answers = answers
        self.asked: list[Any] = []

    def get_node_ids(self) -> list[int]:
        return list(self.answers)

    def push_messages(self, messages: list[Any]) -> list[str]:
        self.asked += messages
        return [str(len(self.asked) - 1)]

    def pull_messages(self, message_ids: list[str]) -> list[Any]:
        return [self._reply(message_id) for message_id in message_ids]

    def _reply(self, message_id: str) -> Any:
        asked = self.asked[int(message_id)]
        answer = self.answers[asked.dst_node_id](asked.dst_node_id, asked.content["config"][CHALLENGE])
        return SimpleNamespace(
            metadata=SimpleNamespace(reply_to_message_id=message_id),
            content=RecordDict({"config": answer}),
            has_error=lambda: False,
            has_content=lambda: True,
        )


@pytest.fixture(autouse=True)
def plain_messages(monkeypatch: pytest.MonkeyPatch) -> None:
    # Flower can create messages only inside a run.
    monkeypatch.setattr("cloister_flower.identity.Message", SimpleNamespace)


def test_a_proof_equals_that_of_cloister() -> None:
    assert honest(int(ASH["node"]), ASH["challenge"])[PROOF] == ASH["proof"]


STRANGERS: dict[str, Answer] = {
    "no proof": lambda *_: ConfigRecord(),
    "malformed": lambda *_: ConfigRecord({HOSPITAL: "ash", PROOF: "?"}),
    "earlier challenge": lambda node, _: honest(node, ASH["challenge"]),
    "another node": lambda _, challenge: honest(2, challenge),
    "other terms": lambda node, challenge: prove(ASH, "00" * 32, node, challenge),
    "another name": lambda node, challenge: prove({**ASH, "hospital": "birch"}, TERMS, node, challenge),
}


@pytest.mark.parametrize("stranger", STRANGERS)
def test_a_node_without_a_valid_proof_is_not_admitted(stranger: str) -> None:
    nodes: Any = Nodes({1: STRANGERS[stranger], 2: honest})
    grid = MembersGrid(nodes, OFFICE, TERMS, ask_every=0)
    assert [grid.get_node_ids() for _ in range(3)] == [[], [2], [2]]
    assert len({message.content["config"][CHALLENGE] for message in nodes.asked}) == len(nodes.asked) == 4


def test_a_hospital_has_one_place() -> None:
    nodes: Any = Nodes({1: honest, 2: honest})
    grid = MembersGrid(nodes, OFFICE, TERMS)
    assert [grid.get_node_ids() for _ in range(2)] == [[], [1]]
    del nodes.answers[1]
    assert grid.get_node_ids() == [2]
