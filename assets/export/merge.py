"""Adds the weights that SPF has trained to a copy of the base model, because PEFT ignores sparse_deltas.safetensors.

    python merge.py BASE_MODEL_FOLDER ADAPTER_FOLDER NEW_FOLDER

Then load the adapter with PEFT, and the new folder as its base model. Requires numpy and safetensors.
The base model must be a single model.safetensors in a type that NumPy reads, which excludes bfloat16.
"""

import json, shutil, sys
from pathlib import Path

from safetensors import safe_open
from safetensors.numpy import load_file, save_file


def read_weights(base):
    """Reads the base model. Rows in int8 become float32, and other weights stay as they are."""
    raw = load_file(base / "model.safetensors")
    return {
        name: rows.astype("float32") * raw[f"{name}_scale"].reshape(-1, 1) if f"{name}_scale" in raw else rows
        for name, rows in raw.items()
        if not name.endswith("_scale")
    }


def merge(base, adapter, out):
    weights = read_weights(base)
    with safe_open(adapter / "sparse_deltas.safetensors", "numpy") as deltas:
        # Each linear layer has a tensor MODULE.delta. The metadata lists the rows of the layer's weight that it changes.
        for module, rows in json.loads(deltas.metadata()["rows"]).items():
            name = next(key for key in weights if key.removeprefix("bert.") == f"{module.removeprefix('bert.')}.weight")
            weights[name][rows] += deltas.get_tensor(f"{module}.delta")
    shutil.copytree(base, out, ignore=shutil.ignore_patterns("model.safetensors", "config.json", "MANIFEST.json"))
    config = json.loads((base / "config.json").read_text())
    config.pop("quantization", None)
    (out / "config.json").write_text(json.dumps(config, indent=2))
    save_file(weights, out / "model.safetensors", {"format": "pt"})


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    merge(*map(Path, sys.argv[1:]))
