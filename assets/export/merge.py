"""Adds the weights that SPF has trained to a copy of the base model, because PEFT ignores sparse_deltas.safetensors.

    python merge.py BASE_MODEL_FOLDER ADAPTER_FOLDER NEW_FOLDER

Then load the adapter with PEFT, and the new folder as its base model. Requires torch and safetensors.
The base model must be in one or several safetensors files. Load the copy in float32, because 16 bits can round the changes away.
"""

import hashlib, json, shutil, sys
from pathlib import Path

from safetensors import safe_open
from safetensors.torch import load_file, save_file


def read_weights(file):
    """Reads one file of the base model. Rows in int8 become float32, and other weights stay as they are."""
    raw = load_file(file)
    return {
        name: rows.float() * raw[f"{name}_scale"].view(-1, 1) if f"{name}_scale" in raw else rows
        for name, rows in raw.items()
        if not name.endswith("_scale")
    }


def names_in(file):
    with safe_open(file, "pt") as tensors:
        return list(tensors.keys())


def weight_of(module, names):
    """Returns the name of a module's weight. Either name may have a prefix, such as `bert.`, that the other lacks."""
    own = f".{module}.weight"
    found = {name for name in names if f".{name}".endswith(own) or own.endswith(f".{name}")}
    if len(found) != 1:
        sys.exit(f"The base model's safetensors files have {len(found)} weights for {module}. Pass the adapter's base model.")
    return found.pop()


def merge(base, adapter, out):
    files, sparse = sorted(base.glob("*.safetensors")), adapter / "sparse_deltas.safetensors"
    names = [name for file in files for name in names_in(file)]
    with safe_open(sparse, "pt") as deltas:
        # Each linear layer has a tensor MODULE.delta. The metadata lists the rows of the layer's weight that it changes.
        modules = json.loads(deltas.metadata()["rows"])
        changes = {weight_of(module, names): (rows, deltas.get_tensor(f"{module}.delta")) for module, rows in modules.items()}
    shutil.copytree(base, out, ignore=shutil.ignore_patterns("*.safetensors", "config.json", "MANIFEST.json"))
    for file in files:
        weights = read_weights(file)
        for name in changes.keys() & weights.keys():
            rows, delta = changes[name]
            weights[name] = weights[name].float().clone()
            weights[name][rows] += delta
        save_file(weights, out / file.name, {"format": "pt"})
    config = json.loads((base / "config.json").read_text("utf-8"))
    config.pop("quantization", None)
    config.update(dtype="float32", torch_dtype="float32")
    # load_adapter.py checks this hash, so that it never predicts without the adapter's rows.
    config["sparse_deltas_sha256"] = hashlib.sha256(sparse.read_bytes()).hexdigest()
    (out / "config.json").write_text(json.dumps(config, indent=2))


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    merge(*map(Path, sys.argv[1:]))
