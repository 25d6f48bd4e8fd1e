"""Reads a study's folder for the ServerApp: the agreed terms and the initial adapter."""

from __future__ import annotations

import json
import shutil
from dataclasses import dataclass
from pathlib import Path

import numpy as np
from flwr.app import Array, ArrayRecord
from numpy.typing import NDArray
from safetensors.numpy import load_file, save_file

ADAPTER_FILE = "adapter_model.safetensors"


@dataclass(frozen=True)
class Study:
    """The parts of the study terms that the ServerApp needs."""

    folder: Path
    terms: str
    """Hash of the terms that each hospital approved."""
    title: str
    rounds: int
    hospitals: int
    minimum_hospitals: int
    is_in_steps: bool
    office_key: str | None
    """The key that certifies the hospitals' member keys, or None if nodes need not prove which hospital they are."""

    def initial_arrays(self) -> ArrayRecord:
        """Returns the initial adapter, with PEFT's parameter names."""
        return ArrayRecord({name: Array(np.asarray(value)) for name, value in self._tensors().items()})

    def _tensors(self) -> dict[str, NDArray[np.float32]]:
        return load_file(str(self.folder / ADAPTER_FILE))

    def save(self, arrays: ArrayRecord, folder: Path) -> None:
        """Saves an adapter in PEFT format, with its metadata files."""
        expected = {name: value.shape for name, value in self._tensors().items()}
        tensors = {name: arrays[name].numpy().astype(np.float32) for name in arrays}
        if {name: value.shape for name, value in tensors.items()} != expected:
            raise ValueError("The averaged adapter has other tensors than the study's.")
        folder.mkdir(parents=True, exist_ok=True)
        for name in ("adapter_config.json", "cloister.json"):
            if (self.folder / name).exists():
                shutil.copyfile(self.folder / name, folder / name)
        save_file(tensors, str(folder / ADAPTER_FILE), metadata={"format": "pt"})


def read_study(folder: str) -> Study:
    """Reads a study's `flower` folder."""
    path = Path(folder).expanduser()
    file = path / "flower-study.json"
    if folder == "" or not file.exists():
        raise FileNotFoundError(
            f"There is no flower-study.json in {folder or 'the given folder'}. Name the folder `flower` that "
            "`cloister study --flower` made: --run-config 'study=\"/path/to/study/flower\"'."
        )
    told = json.loads(file.read_text(encoding="utf-8"))
    return Study(
        folder=path,
        terms=told["terms"],
        title=told["title"],
        rounds=told["rounds"],
        hospitals=told["hospitals"],
        minimum_hospitals=told["minimumHospitals"],
        is_in_steps=told.get("together") == "steps",
        office_key=told.get("officeKey"),
    )
