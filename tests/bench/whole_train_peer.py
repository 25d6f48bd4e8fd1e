"""The work of `cloister train` in PyTorch + PEFT, for whole-train.ts. No loss is computed twice, and logits only for responses."""
import json, math, sys

import torch
from peft import LoraConfig, get_peft_model
from transformers import AutoModelForCausalLM, AutoTokenizer, get_linear_schedule_with_warmup

job = json.load(sys.stdin)
torch.manual_seed(1)
torch.set_num_threads(job["threads"])
tokenizer = AutoTokenizer.from_pretrained(job["model"])
base = AutoModelForCausalLM.from_pretrained(job["model"], dtype=getattr(torch, job["dtype"]))
model = get_peft_model(base, LoraConfig(r=8, lora_alpha=16, lora_dropout=0.05, target_modules=job["targets"]))
trained = [value for value in model.parameters() if value.requires_grad]


def encode(messages):
    """Returns the tokens without the line break after the response's end token, and the index of the response."""
    ids = tokenizer.apply_chat_template(messages, return_dict=True)["input_ids"][:-1]
    return ids, len(tokenizer.apply_chat_template(messages[:-1], add_generation_prompt=True, return_dict=True)["input_ids"])


def summed_loss(rows):
    # Attention is causal, so padding at the end needs no mask.
    padded = torch.nn.utils.rnn.pad_sequence([torch.tensor(ids[:-1]) for ids, _ in rows], batch_first=True)
    hidden = base.model(padded, use_cache=False).last_hidden_state
    responses = torch.cat([hidden[row, start - 1 : len(ids) - 1] for row, (ids, start) in enumerate(rows)])
    labels = torch.tensor([token for ids, start in rows for token in ids[start:]])
    return torch.nn.functional.cross_entropy(base.lm_head(responses).float(), labels, reduction="sum")


def in_parts(rows):
    rows = sorted(rows, key=lambda row: len(row[0]))
    return [rows[start : start + job["rowsAtOnce"]] for start in range(0, len(rows), job["rowsAtOnce"])]


def labels_in(rows):
    return sum(len(ids) - start for ids, start in rows)


@torch.inference_mode()
def mean_loss(rows):
    model.eval()
    return sum(summed_loss(part).item() for part in in_parts(rows)) / labels_in(rows)


train, validation, test = ([encode(row) for row in job[name]] for name in ("train", "validation", "test"))
mean_loss(validation)
untrained = mean_loss(test)
steps = sum(len(epoch) for epoch in job["epochs"])
optimizer = torch.optim.AdamW(trained, lr=job["learningRate"], weight_decay=0, fused=True)
schedule = get_linear_schedule_with_warmup(optimizer, math.ceil(0.06 * steps), steps)
for epoch in job["epochs"]:
    model.train()
    for batch in epoch:
        rows = [train[row] for row in batch]
        for part in in_parts(rows):
            (summed_loss(part) / labels_in(rows)).backward()
        torch.nn.utils.clip_grad_norm_(trained, 1)
        optimizer.step(), schedule.step(), optimizer.zero_grad()
    mean_loss(validation)
loss = mean_loss(test)
# The memorisation test reads up to 40 training rows whose response has at least ten tokens.
long = [row for row in train if labels_in([row]) >= 10]
mean_loss([long[index * len(long) // min(40, len(long))] for index in range(min(40, len(long)))])
model.save_pretrained(job["out"])
print(json.dumps({"untrained": untrained, "loss": loss, "parameters": sum(value.numel() for value in trained)}))
