"""Two hospitals on Cloister and one on PyTorch and PEFT train on the sample questions, over a SuperLink on this computer.

    pip install './integrations/flower[torch]'
    python integrations/flower/example.py WORK_FOLDER
"""

from __future__ import annotations

import csv
import json
import os
import shutil
import socket
import subprocess
import sys
import time
from pathlib import Path

here = Path(__file__).resolve().parent
checkout = here.parent.parent
work = Path(sys.argv[1]).resolve()
columns = {"text": "chq", "pair": "faq", "label": "entails"}
hospitals = ("ash", "birch", "cedar")
rounds = 5


def cloister(*words: str, wait: bool = True) -> subprocess.Popen[str]:
    """Runs a Cloister command from this checkout and writes its output to a log file named after the command."""
    log = work / f"{words[0]}-{Path(words[1]).stem}.log"
    command = ["node", str(checkout / "bin/cloister.js"), *words]
    with log.open("w") as out:
        process = subprocess.Popen(command, cwd=work, stdout=out, stderr=subprocess.STDOUT, text=True)
    if wait and process.wait() != 0:
        sys.exit(log.read_text())
    return process


def free_port() -> int:
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        return int(found.getsockname()[1])


# 1. Give each hospital its own rows, and keep a test set that no hospital trains on.
work.mkdir(parents=True)
os.environ.update(CLOISTER_HOME=str(work / "home"), FLWR_HOME=str(work / "flwr"))
os.environ.update(FLWR_TELEMETRY_ENABLED="0", FLWR_DISABLE_UPDATE_CHECK="1")
with (checkout / "assets/samples/sample-pairs.csv").open(encoding="utf-8", newline="") as table:
    head, *rows = list(csv.reader(table))
split = json.loads((checkout / "assets/samples/sample-pairs.split.json").read_text())
training = split["train"] + split["val"]
parts = {name: training[place :: len(hospitals)] for place, name in enumerate(hospitals)} | {"test": split["test"]}
for name, chosen in parts.items():
    with (work / f"{name}.csv").open("w", encoding="utf-8", newline="") as table:
        csv.writer(table).writerows([head, *(rows[row] for row in chosen)])

# 2. Build the app once. The study refers to the app, and the hospitals approve both.
shutil.copytree(here, work / "app")
subprocess.run(["flwr", "build"], cwd=work / "app", check=True)
bundle = next((work / "app").glob("*.fab"))
cloister(
    "study", "study", "--simulated", "--flower", str(bundle), "--title", "Question pairs", "--office", "Ash Hospital",
    "--purpose", "To try it", "--hospitals", ",".join(hospitals), "--rounds", str(rounds), "--task", "pair",
    "--labels", "false,true",
)  # fmt: skip
terms = json.loads((work / "study/flower/flower-study.json").read_text())["terms"]

# 3. Start a SuperLink and run the app on it.
port = free_port()
# The app's dependencies are already installed in Flower's environment.
superlink = ["flower-superlink", "--insecure", "--port", str(port), "--disable-runtime-dependency-installation"]
started = [subprocess.Popen(superlink, cwd=work)]
(work / "flwr").mkdir(exist_ok=True)
(work / "flwr/config.toml").write_text(
    f'[superlink]\ndefault = "here"\n[superlink.here]\naddress = "127.0.0.1:{port}"\ninsecure = true\n'
)
for _ in range(60):
    with socket.socket() as probe:
        if probe.connect_ex(("127.0.0.1", port)) == 0:
            break
    time.sleep(1)
config = f'study="{work}/study/flower" out="{work}/adapters"'
subprocess.run(["flwr", "run", ".", "--run-config", config], cwd=work / "app", check=True)

# 4. Start the hospitals: two with Cloister and one with Flower's SuperNode.
joined = []
for name in hospitals[:2]:
    invitation = f"{name}.cloister-study"
    cloister("invite", "--study", "study", "--hospital", name, "--server", f"http://127.0.0.1:{port}", "--out", invitation)
    flags = [word for column, value in columns.items() for word in (f"--{column}", value)]
    joined.append(
        cloister("join", invitation, "--approve", terms, "--state", f"at-{name}", "--data", f"{name}.csv", *flags, wait=False)
    )
own = {"study": work / "study/flower", "base": checkout / "assets/models/minilm-med", "data": work / "cedar.csv"}
node_config = " ".join(f'{name}="{value}"' for name, value in (own | columns).items())
started.append(
    subprocess.Popen(
        ["flower-supernode", "--insecure", "--superlink", f"127.0.0.1:{port}", "--node-config", node_config], cwd=work
    )
)
for hospital in joined:
    hospital.wait()

# 5. Evaluate the result on the test set.
flags = [word for column, value in columns.items() for word in (f"--{column}", value)]
cloister("evaluate", "--adapter", f"adapters/round-{rounds}", "--model", "minilm-med", "--data", "test.csv", "--task", "pair", "--part", "all", *flags)  # fmt: skip
print(next(work.glob("evaluate-*.log")).read_text())
for process in started:
    process.terminate()
