// Checks from inside the client enclave that this computer can do the work: the engine computes correctly, there is enough disk space and
// memory, and genuine attestation evidence verifies. It reads no data and changes nothing. The checks are shared with `cloister doctor`;
// this file converts their results for the app's contract.

import { readRootsOfTrust, verifyTestDocument } from '../../security/attestation/self-test.ts';
import { freeDiskBytes } from '../../common/base/disk-space.ts';
import { verdictOf } from '../../workflows/host/checkup/check.ts';
import { createExecutor, plainComputing } from '../../ml/engine/choose-engine.ts';
import { agreesWithReference } from '../../ml/engine/self-test.ts';
import { noWeights } from '../../ml/engine/executor.ts';
import { diskState, memoryFacts, processorFacts } from '../../workflows/host/checkup/machine-facts.ts';
import { tfjsNodeLines } from '../../workflows/host/checkup/tfjs-node-check.ts';
import type { CheckLine } from '../../common/ipc/app-records.ts';

/** Runs all checks. Never throws: a check that cannot run is reported as failed or not checked. */
export async function checkComputer(dataRoot: string): Promise<readonly CheckLine[]> {
  return [
    await checkEngine(),
    await checkDisk(dataRoot),
    await checkMemory(),
    checkProcessor(),
    checkRoots(),
    checkEvidence(),
    ...tfjsNodeLines(),
  ];
}

async function checkEngine(): Promise<CheckLine> {
  const engine = createExecutor(plainComputing, noWeights, 1);
  try {
    const agrees = await agreesWithReference(engine);
    return { id: 'engine', verdict: agrees ? 'proved' : 'failed', args: { engine: engine.name } };
  } catch {
    // An engine that cannot run must not prevent the other checks.
    return { id: 'engine', verdict: 'failed', args: { engine: engine.name } };
  }
}

async function checkDisk(dataRoot: string): Promise<CheckLine> {
  try {
    const freeBytes = await freeDiskBytes(dataRoot);
    return { id: 'disk', verdict: verdictOf(diskState(freeBytes)), args: { freeBytes } };
  } catch {
    return { id: 'disk', verdict: 'not-checked', args: {} };
  }
}

async function checkMemory(): Promise<CheckLine> {
  const { state, freeBytes, totalBytes } = await memoryFacts();
  return { id: 'memory', verdict: verdictOf(state), args: { freeBytes, totalBytes } };
}

function checkProcessor(): CheckLine {
  const { state, ...args } = processorFacts();
  return { id: 'processor', verdict: verdictOf(state), args };
}

function checkRoots(): CheckLine {
  try {
    return { id: 'roots', verdict: 'proved', args: { keys: readRootsOfTrust() } };
  } catch {
    return { id: 'roots', verdict: 'failed', args: {} };
  }
}

function checkEvidence(): CheckLine {
  try {
    return { id: 'evidence', verdict: 'proved', args: { day: verifyTestDocument() } };
  } catch {
    return { id: 'evidence', verdict: 'failed', args: {} };
  }
}
