"""Reads a clinical note as statements, exactly as Cloister does for a model whose cloister.json has "statements": 1.

It is a translation of src-enclave/common/notes, whose comments give the reasons for each rule. It needs only the standard library.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple, Optional

ABBREVIATIONS = set("""
    approx bilat ca cf dr e.g evid fig i.e incl lt mr mrs poss prev prob prof rt st susp vs
    ausschl bzw chron d.h evtl fr ggf hinw inkl li nachw pat re sog u.a v.a z.a z.b z.n
    aprox dcha dcho dra izq izda izdo p.ej sr sra""".split())
OPEN_ENDINGS = set("""
    a an and any are as at but by denies for from had has have his in is neither no nor not of or showed than that the to was were with without your
    auf bei das der des die ein eine einer für im kein keine keinen mit oder ohne und von zum zur
    con de del el en la las los ni o para por que se sin un una y""".split())
OPEN_BEGINNINGS = set("""
    and are but is nor of or was were which excluded ruled
    aber oder und wurde wurden ausgeschlossen
    de del fue ni pero que y""".split())
HEADING_WORDS = set("""
    & active admission advice allergies and assessment background chief clinical complaint complications conclusion consent course current
    ddx diagnoses diagnosis differential discharge discussed dx exam examination explained family fh fhx final findings follow-up for history
    hospital hpi hx illness imp impression indication information investigations list medical medication medications new of past patient
    patients plan pmh pmhx present primary problem problems procedure progress question reason results risks secondary signs social
    summary surgical warning
    allergien anamnese aufklärung befund befunde beurteilung diagnose diagnosen epikrise familienanamnese fragestellung hauptdiagnose
    indikation komplikationen medikation nebendiagnosen procedere risiken sozialanamnese therapie verlauf vorerkrankungen
    actual alergias antecedentes clínico complicaciones conclusión consulta de diagnóstico diagnósticos diferencial enfermedad evolución
    exploración familiares física hallazgos juicio motivo personales principal riesgos tratamiento""".split())
DENIALS = set("nil no none not kein keine nicht ohne sin".split())
YES = "yes|y|true|present|ja|vorhanden|sí|si|presente|oui"
NO = "no|n|false|none|nil|absent|nein|keine|ninguno|ninguna|ausente|non"
ANSWER = f"(?:{YES}|{NO}|unknown|unsure|n/a|unbekannt|desconocido)"
VERDICT = "ruled out|excluded|unlikely|confirmed|negative|positive|ausgeschlossen|bestätigt|descartad[oa]|confirmad[oa]"
VERDICT_SENTENCE = f"(?i)(?:(?:this|it|these|both|dies|diese|esto) (?:[^ ]+ ){{1,3}}|not )?(?:{VERDICT})(?:$| (?:by|on|durch|por) )"
PAGE_NUMBER = r"(?i)(?:^| )(?:page|seite|p[aá]gina|pág\.) [0-9]+(?: ?(?:of|von|de|sur|di|van|/) ?[0-9]+|$)|^- ?[0-9]+ ?-$"
SPACE, STOPS = r"\x00-\x20\x85\xa0\u2000-\u200b\u202f\u3000\ufeff", ".:!?。：！？"
PIECE = rf"(\[[ _]{{0,3}}\]|\( \)|[☐□])|(\[ ?[xX✓✔] ?\]|\([xX]\)|[☒☑✓✔])|[|\[(]|[^{SPACE}{STOPS}|\[(☐□☒☑✓✔]+[{STOPS}]*|[{STOPS}]+"
SEPARATOR = r"(?:[:：?=|]| [-–]|\.{3})"
CHOICES = f"(?i)(?: [☐☒] {ANSWER}(?![^ ,;])){{2,4}}|(?: {ANSWER} [☐☒]){{2,4}}| [☐☒] {ANSWER}$"
ANSWERED = rf"(?i)(?: ?{SEPARATOR}){{1,3}} ?({ANSWER})(?:$| ?[,;|] ?| (?=\()| (?=(?:[^ ]+ ){{0,2}}[^ ]+: {ANSWER}(?![^ ,;])))"
LIST_MARKER = r"^(?:[-–*•·#=_]+(?!ve|[0-9])|\(?[0-9]{1,2}[.)](?= )|\(?[a-z]\)) ?"
LABEL = "^((?:[^ :：☐☒]{1,30} ){0,5}[^ :：☐☒]{1,30}) ?[:：] "
COLONS = (":", "：")
MIN_WIDTH, MAX_WIDTH, MAX_FOOTER_LINES, MAX_TITLE_WORDS, MAX_HEADING_LENGTH = 30, 140, 4, 6, 160


# Words


def starts_upper(word: str) -> bool:
    return word[:1] != word[:1].lower()


def starts_lower(word: str) -> bool:
    return word[:1] != word[:1].upper()


def ends_with_stop(word: str) -> bool:
    return bool(re.search('[.!?。！？]["”’)]?$', word))


def is_abbreviation(word: str) -> bool:
    return word.endswith(".") and word.lower().removeprefix("(")[:-1] in ABBREVIATIONS


def is_hyphenated(word: str) -> bool:
    return len(word) > 1 and word[-1] == "-" and unicodedata.category(word[-2]) == "Ll"


def are_separate(piece: str, following: str) -> bool:
    if re.search("[☐☒|。：！？]$", piece) or following[0] in "☐☒|":
        return True
    is_number = following[0] in "0123456789"
    if piece.endswith(":"):
        return not is_number and following[0] != "/"
    if not re.search(".[.!?]$", piece):
        return False
    if len(piece) == 2 and piece[0].isalpha():
        return starts_upper(following) and following != following.upper()
    return starts_upper(following) or (is_number and piece[-3:-1].isalpha())


def words_of(line: str) -> list[str]:
    words: list[list[str]] = []
    previous, previous_end = "", 0
    for found in re.finditer(PIECE, line):
        text, gap = "☐" if found[1] else "☒" if found[2] else found[0], line[previous_end : found.start()]
        if re.search("\t| {3}", gap) and previous[-1:].isalnum() and text[0].isalnum():
            words.append(["|"])
        if gap or not words or are_separate(previous, text):
            words.append([])
        words[-1].append(text)
        previous, previous_end = text, found.end()
    return ["".join(pieces) for pieces in words]


# Check boxes and answers


def is_answer(text: str) -> bool:
    return bool(re.fullmatch(rf"(?i){ANSWER}\.?", text))


def ends_with_answer(text: str) -> bool:
    return bool(re.search(f"(?i)(?:^|(?:{SEPARATOR}|[☐☒/]) ?){ANSWER}$", text))


def is_choice(text: str) -> bool:
    return bool(re.fullmatch(f"(?i)(?:[☐☒] {ANSWER} ?){{1,4}}|(?:{ANSWER} [☐☒] ?){{1,4}}", text))


def trimmed(text: str) -> str:
    return re.sub("[ ,;:|]{1,9}$", "", text.lstrip(" ,;|"))


def ticked_answer(choice: re.Match) -> str:
    words = choice[0][1:].split(" ")
    step = 1 if words[0] in "☐☒" else -1
    ticked = [words[at + step] for at, word in enumerate(words) if word == "☒"]
    return f": {ticked[0] if len(ticked) == 1 else 'unknown'};"


def boxed_items(text: str) -> list[str]:
    boxes = re.findall("[☐☒]", text)
    if not boxes:
        return [text]
    labels = [trimmed(label) for label in re.split("[☐☒]", text)]
    lead = labels.pop(0) if labels[-1] else ""
    items = [f"{label}: {'yes' if box == '☒' else 'no'}" for label, box in zip(labels, boxes)]
    return [f"{lead}: {item}" for item in items] if 0 < len(lead) <= MAX_HEADING_LENGTH else [lead, *items]


def items_of(sentence: str) -> list[str]:
    plus, minus = "☒☐" if re.search(r"(?:^|: )\([-−+]\)|\([-−+]\)$", sentence) else ("positive", "negative")
    text = re.sub(r"\.{4,}", "...", re.sub(r"\([-−]\)", minus, sentence.replace("(+)", plus)))
    *parts, rest = re.split(ANSWERED, re.sub(CHOICES, ticked_answer, text))
    meanings = ["yes" if re.fullmatch(YES, one, re.I) else "no" if re.fullmatch(NO, one, re.I) else "unknown" for one in parts[1::2]]
    return [f"{trimmed(question)}: {meaning}" for question, meaning in zip(parts[::2], meanings)] + boxed_items(trimmed(rest))


# Lines


@dataclass
class Line:
    words: list[str]
    indent: int
    gap: int
    is_item: bool
    start: int

    @property
    def text(self) -> str:
        return " ".join(self.words)

    @property
    def width(self) -> int:
        return self.indent + len(self.text)


def printed_lines(note: str) -> Iterator[Line]:
    gap = 0
    for found in re.finditer("([^\n\r\f\v\u2028\u2029]*)(?:\r\n|.|$)", note, re.DOTALL):
        if words := words_of(found[1]):
            indent = re.match(f"[{SPACE}]*", found[1]).end()
            yield Line(words, indent, gap, bool(re.match(f"{LIST_MARKER}|[☐☒|]", " ".join(words))), found.start() + indent)
        gap = 0 if words else gap + 1


def is_unfinished(line: Line) -> bool:
    last = line.words[-1]
    is_open = (last if len(last) == 1 else last.lower()) in OPEN_ENDINGS
    return (is_open and not ends_with_answer(line.text)) or last.endswith(",") or is_hyphenated(last) or is_abbreviation(last)


def without_furniture(lines: Iterable[Line]) -> tuple[list[Line], list[Line]]:
    def is_numbered(line: Line) -> bool:
        return line.width <= MAX_WIDTH and bool(re.search(PAGE_NUMBER, line.text))

    def is_text(line: Line) -> bool:
        return line.is_item or starts_lower(line.words[0]) or is_unfinished(line) or line.text.endswith(COLONS)

    blocks: list[list[Line]] = []
    for line in lines:
        if line.gap or not blocks:
            blocks.append([])
        blocks[-1].append(line)
    body, furniture, is_new_page = [], [], False
    for at, block in enumerate(blocks):
        is_apart = 0 < at < len(blocks) - 1 and len(block) <= MAX_FOOTER_LINES
        is_footer = is_apart and any(map(is_numbered, block)) and all(is_numbered(line) or not is_text(line) for line in block)
        for line in block:
            is_furniture = is_footer or is_numbered(line)
            if is_furniture:
                furniture.append(line)
            else:
                body.append(replace(line, gap=0) if is_new_page else line)
            is_new_page = is_furniture
    return body, furniture


def starts_with_label(line: Line) -> bool:
    marked = [word for word in line.words[:4] if word.endswith(COLONS) or ends_with_stop(word) or word == "|"]
    return bool(marked) and not ends_with_stop(marked[0])


def is_within_sentence(before: Line, after: Line, is_prose: bool) -> bool:
    last, first = before.words[-1], after.words[0]
    if after.is_item or (starts_upper(first) and starts_with_label(after)):
        return False
    if is_unfinished(before):
        return True
    if ends_with_stop(last) or last.endswith(COLONS) or ends_with_answer(before.text):
        return False
    if first in OPEN_BEGINNINGS:
        return True
    if starts_with_label(after) or before.width < MIN_WIDTH:
        return False
    if after.gap == 0 and after.indent > before.indent and before.is_item:
        return True
    return starts_lower(first) and (is_prose or (starts_upper(before.words[0]) and before.width >= 2 * MIN_WIDTH))


def unwrapped(printed: list[Line]) -> list[Line]:
    has_stop = [any(map(ends_with_stop, line.words)) for line in printed]
    breaks = [(printed[at - 1], printed[at], any(has_stop[at : at + 3])) for at in range(1, len(printed))]
    known = [one for one in breaks if is_within_sentence(*one) and MIN_WIDTH <= one[0].width <= MAX_WIDTH]
    width = max((before.width for before, _, _ in known), default=0)
    spacing = min((after.gap for _, after, _ in known), default=0)
    lines = [replace(line, words=[*line.words]) for line in printed[:1]]
    for before, after, is_prose in breaks:
        words, (first, *others) = lines[-1].words, after.words
        is_full = known and width - 1 - len(first) < before.width < width + 12
        is_new = after.is_item or after.gap > spacing or (starts_with_label(after) and not starts_lower(first))
        if is_answer(after.text) and not is_unfinished(before):
            words += ["|", first]
        elif is_within_sentence(before, after, is_prose) or (is_full and is_prose and not is_new) or is_choice(after.text):
            is_split = starts_lower(first) and is_hyphenated(words[-1]) and len(words[-1]) < MIN_WIDTH
            words += [words.pop()[:-1] + first if is_split else first, *others]
        else:
            lines.append(replace(after, words=[*after.words]))
    return lines


# Sentences


def is_heading_word(word: str) -> bool:
    return re.sub("[:：]$", "", word.lower()) in HEADING_WORDS


def is_before_heading(word: str, following: list[str]) -> bool:
    label = following[: next((at + 1 for at, one in enumerate(following) if one.endswith(COLONS)), 0)]
    is_bound = is_heading_word(word) or word.lower() in OPEN_ENDINGS or word.endswith(COLONS)
    return bool(label) and starts_upper(label[0]) and all(map(is_heading_word, label)) and not is_bound


def ends_sentence(sentence: list[str], following: list[str]) -> bool:
    word, after = sentence[-1], following[0]
    if not ends_with_stop(word):
        return len(sentence) > 1 and is_before_heading(word, following)
    is_answered = is_answer(re.sub("[,;]$", "", after)) and (len(following) == 1 or after[-1] in ".,;")
    if is_answered or after == "|" or word == "?" or (word.endswith("?") and after in ("☐", "☒")):
        return False
    is_number = re.fullmatch(r"[0-9]{1,2}\.", word) or (word[1:] == "." and word[0].isalpha())
    if is_abbreviation(word) or (len(sentence) == 1 and is_number):
        return False
    if re.fullmatch(r"(?i)(?:neg|pos)\. for|(?:z\. n|v\. a)\.", f"{word} {after}") or word in ("a.", "n."):
        return False
    is_short = 2 <= len(word) <= 5 and word[-1] == "." and word.replace(".", "a").isalpha()
    return not (starts_upper(sentence[0]) and starts_lower(after) and is_short)


def sentences_of(words: list[str]) -> Iterator[str]:
    sentence: list[str] = []
    for at, word in enumerate(words):
        sentence.append(word)
        if at == len(words) - 1 or ends_sentence(sentence, words[at + 1 : at + 5]):
            yield re.sub(" ?[.。]$", "", re.sub(LIST_MARKER, "", " ".join(sentence)))
            sentence = []


# Statements


class Statement(NamedTuple):
    heading: str
    text: str


@dataclass
class Section:
    title: str
    line: Line
    first: Optional[Line] = None


def with_heading(heading: str, text: str) -> str:
    return f"{heading}: {text}" if heading else text


def has_content(text: str) -> bool:
    return any(map(str.isalnum, text))


def has_denial(text: str) -> bool:
    return not DENIALS.isdisjoint(text.lower().split(" "))


def is_known_heading(text: str) -> bool:
    return all(map(is_heading_word, text.split(" ")))


def label_of(text: str) -> str:
    found, item = re.match(LABEL, text), items_of(text)[0]
    return found[1] if found and not (ends_with_answer(item) and item.count(":") < 2) else ""


def is_title(line: Line, following: Optional[Line]) -> bool:
    text = re.sub(LIST_MARKER, "", line.text)
    if not following or len(line.words) > MAX_TITLE_WORDS or re.search("[.,:：?|☐☒]", text) or not has_content(text):
        return False
    if is_known_heading(text):
        return True
    if line.is_item or has_denial(text):
        return False
    has_long_word = "Lu" * 7 in "".join(map(unicodedata.category, text))
    is_in_capitals = text == text.upper() and has_long_word and following.text != following.text.upper()
    return is_in_capitals or (following.is_item and following.gap == 0 and following.indent >= line.indent)


def is_within(section: Section, line: Line, text: str) -> bool:
    first, found, is_indented = section.first, re.match(LABEL, text), line.indent > section.line.indent
    if not line.is_item and found and is_known_heading(found[1]):
        return False
    if not first:
        return True
    if first.indent > section.line.indent:
        return is_indented
    if first.is_item:
        return line.is_item or is_indented
    return line.gap <= first.gap and (line.is_item or is_indented or not label_of(text))


def headed(sentences: list[str], section: str) -> Iterator[Statement]:
    carried = section
    for sentence in sentences:
        label = label_of(sentence)
        rest = re.sub(LABEL, "", sentence) if label else sentence
        own = label if is_known_heading(label) else with_heading(section, label)
        items = [text for text in items_of(rest) if text and has_content(label + text)]
        yield from (Statement(own if label else carried, text) for text in items)
        if not items and has_content(label):
            yield Statement(section, label)
        if label:
            carried = own if is_known_heading(label) or not (has_denial(rest) or re.search(VERDICT, rest, re.I)) else section


def statements_of_lines(lines: list[Line]) -> Iterator[Statement]:
    section = None
    for line, following in zip(lines, [*lines[1:], None]):
        sentences = list(sentences_of(line.words))
        if not any(map(has_content, sentences)):
            continue
        opens_section = len(sentences[-1]) <= MAX_HEADING_LENGTH and (sentences[-1].endswith(COLONS) or is_title(line, following))
        title = sentences.pop() if opens_section else ""
        if section and sentences and is_within(section, line, sentences[0]):
            section.first = section.first or line
        else:
            if section and not section.first:
                yield Statement("", section.title)
            section = None
        statements = list(headed(sentences, section.title if section else ""))
        if section and section.first is line and not any(heading.startswith(section.title) for heading, _ in statements):
            yield Statement("", section.title)
        yield from statements
        if opens_section:
            section = Section(re.sub(" ?[:：]$", "", title), line)
    if section and not section.first:
        yield Statement("", section.title)


def with_verdicts(statements: Iterable[Statement]) -> list[Statement]:
    joined: list[tuple[str, list[str]]] = []
    for heading, text in statements:
        if not (joined and re.match(VERDICT_SENTENCE, text) and heading in ("", joined[-1][0])):
            joined.append((heading, []))
        joined[-1][1].append(text)
    return [Statement(heading, ". ".join(texts)) for heading, texts in joined]


def statements_of(text: str) -> Iterator[Statement]:
    for note in text.replace("**", "\u200b\u200b").split("\x1e"):
        body, furniture = without_furniture(printed_lines(note))
        yield from with_verdicts(statements_of_lines(unwrapped(body)))
        yield from statements_of_lines(furniture)


# What a model reads


def continues_sentence(before: Line, line: Line) -> bool:
    is_begun = len(before.words) >= 3 and starts_upper(before.text)
    is_continued = line.gap == 0 and not line.is_item and starts_lower(line.text)
    return is_begun and is_continued and any(map(ends_with_stop, line.words))


def text_items(text: str) -> list[str]:
    """Returns the list items and paragraphs that an entity cannot cross (src-enclave/ml/tasks/spans/items.ts)."""
    body, furniture = without_furniture(printed_lines(text))
    lines = unwrapped(body)
    opening = [line for at, line in enumerate(lines) if at == 0 or not continues_sentence(lines[at - 1], line)]
    starts = sorted(line.start for line in opening + furniture)[1:]
    return [text[start:end] for start, end in zip([0, *starts], [*starts, None])]


def statement_windows(text: str, tokenize: Callable[[str], list[int]], passages: Callable, room: int, mode: str) -> list[list[int]]:
    """Returns the token ids of each window, without special tokens. `passages` cuts a statement of more than `room` tokens.

    `mode` is the value of `statements` in cloister.json.
    """
    if mode not in ("separate", "joined-if-short"):
        raise ValueError("The adapter reads statements by rules that this code does not know. Use a newer version.")
    windows = []
    for heading, own in statements_of(text):
        ids = tokenize(with_heading(heading, own))
        if len(ids) <= room:
            windows.append(ids)
        else:
            start = tokenize(with_heading(heading, ""))[: room // 2]
            windows += [start + part for part in passages(own, tokenize, room - len(start))]
    joined = [token for ids in windows for token in ids + tokenize(".")] if mode == "joined-if-short" else []
    if len(windows) > 1 and 0 < len(joined) <= min(room, 64):
        return [joined]
    return windows or [[]]


def as_sentences(text: str) -> str:
    """Returns the text that the word head reads."""
    sentences = (with_heading(heading, f"no {own[:-4]}" if own.endswith(": no") else own) for heading, own in statements_of(text))
    return ". ".join(sentence.replace(".", " ") for sentence in sentences)
