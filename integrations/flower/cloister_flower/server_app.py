"""The ServerApp that `flwr run` starts. It runs one study, in rounds or synchronously."""

from __future__ import annotations

from pathlib import Path
from typing import cast

from flwr.app import Context
from flwr.serverapp import Grid, ServerApp

from .asking import PatientGrid
from .averaging import CloisterAveraging
from .identity import MembersGrid
from .steps import run_steps
from .study import read_study

app = ServerApp()


@app.main()
def main(grid: Grid, context: Context) -> None:
    """Runs all rounds and saves each round's adapter as a PEFT folder."""
    config = context.run_config
    study = read_study(str(config["study"]))
    out = Path(str(config["out"]) or study.folder.parent / "adapters").expanduser()
    if study.is_in_steps:
        run_steps(grid, study, out, str(config["cloister"]))
        return
    if study.office_key is not None:
        grid = cast(Grid, MembersGrid(grid, study.office_key, study.terms))
    strategy = CloisterAveraging(study, out)
    strategy.start(
        grid=cast(Grid, PatientGrid(grid, float(config["patience"]))),
        initial_arrays=study.initial_arrays(),
        num_rounds=study.rounds,
        timeout=float(config["timeout"]),
    )
