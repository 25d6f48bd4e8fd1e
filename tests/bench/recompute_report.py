"""Recomputes the figures in an office's report from the hospitals' predictions (recomputed-study.ts).

It follows docs/results.md and docs/results.md#read-a-studys-results, and uses none of Cloister's code. It needs pandas, scikit-learn,
statsmodels and beautifulsoup4. Variances come from statsmodels' cluster-robust regression.
"""
import json, re, sys
from pathlib import Path

import numpy as np
import pandas as pd
from bs4 import BeautifulSoup
from scipy.optimize import brentq
from scipy.stats import hmean
from sklearn.metrics import brier_score_loss, f1_score, roc_auc_score
from statsmodels.regression.linear_model import OLS
from statsmodels.stats.proportion import proportion_confint

HOSPITALS = ["ash", "birch", "cedar"]
folder = Path(sys.argv[1])


def read(name, model):
    rows, predicted = pd.read_json(folder / f"{name}.jsonl", lines=True), pd.read_csv(folder / f"{name}-{model}.csv")
    split = json.loads((folder / f"{name}.split.json").read_text())
    rows = rows.assign(hospital=name, case=rows.adverse == "yes", said=predicted.label == "yes", score=predicted["p(yes)"])
    train, test = rows.iloc[split["train"]], rows.iloc[split["test"]]
    kept = test[~test.pmid.isin(train.pmid) & ~test.sentence.isin(train.sentence)].sort_values("score")
    groups = len(kept) // 5
    group = np.searchsorted(np.arange(groups) * len(kept) // groups, np.arange(len(kept)), side="right")
    return kept.assign(grouped=kept.score.groupby(group).transform("mean")), len(train), len(test) - len(kept)


def trust(residuals):
    return 1 - (residuals**4).sum() / (residuals**2).sum() ** 2


def shrunk(ratio, residuals, cautious):
    return cautious + trust(residuals) * (ratio - cautious)


def largest(rows):
    return (rows.pmid.value_counts() ** 2).sum() / len(rows)


def design_effect(rows):
    right = (rows.case == rows.said).astype(float)
    fit = OLS(right, np.ones(len(rows))).fit(cov_type="cluster", cov_kwds={"groups": rows.pmid})
    ratio = fit.bse.iloc[0] ** 2 * len(rows) / right.var(ddof=0)
    return np.clip(shrunk(ratio, fit.resid.groupby(rows.pmid).sum(), largest(rows)), 1, largest(rows))


def wilson(share, size):
    return np.array([share, *proportion_confint(share * size, size, method="wilson")])


def proportion(rows):
    inflated = sum(round(len(own) * design_effect(own)) for _, own in rows.groupby("hospital"))
    return 100 * wilson((rows.case == rows.said).mean(), len(rows) ** 2 / inflated)


def newcombe(area, m, n):
    return area * (1 - area) * (1 + ((m + n) / 2 - 1) * ((1 - area) / (2 - area) + area / (1 + area))) / (m * n)


def ranking(rows):
    """Returns a hospital's weight, AUROC, variance ratio, variance in units of AUROC (1 - AUROC), and its patients' residuals."""
    cases, others, area = rows[rows.case], rows[~rows.case], roc_auc_score(rows.case, rows.score)
    won = (1 + np.sign(np.subtract.outer(cases.score.values, others.score.values))) / 2
    sides = [pd.Series((won.mean(axis) - area) / len(own) / np.sqrt(1 - 1 / own.pmid.nunique()), own.pmid) for axis, own in [(1, cases), (0, others)]]
    residuals, (m, n) = pd.concat(sides).groupby(level=0).sum(), won.shape
    cautious, patients = (n * largest(cases) + m * largest(others)) / len(rows), [cases.pmid.nunique(), others.pmid.nunique()]
    ratio = shrunk((residuals**2).sum() / newcombe(area, m, n), residuals, cautious)
    ratio += (cautious - ratio) / min(patients)
    typical = [size / count * hmean(5 * np.ceil(count / 5) - np.arange(5)) for size, count in zip((m, n), patients)]
    variance = ratio * newcombe(area, *typical) / (area * (1 - area))
    return (5 * np.ceil(np.array([m, n]) / 5)).prod(), area, float(f"{ratio:.2g}"), float(f"{variance:.2g}"), residuals


def rankings(rows):
    *numbers, residuals = zip(*(ranking(own) for _, own in rows.groupby("hospital")))
    return *np.array(numbers), residuals


def lead(rows, others):
    """Returns the difference in AUROC within hospitals, with Zou and Donner's interval."""
    (weights, *_, first, of_first), (*_, second, of_second) = rankings(rows), rankings(others)
    correlations = [a @ b / np.sqrt((a @ a) * (b @ b)) * min(trust(a), trust(b)) for a, b in zip(of_first, of_second)]
    r = weights**2 @ (correlations * np.sqrt(first * second)) / np.sqrt((weights**2 @ first) * (weights**2 @ second))
    (a, a_low, a_high), (b, b_low, b_high) = (measures(own)["AUROC within hospitals"] for own in (rows, others))
    margin = lambda x, y: np.sqrt(x**2 - 2 * r * x * y + y**2)
    return a - b + np.array([0, -margin(a - a_low, b_high - b), margin(a_high - a, b - b_low)])


def measures(rows):
    weights, areas, ratios, variances, _ = rankings(rows)
    area, error = (areas[0], 0) if len(areas) == 1 else (roc_auc_score(rows.case, rows.grouped), 2.5 * len(areas) / len(rows))

    def margin(limit):
        variance = lambda at: np.average(ratios, weights=weights) * newcombe(at, rows.case.sum(), (~rows.case).sum())
        return np.hypot(brentq(lambda at: (at - area) ** 2 - 1.96**2 * variance(at), area, limit) - area, error)

    return {
        "Documents": len(rows),
        "Patients": rows.pmid.nunique(),
        "Positives": rows.case.sum(),
        "Threshold": 100 * json.loads((folder / "ash/SIMULATED-adapter/decision.json").read_text())["finding"]["threshold"],
        "True positives": (rows.said & rows.case).sum(),
        "False positives": (rows.said & ~rows.case).sum(),
        "Sensitivity": proportion(rows[rows.case]),
        "Specificity": proportion(rows[~rows.case]),
        "PPV": proportion(rows[rows.said]),
        "NPV": proportion(rows[~rows.said]),
        "Accuracy": proportion(rows),
        "F1": 100 * f1_score(rows.case, rows.said),
        "AUROC": [area, area - margin(0), area + margin(1)],
        "AUROC within hospitals": wilson(np.average(areas, weights=weights), weights.sum() ** 2 / (weights**2 @ variances)),
        "Brier score": brier_score_loss(rows.case, rows.score),
    }


def cells_with_values(page, rows, *others):
    columns = [measures(own) for own in (rows, *others)]
    for table in page.find_all("table"):
        head, *lines = [[cell.get_text().strip() for cell in line.find_all(["th", "td"])] for line in table.find_all("tr")]
        for name, *cells in lines:
            if head[0] == "Measure":
                yield from ((f"{name}, {title}", cell, own[name]) for title, cell, own in zip(head[1:], cells, columns, strict=True) if cell != "–")
            elif head[0] == "Hospital":
                own = measures(rows if name.startswith("Pooled") else rows[rows.hospital == name])
                yield from ((f"{name}, {column}", cell, own[column]) for column, cell in zip(head[1:], cells))
            elif head[0] == "Predicted probability" and name[0].isdigit():
                own = rows[10 * np.floor(10 * rows.grouped) == int(name.split("–")[0])]
                yield name, " ".join(cells), [len(own), 100 * own.grouped.mean(), *100 * wilson(own.case.mean(), len(own))]


def sentences_with_values(text, rows, *others):
    own, (_, trained, leaked) = measures(rows), zip(*(read(name, "model") for name in HOSPITALS))
    cases, rest = own["Positives"], len(rows) - own["Positives"]
    hanley = (0.85 * 0.15 + (cases - 1) * (0.85 / 1.15 - 0.85**2) + (rest - 1) * (2 * 0.85**2 / 1.85 - 0.85**2)) / (cases * rest)
    summary = ["True positives", "Positives", "False positives", "Sensitivity", "Specificity", "AUROC", "AUROC within hospitals"]
    patterns = {
        r"Training used ([\d,]+)": sum(trained),
        r"leave out ([\d,]+)": sum(leaked),
        r"With (\d+) test cases.*?interval of (\S+)%.*?±(\S+)\.": [cases, *100 * wilson(0.8, cases)[1:], 1.96 * np.sqrt(hanley)],
        r"was evaluated on (.*?) \(Table 1": np.hstack([len(rows), len(HOSPITALS), *(own[name] for name in summary)]),
    }
    for name, other in zip(["Word-count baseline", "Local-only training"], others):
        patterns[rf"{name}: the study.*?hospitals (\S+) 95% CI (.*?)\)"] = lead(rows, other)
    return [(pattern, " ".join(re.search(pattern, text).groups()), values) for pattern, values in patterns.items()]


models = [pd.concat([read(name, model)[0] for name in HOSPITALS], ignore_index=True) for model in ["model", "baseline", "alone"]]
pages = [BeautifulSoup(file.read_text(), "html.parser") for file in (folder / "study/results").glob("*.html")]
page = next(one for one in pages if one.html["lang"].startswith("en"))
agreements = []
for name, cell, values in [*sentences_with_values(" ".join(page.get_text().split()), *models), *cells_with_values(page, *models)]:
    for printed, value in zip(re.findall(r"-?\d+(?:\.\d+)?", cell.replace(",", "").replace("−", "-")), np.atleast_1d(values), strict=True):
        # A number agrees if it is within one unit of its last digit.
        agreements.append(abs(float(printed) - value) < 10 ** -len(printed.partition(".")[2]))
        if not agreements[-1]:
            print(f"{name}: the report has {printed}, and the predictions give {value:.4f}")
print(f"{sum(agreements)} of {len(agreements)} numbers agree")
sys.exit(not all(agreements))
