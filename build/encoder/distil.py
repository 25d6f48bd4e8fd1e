"""Makes minilm-clinical, a LoRA that teaches minilm-med to leave out the findings that a patient does not have.

    python build/encoder/distil.py DATA_FOLDER OUT_FOLDER [STEPS]

The student reads "No evidence of pneumonia.", and its target is minilm-med's vector for "No evidence of anything." Other texts keep
their vectors. assets/models/minilm-clinical/README.md describes the data. The script needs torch, transformers and peft.
"""

import json
import random
import re
import sys
from collections.abc import Iterator
from pathlib import Path

import torch
from peft import LoraConfig, get_peft_model, get_peft_model_state_dict
from safetensors.torch import load_file, save_file
from sentences import Composer
from tokenizers import Tokenizer
from torch.nn.utils.rnn import pad_sequence
from transformers import BertConfig, BertModel

BASE = Path(__file__).parents[2] / "assets/models/minilm-med"
LORA = {"r": 16, "lora_alpha": 32, "target_modules": ["query", "key", "value", "dense"]}
STEPS, TOKENS_PER_STEP, LEARNING_RATE, WARMUP_STEPS = 2000, 400, 1.5e-3, 30
# An auxiliary classifier marks the denied tokens after this layer, so that every token gives a training signal. It is not saved.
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


def encode(text: str) -> tuple[list[int], list[int], list[int]]:
    """Returns the student's tokens, whether each of them is denied, and the teacher's tokens."""
    first, last = tokenizer.encode("").ids
    parts = [tokenizer.encode(part, add_special_tokens=False).ids for part in re.split("[«»]", text)]
    denied = [place % 2 for place, ids in enumerate(parts) for _ in ids]
    return [first, *sum(parts, []), last], [0, *denied, 0], tokenizer.encode(re.sub("«.*?»", "anything", text)).ids


def batches(composer: Composer) -> Iterator[list[torch.Tensor]]:
    """Yields padded batches of texts of similar lengths."""
    while True:
        groups: list[list] = [[]]
        for row in sorted((encode(composer.text()) for _ in range(600)), key=lambda row: len(row[0])):
            if len(groups[-1]) * len(row[0]) >= TOKENS_PER_STEP:
                groups.append([])
            groups[-1].append(row)
        for group in random.sample(groups, len(groups)):
            yield [pad_sequence([torch.tensor(one) for one in column], batch_first=True) for column in zip(*group)]


def read(model: torch.nn.Module, ids: torch.Tensor, offset: int = 0) -> tuple[torch.Tensor, torch.Tensor]:
    """Returns the mean vector of each text, and the tokens' states after SCOPE_LAYER."""
    mask, positions = ids > 0, offset + torch.arange(ids.shape[1])[None]
    states = model(input_ids=ids, attention_mask=mask, position_ids=positions, output_hidden_states=True).hidden_states
    return (states[-1] * mask[..., None]).sum(1) / mask.sum(1, keepdim=True), states[SCOPE_LAYER]


def save(model: torch.nn.Module, out: Path) -> None:
    out.mkdir(parents=True, exist_ok=True)
    config = {"peft_type": "LORA", "task_type": "FEATURE_EXTRACTION", "base_model_name_or_path": BASE.name, **LORA}
    (out / "adapter_config.json").write_text(json.dumps(config, indent=2) + "\n")
    save_file(get_peft_model_state_dict(model, save_embedding_layers=False), out / "adapter_model.safetensors", {"format": "pt"})


def distil(data: Path, out: Path, steps: int) -> None:
    random.seed(0)
    torch.manual_seed(0)
    teacher, student = load_base().eval(), get_peft_model(load_base(), LoraConfig(**LORA)).eval()
    scope = torch.nn.Linear(teacher.config.hidden_size, 1)
    trained = [one for one in [*student.parameters(), *scope.parameters()] if one.requires_grad]
    optimiser = torch.optim.AdamW(trained, LEARNING_RATE, betas=(0.9, 0.98), weight_decay=0, fused=True)
    schedule = torch.optim.lr_scheduler.LambdaLR(optimiser, lambda step: min((step + 1) / WARMUP_STEPS, 1 - step / steps))
    losses = []
    for step, (ids, denied, erased) in zip(range(1, steps + 1), batches(Composer(data))):
        with torch.no_grad():
            target, _ = read(teacher, erased)
        # P-tuning v2 shifts the positions of a text by the length of its prefix.
        vectors, states = read(student, ids, random.randint(4, 32) if random.random() < 0.15 else 0)
        distance = ((vectors - target).square().sum(1) / target.square().sum(1)).mean()
        marking = torch.nn.functional.binary_cross_entropy_with_logits(scope(states)[..., 0][ids > 0], denied[ids > 0].float())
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
