"""Makes minilm-notes, a LoRA that teaches minilm-med what a statement in a clinical note says about each finding.

    python build/encoder/distil.py DATA_FOLDER OUT_FOLDER [STEPS]

The student reads "No evidence of pneumonia". Its target lies between minilm-med's vectors for that text and for "No evidence of anything",
and is moved in a direction that stands for a denial. Affirmed statements keep their vectors. assets/models/minilm-notes/README.md describes
the data. The script needs torch, transformers and peft.
"""

import json
import random
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

import torch
from peft import LoraConfig, get_peft_model, get_peft_model_state_dict
from safetensors.torch import load_file, save_file
from sentences import FINDING, STATUSES, Composer
from tokenizers import Tokenizer
from torch.nn.utils.rnn import pad_sequence
from transformers import BertConfig, BertModel

BASE = Path(__file__).parents[2] / "assets/models/minilm-med"
LORA = {"r": 16, "lora_alpha": 32, "target_modules": ["query", "key", "value", "dense"]}
STEPS, TOKENS_PER_STEP, LEARNING_RATE, WARMUP_STEPS = 3600, 400, 1.5e-3, 30
# How much of the findings that are not affirmed stays in the vector, by the statement's status. Some must stay for labels such as "never smoked".
KEPT_SHARES = {"A": 0.0, "D": 0.3, "F": 0.3, "H": 0.2, "G": 0.4, "P": 0.6, "U": 0.4}
# The teacher's vectors have a length of about 6.
STATUS_LENGTH = 1.6
# An auxiliary classifier predicts each token's status after this layer, so that every token gives a training signal. It is not saved.
SCOPE_LAYER, SCOPE_WEIGHT = 4, 0.3
tokenizer = Tokenizer.from_file(str(BASE / "tokenizer.json"))
tokenizer.no_padding()
tokenizer.no_truncation()


def load_base() -> BertModel:
    raw = load_file(BASE / "model.safetensors")
    state = {name: one.float() * raw[f"{name}_scale"][:, None] if f"{name}_scale" in raw else one for name, one in raw.items()}
    base = BertModel(BertConfig.from_pretrained(BASE), add_pooling_layer=False)
    assert not base.load_state_dict(state, strict=False).missing_keys
    return base


class Example(NamedTuple):
    ids: list[int]
    token_statuses: list[int]
    # The teacher's tokens with all findings, and with only the affirmed ones.
    whole: list[int]
    erased: list[int]
    kept_share: float
    status: int


def encode(text: str) -> Example:
    first, last = tokenizer.encode("").ids
    ids, token_statuses = [first], [0]
    for place, part in enumerate(re.split("[«»]", re.sub("[‹›]", "", text))):
        status, words = (STATUSES.index(part[0]), part[1:]) if place % 2 else (0, part)
        own = tokenizer.encode(words, add_special_tokens=False).ids
        ids += own
        token_statuses += [status] * len(own)
    taught = re.sub("‹.*?›", " ", text)
    whole = tokenizer.encode(FINDING.sub(r"\2", taught)).ids
    erased = tokenizer.encode(FINDING.sub(lambda found: found[2] if found[1] == "A" else "anything", taught)).ids
    statuses = [status for status, _ in FINDING.findall(taught)]
    # A statement that affirms one finding must not look like a denial because of another.
    status = min(statuses, key=STATUSES.index, default="A")
    return Example([*ids, last], [*token_statuses, 0], whole, erased, KEPT_SHARES[status], STATUSES.index(status))


def padded(rows: Iterable[list[int]]) -> torch.Tensor:
    return pad_sequence([torch.tensor(row) for row in rows], batch_first=True)


def by_length(rows: list[list[int]]) -> list[list[int]]:
    """Groups the indices of the rows into batches of similar lengths."""
    groups: list[list[int]] = [[]]
    for at in sorted(range(len(rows)), key=lambda at: len(rows[at])):
        if len(groups[-1]) * len(rows[at]) >= TOKENS_PER_STEP:
            groups.append([])
        groups[-1].append(at)
    return groups


def read(model: torch.nn.Module, ids: torch.Tensor, offset: int = 0) -> tuple[torch.Tensor, torch.Tensor]:
    """Returns the mean vector of each text, and the tokens' states after SCOPE_LAYER."""
    mask, positions = ids > 0, offset + torch.arange(ids.shape[1])[None]
    states = model(input_ids=ids, attention_mask=mask, position_ids=positions, output_hidden_states=True).hidden_states
    return (states[-1] * mask[..., None]).sum(1) / mask.sum(1, keepdim=True), states[SCOPE_LAYER]


def status_directions(width: int) -> torch.Tensor:
    """Returns a direction for each status. They share a component, so that what a classifier learns from denials applies to the others."""
    shared, *own = torch.linalg.qr(torch.randn(width, len(STATUSES))).Q.T
    return STATUS_LENGTH * torch.stack([torch.zeros(width), *(shared + one for one in own)])


@torch.no_grad()
def targets_of(examples: list[Example], teacher: BertModel, directions: torch.Tensor) -> torch.Tensor:
    pairs = [(tuple(one.erased), tuple(one.whole if one.kept_share else one.erased)) for one in examples]
    rows = sorted({row for pair in pairs for row in pair})
    vectors = {rows[at]: vector for group in by_length(rows) for at, vector in zip(group, read(teacher, padded(rows[at] for at in group))[0])}
    content = torch.stack([vectors[erased].lerp(vectors[whole], one.kept_share) for one, (erased, whole) in zip(examples, pairs)])
    return content + directions[[one.status for one in examples]]


def batches(composer: Composer, teacher: BertModel) -> Iterator[tuple[torch.Tensor, torch.Tensor, torch.Tensor]]:
    """Yields the tokens of a batch, their statuses and the target vectors."""
    directions = status_directions(teacher.config.hidden_size)
    while True:
        examples = [encode(composer.text()) for _ in range(1500)]
        targets, groups = targets_of(examples, teacher, directions), by_length([one.ids for one in examples])
        for group in random.sample(groups, len(groups)):
            yield padded(examples[at].ids for at in group), padded(examples[at].token_statuses for at in group), targets[group]


def save(model: torch.nn.Module, out: Path) -> None:
    out.mkdir(parents=True, exist_ok=True)
    config = {"peft_type": "LORA", "task_type": "FEATURE_EXTRACTION", "base_model_name_or_path": BASE.name, **LORA}
    (out / "adapter_config.json").write_text(json.dumps(config, indent=2) + "\n")
    save_file(get_peft_model_state_dict(model, save_embedding_layers=False), out / "adapter_model.safetensors", {"format": "pt"})


def distil(data: Path, out: Path, steps: int) -> None:
    random.seed(0)
    torch.manual_seed(0)
    teacher, student = load_base().eval(), get_peft_model(load_base(), LoraConfig(**LORA)).eval()
    scope = torch.nn.Linear(teacher.config.hidden_size, len(STATUSES))
    trained = [one for one in [*student.parameters(), *scope.parameters()] if one.requires_grad]
    optimiser = torch.optim.AdamW(trained, LEARNING_RATE, betas=(0.9, 0.98), weight_decay=0, fused=True)
    schedule = torch.optim.lr_scheduler.LambdaLR(optimiser, lambda step: min((step + 1) / WARMUP_STEPS, 1 - step / steps))
    losses = []
    for step, (ids, statuses, target) in zip(range(1, steps + 1), batches(Composer(data), teacher)):
        # P-tuning v2 shifts the positions of a text by the length of its prefix.
        vectors, states = read(student, ids, random.randint(4, 32) if random.random() < 0.15 else 0)
        distance = ((vectors - target).square().sum(1) / target.square().sum(1)).mean()
        marking = torch.nn.functional.cross_entropy(scope(states)[ids > 0], statuses[ids > 0])
        (distance + SCOPE_WEIGHT * marking).backward()
        torch.nn.utils.clip_grad_norm_(trained, 1)
        optimiser.step()
        schedule.step()
        optimiser.zero_grad()
        losses.append([distance.item(), marking.item()])
        if step % 100 == 0 or step == steps:
            print("step {}: distance {:.3f}, scope loss {:.3f}".format(step, *torch.tensor(losses[-100:]).mean(0)), flush=True)
            save(student, out)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    distil(Path(sys.argv[1]), Path(sys.argv[2]), int(sys.argv[3]) if sys.argv[3:] else STEPS)
