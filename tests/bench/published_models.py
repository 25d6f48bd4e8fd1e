"""Computes reference outputs with transformers for published-models.ts: token ids, the last hidden states of some texts,
and a classifier's logits. Each input line requests one model. Each output line is empty or has an error message.

The tokenizer is loaded from the hub, and the weights from a local folder that already has the same files.
"""

import json
import sys

import torch
from safetensors.torch import save_file
from transformers import AutoModel, AutoModelForSequenceClassification, AutoTokenizer

torch.set_grad_enabled(False)
torch.set_num_threads(1)


def answer(repo, folder, texts, computed, has_logits, out):
    tokenizer = AutoTokenizer.from_pretrained(repo)
    ids = [torch.tensor(tokenizer(text)["input_ids"]) for text in texts]
    kind = AutoModelForSequenceClassification if has_logits else AutoModel
    model = kind.from_pretrained(folder, dtype=torch.float32, attn_implementation="eager").eval()
    hidden, logits = [], []
    for index in computed:
        given = model(**tokenizer(texts[index], return_tensors="pt"), output_hidden_states=has_logits)
        hidden.append(given.hidden_states[-1][0] if has_logits else given.last_hidden_state[0])
        if has_logits:
            logits.append(given.logits[0])
    tensors = {"lengths": torch.tensor([len(one) for one in ids]), "ids": torch.cat(ids), "hidden": torch.cat(hidden)}
    if has_logits:
        tensors["logits"] = torch.stack(logits)
    save_file(tensors, out)


for line in sys.stdin:
    try:
        answer(**json.loads(line))
        print(flush=True)
    except Exception as error:  # Report any transformers error as the result.
        print(f"{type(error).__name__}: {error}".replace("\n", " "), flush=True)
