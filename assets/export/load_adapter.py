"""Loads a classifier's adapter with PyTorch and PEFT, and predicts as Cloister does.

    from load_adapter import load, predict

    classifier = load("assets/models/minilm-med", "runs/example/adapter")
    label, probabilities = predict(*classifier, "Dear colleague, …")

It loads LoRA, P-tuning v2 and head-only adapters whose cloister.json has the `pooling` "mean" or "first".
It needs classify.py, note_statements.py and keyword_search.py beside it, and requires torch, transformers and peft.
This module does not redact identifiers, convert HTML or RTF to plain text, or normalise Unicode.
"""

import hashlib
import json
from functools import partial
from pathlib import Path
from typing import Any

import torch
from peft import PeftModel
from safetensors.torch import load_file
from transformers import AutoConfig, AutoModel, AutoTokenizer

from classify import Ids, cut, decide, decide_each, passages, word_logits
from keyword_search import keyword_logits
from note_statements import as_sentences, statement_windows


def read_json(path):
    """Returns the content of a JSON file, or an empty object if the file does not exist."""
    return json.loads(Path(path).read_text("utf-8")) if Path(path).exists() else {}


def load_encoder(base):
    """Loads a base model. The built-in encoder has int8 rows, whose scales transformers does not apply."""
    raw = load_file(f"{base}/model.safetensors")
    state = {name: rows.float() * raw[f"{name}_scale"].view(-1, 1) if f"{name}_scale" in raw else rows for name, rows in raw.items()}
    encoder = AutoModel.from_config(AutoConfig.from_pretrained(base)).float()
    encoder.pooler = None
    # A model that was published with a head, such as a masked language model, prefixes the names of its encoder's weights.
    state = {name.removeprefix(f"{encoder.base_model_prefix}."): rows for name, rows in state.items()}
    if missing := [name for name, _ in encoder.named_parameters() if name not in state]:
        raise ValueError(f"The base model lacks {missing[0]}. Export the model as onnx instead.")
    encoder.load_state_dict(state, strict=False)
    return encoder


def load(base, folder):
    """Returns the first five arguments of `predict`, given the folders of the base model and the adapter."""
    card = json.loads(Path(folder, "cloister.json").read_text("utf-8"))
    if card["schema"] not in (1, 2, 3):
        raise ValueError("The adapter has a format that this code does not know. Use the scripts of a newer release.")
    if card["pooling"] not in ("mean", "first"):
        raise ValueError(f"This code does not support the pooling {card['pooling']}. See docs/output-formats.md.")
    sparse = Path(folder, "sparse_deltas.safetensors")
    trained_rows = hashlib.sha256(sparse.read_bytes()).hexdigest() if sparse.exists() else None
    if read_json(f"{base}/config.json").get("sparse_deltas_sha256") != trained_rows:
        raise ValueError("The base model must have exactly the rows that SPF trained for this adapter. Add them to the original with merge.py.")
    model = load_encoder(base)
    if config := read_json(f"{folder}/adapter_config.json"):  # A head from the Flower app has no configuration.
        # The distilled encoders are LoRAs, whose folders are beside that of minilm-med.
        name = Path(config["base_model_name_or_path"]).name
        if name in ("minilm-clinical", "minilm-notes"):
            model = PeftModel.from_pretrained(model, f"{base}/../{name}").merge_and_unload()
        model = PeftModel.from_pretrained(model, folder)
    saved = load_file(f"{folder}/adapter_model.safetensors")
    head = [next(tensor for key, tensor in saved.items() if key.endswith(f"classifier.{part}")) for part in ("weight", "bias")]
    return model.eval(), AutoTokenizer.from_pretrained(base), head, card, folder


def windows(tokenizer: Any, card: dict[str, Any], *texts: str) -> Any:
    """Encodes a text or a pair of texts as a batch with one row per window."""
    if "window" not in card:
        how = "only_second" if card["task"] == "context" else True
        return tokenizer(*texts, truncation=how, max_length=card["maxTokens"], return_tensors="pt")
    shape = tokenizer(*["a"] * len(texts))
    slots = shape.sequence_ids()
    tokenize = partial(tokenizer.encode, add_special_tokens=False, verbose=False)
    rows: list[dict[str, Ids]] = []
    tokens = 0
    for parts in cut(list(texts), tokenize, card["window"], slots.count(None)):
        filled = [[own] if slot is None else parts[slot] for own, slot in zip(shape["input_ids"], slots)]
        row = {name: [value for value, ids in zip(values, filled) for _ in ids] for name, values in shape.items()}
        row["input_ids"] = [token for ids in filled for token in ids]
        tokens += len(row["input_ids"])
        if not rows or tokens <= card.get("maxTextTokens", card["maxTokens"]):
            rows.append(row)
    return tokenizer.pad(rows, return_tensors="pt")


def pooled(window_logits: Any) -> Any:
    """Pools the logits of a text's windows, shaped [windows, labels], with log-mean-exp."""
    return ((4 * window_logits).logsumexp(0) - window_logits.new_tensor(len(window_logits)).log()) / 4


def statement_batch(tokenizer, card, text):
    """Encodes a note as a batch with one row per statement."""
    tokenize = partial(tokenizer.encode, add_special_tokens=False, verbose=False)
    first, last = tokenizer.encode("")
    rows, tokens = [], 0
    for ids in statement_windows(text, tokenize, passages, card["maxStatementTokens"] - 2, card["statements"]):
        tokens += len(ids) + 2
        if not rows or tokens <= card["maxTextTokens"]:
            rows.append([first, *ids, last])
    return tokenizer.pad({"input_ids": rows}, return_tensors="pt")


def window_logits(model, head, card, batch):
    """Returns the logits of each row of a batch, shaped [windows, labels]."""
    mask = batch["attention_mask"]
    if card["adapter"] == "prefix":  # PEFT's forward() drops the token type ids, which distinguish the texts of a pair.
        virtual = torch.ones(len(mask), model.active_peft_config.num_virtual_tokens, dtype=mask.dtype)
        batch["past_key_values"], batch["attention_mask"] = model.get_prompt(len(mask)), torch.cat([virtual, mask], 1)
        model = model.get_base_model()
    with torch.no_grad():
        hidden = model(**batch).last_hidden_state * mask.unsqueeze(-1)
    vectors = hidden[:, 0] if card["pooling"] == "first" else hidden.sum(1) / mask.sum(1, keepdim=True)
    return torch.nn.functional.linear(vectors, *head)


def with_word_head(logits, card, folder, texts):
    """Adds the logits of the word head's keywords and word features."""
    tensors = {name: tensor.tolist() for name, tensor in load_file(f"{folder}/word_head.safetensors").items()}
    if "keyword_text" in tensors:
        more = keyword_logits(tensors.pop("keyword_text"), tensors.pop("keyword_weight"), *texts)
        logits = [one + other for one, other in zip(logits, more)]
    more = word_logits(tensors, *(map(as_sentences, texts) if "statements" in card else texts))
    return [one + other for one, other in zip(logits, more)]


def predict(model, tokenizer, head, card, folder, *texts):
    """Returns the predicted label of a text or pair (a list for a multi-label task), and the probability of each label."""
    encode = statement_batch if "statements" in card else windows
    logits = pooled(window_logits(model, head, card, encode(tokenizer, card, *texts))).tolist()
    if card.get("words"):
        logits = with_word_head(logits, card, folder, texts)
    decision = read_json(f"{folder}/decision.json")
    if card["task"] == "multi-label":
        labels, probabilities = decide_each(logits, decision)
        return [card["labels"][label] for label in labels], probabilities
    label, probabilities = decide(logits, decision)
    return card["labels"][label], probabilities
