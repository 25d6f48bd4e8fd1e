// What one transition of the coordinator asks for and tells. Events carry counts and metrics, and the published adapter.

import type { NamedTensors } from '../base/named-tensors.ts';
import type { RefusalCode } from '../protocol/wire/federation-messages.ts';
import type { Exchange, Outlier } from './coordinator-snapshot.ts';

export type CoordinatorEvent =
  | {
      readonly kind: 'round-started';
      readonly round: number;
      readonly rounds: number;
      readonly deadline: string | null;
    }
  | {
      readonly kind: 'contribution-accepted';
      readonly round: number;
      readonly participant: string;
      readonly examples: number;
      readonly loss: number;
      /** Bytes of frames from and to this participant in this round so far. */
      readonly bytesUp: number;
      readonly bytesDown: number;
    }
  /** As `contribution-accepted`, at the end of a round whose server learns sums only. */
  | {
      readonly kind: 'part-counted';
      readonly round: number;
      readonly participant: string;
      readonly bytesUp: number;
      readonly bytesDown: number;
    }
  /** Too few were left to add up the round. Nothing was revealed, and it is tried again. */
  | { readonly kind: 'sum-given-up'; readonly round: number; readonly missing: readonly string[] }
  | {
      readonly kind: 'message-refused';
      readonly round: number;
      readonly participant: string;
      readonly code: RefusalCode;
      readonly reason: string;
    }
  /** A contribution that was cut back or did not count. */
  | ({ readonly kind: 'contribution-stands-out' } & Outlier)
  /** For good. `remaining`: how many are still part of it. */
  | {
      readonly kind: 'participant-left';
      readonly round: number;
      readonly participant: string;
      readonly remaining: number;
    }
  | {
      readonly kind: 'step-completed';
      readonly round: number;
      readonly rounds: number;
      readonly step: number;
      readonly steps: number;
      readonly loss: number;
      readonly gradientNorm: number;
    }
  /** Where hospitals train step by step: nothing was learned in so many steps, and all begin again more gently. */
  | { readonly kind: 'begun-again'; readonly round: number; readonly steps: number }
  /** Hospitals were lost during the linear stage. The study goes on without word models. */
  | { readonly kind: 'linear-stage-abandoned'; readonly round: number; readonly missing: readonly string[] }
  | {
      readonly kind: 'round-completed';
      readonly round: number;
      readonly rounds: number;
      /** Shared with the coordinator: never write to it. */
      readonly adapter: NamedTensors;
      readonly adapterHash: string;
      readonly loss: number;
      readonly examples: number;
      readonly hospitals: number;
      /** Of the whole round, its publication included, in the order of ids. */
      readonly exchange: readonly Exchange[];
    };

export type OutgoingFrame = {
  readonly to: string;
  readonly frame: Uint8Array;
  /** Peers that speak suite 1 of the channel do not know this message. */
  readonly isLater?: true;
};

/** What a transition asks for: frames to send, in order, and what happened, in order. */
export type CoordinatorStep = {
  readonly frames: readonly OutgoingFrame[];
  readonly events: readonly CoordinatorEvent[];
};
