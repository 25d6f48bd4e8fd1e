"""Generates the golden values for the decoders in MODELS, and the checkpoints in PyTorch's format, in the layout that
tests/fixtures/golden/README.md describes. Run it from the repository root, with torch, transformers and peft.
Names as arguments select only those decoders."""

import copy, json, pathlib, platform, sys

import peft, torch, transformers
from safetensors.torch import load_file, save_file

ROOT = pathlib.Path('tests/fixtures/golden')
VERSIONS = {'python': platform.python_version(), **{m.__name__: m.__version__ for m in (torch, transformers, peft)}}
SIZES = dict(vocab_size=160, hidden_size=32, intermediate_size=32, num_attention_heads=4, num_key_value_heads=2,
             pad_token_id=0, bos_token_id=1, eos_token_id=2, attn_implementation='eager')
MODELS = {
    'gemma3': transformers.Gemma3TextConfig(
        **SIZES, num_hidden_layers=3, head_dim=12, query_pre_attn_scalar=20, sliding_window=4, max_position_embeddings=128,
        layer_types=['sliding_attention', 'full_attention', 'sliding_attention'],
        rope_parameters={'sliding_attention': {'rope_type': 'default', 'rope_theta': 100.0},
                         'full_attention': {'rope_type': 'linear', 'factor': 8.0, 'rope_theta': 5000.0}}),
    'phi3': transformers.Phi3Config(
        **SIZES, num_hidden_layers=2, max_position_embeddings=512, original_max_position_embeddings=128,
        rope_parameters={'rope_type': 'longrope', 'rope_theta': 10000.0, 'partial_rotary_factor': 0.75,
                         'short_factor': [1.0, 1.3, 2.0], 'long_factor': [2.0, 5.0, 9.0]}),
    'smollm3': transformers.SmolLM3Config(**SIZES, num_hidden_layers=4, max_position_embeddings=128),
    'granite': transformers.GraniteConfig(
        **SIZES, num_hidden_layers=2, max_position_embeddings=128, tie_word_embeddings=True,
        embedding_multiplier=3.0, attention_multiplier=0.6, residual_multiplier=0.7, logits_scaling=2.0),
    'glm4': transformers.Glm4Config(**SIZES, num_hidden_layers=2, head_dim=12, max_position_embeddings=128),
}


def save(tensors, path):
    save_file({name: tensor.detach().clone().contiguous() for name, tensor in tensors.items()}, path)


def write(value, path):
    path.write_text(json.dumps(value, indent=1) + '\n')


def golden_model(name, config):
    torch.manual_seed(7)
    model = transformers.AutoModelForCausalLM.from_config(config).eval()
    for key, tensor in model.named_parameters():
        tensor.data.normal_(float('norm' in key and name != 'gemma3'), 0.15)
    folder = ROOT / 'models' / name
    model.save_pretrained(folder)
    (folder / 'generation_config.json').unlink()
    mask = (torch.arange(14) < torch.tensor([[14], [9], [11]])).long()
    ids = torch.randint(3, 160, (3, 14)) * mask
    labels = ids.masked_fill((mask == 0) | (torch.arange(14) < 3), -100)
    batch = dict(input_ids=ids, attention_mask=mask, labels=labels)
    io = dict(batch)
    keep = lambda key: lambda _module, _input, output: io.update({key: output})
    modules = {'final_norm': model.model.norm,
               **{f'hidden_{k + 1}': layer for k, layer in enumerate(model.model.layers)}}
    hooks = [module.register_forward_hook(keep(key)) for key, module in modules.items()]
    hooks.append(model.model.layers[0].register_forward_pre_hook(lambda _module, inputs: io.update(hidden_0=inputs[0])))
    result = model(**batch)
    for hook in hooks:
        hook.remove()
    long, prompt = torch.randint(3, 160, (1, 60)), torch.randint(3, 160, (1, 5))
    greedy = model.generate(prompt, max_new_tokens=12, do_sample=False, suppress_tokens=[2])
    io.update(logits=result.logits, long_input_ids=long, long_logits=model(long).logits, greedy_prompt=prompt, greedy_output=greedy)
    save(io, folder / 'io.safetensors')
    write({'name': name, 'versions': VERSIONS, 'loss': result.loss.item()}, folder / 'io.json')
    return model, batch


def golden_lora(name, base, batch):
    folder = ROOT / 'peft' / name / 'lora_all'
    model = peft.get_peft_model(base, peft.LoraConfig(task_type='CAUSAL_LM', r=4, lora_alpha=8, target_modules='all-linear'))
    model.peft_config['default'].base_model_name_or_path = f'models/{name}'
    trained = {key.replace('.default', ''): tensor for key, tensor in model.named_parameters() if tensor.requires_grad}
    for tensor in trained.values():
        tensor.data.normal_(0, 0.1)
    model.save_pretrained(folder, save_embedding_layers=False)
    (folder / 'README.md').unlink()
    merged = copy.deepcopy(model).merge_and_unload().state_dict()
    save({key: tensor for key, tensor in merged.items() if key.endswith('_proj.weight')}, folder / 'merged.safetensors')
    options = dict(lr=5e-3, betas=(0.9, 0.999), eps=1e-8, weight_decay=0.01)
    optimizer, results = torch.optim.AdamW(trained.values(), **options), []
    for step in range(5):
        optimizer.zero_grad()
        results.append(model(**batch))
        results[-1].loss.backward()
        if step == 0:
            save({key: tensor.grad for key, tensor in trained.items()}, folder / 'grads.safetensors')
        optimizer.step()
    after, losses = model(**batch), [result.loss.item() for result in results]
    save({'logits': results[0].logits, 'logits_after_5': after.logits}, folder / 'out.safetensors')
    save(trained, folder / 'adapter_after5.safetensors')
    write({'kind': 'lm', 'versions': VERSIONS, 'loss': losses[0], 'losses': losses, 'loss_after_5': after.loss.item(),
           'optimizer': options, 'trainable': {key: list(tensor.shape) for key, tensor in trained.items()},
           'adapter_keys': sorted(trained)}, folder / 'case.json')


def torch_files():
    """Writes checkpoints with legacy features: transposed matrices, shared storage, storage slices and integer buffers."""
    torch.manual_seed(7)
    folder = ROOT / 'torch'
    folder.mkdir(exist_ok=True)
    state = torch.nn.Sequential(torch.nn.Linear(3, 4), torch.nn.LayerNorm(4)).state_dict()
    whole = torch.randn(6, 5)
    state.update(whole=whole, tied=whole, rows=whole[2:4], corner=whole[1:, 2:], turned=torch.randn(5, 3).T,
                 half=torch.randn(2, 3).half(), brain=torch.randn(3, 2).bfloat16().T, double=torch.randn(4).double(),
                 parameter=torch.nn.Parameter(torch.randn(2)), position_ids=torch.arange(8).expand(1, -1))
    torch.save(state, folder / 'zip.bin')
    torch.save(state, folder / 'legacy.bin', _use_new_zipfile_serialization=False)
    torch.save(state, folder / 'protocol4.bin', pickle_protocol=4)
    torch.save(torch.nn.Linear(2, 2), folder / 'module.bin')
    save({key: tensor.float() for key, tensor in state.items() if tensor.is_floating_point()}, folder / 'expected.safetensors')
    bert = {key: tensor.T.contiguous().T if tensor.ndim == 2 else tensor
            for key, tensor in load_file(ROOT / 'models/bert/model.safetensors').items()}
    torch.save(bert, folder / 'bert.bin', _use_new_zipfile_serialization=False)


torch.set_num_threads(1)
for name in sys.argv[1:] or MODELS:
    golden_lora(name, *golden_model(name, MODELS[name]))
if not sys.argv[1:]:
    torch_files()
