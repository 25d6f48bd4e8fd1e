// Whether this computer can do the work, looked at from the process that does it: the engine computes right, there is room
// on the disk and in memory, and a genuine server would be known. It reads no data and changes nothing. What is looked at is shared with the command
// line's check-up; here it becomes the lines of the app's contract.

import { readRootsOfTrust, verifyTestDocument } from '../attestation/self-test.ts';
import { freeDiskBytes } from '../base/disk-space.ts';
import { verdictOf } from '../host/checkup/check.ts';
import { createExecutor, plainComputing } from '../engine/choose-engine.ts';
import { agreesWithReference, noWeights } from '../engine/self-test.ts';
import { diskState, memoryFacts, processorFacts } from '../host/checkup/machine-facts.ts';
import type { CheckLine } from '../protocol/contracts/app-records.ts';

/** Never throws: a check that cannot be made has not proved anything. */
export async function checkComputer(dataRoot: string): Promise<readonly CheckLine[]> {
  return [
    await checkEngine(),
    await checkDisk(dataRoot),
    checkMemory(),
    checkProcessor(),
    checkRoots(),
    checkEvidence(),
  ];
}

async function checkEngine(): Promise<CheckLine> {
  const engine = createExecutor(plainComputing, noWeights, 1);
  try {
    const agrees = await agreesWithReference(engine);
    return { id: 'engine', verdict: agrees ? 'proved' : 'failed', args: { engine: engine.name } };
  } catch {
    // Whatever keeps it from running must not keep the other lines from being made.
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

function checkMemory(): CheckLine {
  const { state, freeBytes, totalBytes } = memoryFacts();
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
