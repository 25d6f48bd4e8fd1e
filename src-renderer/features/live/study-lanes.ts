// Derives what the live view shows about this hospital's connection to a study's server.

import type { PadBookRecord, StudyView } from '../../../src-main/contract/index.ts';
import { padWays } from '../trust/pad-facts.ts';
import { strengthOf } from '../trust/server-chain.ts';
import type { Lane } from './live-panel.tsx';

function attestationOf({ terms, progress: { proof, refusal } }: StudyView, nowMs: number): Lane['attestation'] {
  if (refusal !== null) return 'refused';
  if (terms.unattested || terms.flower) return 'unattested';
  if (proof === null) return undefined;
  return (proof.validUntilMs ?? Infinity) < nowMs ? 'expired' : strengthOf(proof);
}

export function ownLink(
  study: StudyView,
  book: PadBookRecord | undefined,
  nowMs: number,
): Omit<Lane, 'id' | 'name' | 'activity'> {
  const { state, agreement, failure, progress } = study;
  const hasEnded = state === 'left' || failure?.code === 'not-permitted';
  const [scarcer] = book ? padWays(book) : [];
  // A verdict is not kept when the app restarts, so a study at rest may have none to show.
  const attestation = attestationOf(study, nowMs) ?? (state === 'running' && 'pending');
  return {
    isOpen: progress.link.state === 'open',
    consent: agreement === null ? 'pending' : hasEnded ? 'ended' : 'approved',
    ...(attestation && { attestation }),
    traffic: { bytesUp: study.bytesOut, bytesDown: study.bytesIn },
    ...(book && scarcer && { pad: { leftBytes: scarcer.leftBytes, totalBytes: book.halfBytes } }),
  };
}
