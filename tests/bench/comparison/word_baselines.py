"""Prints the test scores of a model without a language model, with the settings that are best on the validation set.

A classifier is scikit-learn's TF-IDF with logistic regression, and an entity recogniser is a CRF on word features. `npm run study` calls
this script with the flags of `cloister train`. It needs the packages scikit-learn and sklearn-crfsuite.
"""

import argparse
import json
import re
from collections.abc import Iterator
from itertools import product
from pathlib import Path

import numpy as np
from scipy.sparse import csr_matrix, hstack
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.linear_model import LogisticRegression
from sklearn.metrics import roc_auc_score
from sklearn_crfsuite import CRF

TERMS = [{}, {"stop_words": "english"}, {"ngram_range": (1, 2)}, {"analyzer": "char_wb", "ngram_range": (4, 5)}]
PENALTIES = [1, 20, 200]
HELD_OUT = ("val", "test")

Split = dict[str, list[int]]
# For each measure, the validation score and the test score of one setting.
Scores = dict[str, list[float]]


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


def classifiers(columns: list[list[str]], labels: np.ndarray, split: Split, minimums: list[int]) -> Iterator[Scores]:
    for features in (one for min_rows in minimums for one in feature_sets(columns, split["train"], min_rows)):
        parts = [(features[split[part]], labels[split[part]]) for part in HELD_OUT]
        for c in PENALTIES:
            model = LogisticRegression(C=c, class_weight="balanced", max_iter=1000).fit(features[split["train"]], labels[split["train"]])
            scores = {"accuracy": [model.score(*part) for part in parts]}
            if len(model.classes_) == 2:
                scores["auroc"] = [roc_auc_score(truth, model.decision_function(rows)) for rows, truth in parts]
            yield scores


def word_features(words: list[str], at: int) -> list[str]:
    word = words[at].lower()
    features = [f"{size}:{affix}" for size in range(2, 6) for affix in (f"{word[:size]}-", f"-{word[-size:]}")]
    for place in range(max(0, at - 2), min(len(words), at + 3)):
        shape = re.sub(r"\d+", "0", re.sub("[a-z]+", "a", re.sub("[A-Z]", "A", words[place])))
        features += [f"{place - at}:{feature}" for feature in (words[place].lower(), f"~{words[place][-3:]}", f"#{shape}")]
    return features


def tag_of(word: re.Match, spans: list[dict]) -> str:
    for span in spans:
        if span["start"] < word.end() and word.start() < span["end"]:
            return f"{'B' if word.start() <= span['start'] else 'I'}-{span['label']}"
    return "O"


def entities(sentences: list[list[str]]) -> set[tuple]:
    found = []
    for row, tags in enumerate(sentences):
        for at, tag in enumerate(tags):
            if tag.startswith("I") and at > 0 and tags[at - 1][2:] == tag[2:]:
                found[-1] += (at,)
            elif tag != "O":
                found.append((row, tag[2:], at))
    return set(found)


def recognisers(texts: list[str], cells: list[str], split: Split) -> Iterator[Scores]:
    words = [list(re.finditer(r"\w+|\S", text)) for text in texts]
    features = [[word_features([word[0] for word in own], at) for at in range(len(own))] for own in words]
    tags = [[tag_of(word, json.loads(cell)) for word in own] for own, cell in zip(words, cells)]
    parts = {part: ([features[row] for row in rows], [tags[row] for row in rows]) for part, rows in split.items()}
    for c1, c2 in product([0, 0.03, 0.3], [0.001, 0.03, 0.3]):
        model = CRF(c1=c1, c2=c2, max_iterations=200, all_possible_transitions=True).fit(*parts["train"])
        pairs = [(entities(model.predict(parts[part][0])), entities(parts[part][1])) for part in HELD_OUT]
        yield {"microF1": [2 * len(given & wanted) / (len(given) + len(wanted)) for given, wanted in pairs]}


def tuned(scores: list[list[float]]) -> float:
    best = max(validation for validation, _ in scores)
    # Small validation sets give ties, and no test score may break them.
    return float(np.mean([test for validation, test in scores if validation == best]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ["data", "split", "task", "text", "label"]:
        parser.add_argument(f"--{name}", required=True)
    parser.add_argument("--pair")
    parser.add_argument("--min-rows", type=int, nargs="+", default=[1, 5], help="how many rows must have a term; Cloister needs 5")
    flags, _ = parser.parse_known_args()
    rows = [json.loads(line) for line in Path(flags.data).open(encoding="utf-8")]
    split = json.loads(Path(flags.split).read_text("utf-8"))
    labels, *columns = ([row[name] for row in rows] for name in (flags.label, flags.text, flags.pair) if name)
    if flags.task == "spans":
        settings = list(recognisers(columns[0], labels, split))
    else:
        settings = list(classifiers(columns, np.array(labels), split, flags.min_rows))
    print(json.dumps({measure: tuned([scores[measure] for scores in settings]) for measure in settings[0]}))


if __name__ == "__main__":
    main()
