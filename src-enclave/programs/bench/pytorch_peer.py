"""The PyTorch + PEFT side of the interleaved benchmark: one request per line on stdin, one JSON answer per line on stdout.

It trains the adapter of a causal language model, or of the built-in encoder, on fixed token ids so that the product can time exactly the same step:
dropout 0, AdamW on the adapter, attention as transformers chooses it. It reads local files only, never the network.

  {"op": "load", "model": "x.gguf or folder", "threads": 2, "case": {"adapter": "lora", "rank": 8, "alpha": 16,
   "targets": ["q_proj", "v_proj"], "virtual_tokens": 16, "batch": 4, "length": 128, "labelled": 1.0}}
  {"op": "step"} -> {"ok": true, "seconds": 0.9, "loss": 11.2}
  With "peer": "torch.compile" the model is compiled. A case with "reading" trains nothing: a step has "passages" to make vectors
  of, in PyTorch or, with "peer": "ONNX Runtime", there; its "loss" is their mean length.
  A peer whose name ends with " in bfloat16" holds the frozen weights and the activations in that format, and the others in float32.
  {"op": "info"}, {"op": "gemm"}, {"op": "unload"}, {"op": "exit"}

Token i of the flattened batch is ((i * 7919 + 13) % (vocab - 10)) + 5. Position t is labelled when t % k == k - 1 with
k = round(1 / labelled); unlabelled positions are -100. An answer with "ok": false carries "error".
"""

import gc
import json
import os
import sys
import tempfile
import time
import types

os.environ["HF_HUB_OFFLINE"] = "1"
os.environ["TRANSFORMERS_VERBOSITY"] = "error"
os.environ["HF_HUB_DISABLE_PROGRESS_BARS"] = "1"

import numpy as np  # noqa: E402
import peft  # noqa: E402
import tokenizers  # noqa: E402
import torch  # noqa: E402
import transformers  # noqa: E402
from safetensors.torch import load_file  # noqa: E402

# Stdout is reserved for responses, so library output is redirected to stderr.
ANSWERS = os.fdopen(os.dup(1), "w", buffering=1)
os.dup2(2, 1)

transformers.utils.logging.disable_progress_bar()


def has_bfloat16():
    """Returns whether the processor multiplies in bfloat16. PyTorch's emulation is slower than float32."""
    if hasattr(torch.cpu, "get_capabilities"):
        return any(value for name, value in torch.cpu.get_capabilities().items() if "bf16" in name)
    return torch.cpu._is_avx512_bf16_supported()


def load_gguf(path):
    """Loads a GGUF model with transformers if possible, and otherwise dequantises it directly."""
    try:
        return transformers.AutoModelForCausalLM.from_pretrained(
            os.path.dirname(os.path.abspath(path)),
            gguf_file=os.path.basename(path),
            dtype=torch.float32,
            local_files_only=True,
        ), "transformers"
    except Exception as error:  # These library versions are incompatible, so read the tensors directly.
        print(f"transformers could not read the GGUF file ({error}); dequantising it here", file=sys.stderr)
        return dequantise_llama(path), "gguf"


def dequantise_llama(path):
    import gguf

    reader = gguf.GGUFReader(path)
    field = lambda name, default=None: (  # noqa: E731
        reader.fields[f"llama.{name}"].contents() if f"llama.{name}" in reader.fields else default
    )
    tensors = {t.name: gguf.quants.dequantize(t.data, t.tensor_type).astype(np.float32) for t in reader.tensors}
    heads = int(field("attention.head_count"))
    key_heads = int(field("attention.head_count_kv", heads))
    config = transformers.LlamaConfig(
        vocab_size=tensors["token_embd.weight"].shape[0],
        hidden_size=int(field("embedding_length")),
        intermediate_size=int(field("feed_forward_length")),
        num_hidden_layers=int(field("block_count")),
        num_attention_heads=heads,
        num_key_value_heads=key_heads,
        max_position_embeddings=int(field("context_length")),
        rms_norm_eps=float(field("attention.layer_norm_rms_epsilon")),
        rope_parameters={"rope_type": "default", "rope_theta": float(field("rope.freq_base", 10000.0))},
        tie_word_embeddings="output.weight" not in tensors,
    )

    def unpermuted(rows, count):
        # llama.cpp stores each head's rotary pairs interleaved; transformers stores the two halves apart.
        return rows.reshape(count, rows.shape[0] // count // 2, 2, -1).swapaxes(1, 2).reshape(rows.shape)

    state = {"model.embed_tokens.weight": tensors["token_embd.weight"], "model.norm.weight": tensors["output_norm.weight"]}
    if "output.weight" in tensors:
        state["lm_head.weight"] = tensors["output.weight"]
    parts = {
        "attn_norm": "input_layernorm",
        "ffn_norm": "post_attention_layernorm",
        "attn_q": "self_attn.q_proj",
        "attn_k": "self_attn.k_proj",
        "attn_v": "self_attn.v_proj",
        "attn_output": "self_attn.o_proj",
        "ffn_gate": "mlp.gate_proj",
        "ffn_up": "mlp.up_proj",
        "ffn_down": "mlp.down_proj",
    }
    for layer in range(config.num_hidden_layers):
        for source, target in parts.items():
            values = tensors[f"blk.{layer}.{source}.weight"]
            if source in ("attn_q", "attn_k"):
                values = unpermuted(values, heads if source == "attn_q" else key_heads)
            state[f"model.layers.{layer}.{target}.weight"] = values
    model = transformers.LlamaForCausalLM(config)
    missing, unexpected = model.load_state_dict({k: torch.from_numpy(v.copy()) for k, v in state.items()}, strict=False)
    if unexpected or [name for name in missing if name != "lm_head.weight"]:
        raise ValueError(f"tensors do not fit: missing {missing}, unexpected {unexpected}")
    model.tie_weights()
    return model.float()


def with_adapter(model, case):
    if case["adapter"] == "prefix":
        config = peft.PrefixTuningConfig(task_type="CAUSAL_LM", num_virtual_tokens=case["virtual_tokens"])
    elif case["adapter"] == "lora":
        config = peft.LoraConfig(
            task_type="CAUSAL_LM",
            r=case["rank"],
            lora_alpha=case["alpha"],
            target_modules=case["targets"],
            lora_dropout=0.0,
        )
    else:
        raise ValueError(f"unknown adapter {case['adapter']!r}")
    return peft.get_peft_model(model, config)


def load_encoder(folder, **options):
    """Loads the built-in encoder in float32, without dropout."""
    raw = load_file(os.path.join(folder, "model.safetensors"))
    scaled = lambda name: raw[name].float() * raw[f"{name}_scale"].view(-1, 1)  # noqa: E731
    state = {name: scaled(name) if f"{name}_scale" in raw else raw[name] for name in raw}
    config = transformers.AutoConfig.from_pretrained(folder, local_files_only=True)
    config.hidden_dropout_prob = config.attention_probs_dropout_prob = 0.0
    encoder = transformers.AutoModel.from_config(config, add_pooling_layer=False, **options)
    missing = encoder.load_state_dict(state, strict=False).missing_keys
    if any(name.endswith("weight") for name in missing):
        raise ValueError(f"tensors do not fit: missing {missing}")
    return encoder.float()


class HiddenStates(torch.nn.Module):
    def __init__(self, encoder):
        super().__init__()
        self.encoder = encoder

    def forward(self, input_ids, attention_mask):
        return self.encoder(input_ids=input_ids, attention_mask=attention_mask).last_hidden_state


def in_onnx_runtime(folder, threads):
    """Exports the encoder to ONNX and fuses it with ONNX Runtime's transformer optimiser."""
    import onnxruntime
    from onnxruntime.transformers import optimizer

    model = HiddenStates(load_encoder(folder, attn_implementation="eager")).eval()
    config, names = model.encoder.config, ["input_ids", "attention_mask"]
    example = torch.tensor([[5, 6, 7], [5, 6, 0]])
    with tempfile.TemporaryDirectory() as temporary:
        path = os.path.join(temporary, "encoder.onnx")
        axes = {name: {0: "batch", 1: "tokens"} for name in names}
        torch.onnx.export(model, (example, (example > 0).long()), path, input_names=names, dynamic_axes=axes, dynamo=False)
        fused = optimizer.optimize_model(path, "bert", config.num_attention_heads, config.hidden_size, opt_level=0)
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = threads
    session = onnxruntime.InferenceSession(fused.model.SerializeToString(), options, ["CPUExecutionProvider"])
    types_of = {one.name: np.int32 if "int32" in one.type else np.int64 for one in session.get_inputs()}
    return lambda *given: session.run(None, {name: x.astype(types_of[name]) for name, x in zip(names, given)})[0]


class Reader:
    """Embeds texts as sentence-transformers does: sorted by length, in padded batches of 32, with mean pooling."""

    def __init__(self, folder, peer, dtype, threads):
        self.tokenizer = tokenizers.Tokenizer.from_file(os.path.join(folder, "tokenizer.json"))
        self.tokenizer.no_padding()
        self.tokenizer.no_truncation()
        if peer == "ONNX Runtime":
            self.hidden = in_onnx_runtime(folder, threads)
            return
        model = HiddenStates(load_encoder(folder).to(dtype)).eval()
        if peer == "torch.compile":
            model = torch.compile(model, dynamic=True)
        self.hidden = torch.inference_mode()(lambda *given: model(*map(torch.from_numpy, given)).float().numpy())

    def __call__(self, passages):
        texts = sorted((one.ids for one in self.tokenizer.encode_batch_fast(passages)), key=len)
        vectors = []
        for start in range(0, len(texts), 32):
            some = texts[start : start + 32]
            ids, mask = np.zeros((2, len(some), len(some[-1])), dtype=np.int64)
            for row, text in enumerate(some):
                ids[row, : len(text)], mask[row, : len(text)] = text, 1
            shares = (mask / mask.sum(1, keepdims=True)).astype(np.float32)
            vectors.append(np.einsum("bt,bth->bh", shares, self.hidden(ids, mask)))
        return float(np.linalg.norm(np.concatenate(vectors), axis=1).mean())


class PooledEncoder(torch.nn.Module):
    """The built-in encoder with a classifier over the mean of its output, as the product trains it."""

    def __init__(self, folder, case, dtype):
        super().__init__()
        encoder = load_encoder(folder).to(dtype)
        self.config = encoder.config
        config = peft.LoraConfig(r=case["rank"], lora_alpha=case["alpha"], target_modules=case["targets"])
        self.encoder = peft.get_peft_model(encoder, config)
        self.head = torch.nn.Linear(self.config.hidden_size, 2)

    def forward(self, input_ids, attention_mask, labels):
        hidden = self.encoder(input_ids=input_ids, attention_mask=attention_mask).last_hidden_state
        mask = attention_mask.unsqueeze(-1)
        logits = self.head((hidden * mask).sum(1).float() / mask.sum(1))
        return types.SimpleNamespace(loss=torch.nn.functional.cross_entropy(logits, labels))


def make_batch(case, vocabulary):
    batch, length = case["batch"], case["length"]
    ids = (torch.arange(batch * length, dtype=torch.int64) * 7919 + 13) % (vocabulary - 10) + 5
    ids = ids.reshape(batch, length)
    if case.get("encoder"):
        return {"input_ids": ids, "attention_mask": torch.ones_like(ids), "labels": torch.arange(batch) % 2}
    labels = ids.clone()
    every = round(1 / case.get("labelled", 1.0))
    labels[:, torch.arange(length) % every != every - 1] = -100
    return {"input_ids": ids, "attention_mask": torch.ones_like(ids), "labels": labels}


def reset_peak_memory():
    try:
        with open("/proc/self/clear_refs", "w") as file:
            file.write("5")
    except OSError:
        pass  # The peak cannot be reset (not Linux, or not permitted), so it includes loading.


def memory_bytes(field):
    try:
        with open("/proc/self/status") as file:
            for line in file:
                if line.startswith(field):
                    return int(line.split()[1]) * 1024
    except OSError:
        import resource

        peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
        return peak if sys.platform == "darwin" else peak * 1024
    return 0


class Peer:
    def __init__(self):
        self.unload()

    def unload(self, _request=None):
        self.model = self.optimizer = self.batch = self.reader = None
        gc.collect()
        return {}

    def load(self, request):
        self.unload()
        torch.set_num_threads(request.get("threads", 2))
        torch.manual_seed(0)
        path, case = request["model"], request["case"]
        peer, _, precision = request.get("peer", "PyTorch").partition(" in ")
        dtype = getattr(torch, precision or "float32")
        if case.get("reading"):
            self.reader = Reader(path, peer, dtype, torch.get_num_threads())
            gc.collect()
            reset_peak_memory()
            return {"trainable": 0}
        reader = "transformers"
        if case.get("encoder"):
            model = PooledEncoder(path, case, dtype)
        elif os.path.isdir(path):
            model = transformers.AutoModelForCausalLM.from_pretrained(path, dtype=dtype, local_files_only=True)
        else:
            model, reader = load_gguf(path)
            # `model.to` would also round the rotary frequencies, which `from_pretrained` keeps in float32.
            for parameter in model.parameters():
                parameter.data = parameter.data.to(dtype)
        model.config.use_cache = False
        vocabulary = model.config.vocab_size
        self.model = (model if case.get("encoder") else with_adapter(model, case)).train()
        trainable = [p for p in self.model.parameters() if p.requires_grad]
        self.optimizer = torch.optim.AdamW(trainable, lr=case.get("learning_rate", 1e-3), weight_decay=0.0)
        self.batch = make_batch(case, vocabulary)
        if peer == "torch.compile":
            self.model = torch.compile(self.model)
        gc.collect()
        reset_peak_memory()
        return {
            "reader": reader,
            "vocabulary": vocabulary,
            "trainable": sum(p.numel() for p in trainable),
            "attention": model.config._attn_implementation,
        }

    def step(self, request):
        start = time.perf_counter()
        if self.reader is not None:
            value = self.reader(request["passages"])
            return {"seconds": time.perf_counter() - start, "loss": value}
        if self.model is None:
            raise ValueError("load a model first")
        self.optimizer.zero_grad(set_to_none=True)
        loss = self.model(**self.batch).loss
        loss.backward()
        self.optimizer.step()
        value = loss.item()
        return {"seconds": time.perf_counter() - start, "loss": value}

    def info(self, _request):
        return {
            "torch": torch.__version__,
            "transformers": transformers.__version__,
            "peft": peft.__version__,
            "threads": torch.get_num_threads(),
            "rssBytes": memory_bytes("VmRSS:"),
            "peakRssBytes": memory_bytes("VmHWM:"),
        }

    def gemm(self, request):
        torch.set_num_threads(request.get("threads", torch.get_num_threads()))
        size = 1024
        a, b, out = torch.rand(size, size), torch.rand(size, size), torch.empty(size, size)
        for _ in range(3):  # Starts the threads and loads the kernels.
            torch.mm(a, b, out=out)
        best = float("inf")
        for _ in range(5):
            start = time.perf_counter()
            torch.mm(a, b, out=out)
            best = min(best, time.perf_counter() - start)
        return {"gflops": 2 * size**3 / best / 1e9}


def main():
    peer = Peer()
    operations = {name: getattr(peer, name) for name in ("load", "step", "info", "gemm", "unload")}
    for line in sys.stdin:
        if not line.strip():
            continue
        try:
            request = json.loads(line)
            if request["op"] == "exit":
                print(json.dumps({"ok": True}), file=ANSWERS, flush=True)
                return
            if request["op"] not in operations:
                raise ValueError(f"unknown op {request['op']!r}")
            answer = {"ok": True, **operations[request["op"]](request)}
        except Exception as error:
            answer = {"ok": False, "error": f"{type(error).__name__}: {error}"}
        print(json.dumps(answer), file=ANSWERS, flush=True)


if __name__ == "__main__":
    if "--has-bfloat16" in sys.argv:
        sys.exit(not has_bfloat16())
    main()
