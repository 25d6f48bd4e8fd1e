"""Loads adapters with PEFT, prints their logits and saves them again, for peft-round-trip.ts. Each input line is one adapter."""

import json
import sys

import torch
from peft import PeftModel
from transformers import AutoModelForSequenceClassification

torch.set_grad_enabled(False)
torch.set_num_threads(1)

for line in sys.stdin:
    base, folder, out, ids, labels = json.loads(line)
    try:
        model = AutoModelForSequenceClassification.from_pretrained(base, num_labels=labels, dtype=torch.float32)
        adapted = PeftModel.from_pretrained(model, folder).eval()
        logits = adapted(input_ids=torch.tensor([ids])).logits[0].tolist()
        adapted.save_pretrained(out)
        print(json.dumps(logits), flush=True)
    except Exception as error:  # Report any PEFT error as the result.
        print(json.dumps(f"{type(error).__name__}: {error}"), flush=True)
