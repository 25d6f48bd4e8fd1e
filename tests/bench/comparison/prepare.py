"""Converts the published files of the comparison's datasets to the tables that `npm run study` reads.

Usage: python3 tests/bench/comparison/prepare.py DOWNLOADS DATA_FOLDER

DOWNLOADS holds the unpacked datasets, in any subfolders. docs/reference/study/README.md says where they are published.
"""

import csv
import json
import sys
from pathlib import Path
from xml.etree import ElementTree


def find(downloads, name):
    for path in sorted(downloads.rglob(name)):
        return path
    raise FileNotFoundError(f"{downloads} does not contain {name}.")


def lines(path):
    return [line for line in path.read_text("utf-8").split("\n") if line.strip()]


def table(path):
    with path.open(encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


def codiesp(downloads):
    for name, part in [("train", "train"), ("dev", "validation"), ("test", "test")]:
        diagnoses = find(downloads, f"{name}D.tsv")
        codes = {}
        for line in lines(diagnoses):
            report, code = line.split("\t")
            codes.setdefault(report, set()).add(code.upper())
        for report, labels in sorted(codes.items()):
            text = (diagnoses.parent / "text_files_en" / f"{report}.txt").read_text("utf-8").strip()
            label = "cancer" if any(code.startswith("C") for code in labels) else "no cancer"
            yield {"id": report, "part": part, "text": text, "labels": sorted(labels), "label": label}


def ade(downloads):
    # A sentence has one line for each of its relations.
    for pmid, sentence in dict.fromkeys(tuple(line.split("|")[:2]) for line in lines(find(downloads, "DRUG-AE.rel"))):
        yield {"pmid": pmid, "sentence": sentence, "adverse": "yes"}
    for line in lines(find(downloads, "ADE-NEG.txt")):
        pmid, _, sentence = line.split(" ", 2)
        yield {"pmid": pmid, "sentence": sentence, "adverse": "no"}


def rqe(downloads):
    for pair in ElementTree.parse(find(downloads, "RQE_Train_8588_AMIA2016.xml")).iter("pair"):
        questions = {name: " ".join(pair.findtext(name).split()) for name in ["chq", "faq"]}
        yield {"pid": pair.get("pid"), **questions, "entails": pair.get("value")}


def symptoms(downloads):
    for row in table(find(downloads, "Symptom2Disease.csv")):
        yield {"symptoms": row["text"], "condition": row["label"].lower()}


def abstracts(downloads):
    return table(find(downloads, "medical_tc_test.csv"))


def medquad(downloads):
    for path in sorted(find(downloads, "1_CancerGov_QA").parent.glob("*/*.xml")):
        document = ElementTree.parse(path)
        focus = (document.findtext("Focus") or "").strip()
        for pair in document.iter("QAPair"):
            question, answer = (" ".join((pair.findtext(name) or "").split()) for name in ["Question", "Answer"])
            # The answers of three collections were removed for copyright reasons.
            if answer:
                yield {"focus": focus, "qtype": pair.find("Question").get("qtype"), "question": question, "answer": answer}


def write(path, rows):
    with path.open("w", encoding="utf-8", newline="") as file:
        if path.suffix == ".jsonl":
            file.writelines(json.dumps(row) + "\n" for row in rows)
        else:
            writer = csv.DictWriter(file, rows[0].keys())
            writer.writeheader()
            writer.writerows(rows)


READERS = {
    "codiesp-en.jsonl": codiesp,
    "ade.csv": ade,
    "rqe_train.csv": rqe,
    "symptoms.csv": symptoms,
    "medical_abstracts.csv": abstracts,
    "medquad.jsonl": medquad,
}


def main(downloads, out):
    out.mkdir(parents=True, exist_ok=True)
    status = 0
    for name, read in READERS.items():
        try:
            rows = list(read(downloads))
        except FileNotFoundError as error:
            print(f"{name} was not written: {error}", file=sys.stderr)
            status = 1
        else:
            write(out / name, rows)
            print(f"{name}: {len(rows)} rows")
    return status


if __name__ == "__main__":
    sys.exit(main(*map(Path, sys.argv[1:])) if len(sys.argv) == 3 else __doc__)
