"""Adapts Flower's strategies to adapters, and adds the configuration that Cloister hospitals need."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Any

from flwr.app import ArrayRecord, ConfigRecord, Message, MetricRecord, RecordDict
from flwr.serverapp import Grid
from flwr.serverapp.strategy import FedAvg

from .study import Study

WEIGHT = "num-examples"


def mean_over_rows(records: list[RecordDict], weighted_by: str) -> MetricRecord:
    """Averages each metric, weighted by rows. Hospitals without validation rows are ignored."""
    metrics = [next(iter(record.metric_records.values())) for record in records]
    rows = sum(_number(metric[weighted_by]) for metric in metrics)
    if rows == 0:
        return MetricRecord()
    names = [name for name in metrics[0] if name != weighted_by]
    means = {
        name: sum(_number(metric[weighted_by]) * _number(metric[name]) for metric in metrics) / rows
        for name in names
    }
    return MetricRecord({**means, weighted_by: int(rows)})


def _number(value: Any) -> float:
    return float(value)


def _was_tested(reply: Message) -> bool:
    """True if the hospital evaluated at least one row, or replied with an error that FedAvg should log."""
    return reply.has_error() or any(_number(one[WEIGHT]) > 0 for one in reply.content.metric_records.values())


class CloisterAveraging(FedAvg):
    """Computes the weighted mean of adapters. Round 1 waits for all hospitals; later rounds for the minimum in the terms."""

    def __init__(self, study: Study, out: Path, **options: Any) -> None:
        super().__init__(
            weighted_by_key=WEIGHT,
            # FedAvg counts the connected nodes before it waits for more, so round 1 must require the full number explicitly.
            min_train_nodes=study.hospitals,
            min_evaluate_nodes=study.minimum_hospitals,
            min_available_nodes=study.hospitals,
            train_metrics_aggr_fn=mean_over_rows,
            evaluate_metrics_aggr_fn=mean_over_rows,
            **options,
        )
        self._study = study
        self._out = out
        self._told: dict[str, int | float] = {}

    def configure_train(
        self, server_round: int, arrays: ArrayRecord, config: ConfigRecord, grid: Grid
    ) -> Iterable[Message]:
        config["cloister-terms"] = self._study.terms
        messages = list(super().configure_train(server_round, arrays, config, grid))
        self.min_train_nodes = self._study.minimum_hospitals
        self.min_available_nodes = self._study.minimum_hospitals
        return messages

    def aggregate_train(
        self, server_round: int, replies: Iterable[Message]
    ) -> tuple[ArrayRecord | None, MetricRecord | None]:
        answered = [reply for reply in replies if reply.has_content()]
        if len(answered) < self._study.minimum_hospitals:
            raise RuntimeError(
                f"Round {server_round} has {len(answered)} contributions and the terms ask for "
                f"{self._study.minimum_hospitals}. Nothing was combined; the adapter of the round before is kept."
            )
        arrays, metrics = super().aggregate_train(server_round, answered)
        if arrays is not None and metrics is not None:
            self._told = {
                "cloister-hospitals": len(answered),
                "cloister-examples": int(_number(metrics[WEIGHT])),
                "cloister-loss": _number(metrics["loss"]),
            }
            self._study.save(arrays, self._out / f"round-{server_round}")
        return arrays, metrics

    def aggregate_evaluate(self, server_round: int, replies: Iterable[Message]) -> MetricRecord | None:
        """Skips hospitals without validation rows: they report no accuracy, and FedAvg needs the same metrics from all."""
        return super().aggregate_evaluate(server_round, [reply for reply in replies if _was_tested(reply)])

    def configure_evaluate(
        self, server_round: int, arrays: ArrayRecord, config: ConfigRecord, grid: Grid
    ) -> Iterable[Message]:
        config["cloister-terms"] = self._study.terms
        for name, value in self._told.items():
            config[name] = value
        return super().configure_evaluate(server_round, arrays, config, grid)
