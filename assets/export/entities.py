"""Finds the same entities as `cloister predict`, with transformers or PEFT.

    python entities.py "A text" [BASE_MODEL_FOLDER]

In Python, call `EntityRecognizer(folder, base)(text)`. Only an adapter needs the folder of its base model, and PEFT.
For all built-in encoders, that folder is Cloister's assets/models/minilm-med.
Without this script, both libraries refuse the model, because they cannot apply its window head.
This script does not redact identifiers.
"""

import json, pathlib, sys

import safetensors.torch, torch, transformers

from classify import Classifier


def read_json(path):
    return json.loads(path.read_text("utf-8"))


def with_adapter(model, base, folder):
    import peft

    # The built-in encoder has int8 rows, whose scales transformers does not apply.
    stored = safetensors.torch.load_file(base / "model.safetensors") if (base / "model.safetensors").exists() else {}
    scaled = {name: rows.float() * stored[f"{name}_scale"].view(-1, 1) for name, rows in stored.items() if f"{name}_scale" in stored}
    model.base_model.load_state_dict(scaled, strict=False)
    config = peft.PeftConfig.from_peft_type(**{**read_json(folder / "adapter_config.json"), "task_type": "TOKEN_CLS"})
    # The distilled encoders are LoRAs, whose folders are beside that of minilm-med.
    name = pathlib.PurePath(config.base_model_name_or_path).name
    if name in ("minilm-clinical", "minilm-notes"):
        peft.PeftModel.from_pretrained(model.base_model, base.resolve().parent / name).merge_and_unload()
    return peft.PeftModel.from_pretrained(model, folder, config=config)


class EntityRecognizer(Classifier):
    def __init__(self, folder=pathlib.Path(__file__).parent, base=None):
        self.base = base
        super().__init__(folder)

    def load(self, folder):
        is_merged = (folder / "model.safetensors").exists()
        if (folder / "sparse_deltas.safetensors").exists():
            raise ValueError("PEFT ignores the weights that SPF has trained. Export the model as safetensors or onnx.")
        if not is_merged and self.base is None:
            raise ValueError("An adapter needs the folder of its base model. README.md names that model.")
        source = folder if is_merged else pathlib.Path(self.base)
        config = transformers.AutoConfig.for_model(**{**read_json(source / "config.json"), "problem_type": None})
        config.num_labels = 2 * len(self.card["labels"]) + 1
        self.tokenizer = transformers.AutoTokenizer.from_pretrained(source, config=config, local_files_only=True).backend_tokenizer
        self.tokenizer.no_padding()
        self.tokenizer.no_truncation()
        self.model = transformers.AutoModelForTokenClassification.from_pretrained(
            source, config=config, ignore_mismatched_sizes=True, local_files_only=True).float()
        if not is_merged:
            self.model = with_adapter(self.model, source, folder)
        self.model.eval()
        with safetensors.safe_open(folder / f"{'' if is_merged else 'adapter_'}model.safetensors", "pt") as saved:
            self.head = {name.split(".")[-1]: saved.get_tensor(name).float() for name in saved.keys() if "classifier.window." in name}

    @torch.no_grad()
    def logits(self, ids, types):
        inputs = torch.tensor([ids])
        result = self.model(input_ids=inputs, attention_mask=torch.ones_like(inputs), output_hidden_states=True)
        hidden = result.hidden_states[-1][0, -len(ids) :]  # Prompt tuning puts its virtual tokens first.
        outputs = torch.nn.functional.pad(hidden @ self.head["weight"].T + self.head["bias"], (0, 0, 1, 1))
        previous, own, following = outputs.chunk(3, -1)
        return (previous[:-2] + own[1:-1] + following[2:]).numpy()


if __name__ == "__main__":
    base = sys.argv[2] if len(sys.argv) > 2 else None
    print(json.dumps(EntityRecognizer(base=base)(sys.argv[1])) if len(sys.argv) > 1 else __doc__)
