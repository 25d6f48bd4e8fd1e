"""Admits a node to training in rounds only after it has proved which hospital it is.

The node signs a random challenge, its node id and the hash of the terms with the member key from its invitation, which
the study office has certified. The formats are those of Cloister's flower/node-identity.ts and channel/membership.ts.
"""

from __future__ import annotations

import json
import secrets
import time
from base64 import b64decode, b64encode
from logging import INFO, WARNING
from typing import Any

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from flwr.app import ConfigRecord, Message, RecordDict
from flwr.common.logger import log
from flwr.serverapp import Grid

from .asking import AWAY

CHALLENGE, HOSPITAL, PROOF = "cloister-challenge", "cloister-hospital", "cloister-proof"
# The seconds after which a node without a valid proof gets a new challenge.
ASK_EVERY = 60.0


def _statement(purpose: str, *fields: str) -> bytes:
    return f"cloister/1 {purpose} {json.dumps(fields, separators=(',', ':'))}".encode()


def prove(invitation: dict[str, Any], terms: str, node: int, challenge: str) -> ConfigRecord:
    """Answers a challenge. The proof consists of the public member key, the signature and the key's certificate."""
    hospital, membership = invitation["hospital"], invitation["membership"]
    key = Ed25519PrivateKey.from_private_bytes(b64decode(membership["own"]))
    signature = key.sign(_statement("flower node", terms, hospital, str(node), challenge))
    proof = key.public_key().public_bytes_raw() + signature + b64decode(membership["certificate"])
    return ConfigRecord({HOSPITAL: hospital, PROOF: b64encode(proof).decode()})


def proved_hospital(office_key: str, terms: str, node: int, challenge: str, answer: ConfigRecord) -> str | None:
    """Returns the hospital that the answer shows the node to be, or None if it is not valid for this challenge."""
    office = Ed25519PublicKey.from_public_bytes(bytes.fromhex(office_key))
    try:
        hospital, proof = str(answer[HOSPITAL]), b64decode(str(answer[PROOF]), validate=True)
        signer, signature, certificate = proof[:32], proof[32:96], proof[96:]
        office.verify(certificate, _statement("member", hospital, b64encode(signer).decode()))
        statement = _statement("flower node", terms, hospital, str(node), challenge)
        Ed25519PublicKey.from_public_bytes(signer).verify(signature, statement)
    except (InvalidSignature, KeyError, ValueError):
        return None
    return hospital


class MembersGrid:
    """Wraps a Grid so that a strategy sees only nodes with a valid proof, and at most one for each hospital."""

    def __init__(self, grid: Grid, office_key: str, terms: str, ask_every: float = ASK_EVERY) -> None:
        self._grid = grid
        self._office_key = office_key
        self._terms = terms
        self._ask_every = ask_every
        self._challenges: dict[str, tuple[int, str]] = {}
        self._due: dict[int, float] = {}
        self._hospitals: dict[int, str] = {}

    def __getattr__(self, name: str) -> Any:
        return getattr(self._grid, name)

    def get_node_ids(self) -> list[int]:
        """Returns the admitted nodes that are online. It challenges the others, but does not wait for them."""
        online = set(self._grid.get_node_ids())
        for reply in self._grid.pull_messages(list(self._challenges)) if self._challenges else []:
            self._check(reply)
        now = time.monotonic()
        for node in online - self._hospitals.keys():
            if now >= self._due.get(node, now):
                self._due[node] = now + self._ask_every
                self._challenge(node)
        places: dict[str, int] = {}
        for node, hospital in self._hospitals.items():
            if node in online:
                places.setdefault(hospital, node)
        return list(places.values())

    def _challenge(self, node: int) -> None:
        challenge = secrets.token_hex(32)
        content = RecordDict({"config": ConfigRecord({CHALLENGE: challenge})})
        message = Message(content=content, dst_node_id=node, message_type="query")
        for message_id in filter(None, self._grid.push_messages([message])):
            self._challenges[message_id] = (node, challenge)

    def _check(self, reply: Message) -> None:
        node, challenge = self._challenges.pop(reply.metadata.reply_to_message_id)
        if node in self._hospitals or (reply.has_error() and reply.error.code in AWAY):
            return
        answer = reply.content.config_records.get("config") if reply.has_content() else None
        hospital = proved_hospital(self._office_key, self._terms, node, challenge, answer or ConfigRecord())
        if hospital is None:
            log(WARNING, "Node %s is not admitted, because it did not prove that it has an invitation.", node)
            return
        log(INFO, "Node %s proved that it is the hospital %s.", node, hospital)
        self._hospitals[node] = hospital
