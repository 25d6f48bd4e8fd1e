// A hook that loads the newest audit log entries, and older ones on request. It polls every few seconds while the page is open, because
// other processes also write to the log.

import { useCallback, useEffect, useState } from 'react';
import type { AuditLine, FailureRecord } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';

type AuditView = {
  /** The entries, oldest first, or null if they have not been loaded yet. */
  readonly entries: readonly AuditLine[] | null;
  readonly failure: FailureRecord | null;
  readonly hasMore: boolean;
  readonly read: () => void;
  readonly readOlder: () => void;
};

const pageSize = 200;
const pollIntervalMs = 4000;

export function useAudit(): AuditView {
  const [entries, setEntries] = useState<readonly AuditLine[] | null>(null);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const add = useCallback(async (before: number | null): Promise<void> => {
    try {
      const found = await api.audit.entries({ before, most: pageSize });
      setFailure(null);
      setEntries((known) => merged(known ?? [], found));
    } catch (error) {
      setFailure(failureOf(error));
    }
  }, []);
  useEffect(() => {
    void add(null);
    const timer = window.setInterval(() => void add(null), pollIntervalMs);
    return () => window.clearInterval(timer);
  }, [add]);
  const first = entries?.[0]?.index ?? 1;
  return {
    entries,
    failure,
    hasMore: first > 1,
    read: () => void add(null),
    readOlder: () => void add(first),
  };
}

/** Merges new entries in index order. If there are none, it returns the same array to avoid a re-render. */
function merged(known: readonly AuditLine[], found: readonly AuditLine[]): readonly AuditLine[] {
  const indexes = new Set(known.map(({ index }) => index));
  const added = found.filter(({ index }) => !indexes.has(index));
  if (added.length === 0) return known;
  return [...known, ...added].toSorted((a, b) => a.index - b.index);
}
