"""The peer of whole-study.ts: a study's steps on Flower with PyTorch and PEFT, in float32 and without dropout.

Usage: python flower_peer.py JOB.json server|HOSPITAL_NUMBER

The server and each hospital are one process that lasts for the whole study, connected by gRPC on loopback. Flower has
deprecated `start_server` and `start_client`, but they need the fewest processes: no SuperLink, SuperNodes or Ray.
In the first Flower round, each hospital fits a head on the frozen model's vectors and the server averages the heads.
Every later round is one step of FedSGD. The hospitals validate after each of the study's rounds, and test at the end.
A step reads as many tokens as the study's key passages have, but takes them from the start of each text.
Unlike the study, it has no word models, cross-validation, encryption, secure aggregation, audit log or saved state.
"""

import itertools
import json
import os
import sys
import time

os.environ.update(FLWR_TELEMETRY_ENABLED="0", HF_HUB_OFFLINE="1", TRANSFORMERS_VERBOSITY="error")

import flwr  # noqa: E402
import numpy as np  # noqa: E402
from flwr.common import EvaluateIns, FitIns, ndarrays_to_parameters, parameters_to_ndarrays  # noqa: E402

with open(sys.argv[1]) as file:
    JOB = json.load(file)
RECIPE, HOSPITALS, STEPS = JOB["recipe"], JOB["hospitals"], sum(JOB["steps"])
SHARPNESS = 4  # The pooling over a text's windows is that of docs/output-formats.md.


class FedSgd(flwr.server.strategy.FedAvg):
    """Applies Adam to the mean of the hospitals' gradients. The last two tensors are the head."""

    def __init__(self):
        super().__init__(min_available_clients=len(HOSPITALS), initial_parameters=ndarrays_to_parameters([]))
        self.result = {"steps": 0, "tokens": 0}

    def configure_fit(self, server_round, parameters, client_manager):
        clients = client_manager.sample(len(HOSPITALS), len(HOSPITALS))
        self.since = time.perf_counter()
        return [(client, FitIns(parameters, {"step": server_round - 1})) for client in clients]

    def aggregate_fit(self, server_round, results, failures):
        if failures:
            raise RuntimeError(failures)
        mean = parameters_to_ndarrays(super().aggregate_fit(server_round, results, failures)[0])
        step = server_round - 1
        if step == 0:
            self.values, self.moments = mean, [(np.zeros_like(one), np.zeros_like(one)) for one in mean]
            self.result["linearSeconds"] = time.perf_counter() - self.since
            return ndarrays_to_parameters(self.values), {}
        clip = min(1, 1 / (np.sqrt(sum((one**2).sum() for one in mean)) + 1e-6))
        rates = [RECIPE["learningRate"]] * (len(mean) - 2) + [RECIPE["headLearningRate"]] * 2
        for values, (first, second), gradient, rate in zip(self.values, self.moments, mean, rates):
            first += 0.1 * (clip * gradient - first)
            second += 0.001 * ((clip * gradient) ** 2 - second)
            change = first / (1 - 0.9**step) / (np.sqrt(second / (1 - 0.999**step)) + 1e-8)
            values -= rate * (1 - (step - 1) / STEPS) * change
        self.result["steps"] += 1
        self.result["tokens"] += sum(result.metrics["tokens"] for _, result in results)
        return ndarrays_to_parameters(self.values), {}

    def configure_evaluate(self, server_round, parameters, client_manager):
        if server_round - 1 not in itertools.accumulate(JOB["steps"], initial=0):
            return []
        request = EvaluateIns(parameters, {"tests": server_round - 1 == STEPS})
        return [(client, request) for client in client_manager.all().values()]

    def aggregate_evaluate(self, server_round, results, failures):
        if failures:
            raise RuntimeError(failures)
        loss, metrics = super().aggregate_evaluate(server_round, results, failures)
        self.result["testLoss"] = loss
        return loss, metrics


def serve():
    strategy = FedSgd()
    config = flwr.server.ServerConfig(num_rounds=1 + STEPS)
    flwr.server.start_server(server_address=JOB["address"], config=config, strategy=strategy)
    print(json.dumps(strategy.result))


def take_part(own):
    # Only hospitals import PyTorch. Importing pytorch_peer redirects stdout to stderr.
    sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../../src-enclave/programs/bench"))
    import torch
    from pytorch_peer import PooledEncoder

    torch.set_num_threads(JOB["threads"])
    torch.manual_seed(RECIPE["seed"])
    rank = RECIPE["rank"]
    model = PooledEncoder(JOB["model"], {"rank": rank, "alpha": 2 * rank, "targets": ["query", "value"]})
    trained = [one for one in model.parameters() if one.requires_grad]

    def vectors_of(rows):
        """Returns the mean of the hidden states of each window. Windows are sorted by length and padded in batches of 32."""
        windows = [torch.tensor(window) for row in rows for window in row["windows"]]
        order = torch.tensor([len(window) for window in windows]).argsort()
        vectors = []
        for batch in order.split(32):
            ids = torch.nn.utils.rnn.pad_sequence([windows[at] for at in batch], batch_first=True)
            mask = (ids > 0).unsqueeze(-1)
            hidden = model.encoder(input_ids=ids, attention_mask=mask.squeeze(-1)).last_hidden_state
            vectors.append((hidden * mask).sum(1) / mask.sum(1))
        return torch.cat(vectors)[order.argsort()]

    def loss_of(rows, vectors):
        by_text = model.head(vectors).split([len(row["windows"]) for row in rows])
        logits = torch.stack([((SHARPNESS * one).logsumexp(0) - np.log(len(one))) / SHARPNESS for one in by_text])
        return torch.nn.functional.cross_entropy(logits, torch.tensor([row["label"] for row in rows]))

    def fit_head():
        with torch.no_grad():
            vectors = vectors_of(own["train"])
        optimiser = torch.optim.LBFGS(model.head.parameters(), max_iter=20, line_search_fn="strong_wolfe")

        def objective():
            optimiser.zero_grad()
            loss = loss_of(own["train"], vectors) + 0.01 * model.head.weight.square().sum()
            loss.backward()
            return loss

        optimiser.step(objective)

    def load(parameters):
        for tensor, values in zip(trained, parameters):
            tensor.data.copy_(torch.from_numpy(values))

    # As in the study, a hospital's share of each batch is its share of all rows.
    pace = RECIPE["batch"] * len(own["train"]) / sum(len(hospital["train"]) for hospital in HOSPITALS)
    tokens_per_row = JOB["tokens"] / (STEPS * RECIPE["batch"])

    def shortened(row):
        ends = np.cumsum([len(window) for window in row["windows"]])
        return {**row, "windows": row["windows"][: 1 + abs(ends - tokens_per_row).argmin()]}

    shuffled = itertools.cycle(shortened(own["train"][at]) for at in torch.randperm(len(own["train"])))

    class Hospital(flwr.client.NumPyClient):
        def fit(self, parameters, config):
            if config["step"] == 0:
                fit_head()
                return [one.detach().numpy() for one in trained], len(own["train"]), {}
            load(parameters)
            rows = list(itertools.islice(shuffled, int(config["step"] * pace) - int((config["step"] - 1) * pace)))
            model.zero_grad()
            loss_of(rows, vectors_of(rows)).backward()
            tokens = sum(len(window) for row in rows for window in row["windows"])
            return [one.grad.numpy() for one in trained], len(rows), {"tokens": tokens}

        @torch.no_grad()
        def evaluate(self, parameters, config):
            load(parameters)
            for name in ["val", "test"] if config["tests"] else ["val"]:
                loss = loss_of(own[name], vectors_of(own[name]))
            return float(loss), len(own[name]), {}

    flwr.client.start_client(server_address=JOB["address"], client=Hospital().to_client(), insecure=True)


if sys.argv[2] == "server":
    serve()
else:
    take_part(HOSPITALS[int(sys.argv[2])])
