"""A client for hospitals without Cloister. It trains the same rounds with PyTorch and PEFT on a local table.

Start it with `flower-supernode --node-config 'study="…/flower" base="…" data="rows.csv" text="question" label="answer"'`.
Add `pair="…"` for a second text. `base` is the folder or hub name of the study's base model.
A real study also needs `invitation="….cloister-study"`.
"""

from __future__ import annotations

import csv
import json
import random
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any, cast

import numpy as np
from flwr.app import Array, ArrayRecord, Context, Message, MetricRecord, RecordDict
from flwr.clientapp import ClientApp

from .averaging import WEIGHT
from .identity import CHALLENGE, prove
from .study import read_study
from .windows import pooled, windows

app = ClientApp()


@dataclass(frozen=True)
class Rows:
    """Texts with their label indices. Every fifth row is held out for validation."""

    texts: list[str]
    pairs: list[str] | None
    labels: list[int]

    def part(self, is_held_out: bool) -> Rows:
        """Returns the validation rows if `is_held_out` is true, and the training rows otherwise."""
        chosen = [index for index in range(len(self.labels)) if (index % 5 == 4) == is_held_out]
        return self.pick(chosen)

    def pick(self, chosen: Iterable[int]) -> Rows:
        """Returns the rows at the given indices, in that order."""
        rows = list(chosen)
        return Rows(
            [self.texts[row] for row in rows],
            None if self.pairs is None else [self.pairs[row] for row in rows],
            [self.labels[row] for row in rows],
        )


def read_rows(file: str, text: str, pair: str | None, label: str, labels: list[str]) -> Rows:
    """Reads a CSV file and keeps the rows that have one of the study's labels."""
    with open(file, encoding="utf-8-sig", newline="") as table:
        rows = [row for row in csv.DictReader(table) if row[label] in labels]
    if not rows:
        raise ValueError(f"{file} has no row whose {label} is one of {', '.join(labels)}.")
    pairs = None if pair is None else [row[pair] for row in rows]
    return Rows([row[text] for row in rows], pairs, [labels.index(row[label]) for row in rows])


class Model:
    """The study's adapter on its base model, with a classifier over the mean of the last hidden states."""

    def __init__(self, base: str, folder: Path) -> None:
        import torch
        from peft import PeftModel
        from safetensors.torch import load_file
        from transformers import AutoConfig, AutoModel, AutoTokenizer

        self.torch = torch
        self.card = json.loads((folder / "cloister.json").read_text(encoding="utf-8"))
        self.recipe = json.loads((folder / "flower-study.json").read_text(encoding="utf-8"))["recipe"]
        if self.card["adapter"] != "lora" or self.card["pooling"] != "mean":
            raise ValueError("This client trains LoRA on encoders with a classifier over the mean of their output.")
        if self.recipe.get("privacy") is not None:
            raise ValueError("This study promises differential privacy, and this client adds no noise.")
        weights = Path(base) / "model.safetensors"
        stored = load_file(str(weights)) if weights.exists() else {}
        if any(name.endswith("_scale") for name in stored):
            # Cloister's built-in model stores weights as int8 rows, which must be dequantised.
            state = {
                name: value.float() * stored[f"{name}_scale"].view(-1, 1) if f"{name}_scale" in stored else value
                for name, value in stored.items()
            }
            models: Any = AutoModel
            encoder = models.from_config(AutoConfig.from_pretrained(base), add_pooling_layer=False)
            encoder.load_state_dict(state, strict=False)
        else:
            encoder = AutoModel.from_pretrained(base)
        self.encoder = PeftModel.from_pretrained(encoder, str(folder), is_trainable=True)
        self.tokenizer = AutoTokenizer.from_pretrained(base)
        saved = load_file(str(folder / "adapter_model.safetensors"))
        self.parameters: dict[str, Any] = {
            name.replace(".default.", "."): value
            for name, value in self.encoder.named_parameters()
            if value.requires_grad
        }
        for name in saved:
            if name not in self.parameters:
                self.parameters[name] = torch.nn.Parameter(saved[name].clone())
        self.head = [
            next(value for name, value in self.parameters.items() if name.endswith(f"classifier.{part}"))
            for part in ("weight", "bias")
        ]

    def take(self, arrays: ArrayRecord) -> None:
        """Loads the shared adapter's weights into the model."""
        if set(arrays) != set(self.parameters):
            raise ValueError("The adapter has other tensors than the study's.")
        with self.torch.no_grad():
            for name, value in self.parameters.items():
                value.copy_(self.torch.from_numpy(np.array(arrays[name].numpy(), dtype=np.float32)))

    def give(self) -> ArrayRecord:
        """Returns the adapter's current weights."""
        return ArrayRecord({name: Array(value.detach().numpy()) for name, value in self.parameters.items()})

    def logits(self, rows: Rows) -> Any:
        """Returns the logits for each row and label."""
        texts = [rows.texts] if rows.pairs is None else [rows.texts, rows.pairs]
        return self.torch.stack([self.logits_of(*of_row) for of_row in zip(*texts)])

    def logits_of(self, *texts: str) -> Any:
        """Returns the logits for one text or pair, without truncating it."""
        encoded = windows(self.tokenizer, self.card, *texts)
        mask = encoded["attention_mask"]
        hidden = self.encoder(**encoded).last_hidden_state * mask.unsqueeze(-1)
        return pooled(self.torch.nn.functional.linear(hidden.sum(1) / mask.sum(1, keepdim=True), *self.head))

    def train(self, rows: Rows, seed: int) -> float:
        """Trains for the number of epochs in the terms and returns the mean loss."""
        torch, recipe = self.torch, self.recipe
        torch.manual_seed(seed)
        head = {id(value) for value in self.head}
        adapter = [value for value in self.parameters.values() if id(value) not in head]
        optimiser = torch.optim.AdamW(
            [{"params": adapter, "lr": recipe["learningRate"]}, {"params": self.head, "lr": recipe["headLearningRate"]}],
            weight_decay=0.0,
        )
        self.encoder.train()
        order, losses = random.Random(seed), []
        size = min(recipe["batch"], max(1, len(rows.labels) // 20))
        for _ in range(max(1, round(recipe["epochs"]))):
            shuffled = order.sample(range(len(rows.labels)), len(rows.labels))
            for start in range(0, len(shuffled), size):
                batch = rows.pick(shuffled[start : start + size])
                loss = torch.nn.functional.cross_entropy(self.logits(batch), torch.tensor(batch.labels))
                loss.backward()
                torch.nn.utils.clip_grad_norm_([*adapter, *self.head], 1.0)
                optimiser.step()
                optimiser.zero_grad()
                losses.append(loss.item())
        return sum(losses) / len(losses)

    def judge(self, rows: Rows) -> Mapping[str, float]:
        """Returns the mean loss and the accuracy."""
        self.encoder.eval()
        loss, right = 0.0, 0
        with self.torch.no_grad():
            for start in range(0, len(rows.labels), 32):
                batch = rows.pick(range(start, min(start + 32, len(rows.labels))))
                logits, wanted = self.logits(batch), self.torch.tensor(batch.labels)
                loss += self.torch.nn.functional.cross_entropy(logits, wanted, reduction="sum").item()
                right += int((logits.argmax(-1) == wanted).sum())
        return {"loss": loss / len(rows.labels), "accuracy": right / len(rows.labels)}


@lru_cache(maxsize=1)
def opened(base: str, folder: str) -> Model:
    """Loads the model once per process."""
    return Model(base, Path(folder))


def model_and_rows(context: Context) -> tuple[Model, Rows]:
    """Loads the model and the rows named in the node's configuration."""
    config = context.node_config
    model = opened(str(config["base"]), str(config["study"]))
    pair = str(config["pair"]) if "pair" in config else None
    data, text, label = (str(config[name]) for name in ("data", "text", "label"))
    return model, read_rows(data, text, pair, label, model.card["labels"])


@app.query()
def identify(message: Message, context: Context) -> Message:
    """Proves which hospital this node is."""
    config = context.node_config
    if "invitation" not in config:
        raise ValueError("This study admits only invited hospitals. Add invitation='FILE' to --node-config.")
    invitation = json.loads(Path(str(config["invitation"])).read_text(encoding="utf-8"))["invitation"]
    challenge = str(message.content.config_records["config"][CHALLENGE])
    answer = prove(invitation, read_study(str(config["study"])).terms, context.node_id, challenge)
    return Message(RecordDict({"config": answer}), reply_to=message)


@app.train()
def train(message: Message, context: Context) -> Message:
    """Trains for one round."""
    model, rows = model_and_rows(context)
    model.take(cast(ArrayRecord, message.content["arrays"]))
    own = rows.part(is_held_out=False)
    number = int(cast(int, message.content.config_records["config"]["server-round"]))
    loss = model.train(own, seed=1000 * number + context.node_id % 1000)
    metrics = MetricRecord({WEIGHT: len(own.labels), "loss": loss})
    return Message(RecordDict({"arrays": model.give(), "metrics": metrics}), reply_to=message)


@app.evaluate()
def evaluate(message: Message, context: Context) -> Message:
    """Evaluates the shared adapter on this hospital's validation set."""
    model, rows = model_and_rows(context)
    model.take(cast(ArrayRecord, message.content["arrays"]))
    own = rows.part(is_held_out=True)
    metrics = MetricRecord({WEIGHT: len(own.labels), **model.judge(own)})
    return Message(RecordDict({"metrics": metrics}), reply_to=message)
