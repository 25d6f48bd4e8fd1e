"""Searches a note for the keywords of a classifier's descriptions, as Cloister does. It needs note_statements.py beside it.

This is a port of src-enclave/common/notes/keyword-search.ts and mention-status.ts, whose comments give the reasons for the rules.
"""

import json
import re
import unicodedata
from collections.abc import Iterator

from note_statements import statements_of, with_heading

AFFIRMED, PAST, UNCERTAIN, DENIED = STATUSES = range(4)

TOKEN = r"[\u3400-\u9fff]|[^\W_\u3400-\u9fff]+|[,;?]"
SUFFIX = r"(?<=.{4})(?:ations?|atous|it(?:y|ies)|ies|ing|ions?|ive|o?us|ias?|ic|ism|al|e[dn]|[aeio]s|(?<!s)s|[aeioy])$"
FILLERS = {"a", "an", "the", "by", "of", "in", "with", "and", "to"}
MAX_GAP, MIN_COMPOUND_PART, CUE_REACH = 16, 5, 30


def any_of(*patterns: str) -> str:
    return f"(?:{'|'.join(patterns)})"


CLAUSE_START = any_of(
    ";|, with|but|however|although|though|except|despite|only|who|which|because|due to|secondary to",
    "present(?:ed|s|ing)|admitted|and (?:has|had|is|was)|there (?:is|are|was|were)|aber|jedoch|pero|que",
)
RELATIVE = any_of(
    "(?:grand)?(?:mother|father|parent)s?|(?:sister|brother|sibling|aunt|uncle|cousin|relative)s?",
    "family (?:history|members?|has|have)|fhx?|mutter|vater|familienanamnese|madre|padre|familiares",
)
DENIAL = any_of(
    "no|never|neither|nor|den(?:y|ies|ied)|negative for|free of|clear of|absence of|resolution of|rather than",
    "rul(?:e|es|ed|ing) out|r o|exclude[ds]?|kein(?:e[mnrs]?)?|ausschluss|niega",
    "if|risks|risk (?:of|for)|prevent(?:ion|ive)?|prophyla(?:xis|ctic)|protect|can (?:cause|lead)|warn(?:ed|ing)",
    "(?:evaluate|assess|monitor|watch) for|indication|question(?! of)|fragestellung|ddx|advice",
    RELATIVE,
)
SHORT_DENIAL = any_of("not|without|ohne|nicht|sin")
LATER_DENIAL = any_of(
    "ruled out|excluded|unlikely|negative|resolved|absent|prophylaxis|prevention|ausgeschlossen|descartad[oa]",
    "not (?:seen|identified|present|found|detected|observed|visible|evident|confirmed|demonstrated|appreciated)",
    "(?:no|none|nil)(?= $)|in (?:his|her|your|the|a) (?:[^ ]+ ){0,2}(?:family|" + RELATIVE + ")",
)
HEDGE = any_of(
    "possibl[ey]|suspected|suspicio(?:n|us)|concern(?:ing)? for|question(?:able)?|query|differential|may|might|could",
    "[?]|verdacht|sospecha",
)
EARLIER_TIME = any_of("history of|pmhx?|past|previous|prior|background|status post|s p|z n|antecedentes")


def without_false_denials(words: list[str]) -> str:
    text = " ".join(["", *words, ""])
    text = re.sub(" (?:cannot|not) (?:[^ ]+ ){0,2}?(?:excluded?|ruled? out)(?= )", " possible", text)
    return re.sub(" (?:no|not|without) (?:[^ ]+ ){0,2}?(?:changed?|improvement)(?= )", "", text)


def status_of(earlier: list[str], later: list[str]) -> int:
    left = re.split(f" {CLAUSE_START}(?= )", without_false_denials(earlier))[-1]
    right = re.split(f" {CLAUSE_START}(?= )", without_false_denials(later))[0].rstrip() + " "
    near = left if re.search(" n?or ", left + right) else left.split(",")[-1]
    is_denied_later = re.match(f"(?:(?: [^ ]+){{0,8}} (?:and|or))?(?: [^ ,]+){{0,4}} {LATER_DENIAL} ", right)
    if re.search(f" {DENIAL} ", left) or re.search(f" {SHORT_DENIAL} ", near) or is_denied_later:
        return DENIED
    if re.search(f" {HEDGE} ", left) or re.match("(?: [^ ,]+){0,3} (?:suspected|possible|[?]) ", right):
        return UNCERTAIN
    return PAST if re.search(f" {EARLIER_TIME} ", left) or re.search(" (?:ago|in (?:19|20)[0-9][0-9]) ", right) else AFFIRMED


def tokens_of(text: str) -> list[str]:
    return re.findall(TOKEN, re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFD", text.lower())))


def stem_of(word: str) -> str:
    return word if len(word) <= 4 else re.sub(SUFFIX, "", re.sub("[ao]e(?=..)", "e", word).replace("our", "or"), count=1)


def stems_in(word: str) -> set[str]:
    stem = stem_of(word)
    endings = {stem[start:] for start in range(MIN_COMPOUND_PART, len(stem) - MIN_COMPOUND_PART + 1)}
    return {stem, *endings, *([word[:-1]] if re.fullmatch(".{2,3}s", word) else [])}


def keys_of(phrase: str) -> list[str]:
    words = [word for word in tokens_of(phrase) if word != "?"]
    return list(dict.fromkeys(stem_of(word) for at, word in enumerate(words) if word not in FILLERS or at == len(words) - 1))


def phrases_of(description: str) -> list[list[str]]:
    return [keys for phrase in re.split("[,;]| or ", description) if (keys := keys_of(phrase))]


def statuses_in(keys: list[str], words: list[str], stems: list[set[str]]) -> Iterator[int]:
    """Yields the status of each mention of a phrase in a statement."""
    places = {}
    for last, own in enumerate(stems):
        if (key := next((key for key in keys if key in own), None)) is None:
            continue
        places[key] = last
        if len(places) == len(keys) and last - min(places.values()) < len(keys) + MAX_GAP:
            earlier = [words[at] for at in range(max(0, last - CUE_REACH), last) if at not in places.values()]
            yield status_of(earlier, words[last + 1 : last + 1 + CUE_REACH])
            places = {}


def keyword_features(descriptions: list[str], text: str) -> list[int]:
    """Returns the rows of `keyword_weight` that a text adds to its logits."""
    statements = [tokens_of(with_heading(*statement)) for statement in statements_of(text)]
    statements = [(words, [stems_in(word) for word in words]) for words in statements]
    features, first = [], 0
    for description in descriptions:
        phrases = [[status for statement in statements for status in statuses_in(keys, *statement)] for keys in phrases_of(description)]
        if any(phrases):
            features.append(first + min(status for statuses in phrases for status in statuses))
        features += [first + len(STATUSES) + at for at, statuses in enumerate(phrases) if set(statuses) - {DENIED}]
        first += len(STATUSES) + len(phrases)
    return features


def keyword_logits(keyword_text: list[float], keyword_weight: list[list[float]], text: str) -> list[float]:
    """Returns what the keywords add to each label's logit. The first two arguments are tensors of word_head.safetensors."""
    features = keyword_features(json.loads(bytes(map(int, keyword_text))), text)
    return [sum(column[feature] for feature in features) for column in zip(*keyword_weight)]
