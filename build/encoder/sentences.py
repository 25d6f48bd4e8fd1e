"""Composes the texts of the distillation. In a text, each finding that the patient does not have stands between « and »."""

import json
import random
import re
from pathlib import Path

# The sample letters and the held-out sentences are about these findings, so the encoder never sees them.
HELD_OUT = re.compile(r"(?i)thromb|embol|clot|\b(dvt|pe|vte|ctpa)s?\b")
# A real sentence with one of these words may deny something, so it cannot serve as an affirmed one.
CUE = re.compile(
    r"(?i)n't|\b(no|not|none|nor|never|without|negative|den(y|ie)\w*|absen\w+|free|exclu\w+|rul\w+ out|prevent\w*|prophyla\w+|risks?|if"
    r"|famil\w+|\w*(mother|father|parent)s?|sisters?|brothers?|aunts?|uncles?|siblings?|sons?|daughters?|mom|dad)\b"
)
DENIAL = re.compile(r"(?i)(.*?\b(?:no (?:evidence|history|signs?) of|denie[sd](?: any)?|negative for|no)) ([\w ,/-]+)\.")
NEW_CLAUSE = re.compile(r"(?i)\b(but|and|although|except|longer|change|he|she|is|was|were|are|has|that|other)\b")
NOUN_PHRASE = re.compile(r"\b(?:with|of|had|has|developed) ((?:[a-z]{4,} ){0,2}[a-z]{4,})(?=[,.]| and | or | in | was | were )")
MODIFIERS = "a|a|a|an acute|acute|a small|a large|left|right|bilateral|mild|new|extensive|a left-sided|recurrent|proximal".split("|")
SHARES = {"real": 30, "real denial": 4, "affirmed": 20, "mixed": 9, "denied": 20, "family": 7, "hypothetical": 10}


def read_rows(path: Path) -> list[dict]:
    return [json.loads(line) for line in path.open(encoding="utf-8")]


def sentences_in(texts: list[str]) -> list[str]:
    found = {one.strip() for text in texts for one in re.split(r"(?<=[.?])\s+", text)}
    return sorted(one for one in found if 8 < len(one) < 170 and not HELD_OUT.search(one) and "«" not in one)


def read_templates() -> dict[str, list[str]]:
    _, *parts = re.split(r"(?m)^\[(\w+)\]\n", Path(__file__).with_name("templates.txt").read_text("utf-8"))
    return {name: entries.strip().split("\n") for name, entries in zip(parts[::2], parts[1::2])}


class Composer:
    def __init__(self, data: Path):
        self.templates = read_templates()
        notes = sentences_in([row["answer"] for row in read_rows(data / "mts-dialog.jsonl")])
        abstracts = sentences_in([row["context"] for row in read_rows(data / "pubmedqa.jsonl")])
        self.real = [[one for one in source if not CUE.search(one)] for source in (notes, abstracts)]
        denials = [found for found in map(DENIAL.fullmatch, notes) if found]
        self.denials = [f"{one[1]} «{one[2]}»." for one in denials if not CUE.search(one[2]) and not NEW_CLAUSE.search(one[2])]
        sources = [
            {row["text"][span["start"] : span["end"]] for row in read_rows(data / "ncbi-disease.jsonl") for span in row["spans"]},
            {row["focus"] or "" for row in read_rows(data / "medquad.jsonl") if row["source"] not in ("GARD", "GHR")},
            *({phrase for one in source for phrase in NOUN_PHRASE.findall(one)} for source in self.real),
            {short for one in notes + abstracts for short in re.findall(r"\b[A-Z]{2,4}\b", one)},
        ]
        self.findings = [
            sorted(one for one in source if re.fullmatch(r"[\w' -]{2,34}", one) and not HELD_OUT.search(one) and not CUE.search(one))
            for source in sources
        ]

    def finding(self) -> str:
        [source] = random.choices(self.findings, [2, 4, 3, 2, 2])
        before = f"{random.choice(MODIFIERS)} " if random.random() < 0.35 else ""
        after = self.fill(" {in|in|of} {the|the|your|his} <place>") if random.random() < 0.15 else ""
        return before + random.choice(source) + after

    def listed(self, joint: str) -> str:
        *others, last = [self.finding() for _ in range(random.choices([1, 2, 3], [16, 3, 1])[0])]
        return f"{', '.join(others)} {joint} {last}" if others else last

    def draw(self, name: str) -> str:
        if name == "A":
            return self.listed("and")
        if name == "D":
            return f"«{self.listed(random.choice(['or', 'or', 'or', 'and', '/']))}»"
        return self.fill(random.choice(self.templates[name]))

    def fill(self, template: str) -> str:
        chosen = re.sub(r"\{(.*?)\}", lambda found: random.choice(found[1].split("|")), template)
        return re.sub(r"<(\w+)>", lambda found: self.draw(found[1]), chosen)

    def sentence(self) -> str:
        [kind] = random.choices(list(SHARES), list(SHARES.values()))
        if kind == "real":
            return random.choice(random.choice(self.real))
        if kind == "real denial":
            return random.choice(self.denials)
        return self.fill("{|||||||||<when>, }") + self.draw(kind) + "."

    def text(self) -> str:
        """Returns one sentence, or a passage of about the length of a window of a long letter."""
        return " ".join(self.sentence() for _ in range(random.choice([1, 1, 1, 2, 3, 4, 5])))
