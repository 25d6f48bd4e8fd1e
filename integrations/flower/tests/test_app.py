"""Tests the parts of the app that do not need a SuperLink."""

from __future__ import annotations

import json
from base64 import b64encode
from collections.abc import Iterable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import numpy as np
import pytest
from cloister_flower.asking import PatientGrid
from cloister_flower.averaging import CloisterAveraging, mean_over_rows
from cloister_flower.client_app import read_rows
from cloister_flower.steps import carry
from cloister_flower.study import read_study
from flwr.app import Array, ArrayRecord, ConfigRecord, Error, Message, Metadata, MetricRecord, RecordDict
from safetensors.numpy import load_file, save_file


@pytest.fixture
def study_folder(tmp_path: Path) -> Path:
    folder = tmp_path / "flower"
    folder.mkdir()
    told = {"terms": "ab" * 32, "title": "Study", "rounds": 2, "hospitals": 3, "minimumHospitals": 2}
    (folder / "flower-study.json").write_text(json.dumps(told))
    (folder / "cloister.json").write_text("{}")
    save_file({"a": np.ones((2, 2), np.float32)}, str(folder / "adapter_model.safetensors"))
    return folder


def reply(rows: int, value: float, node: int = 1) -> Message:
    """Builds a message whose source and destination are the same hospital."""
    arrays = ArrayRecord({"a": Array(np.full((2, 2), value, np.float32))})
    metrics = MetricRecord({"num-examples": rows, "loss": value})
    metadata = Metadata(
        run_id=1,
        message_id="",
        src_node_id=node,
        dst_node_id=node,
        reply_to_message_id=f"to {node}",
        group_id="",
        created_at=0.0,
        ttl=1.0,
        message_type="train",
    )
    options: Any = {"metadata": metadata, "content": RecordDict({"arrays": arrays, "metrics": metrics})}
    message: Message = Message(**options)
    return message


def test_a_round_is_the_mean_by_rows_and_is_kept_as_a_peft_folder(study_folder: Path, tmp_path: Path) -> None:
    strategy = CloisterAveraging(read_study(str(study_folder)), tmp_path / "out")
    arrays, metrics = strategy.aggregate_train(1, [reply(30, 1.0), reply(10, 5.0)])
    assert arrays is not None and metrics is not None
    assert np.allclose(arrays["a"].numpy(), 2.0)
    assert metrics["num-examples"] == 40 and metrics["loss"] == pytest.approx(2.0)
    saved = load_file(str(tmp_path / "out" / "round-1" / "adapter_model.safetensors"))
    assert np.allclose(saved["a"], 2.0)
    assert (tmp_path / "out" / "round-1" / "cloister.json").exists()


def test_fewer_than_the_terms_ask_for_are_not_combined(study_folder: Path, tmp_path: Path) -> None:
    strategy = CloisterAveraging(read_study(str(study_folder)), tmp_path / "out")
    with pytest.raises(RuntimeError, match="1 contributions and the terms ask for 2"):
        strategy.aggregate_train(1, [reply(30, 1.0)])


def test_hospitals_without_held_out_rows_do_not_count() -> None:
    records = [RecordDict({"metrics": MetricRecord({"num-examples": n, "accuracy": a})}) for n, a in ((0, 0.0), (8, 0.75))]
    assert mean_over_rows(records, "num-examples")["accuracy"] == 0.75
    assert len(mean_over_rows(records[:1], "num-examples")) == 0


def test_a_hospital_without_held_out_rows_needs_no_accuracy(study_folder: Path, tmp_path: Path) -> None:
    tested, untested = reply(8, 0.5), reply(0, 0.0, node=2)
    tested.content.metric_records["metrics"]["accuracy"] = 0.75
    metrics = CloisterAveraging(read_study(str(study_folder)), tmp_path / "out").aggregate_evaluate(1, [untested, tested])
    assert metrics is not None and metrics["accuracy"] == 0.75


def test_a_folder_that_is_no_study_is_named(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError, match="cloister study --flower"):
        read_study(str(tmp_path))


def test_rows_with_other_labels_are_left_out(tmp_path: Path) -> None:
    file = tmp_path / "rows.csv"
    file.write_text("question,answer\nIs it?,yes\nWas it?,maybe\nHas it?,no\n", encoding="utf-8-sig")
    rows = read_rows(str(file), "question", None, "answer", ["no", "yes"])
    assert rows.texts == ["Is it?", "Has it?"] and rows.labels == [1, 0] and rows.pairs is None


class LossyGrid:
    """Loses the first message to hospital 2."""

    def __init__(self) -> None:
        self.pushed: list[int] = []

    def push_messages(self, messages: Iterable[Message]) -> list[str]:
        nodes = [message.metadata.dst_node_id for message in messages]
        self.pushed += nodes
        return [f"to {node}" for node in nodes]

    def get_node_ids(self) -> list[int]:
        return [1, 2]

    def pull_messages(self, message_ids: Iterable[str]) -> list[Message]:
        heard = [node for node in (1, 2) if f"to {node}" in message_ids and (node == 1 or self.pushed.count(2) > 1)]
        return [reply(1, 1.0, node) for node in heard]


def test_a_hospital_that_does_not_answer_is_asked_again(monkeypatch: pytest.MonkeyPatch) -> None:
    # Flower can create messages only inside a run.
    monkeypatch.setattr(PatientGrid, "_copy", staticmethod(lambda message: message))
    lossy: Any = LossyGrid()
    grid = PatientGrid(lossy, patience=0.05, pull_every=0.01)
    questions = [reply(1, 1.0, node) for node in (1, 2)]
    answers = grid.send_and_receive(questions, timeout=10)
    assert sorted(answer.metadata.src_node_id for answer in answers) == [1, 2]
    assert lossy.pushed.count(1) == 1 and lossy.pushed.count(2) == 2


class GridWithoutTwo(LossyGrid):
    """Hospital 2 is offline at first, so the SuperLink replies with an error in its place."""

    def pull_messages(self, message_ids: Iterable[str]) -> list[Message]:
        if self.pushed.count(2) > 1:
            return [reply(1, 1.0, 2)]
        away: Any = reply(1, 1.0, 1)
        away.metadata.__dict__["_reply_to_message_id"] = "to 2"
        away.__dict__["_content"] = None
        away.__dict__["_error"] = Error(code=5, reason="Node Unavailable")
        return [reply(1, 1.0, 1), away]


def test_what_the_superlink_says_for_a_hospital_that_is_away_is_no_answer(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(PatientGrid, "_copy", staticmethod(lambda message: message))
    absent: Any = GridWithoutTwo()
    grid = PatientGrid(absent, patience=60, pull_every=0.01)
    answers = grid.send_and_receive([reply(1, 1.0, node) for node in (1, 2)], timeout=10)
    assert sorted(answer.metadata.src_node_id for answer in answers if answer.has_content()) == [1, 2]


class GrowingGrid:
    """Reports one more connected hospital on each call."""

    def __init__(self) -> None:
        self.nodes: list[int] = []

    def get_node_ids(self) -> list[int]:
        self.nodes = list(range(min(3, len(self.nodes) + 1)))
        return self.nodes


def test_the_first_round_asks_every_hospital_and_later_ones_who_is_there(
    study_folder: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("flwr.serverapp.strategy.strategy_utils.sleep", lambda _: None)
    study = read_study(str(study_folder))
    strategy = CloisterAveraging(study, tmp_path / "out")
    asked: list[int] = []

    def construct(record: RecordDict, nodes: list[int], message_type: str) -> list[Message]:
        asked.append(len(nodes))
        return []

    monkeypatch.setattr(strategy, "_construct_messages", construct)
    grid: Any = GrowingGrid()
    strategy.configure_train(1, study.initial_arrays(), ConfigRecord(), grid)
    grid.get_node_ids = lambda: [0, 1]
    strategy.configure_train(2, study.initial_arrays(), ConfigRecord(), grid)
    assert asked == [3, 2]


def test_frames_of_steps_are_carried_bit_for_bit(monkeypatch: pytest.MonkeyPatch) -> None:
    # Flower can create messages only inside a run.
    monkeypatch.setattr("cloister_flower.steps.Message", lambda content, **_: SimpleNamespace(content=content))
    # Read as a float, the first four bytes are a signalling NaN.
    frames = b64encode(bytes([1, 0, 128, 127, 1, 2, 3, 4])).decode()
    heard: list[dict[str, Any]] = []

    class Echo:
        sent: list[Message] = []

        def get_node_ids(self) -> list[int]:
            return [1]

        def push_messages(self, messages: list[Message]) -> list[str]:
            self.sent = messages
            return ["to 1"]

        def pull_messages(self, _: list[str]) -> list[Message]:
            answer = reply(1, 0.0)
            answer.content = self.sent[0].content
            return [answer]

    def exchange(news: dict[str, Any]) -> dict[str, Any]:
        heard.append(news)
        return {"messages": [{"node": "1", "frames": frames}], "status": "", "isOver": len(heard) == 2}

    grid: Any = Echo()
    carry(grid, exchange, 0)
    assert heard[1] == {"online": ["1"], "answers": [{"node": "1", "frames": frames}]}
