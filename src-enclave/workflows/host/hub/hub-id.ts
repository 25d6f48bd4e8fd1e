// Parses a user's reference to a hub model: `org/name`, `hf:org/name` or the pasted URL of one of its pages. Everything that later becomes
// part of a URL is strictly validated here.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { describeMirror } from './mirror.ts';

type HubId = {
  /** The repository as `org/name`. */
  readonly repo: string;
  /** The branch, tag or commit in a pasted URL. Null if there is none. */
  readonly revision: string | null;
  /** The path of the file in a pasted URL. Null if there is none. */
  readonly file: string | null;
};

// A name begins and ends with a letter, a digit or an underscore.
const NAME = /^\w(?:[\w.-]{0,94}\w)?$/;
const REVISION = /^\w(?:[\w./-]{0,198}[\w-])?$/;
const PUBLIC_HOSTS: ReadonlySet<string> = new Set(['huggingface.co', 'www.huggingface.co', 'hf.co']);

/** Returns true if the text refers to a hub model rather than to a local path. */
export function isHubId(text: string): boolean {
  return /^(hf:|https?:\/\/)/i.test(text.trim());
}

/** Returns true if the text has the form `org/name`, which could also be a local path. */
export function isHubName(text: string): boolean {
  const parts = text.trim().split('/');
  return parts.length === 2 && parts.every((part) => NAME.test(part)) && !/\.gguf$/i.test(text);
}

/**
 * @param mirror A hub whose URLs are accepted in addition to those of the public hub.
 * @throws Failure option-invalid.
 */
export function parseHubId(text: string, mirror: URL): HubId {
  const trimmed = text.trim();
  if (/^https?:\/\//i.test(trimmed)) return parsePage(trimmed, mirror);
  return { repo: checkedRepo(trimmed.replace(/^hf:/i, '').split('/')), revision: null, file: null };
}

/** @throws Failure option-invalid if the text is not a valid branch, tag or commit name. */
export function checkedRevision(revision: string): string {
  if (REVISION.test(revision) && !/\.\.|\/\/|\/\./.test(revision)) return revision;
  throw failureFor('option-invalid', 'hubRevisionInvalid', { revision: JSON.stringify(revision.slice(0, 100)) });
}

/** Returns true if this is a relative path that stays inside its folder on every platform. */
export function isInnerPath(path: string): boolean {
  return (
    path.length <= 1024 &&
    !/[\\:\p{Cc}]/u.test(path) &&
    path.split('/').every((part) => part !== '' && part !== '.' && part !== '..')
  );
}

function parsePage(text: string, mirror: URL): HubId {
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !(PUBLIC_HOSTS.has(url.host) || url.host === mirror.host))
    throw failureFor('option-invalid', 'hubOtherHost', { hub: describeMirror(mirror) });
  const base = url.host === mirror.host && url.pathname.startsWith(mirror.pathname) ? mirror.pathname : '/';
  const [owner = '', name = '', page, revision, ...path] = decodedParts(url.pathname.slice(base.length));
  if (owner === 'datasets' || owner === 'spaces')
    throw failureFor('option-invalid', 'hubOtherKindOfPage', { kind: owner.slice(0, -1) });
  const repo = checkedRepo([owner, name]);
  const isFile = page === 'blob' || page === 'resolve' || page === 'raw';
  if (page !== undefined && page !== '' && page !== 'tree' && !isFile)
    throw failureFor('option-invalid', 'hubNotModelPage', { repo });
  const file = path.filter((part) => part !== '').join('/');
  if (file !== '' && !isInnerPath(file)) throw failureFor('option-invalid', 'hubNotFilePage', { repo });
  return {
    repo,
    revision: revision === undefined || revision === '' ? null : checkedRevision(revision),
    file: isFile && file !== '' ? file : null,
  };
}

function decodedParts(path: string): readonly string[] {
  try {
    return path.split('/').map((part) => decodeURIComponent(part));
  } catch {
    throw failureFor('option-invalid', 'hubAddressInvalid');
  }
}

function checkedRepo(parts: readonly string[]): string {
  const repo = parts.join('/');
  const isName = parts.length === 2 && parts.every((part) => NAME.test(part)) && repo.length <= 96;
  if (isName && !/--|\.\.|\.git$/.test(repo)) return repo;
  throw failureFor('option-invalid', 'hubNameInvalid', { name: JSON.stringify(repo.slice(0, 100)) });
}
