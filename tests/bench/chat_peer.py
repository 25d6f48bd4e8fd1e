"""The PyTorch + PEFT reference for chat-peer.ts and note-speed.ts. It uses transformers' chat template, trainer and generation, and rouge-score."""
import json, resource, sys, time

import torch
from peft import LoraConfig, get_peft_model
from rouge_score.rouge_scorer import RougeScorer
from transformers import AutoModelForCausalLM, AutoTokenizer, get_linear_schedule_with_warmup

job = json.load(sys.stdin)
torch.set_num_threads(job.get("threads", 1))
tokenizer = AutoTokenizer.from_pretrained(job["model"])
base = AutoModelForCausalLM.from_pretrained(job["model"], dtype=getattr(torch, job.get("dtype", "float32")))
model = get_peft_model(base, LoraConfig(r=8, lora_alpha=16, target_modules=["q_proj", "v_proj"]))
trained = {name.replace(".default", ""): value for name, value in model.named_parameters() if value.requires_grad}
for name, values in job.get("initial", {}).items():
    trained[name].data = torch.tensor(values, dtype=torch.float32).view_as(trained[name])


def ids_of(messages, **more):
    return tokenizer.apply_chat_template(messages, return_dict=True, **more)["input_ids"]


def rouge():
    if not job["test"]:
        return None
    names = ["rouge1", "rouge2", "rougeL"]
    tokenizer.padding_side = "left"
    rows = sorted(job["test"], key=lambda row: len(ids_of(row[:-1])))
    room = max(2 * (len(ids_of(row)) - len(ids_of(row[:-1], add_generation_prompt=True))) for row in rows)
    scores = []
    for start in range(0, len(rows), 12):
        some = rows[start : start + 12]
        asked = tokenizer.pad({"input_ids": [ids_of(row[:-1], add_generation_prompt=True) for row in some]}, return_tensors="pt")
        written = model.generate(**asked, max_new_tokens=room, do_sample=False)[:, asked["input_ids"].shape[1] :]
        for row, text in zip(some, tokenizer.batch_decode(written, skip_special_tokens=True)):
            scores.append(RougeScorer(names).score(row[-1]["content"], text))
    return {name: sum(score[name].fmeasure for score in scores) / len(scores) for name in names}


before = rouge()
steps = len(job["batches"])
optimizer = torch.optim.AdamW(trained.values(), lr=job["learningRate"], weight_decay=0)
schedule = get_linear_schedule_with_warmup(optimizer, 0, steps)
losses, times = [], []
for batch in job["batches"]:
    # Drop the line break after the response's end token, so that it is not trained on.
    rows = [(ids_of(row)[:-1], len(ids_of(row[:-1], add_generation_prompt=True))) for row in batch]
    learned = sum(len(ids) - start for ids, start in rows)
    losses.append(0)
    started = time.perf_counter()
    for ids, start in rows:
        logits = model(torch.tensor([ids[:-1]]), logits_to_keep=len(ids) - start).logits[0]
        loss = torch.nn.functional.cross_entropy(logits, torch.tensor(ids[start:]), reduction="sum") / learned
        loss.backward()
        losses[-1] += loss.item()
    torch.nn.utils.clip_grad_norm_(trained.values(), 1)
    optimizer.step(), schedule.step(), optimizer.zero_grad()
    times.append({"seconds": time.perf_counter() - started, "tokens": sum(len(ids) for ids, _ in rows)})
peak = 1024 * resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
print(json.dumps({"before": before, "after": rouge(), "losses": losses, "steps": times, "peakBytes": peak}))
