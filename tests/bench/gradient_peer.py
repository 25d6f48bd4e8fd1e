"""Prints the relative errors of Cloister's LoRA gradient and of bfloat16's, against PyTorch + PEFT in float32 (note-precision.ts)."""
import json, sys

import torch
from peft import LoraConfig, get_peft_model
from torch.utils._python_dispatch import TorchDispatchMode
from transformers import AutoModelForCausalLM

job = json.load(sys.stdin)


class WideProducts(TorchDispatchMode):
    """Adds bfloat16 products in float32 and rounds the result, as the hardware does. Without that hardware, PyTorch's own are very slow."""

    def __torch_dispatch__(self, operator, types, args=(), kwargs=None):
        if operator is torch.ops.aten.mm.default:
            return operator(args[0].float(), args[1].float()).to(args[0].dtype)
        return operator(*args, **(kwargs or {}))


def gradient(dtype):
    base = AutoModelForCausalLM.from_pretrained(job["model"], dtype=dtype)
    model = get_peft_model(base, LoraConfig(r=8, lora_alpha=16, target_modules=["q_proj", "v_proj"]))
    named = {name.replace(".default", ""): value for name, value in model.named_parameters()}
    trained = [named[name] for name in job["names"]]
    torch.nn.utils.vector_to_parameters(torch.tensor(job["parameters"]), trained)
    ids = torch.tensor(job["ids"])
    with WideProducts():
        model(input_ids=ids, labels=ids).loss.backward()
    return torch.cat([one.grad.flatten() for one in trained])


exact = gradient(torch.float32)
for name, rounded in [*((name, torch.tensor(one)) for name, one in job["gradients"].items()), ("bfloat16", gradient(torch.bfloat16))]:
    print(f"{name}: gradient error {(rounded - exact).norm() / exact.norm():.2%}")
