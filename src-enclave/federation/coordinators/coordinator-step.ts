// The output of one transition of the coordinator: frames to send, and events. Events carry only counts, metrics and the published adapter.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { RefusalCode } from '../../common/wire/federation-messages.ts';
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
      /** The bytes of frames received from and sent to this participant so far in this round. */
      readonly bytesUp: number;
      readonly bytesDown: number;
    }
  /** Replaces `contribution-accepted` under secure aggregation. It is emitted at the end of the round. */
  | {
      readonly kind: 'part-counted';
      readonly round: number;
      readonly participant: string;
      readonly bytesUp: number;
      readonly bytesDown: number;
    }
  /** Too few hospitals remained to complete secure aggregation. Nothing was revealed, and the sum is attempted again. */
  | { readonly kind: 'sum-given-up'; readonly round: number; readonly missing: readonly string[] }
  | {
      readonly kind: 'message-refused';
      readonly round: number;
      readonly participant: string;
      readonly code: RefusalCode;
      readonly reason: string;
    }
  /** A contribution was an outlier, and was clipped or discarded. */
  | ({ readonly kind: 'contribution-stands-out' } & Outlier)
  /** A participant has left permanently. `remaining` is the number of participants still in the study. */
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
  /** Synchronous training learned nothing in `steps` steps, and restarts with lower learning rates. */
  | { readonly kind: 'begun-again'; readonly round: number; readonly steps: number }
  /** The linear stage failed, for example because hospitals dropped out. The study continues without word-count models. */
  | { readonly kind: 'linear-stage-abandoned'; readonly round: number; readonly missing: readonly string[] }
  | {
      readonly kind: 'round-completed';
      readonly round: number;
      readonly rounds: number;
      /** The adapter shares memory with the coordinator, so treat it as read-only. */
      readonly adapter: NamedTensors;
      readonly adapterHash: string;
      readonly loss: number;
      readonly examples: number;
      readonly hospitals: number;
      /** The traffic of each participant for the whole round, including the publication of its result, sorted by id. */
      readonly exchange: readonly Exchange[];
    };

export type OutgoingFrame = {
  readonly to: string;
  readonly frame: Uint8Array;
  /** Set for one of the `liveMessages`. */
  readonly isLive?: true;
};

/** The result of one transition: the frames to send and the events that occurred, each in order. */
export type CoordinatorStep = {
  readonly frames: readonly OutgoingFrame[];
  readonly events: readonly CoordinatorEvent[];
};
