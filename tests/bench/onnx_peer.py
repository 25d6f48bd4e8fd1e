"""Predicts a file with an ONNX export, in batches of similar length over the whole file, and writes the results as JSON.

    python onnx_peer.py EXPORT ROWS.jsonl OUT.json THREADS every|once|count

`every` computes every statement, and `once` each distinct one. `count` prints the share of the tokens that distinct statements hold.
"""

import json, sys

export, rows, out, threads, mode = sys.argv[1:]
sys.path.insert(0, export)
sys.dont_write_bytecode = True
import classify, onnxruntime, tokenizers


class Peer(classify.Classifier):
    def load(self, folder):
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = int(threads)
        self.tokenizer = tokenizers.Tokenizer.from_file(str(folder / "tokenizer.json"))
        self.session = onnxruntime.InferenceSession(str(folder / "model.onnx"), options)

    def window_logits(self, windows):
        if mode == "once":
            return super().window_logits(windows)
        missing, found = sorted(windows, key=lambda window: -len(window[0])), {}
        while missing:
            count = max(1, classify.TOKENS_AT_ONCE // len(missing[0][0]))
            batch, missing = missing[:count], missing[count:]
            found.update(zip(batch, self.run(batch).tolist()))
        return found


texts = [json.loads(line)["text"] for line in open(rows)]
classify.TEXTS_AT_ONCE = len(texts)
peer = Peer(export)
if mode == "count":
    windows = [window for text in texts for window in peer.windows([text])]
    tokens = lambda some: sum(len(ids) for ids, _ in some)
    print(f"{tokens(windows)} tokens, {tokens(set(windows)) / tokens(windows):.0%} of them in distinct statements")
else:
    json.dump(list(peer.many(texts)), open(out, "w"))
