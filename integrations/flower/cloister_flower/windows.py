"""Splits a long text into the same windows as Cloister does."""

import re
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

Ids = list[int]
# The places to split a text, in order of preference: after a sentence, after a line, after a word.
BOUNDARIES = [r"(?<=[.!?])(?=\s)|(?<=[。！？])|(?<=\S)(?=[^\S\n]*\n[^\S\n]*\n)", r"(?=\n)", r"(?<=\S)(?=\s)"]


def pieces(text: str, tokenize: Callable[[str], Ids], room: int, level: int = 0) -> Iterator[Ids]:
    for piece in filter(None, re.split(BOUNDARIES[level], text)):
        ids = tokenize(piece)
        if len(ids) <= room or level == 2:
            yield from (ids[start : start + room] for start in range(0, len(ids), room))
        else:
            yield from pieces(piece, tokenize, room, level + 1)


def passages(text: str, tokenize: Callable[[str], Ids], room: int) -> list[Ids]:
    found: list[Ids] = [[]]
    for ids in pieces(text, tokenize, room):
        if len(found[-1]) + len(ids) > room:
            found.append([])
        found[-1] += ids
    return found


def cut(texts: list[str], tokenize: Callable[[str], Ids], window: int, specials: int) -> list[list[Ids]]:
    """Returns, for each window, the token ids of the text, or of both texts of a pair."""
    whole, room = [tokenize(text) for text in texts], window - specials
    if sum(map(len, whole)) <= room:
        return [whole]
    if len(texts) == 1:
        return [[ids] for ids in passages(texts[0], tokenize, window // 2 - specials)]
    order = 1 if len(whole[0]) <= len(whole[1]) else -1
    shorter, longer = texts[::order]
    few = passages(shorter, tokenize, room // 2)
    many = passages(longer, tokenize, room - max(map(len, few)))
    count = max(len(few), len(many))
    return [[some[place * len(some) // count] for some in (few, many)][::order] for place in range(count)]


def windows(tokenizer: Any, card: dict[str, Any], *texts: str) -> Any:
    """Encodes a text or a pair of texts as a batch with one row per window."""
    if "window" not in card:
        how = "only_second" if card["task"] == "context" else True
        return tokenizer(*texts, truncation=how, max_length=card["maxTokens"], return_tensors="pt")
    shape = tokenizer(*["a"] * len(texts))
    slots = shape.sequence_ids()
    tokenize = partial(tokenizer.encode, add_special_tokens=False, verbose=False)
    rows: list[dict[str, Ids]] = []
    tokens = 0
    for parts in cut(list(texts), tokenize, card["window"], slots.count(None)):
        filled = [[own] if slot is None else parts[slot] for own, slot in zip(shape["input_ids"], slots)]
        row = {name: [value for value, ids in zip(values, filled) for _ in ids] for name, values in shape.items()}
        row["input_ids"] = [token for ids in filled for token in ids]
        tokens += len(row["input_ids"])
        if not rows or tokens <= card.get("maxTextTokens", card["maxTokens"]):
            rows.append(row)
    return tokenizer.pad(rows, return_tensors="pt")


def pooled(window_logits: Any) -> Any:
    """Pools the logits of a text's windows, shaped [windows, labels], with log-mean-exp."""
    return ((4 * window_logits).logsumexp(0) - window_logits.new_tensor(len(window_logits)).log()) / 4
