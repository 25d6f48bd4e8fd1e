// Computes the positions of a round's timeline bars as fractions of the lane. It is pure, so it can be tested without a DOM.

import { clockTicks } from './ticks.ts';

type SegmentKind = 'train' | 'check' | 'wait';

export const segmentKinds: readonly SegmentKind[] = ['train', 'check', 'wait'];

type TimelineSegment = {
  readonly kind: SegmentKind;
  readonly startMs: number;
  /** Null if the segment is still in progress. */
  readonly endMs: number | null;
};

export type TimelineRow = {
  readonly id: string;
  readonly label: string;
  readonly segments: readonly TimelineSegment[];
  /** The number of remaining steps. They are drawn as a dashed bar after "now", because they are an estimate. */
  readonly stepsLeft?: number | undefined;
};

export type TimelineData = {
  readonly nowMs: number;
  readonly startedAtMs: number;
  readonly rows: readonly TimelineRow[];
};

export type TimelineScale = {
  readonly spanMs: number;
  /** Maps a time to a position, from 0 at the start of the round to 1 at the end of the lane. */
  readonly share: (timeMs: number) => number;
  readonly ticks: readonly { readonly ms: number; readonly share: number; readonly isLabelled: boolean }[];
};

/** The factor by which the lane extends past "now", to leave room for a label. */
const endRoom = 1.08;
/** Two labels closer than this fraction of the lane would overlap. */
const labelShare = 0.16;

export function timelineScale({ nowMs, startedAtMs }: TimelineData): TimelineScale {
  const spanMs = Math.max(nowMs - startedAtMs, 1000) * endRoom;
  const share = (timeMs: number): number => Math.min(Math.max((timeMs - startedAtMs) / spanMs, 0), 1);
  const ticks = clockTicks(spanMs / 1000, 7).map((seconds) => {
    const at = (seconds * 1000) / spanMs;
    return {
      ms: seconds * 1000,
      share: at,
      isLabelled: at < 1 - labelShare / 2 && Math.abs(share(nowMs) - at) > labelShare,
    };
  });
  return { spanMs, share, ticks };
}

type PlacedSegment = {
  readonly kind: SegmentKind;
  readonly from: number;
  readonly size: number;
  readonly durationMs: number;
};

/** Positions a row's segments in the lane. Segments in progress end at the current time. */
export function placeSegments(data: TimelineData, scale: TimelineScale, row: TimelineRow): readonly PlacedSegment[] {
  return row.segments.map(({ kind, startMs, endMs }) => {
    const end = Math.min(endMs ?? data.nowMs, data.nowMs);
    const from = scale.share(startMs);
    return { kind, from, size: Math.max(scale.share(end) - from, 0), durationMs: Math.max(end - startMs, 0) };
  });
}

export function placeRest(
  { nowMs }: TimelineData,
  scale: TimelineScale,
  { stepsLeft }: TimelineRow,
): { readonly from: number; readonly size: number } | null {
  if (stepsLeft === undefined || stepsLeft <= 0) return null;
  const from = scale.share(nowMs);
  return { from, size: Math.max(scale.share(nowMs + scale.spanMs * 0.15) - from, 0.02) };
}

/** Returns what the hospital is doing now, which is the kind of its last segment, or null if it has none. */
export function currentKind(row: TimelineRow): SegmentKind | null {
  return row.segments.at(-1)?.kind ?? null;
}

export function kindDurations(data: TimelineData, row: TimelineRow): ReadonlyMap<SegmentKind, number> {
  const totals = new Map<SegmentKind, number>();
  for (const { kind, startMs, endMs } of row.segments) {
    const duration = Math.max(Math.min(endMs ?? data.nowMs, data.nowMs) - startMs, 0);
    totals.set(kind, (totals.get(kind) ?? 0) + duration);
  }
  return totals;
}
