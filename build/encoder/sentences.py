"""Composes the statements of the distillation, in the form in which the reader of a note's structure returns them.

A finding stands between « and », after the letter of its status: «Dpneumonia» is denied. Only the student reads the words between ‹ and ›.
"""

import json
import random
import re
from pathlib import Path

# The samples and the held-out notes are about these findings, so the encoder never sees them.
HELD_OUT = re.compile(r"(?i)th?romb|embol|clot|pneumothora|collapsed lung|pancreatit|\b(dvt|pe|vte|ctpa|ptx)s?\b")
# Affirmed, denied, a relative's (family), hypothetical, general information, past and uncertain.
STATUSES = "ADFHGPU"
FINDING = re.compile(r"«(.)(.*?)»")
# A real sentence with one of these words may qualify a finding, so it cannot serve as an affirmed one.
CUE = re.compile(
    r"(?i)n't|\b(no|not|none|nor|never|without|negative|den(y|ie)\w*|absen\w+|free|exclu\w+|rul\w+ out|prevent\w*|prophyla\w+|risks?|if"
    r"|famil\w+|\w*(mother|father|parent)s?|sisters?|brothers?|aunts?|uncles?|siblings?|sons?|daughters?|mom|dad"
    r"|history|past|previous\w*|prior|years ago|status post|(19|20)\d\d|possibl\w+|suspect\w+|question\w*)\b"
)
# In real notes, the rest of a simple sentence after one of these cues has that status.
REAL_CUES = {
    "D": r"no (?:evidence|history|signs?) of|denie[sd](?: any)?|negative for|no",
    "F": r"family history of|(?:mother|father|sister|brother) (?:had|has|died of|died from|with)",
    "P": r"(?:a|past|medical|prior) history of|status post",
}
NEW_CLAUSE = re.compile(r"(?i)\b(but|although|except|longer|change|he|she|is|was|were|are|has|that|who|other|present\w+)\b")
NOUN_PHRASE = re.compile(r"\b(?:with|of|had|has|developed) ((?:[a-z]{4,} ){0,2}[a-z]{4,})(?=[,.]| and | or | in | was | were )")
SHARES = {
    "real": 17,
    "marked": 3,
    "information": 2,
    "affirmed": 21,
    "mixed": 9,
    "denied": 16,
    "family": 3,
    "hypothetical": 7,
    "general": 1,
    "past": 4,
    "uncertain": 4,
    "section": 10,
    "german": 3,
    "spanish": 3,
}


def read_rows(path: Path) -> list[dict]:
    return [json.loads(line) for line in path.open(encoding="utf-8")]


def sentences_in(texts: list[str]) -> list[str]:
    found = {one.strip().rstrip(".") for text in texts for one in re.split(r"(?<=[.?])\s+|\n", text)}
    return sorted(one for one in found if 8 < len(one) < 200 and not HELD_OUT.search(one) and not re.search("[«»‹›]", one))


def read_templates() -> dict[str, list[str]]:
    _, *parts = re.split(r"(?m)^\[(\w+)\]\n", Path(__file__).with_name("templates.txt").read_text("utf-8"))
    return {name: entries.strip().split("\n") for name, entries in zip(parts[::2], parts[1::2])}


def marked_by_rule(sentences: list[str]) -> list[str]:
    return [
        f"{found[1]}{found[2]} «{status}{found[3]}»"
        for status, cue in REAL_CUES.items()
        for found in map(re.compile(rf"(?i)(.*?)\b({cue}) ([\w ,/-]+)").fullmatch, sentences)
        if found and not CUE.search(found[1] + found[3]) and not NEW_CLAUSE.search(found[3])
    ]


def patient_information(pages: list[dict]) -> list[str]:
    """Returns the sentences of health information pages that name the page's subject."""
    return [
        f"{found[1]}«G{found[2]}»{found[3]}"
        for page in pages
        for found in map(re.compile(rf"(?i)(.*?)\b({re.escape(page['focus'])})\b([^?]*)").fullmatch, sentences_in([page["answer"]]))
        if found and 40 < len(found[0]) < 130
    ]


class Composer:
    def __init__(self, data: Path):
        self.templates = read_templates()
        notes = sentences_in([row["answer"] for row in read_rows(data / "mts-dialog.jsonl")])
        abstracts = sentences_in([row["context"] for row in read_rows(data / "pubmedqa.jsonl")])
        pages = [row for row in read_rows(data / "medquad.jsonl") if row["focus"] and row["source"] not in ("GARD", "GHR")]
        real = [[one for one in source if not CUE.search(one)] for source in (notes, abstracts)]
        self.sentences = {"real": real, "marked": [marked_by_rule(notes)], "information": [patient_information(pages)]}
        sources = [
            {row["text"][span["start"] : span["end"]] for row in read_rows(data / "ncbi-disease.jsonl") for span in row["spans"]},
            {page["focus"] for page in pages},
            *({phrase for one in source for phrase in NOUN_PHRASE.findall(one)} for source in real),
            {short for one in notes + abstracts for short in re.findall(r"\b[A-Z]{2,4}\b", one)},
            {self.draw("acute") for _ in range(3000)},
        ]
        self.findings = [
            sorted(one for one in source if re.fullmatch(r"[\w' -]{2,34}", one) and not HELD_OUT.search(one) and not CUE.search(one))
            for source in sources
        ]

    def finding(self) -> str:
        [source] = random.choices(self.findings, [2, 4, 2, 1, 2, 4])
        before = f"{self.draw('modifier')} " if random.random() < 0.3 else ""
        after = self.fill(" {in|in|of} {the|the|your|his} <place>") if random.random() < 0.12 else ""
        return before + random.choice(source) + after

    def listed(self, joint: str) -> str:
        *others, last = [self.finding() for _ in range(random.choices([1, 2, 3, 5, 9], [84, 9, 4, 2, 1])[0])]
        return f"{', '.join(others)} {joint} {last}" if others else last

    def draw(self, name: str) -> str:
        status, _, source = name.partition("_")
        if status in STATUSES:
            joint = random.choice(["and", "and", ","] if status in "AFP" else ["or", "or", "or", "and", "/", ","])
            return f"«{status}{self.draw(source) if source else self.listed(joint)}»"
        if name == "one":
            return self.finding()
        if name in self.templates:
            return self.fill(random.choice(self.templates[name]))
        return random.choice(random.choice(self.sentences[name]))

    def fill(self, template: str) -> str:
        chosen = re.sub(r"\{(.*?)\}", lambda found: random.choice(found[1].split("|")), template)
        return re.sub(r"<(\w+)>", lambda found: self.draw(found[1]), chosen)

    def text(self) -> str:
        """Returns a statement, often under a heading that does not change its meaning. Some run on into a second one."""
        [kind] = random.choices(list(SHARES), list(SHARES.values()))
        text = self.draw(kind)
        if kind in ("section", "german", "spanish"):
            return text
        if random.random() < 0.08:
            text = self.fill("{<when>|<routine>}{,|;|, and} ") + text
        if random.random() < 0.08:
            text += self.fill("{,|;| -|, and} <routine>")
        elif random.random() < 0.06:
            text += self.fill("{.|;} {<real>|<affirmed>|<denied>}")
        return self.fill("{||‹<heading>: ›}") + text + self.fill("{|||||||‹.›}")
