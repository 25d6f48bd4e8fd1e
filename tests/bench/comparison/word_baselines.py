"""Prints the test accuracy of scikit-learn's TF-IDF on the comparison's rows, with the settings that are best on the validation set.

    python tests/bench/comparison/tuned_tfidf.py OUT/unfinished

`npm run study -- DATA_FOLDER --out OUT` writes the rows to that folder. The second figure keeps only terms that five training rows have, as
Cloister's vocabularies must.
"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path

import numpy as np
from scipy.sparse import csr_matrix, hstack
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.linear_model import LogisticRegression

COLUMNS = {
    "cancer": ("label", ["text"]),
    "abstracts": ("condition_label", ["medical_abstract"]),
    "ade": ("adverse", ["sentence"]),
    "rqe": ("entails", ["chq", "faq"]),
    "symptoms": ("condition", ["symptoms"]),
}
TERMS = [{}, {"stop_words": "english"}, {"ngram_range": (1, 2)}, {"analyzer": "char_wb", "ngram_range": (4, 5)}]
PENALTIES = [1, 20, 200]


def feature_sets(columns: list[list[str]], train: list[int], min_rows: int) -> Iterator[csr_matrix]:
    """Yields the features of all rows for each kind of term. A pair gets its cosine, alone and beside the terms of both texts."""
    for terms in TERMS:
        vectorizer = TfidfVectorizer(sublinear_tf=True, min_df=min_rows, **terms).fit([texts[row] for texts in columns for row in train])
        first, *others = map(vectorizer.transform, columns)
        if not others:
            yield first
            continue
        cosine = csr_matrix(first.multiply(others[0]).sum(1))
        yield from (cosine, hstack([first, *others, cosine]).tocsr())


def tuned_accuracy(columns: list[list[str]], labels: np.ndarray, split: dict[str, list[int]], minimums: list[int]) -> float:
    scores = []
    for features in (one for min_rows in minimums for one in feature_sets(columns, split["train"], min_rows)):
        for c in PENALTIES:
            model = LogisticRegression(C=c, class_weight="balanced", max_iter=1000).fit(features[split["train"]], labels[split["train"]])
            scores.append([model.score(features[split[part]], labels[split[part]]) for part in ("val", "test")])
    best = max(validation for validation, _ in scores)
    # Small validation sets give ties, and no test score may break them.
    return float(np.mean([test for validation, test in scores if validation == best]))


def main(folder: Path) -> None:
    for name, (label, texts) in COLUMNS.items():
        rows = [json.loads(line) for line in (folder / f"{name}.jsonl").open(encoding="utf-8")]
        split = json.loads((folder / f"{name}.split.json").read_text("utf-8"))
        columns, labels = [[row[column] for row in rows] for column in texts], np.array([row[label] for row in rows])
        free, limited = (tuned_accuracy(columns, labels, split, minimums) for minimums in ([1, 5], [5]))
        print(f"{name}: {100 * free:.1f}, and {100 * limited:.1f} with the terms of five rows", flush=True)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(Path(sys.argv[1]))
