"""Runs the model in this folder as Cloister does, with text windows, word features, calibration and threshold.

    python classify.py "A text" ["Its pair"]

In Python, call `Classifier(folder)(text)`, or `Classifier(folder).many(texts)`, which is faster for many texts.
Requires onnxruntime, safetensors and tokenizers below version 1.
This script does not redact identifiers, and does not convert HTML or RTF to plain text.
"""

import bisect, collections, importlib, itertools, json, math, os, pathlib, re, sys, unicodedata, zlib
from collections.abc import Callable, Iterator

# ONNX Runtime sends telemetry to Microsoft unless this is set before it is first imported.
os.environ["ORT_DISABLE_TELEMETRY"] = "1"

import numpy, safetensors.numpy, tokenizers

if not tokenizers.__version__.startswith("0."):
    raise ImportError(f'This script does not support tokenizers {tokenizers.__version__}. Run: pip install "tokenizers<1"')

Ids = list[int]
TEXTS_AT_ONCE, TOKENS_AT_ONCE, REMEMBERED_WINDOWS = 128, 512, 2**13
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


WORD = r"[\u3400-\u9fff]|[^\W_\u3400-\u9fff]+"
SENTENCE_END = r"[.;!?](?![0-9])|\n(?! *[a-z])"
NEW_CLAUSE = r" (?=(?:but|however|although|except|despite|only|who|which|present(?:ed|s|ing)|admitted|aber|jedoch|pero|que) )"
RELATIVE = "(?:grand)?(?:mother|father|parent)s?|sisters?|brothers?|siblings?|aunts?|uncles?|cousins?|mutter|vater|madre|padre"
FAMILY = f"family history|fhx|familienanamnese|antecedentes familiares|{RELATIVE}"
BEFORE = ("no|not|never|neither|nor|without|den(?:y|ies|ied)|negative for|free of|absence of|rather than|prevent|risk of|if"
          "|kein(?:e[mnrs]?)?|ohne|nicht|ausschluss|sin|niega")
AROUND = "ruled out|excluded|unlikely|prophylaxis|prevention|ausgeschlossen|(?:is|are|was|were) (?:absent|negative|not)"
EARLIER, LATER = "(?: [^ ]+){0,6}?", "(?: [^ ]+){0,10}"
SCOPES = (f"((?: (?:{BEFORE})(?! change | improvement )|{EARLIER} (?:{AROUND}))(?= ){LATER})"
          f"|((?:{EARLIER} in (?:his|her|the) (?:family|{RELATIVE})| (?:{FAMILY}))(?= ){LATER})")
WORD_TENSORS = {"terms", "idf", "weight", "char_terms", "char_idf", "char_weight", "bias", "scoped_bias", "plain_bias"}
WORD_TENSORS |= {"starts", "labels", "char_starts", "char_labels", "salted_scoped_bias", "salted_plain_bias", "overlap"}

def scoped_words(text):
    """Yields each word with its scope: 0 is affirmed, 1 denied or hypothetical, and 2 about a relative."""
    for sentence in re.split(SENTENCE_END, text):
        for clause in re.split(NEW_CLAUSE, " ".join(re.findall(WORD, sentence.lower()))):
            for place, piece in enumerate(re.split(SCOPES, f" {clause} ")):
                yield from ((word, place % 3) for word in (piece or "").split())

def hash_terms(words):
    """Returns the hashes of the words and of their n-grams. Each word comes with the seed of its hashes."""
    grams = [(f" {word} "[i : i + n], seed) for word, seed in words for n in (4, 5) for i in range(max(1, len(word) + 3 - n))]
    return [[zlib.crc32(term.encode(), seed) % 2**24 for term, seed in terms] for terms in (words, grams)]

def overlap_of(*texts):
    """Returns the share of each text's words, and then of its n-grams, that the other text has too."""
    first, second = (map(set, hash_terms([(word, 0) for word in re.findall(WORD, text.lower())])) for text in texts)
    return [len(a & b) / max(1, len(own)) for a, b in zip(first, second) for own in (a, b)]

def word_logits(tensors, *texts):
    if set(tensors) - WORD_TENSORS:
        raise ValueError("word_head.safetensors has tensors that this code does not know. Use the scripts of a newer release.")
    [bias] = (name for name in tensors if name.endswith("bias"))
    if "scoped" in bias:
        words = [(word, number + 2 * scope) for number, text in enumerate(texts) for word, scope in scoped_words(text)]
    else:
        words = [(word, number) for number, text in enumerate(texts) for word in re.findall(WORD, text.lower())]
    salt = 0x9E3779B9 if "salted" in bias else 1
    hashes = dict(zip(("", "char_"), hash_terms([(word, number * salt % 2**32) for word, number in words])))
    if "char_terms" not in tensors:  # Files from earlier releases use word bigrams instead of character n-grams.
        hashes = {"": hashes[""] + [31 * a + b + 1 for a, b in zip(hashes[""], hashes[""][1:])]}
    logits = tensors[bias]
    if "overlap" in tensors:
        shares = overlap_of(*texts)
        logits = [logit + sum(share * row[label] for share, row in zip(shares, tensors["overlap"])) for label, logit in enumerate(logits)]
    for kind, own in hashes.items():
        terms, idf, weight = (tensors[kind + name] for name in ("terms", "idf", "weight"))
        counts = collections.Counter(term % 2**24 for term in own)
        places = [(bisect.bisect_left(terms, term), term) for term in sorted(counts)]
        values = {i: (1 + math.log(counts[term])) * idf[i] for i, term in places if term in terms[i : i + 1]}
        length = math.hypot(*values.values())
        if kind + "starts" in tensors:  # The weights are sparse.
            starts, labels = tensors[kind + "starts"], tensors[kind + "labels"]
            logits = list(logits)
            for i, v in values.items():
                for at in range(int(starts[i]), int(starts[i + 1])):
                    logits[int(labels[at])] += v / length * weight[at]
            continue
        logits = [logit + sum(v / length * weight[i][label] for i, v in values.items()) for label, logit in enumerate(logits)]
    return logits

def along_curve(curve, logit):
    if not curve:
        return logit
    at = sum(logit > x for x, _ in curve[1:-1])
    (x, y), (next_x, next_y) = curve[at : at + 2]
    return y + (logit - x) * (next_y - y) / (next_x - x)


def decide_each(logits, decision):  # multi-label
    sigmoid = lambda logit: (1 + math.tanh(logit / 2)) / 2
    each = decision.get("labels") or [{"scale": 1, "shift": 0, "threshold": 0.5}] * len(logits)
    scaled = [own["scale"] * logit + own["shift"] for own, logit in zip(each, logits)]
    given = [label for label, own in enumerate(each) if sigmoid(scaled[label]) >= own["threshold"]]
    return given, [sigmoid(along_curve(decision.get("curve"), logit)) for logit in scaled]


def decide(logits, decision):
    finding = decision.get("finding")
    scaled = [decision.get("scale", 1) * logit for logit in logits]
    if finding:
        scaled[finding["label"]] += finding["shift"]
    shares = [math.exp(logit - max(scaled)) for logit in scaled]
    probabilities = [share / sum(shares) for share in shares]
    if not finding:
        return probabilities.index(max(probabilities)), probabilities
    is_found = probabilities[finding["label"]] >= finding["threshold"]
    return finding["label"] if is_found else 1 - finding["label"], probabilities


def words_in(text):
    """Finds each word's start and end. A word is a run of letters and digits, one symbol, or one Chinese or Japanese character."""
    def kind(letter):
        category = unicodedata.category(letter)
        if letter.isspace() or category in ("Cc", "Cf"):
            return " "
        return "w" if category[0] in "LMN" and not re.match("[\u3040-\u30ff\u3400-\u9fff]", letter) else "."
    return [found.span() for found in re.finditer(r"w+|\.", "".join(map(kind, text)))]


def best_tags(logits):
    """Finds the most likely valid BIO tags (Viterbi). Tag 0 is O; label n has 2n + 1 for B and 2n + 2 for I."""
    tags = numpy.arange(logits.shape[1])
    scores, paths = numpy.where(tags == 0, 0, -numpy.inf), []
    for row in logits:
        own = numpy.where(scores > scores[tags - 1], tags, tags - 1)
        paths.append(numpy.where((tags > 0) & (tags % 2 == 0), own, scores.argmax()))
        scores = scores[paths[-1]] + row
    found = [scores.argmax()]
    for path in reversed(paths):
        found.append(path[found[-1]])
    return found[-2::-1]


class Classifier:
    def __init__(self, folder=pathlib.Path(__file__).parent):
        folder = pathlib.Path(folder)
        read = lambda name: json.loads((folder / name).read_text("utf-8")) if (folder / name).exists() else {}
        self.card, self.decision = read("cloister.json"), read("decision.json")
        self.reader = importlib.import_module("note_statements") if {"statements", "tagger"} & set(self.card) else None
        self.load(folder)
        words = safetensors.numpy.load_file(folder / "word_head.safetensors") if self.card.get("words") else {}
        self.words = {name: tensor.tolist() for name, tensor in words.items()}
        self.keywords = [self.words.pop(name) for name in ("keyword_text", "keyword_weight") if name in words]
        self.known = collections.OrderedDict()

    def load(self, folder):
        """Loads the tokenizer and the network. entities.py replaces this method and `logits`, and needs no ONNX Runtime."""
        import onnxruntime

        onnxruntime.disable_telemetry_events()  # Windows uses trace events instead of the environment variable.
        self.tokenizer = tokenizers.Tokenizer.from_file(str(folder / "tokenizer.json"))
        self.session = onnxruntime.InferenceSession(str(folder / "model.onnx"))

    def windows(self, texts):
        """Returns the token ids and token types of each window."""
        card, tokenizer = self.card, self.tokenizer
        if "window" not in card and "statements" not in card:
            tokenizer.enable_truncation(card["maxTokens"], strategy="only_second" if card.get("task") == "context" else "longest_first")
            encoded = tokenizer.encode(*texts)
            return [(tuple(encoded.ids), tuple(encoded.type_ids))]
        shape = tokenizer.encode(*["a"] * len(texts))
        slots = [(slot, own, kind) for at, (slot, own, kind) in enumerate(zip(shape.sequence_ids, shape.ids, shape.type_ids))
                 if slot is None or slot not in shape.sequence_ids[:at]]
        tokenize = lambda text: tokenizer.encode(text, add_special_tokens=False).ids
        specials = shape.sequence_ids.count(None)
        if self.reader:
            found = self.reader.statement_windows(*texts, tokenize, passages, card["maxStatementTokens"] - specials, card["statements"])
            windows, limit = [[ids] for ids in found], card["maxTextTokens"]
        else:
            windows, limit = cut(list(texts), tokenize, card["window"], specials), card["maxTokens"]
        rows, tokens = [], 0
        for parts in windows:
            pairs = [(token, kind) for slot, own, kind in slots for token in ([own] if slot is None else parts[slot])]
            tokens += len(pairs)
            if not rows or tokens <= limit:
                rows.append(tuple(zip(*pairs)))
            elif card.get("whole"):
                raise ValueError(f"The text has more than {limit} tokens.")
        return rows

    def run(self, windows):
        """Returns the network's logits for a batch of windows."""
        length = max(len(ids) for ids, _ in windows)
        padded = lambda rows: numpy.array([[*row, *[0] * (length - len(row))] for row in rows], numpy.int64)
        ids, types = zip(*windows)
        inputs = {"input_ids": padded(ids), "token_type_ids": padded(types), "attention_mask": padded([1] * len(row) for row in ids)}
        # Word logits affect only the `probabilities` output, so pass zeros. They are added after the windows are pooled.
        inputs["word_logits"] = numpy.zeros((len(windows), len(self.card["labels"])), numpy.float32)
        return self.session.run(["logits"], {one.name: inputs[one.name] for one in self.session.get_inputs()})[0]

    def logits(self, ids, types):
        return self.run([(ids, types)])[0]

    def window_logits(self, windows):
        """Returns the logits by window. Reports repeat their statements, so the most recently used windows are remembered."""
        found = {window: self.known.pop(window, None) for window in windows}
        missing = sorted((window for window, logits in found.items() if logits is None), key=lambda window: -len(window[0]))
        while missing:
            count = max(1, TOKENS_AT_ONCE // len(missing[0][0]))
            batch, missing = missing[:count], missing[count:]
            found.update(zip(batch, self.run(batch).tolist()))
        self.known.update(found)
        while len(self.known) > REMEMBERED_WINDOWS:
            self.known.popitem(last=False)
        return found

    def spans(self, text):
        """Returns the entities in a text. `start` and `end` are character offsets."""
        ids_of = lambda word: self.tokenizer.encode(" " + unicodedata.normalize("NFC", word), add_special_tokens=False).ids
        tokenize = lambda part: [token for start, end in words_in(part) for token in ids_of(part[start:end])]
        first, *_, last = self.tokenizer.encode("").ids
        items = self.reader.text_items(text) if "tagger" in self.card else [text]
        parts = passages(";".join(items), tokenize, self.card.get("window", self.card["maxTokens"]) - 2)
        if sum(len(ids) + 2 for ids in parts) > self.card["maxTokens"]:
            raise ValueError(f"The text has more than {self.card['maxTokens']} tokens.")
        rows = numpy.concatenate([self.logits([first, *ids, last], [0] * (len(ids) + 2))[1:-1] for ids in parts])
        words, firsts, offset, token = [], [], 0, 0
        for item in items:
            if offset and token < len(rows):  # No entity continues into an item, so the probability of each I goes to its B.
                rows[token, 1::2] = numpy.logaddexp(rows[token, 1::2], rows[token, 2::2])
                rows[token, 2::2] = -numpy.inf
            for start, end in words_in(item):
                if ids := ids_of(item[start:end]):
                    words.append((offset + start, offset + end))
                    firsts.append(token)
                    token += len(ids)
            offset += len(item)
            token += len(ids_of(";"))
        logits = rows[firsts].astype(numpy.float64)
        found = []
        for (start, end), tag, row in zip(words, best_tags(logits), logits):
            probability = math.exp(row[tag] - numpy.logaddexp.reduce(row))
            if tag % 2:
                found.append({"start": start, "end": end, "label": self.card["labels"][tag // 2], "probability": probability})
            elif tag:
                found[-1].update(end=end, probability=min(probability, found[-1]["probability"]))
        return {"spans": found}

    def __call__(self, *texts):
        """Returns the predicted labels and their probabilities for a text or pair, or the entities in a text."""
        return next(self.many([texts]))

    def many(self, cases):
        """Yields the result of each text or pair, in order."""
        cases = ((case,) if isinstance(case, str) else case for case in cases)
        if self.card.get("pooling") == "tokens":
            yield from itertools.starmap(self.spans, cases)
            return
        # Like Cloister's readers, compose accents that are stored as separate characters.
        composed = lambda text: unicodedata.normalize("NFC", text) if re.search("[\u0300-\u036f]", text) else text
        while some := [list(map(composed, texts)) for texts in itertools.islice(cases, TEXTS_AT_ONCE)]:
            windows = list(map(self.windows, some))
            logits = self.window_logits(itertools.chain.from_iterable(windows))
            for texts, own in zip(some, windows):
                yield self.result(texts, numpy.array([logits[window] for window in own], numpy.float64))

    def result(self, texts, rows):
        """Returns the prediction for a text or pair, given the logits of its windows."""
        logits = (numpy.logaddexp.reduce(4 * rows) - math.log(len(rows))) / 4
        if self.words:
            logits += word_logits(self.words, *(map(self.reader.as_sentences, texts) if self.reader else texts))
        if self.keywords:
            logits += importlib.import_module("keyword_search").keyword_logits(*self.keywords, *texts)
        if self.card.get("problem_type") == "multi_label_classification":
            found, shares = decide_each(logits.tolist(), self.decision)
            given = [self.card["labels"][label] for label in found]
            return {"labels": given, "probabilities": dict(zip(self.card["labels"], shares))}
        label, probabilities = decide(logits.tolist(), self.decision)
        return {"label": self.card["labels"][label], "probabilities": dict(zip(self.card["labels"], probabilities))}


if __name__ == "__main__":
    print(json.dumps(Classifier()(*sys.argv[1:])) if len(sys.argv) > 1 else __doc__)
