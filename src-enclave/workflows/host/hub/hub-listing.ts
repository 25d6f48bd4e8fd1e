// Makes the two hub API calls that a download needs: resolving a revision to a commit, and listing that commit's files. @huggingface/hub is
// not used because its listing reads responses of any size and sends the token to whichever URL the server gives for the next page.

import { z } from 'zod';

import { invalidResponse, type HubClient } from './hub-client.ts';
import { licenceFailure, type HubSubject } from './hub-errors.ts';
import { isInnerPath } from './hub-id.ts';

/** A file's content hash: git's blob hash for small files, or plain SHA-256 for files stored outside git (LFS). */
type HubDigest = { readonly kind: 'git-blob-sha1' | 'sha256'; readonly hex: string };

export type HubFile = { readonly path: string; readonly sizeBytes: number; readonly digest: HubDigest };

const MAX_RESPONSE_BYTES = 32_000_000;
const MAX_PAGE_COUNT = 50;

const size = z.int().nonnegative();
const revisionSchema = z.object({ sha: z.string().regex(/^[0-9a-f]{40}$/) });
const treeSchema = z.array(
  z.object({
    type: z.string(),
    path: z.string(),
    oid: z.string().nullish(),
    size: size.nullish(),
    lfs: z.object({ oid: z.string(), size }).nullish(),
  }),
);

/**
 * Returns the commit that a branch or tag points to.
 * @throws Failure from the hub client.
 */
export async function resolveCommit(client: HubClient, subject: HubSubject): Promise<string> {
  const url = apiUrl(client.mirror, subject.repo, 'revision', subject.revision);
  const { value } = await client.getJson(url, subject, MAX_RESPONSE_BYTES);
  const answer = revisionSchema.safeParse(value);
  if (!answer.success) throw invalidResponse(client.mirror, 'a response without a commit');
  return answer.data.sha;
}

/**
 * Lists a commit's files recursively, skipping those whose paths are unsafe to store.
 * @throws Failure from the hub client; hub-invalid if an entry has no digest; hub-forbidden if the digest is hidden.
 */
export async function listFiles(client: HubClient, subject: HubSubject, commit: string): Promise<readonly HubFile[]> {
  const first = apiUrl(client.mirror, subject.repo, 'tree', commit);
  first.search = '?recursive=true';
  const files: HubFile[] = [];
  let url: URL | null = first;
  for (let page = 0; url !== null; page += 1) {
    if (page === MAX_PAGE_COUNT) throw invalidResponse(client.mirror, 'a file list with too many pages');
    const { value, headers }: { value: unknown; headers: Headers } = await client.getJson(
      url,
      subject,
      MAX_RESPONSE_BYTES,
    );
    const entries = treeSchema.safeParse(value);
    if (!entries.success) throw invalidResponse(client.mirror, 'a response that is not a file list');
    for (const { type, path, oid, size: sizeBytes, lfs } of entries.data) {
      // Skip paths that are invalid on some platform or that escape the folder. No model needs such a file.
      if (type !== 'file' || !isInnerPath(path)) continue;
      // Anyone can list a gated model, but until the licence is accepted its digests are replaced with asterisks.
      if (lfs?.oid.includes('*')) throw licenceFailure(subject, client.hasToken);
      const digest = digestOf(lfs?.oid, oid);
      const bytes = lfs?.size ?? sizeBytes;
      if (digest === null || bytes === null || bytes === undefined)
        throw invalidResponse(client.mirror, 'a file entry without a size or checksum');
      files.push({ path, sizeBytes: bytes, digest });
    }
    url = nextPage(headers.get('link'), first);
  }
  return files;
}

export function fileUrl(mirror: URL, repo: string, commit: string, path: string): URL {
  return new URL(`${repo}/resolve/${commit}/${path.split('/').map(encodeURIComponent).join('/')}`, mirror);
}

function apiUrl(mirror: URL, repo: string, what: 'revision' | 'tree', revision: string): URL {
  return new URL(`api/models/${repo}/${what}/${encodeURIComponent(revision)}`, mirror);
}

function digestOf(lfs: string | undefined, oid: string | null | undefined): HubDigest | null {
  const sha256 = lfs?.replace(/^sha256:/, '');
  if (sha256 !== undefined) return /^[0-9a-f]{64}$/.test(sha256) ? { kind: 'sha256', hex: sha256 } : null;
  return oid && /^[0-9a-f]{40}$/.test(oid) ? { kind: 'git-blob-sha1', hex: oid } : null;
}

// Only the query of the next page's URL is used. A mirror may pass on URLs of the public hub, and requests must stay with the configured
// hub.
function nextPage(link: string | null, first: URL): URL | null {
  const target = /<([^<>]+)>\s*;[^<>]*\brel="?next"?/.exec(link ?? '')?.[1];
  if (target === undefined || !URL.canParse(target, first)) return null;
  const next = new URL(first);
  next.search = new URL(target, first).search;
  return next;
}
