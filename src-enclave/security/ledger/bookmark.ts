// Reads the records that were added to a chain after a known one, without parsing the earlier ones. It needs no lock.

import { z } from 'zod';
import { asReadFailure, brokenChain, newerChain } from './read-chain.ts';
import { type AuditRecord, decodeLine } from './record.ts';
import { listSegments, readSegment } from './segments.ts';

/** The place, hash and time of a record. Its hash covers all earlier records, so no other log has the same bookmark. */
export const bookmarkSchema = z.object({ segment: z.int(), line: z.int(), hash: z.string(), at: z.string() });
export type Bookmark = z.infer<typeof bookmarkSchema>;

/**
 * Visits each record after the bookmark, or every record if it is null, and returns the bookmark of the last one. Returns null without
 * visiting any if the log does not have the bookmarked record, or is empty.
 * @throws Failure run-invalid, run-busy, state-newer, no-permission.
 */
export async function readAfter(
  folder: string,
  bookmark: Bookmark | null,
  visit: (record: AuditRecord) => void,
): Promise<Bookmark | null> {
  let end: Bookmark | null = null;
  let last: AuditRecord | null = null;
  try {
    const segments = (await listSegments(folder)).filter((segment) => segment >= (bookmark?.segment ?? 0));
    if (bookmark !== null && segments[0] !== bookmark.segment) return null;
    for (const segment of segments) {
      const found = await readSegment(folder, segment);
      if (found === null) throw brokenChain((last?.index ?? 0) + 1);
      const start = segment === bookmark?.segment ? bookmark.line : 0;
      for (const [offset, line] of found.lines.slice(start).entries()) {
        const record = decodeLine(line);
        if (record === 'newer') throw newerChain();
        const isBookmarked = bookmark !== null && last === null;
        if (isBookmarked && record?.hash !== bookmark.hash) return null;
        if (record === null || (last !== null && record.previous !== last.hash))
          throw brokenChain((last?.index ?? 0) + 1);
        if (!isBookmarked) visit(record);
        last = record;
        end = { segment, line: start + offset, hash: record.hash, at: record.at };
      }
    }
  } catch (error) {
    throw asReadFailure(error);
  }
  return end;
}
