"""Converts the published files of public datasets to the tables and splits that the benchmarks read.

Usage: python3 tests/bench/comparison/prepare.py DOWNLOADS DATA_FOLDER

DOWNLOADS holds the unpacked datasets, in any subfolders. tests/bench/README.md says where they are published.
"""

import csv
import json
import random
import sys
from pathlib import Path
from xml.etree import ElementTree

# Random draws that the manual's figures rest on: the subsets of two tables, and the splits of five.
DRAWN = json.loads((Path(__file__).parent / "row-numbers.json").read_text("utf-8"))


def find(downloads, name):
    for path in sorted(downloads.rglob(name)):
        return path
    raise FileNotFoundError(f"{downloads} does not contain {name}.")


def lines(path):
    return [line for line in path.read_text("utf-8").split("\n") if line.strip()]


def table(path):
    with path.open(encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


def codiesp(downloads, texts="text_files_en"):
    for name, part in [("train", "train"), ("dev", "validation"), ("test", "test")]:
        diagnoses = find(downloads, f"{name}D.tsv")
        codes = {}
        for line in lines(diagnoses):
            report, code = line.split("\t")
            codes.setdefault(report, set()).add(code.upper())
        for report, labels in sorted(codes.items()):
            text = (diagnoses.parent / texts / f"{report}.txt").read_text("utf-8").strip()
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
        yield {"symptoms": row["text"].strip(), "condition": row["label"].lower()}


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


def ncbi(downloads):
    # The files have PubTator's format: a title line, an abstract line, and one line for each mention. One training abstract occurs twice.
    for name, part in [("train", "train"), ("develop", "validation"), ("test", "test")]:
        articles = {}
        for block in find(downloads, f"NCBI{name}set_corpus.txt").read_text("utf-8").strip().split("\n\n"):
            title, abstract, *mentions = block.strip("\n").split("\n")
            text = " ".join(line.split("|", 2)[2] for line in [title, abstract])
            offsets = sorted(tuple(map(int, line.split("\t")[1:3])) for line in mentions)
            spans = [{"start": start, "end": end, "label": "Disease"} for start, end in offsets]
            articles.setdefault(title.split("|")[0], {"part": part, "text": text, "spans": spans})
        yield from ({"id": pmid, **article} for pmid, article in articles.items())


def mts_dialog(downloads):
    for name, part in [("TrainingSet", "train"), ("ValidationSet", "validation"), ("TestSet-1", "test"), ("TestSet-2", "test")]:
        for row in table(find(downloads, f"Main-Dataset/MTS-Dialog-{name}*.csv")):
            texts = {"text": row["dialogue"], "label": row["section_header"], "answer": row["section_text"]}
            yield {"id": f"{name}-{row['ID']}", "part": part, **{key: text.strip() for key, text in texts.items()}}


def single_event(row):
    """Returns the drug and the effect of a short PHEE sentence, or None unless it has one adverse event with one of each."""
    events = row["annotations"][0]["events"]
    if [event["event_type"] for event in events] != ["Adverse_event"] or len(row["context"].split()) > 30:
        return None
    arguments = {"drug": events[0].get("Treatment", {}).get("Drug", {}), "effect": events[0].get("Effect", {})}
    phrases = {name: {phrase for mention in argument.get("text", []) for phrase in mention} for name, argument in arguments.items()}
    return {name: own.pop() for name, own in phrases.items()} if all(len(own) == 1 for own in phrases.values()) else None


def phee(downloads):
    # The published parts share articles, so an article stays in the first part that takes it.
    taken = set()
    for name, part, count in [("test", "test", 100), ("dev", "validation", 32), ("train", "train", 640)]:
        rows = []
        for row in map(json.loads, lines(find(downloads, f"data/json/{name}.json"))):
            article, event = row["id"].split("_")[0], single_event(row)
            if event and article not in taken:
                answer = json.dumps(event, ensure_ascii=False)
                rows.append({"id": row["id"], "article": article, "part": part, "text": row["context"], "answer": answer})
        random.Random(1).shuffle(rows)
        taken.update(row["article"] for row in rows[:count])
        yield from rows[:count]


def drawn_rows(name, rows):
    if len(rows) != DRAWN["rows"].get(name, len(rows)):
        raise ValueError(f"The download has {len(rows)} rows, but the splits are for a version with {DRAWN['rows'][name]}.")
    return [rows[row] for row in DRAWN["subsets"].get(name, range(len(rows)))]


def write_splits(out, tables):
    splits = {
        task: {**split, "labels": sorted({row[split["label"]] for row in tables[split["file"]]})}
        for task, split in DRAWN["splits"].items()
        if split["file"] in tables
    }
    (out / "splits.json").write_text(json.dumps(splits), "utf-8")
    if events := tables.get("adverse-events.jsonl"):
        parts = {key: [at for at, row in enumerate(events) if row["part"].startswith(key)] for key in ["train", "val", "test"]}
        (out / "adverse-events-split.json").write_text(json.dumps(parts), "utf-8")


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
    "codiesp-es.jsonl": lambda downloads: codiesp(downloads, "text_files"),
    "ade.csv": ade,
    "rqe_train.csv": rqe,
    "symptoms.csv": symptoms,
    "medical_abstracts.csv": abstracts,
    "medquad.jsonl": medquad,
    "ncbi-disease.jsonl": ncbi,
    "mts-dialog.jsonl": mts_dialog,
    "adverse-events.jsonl": phee,
}


def main(downloads, out):
    out.mkdir(parents=True, exist_ok=True)
    tables = {}
    for name, read in READERS.items():
        try:
            tables[name] = drawn_rows(name, list(read(downloads)))
        except (FileNotFoundError, ValueError) as error:
            print(f"{name} was not written: {error}", file=sys.stderr)
        else:
            write(out / name, tables[name])
            print(f"{name}: {len(tables[name])} rows")
    if not tables:
        return 1
    write_splits(out, tables)
    return 0


if __name__ == "__main__":
    sys.exit(main(*map(Path, sys.argv[1:])) if len(sys.argv) == 3 else __doc__)
