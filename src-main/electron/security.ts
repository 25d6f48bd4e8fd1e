// The allowlists that decide what the window may load and who may call the main process. Anything not listed here is denied. The functions
// use neither Electron nor the disk, so each denial can be unit-tested.

import { extname } from 'node:path';

export const scheme = 'cloister';
export const appOrigin = `${scheme}://app`;
export const startUrl = `${appOrigin}/index.html`;

/** The CSP hash of the one inline style sheet that react-aria injects into the page. */
const pressableStyle = "'sha256-38RhXrc7EdReTKsOm23ZPOCUgniTUUcjky8QOOrQx6o='";

/** The content security policy. Resources come from the window's own origin, and the page can open no connections. */
export const contentPolicy = [
  "default-src 'none'",
  "script-src 'self'",
  `style-src 'self' ${pressableStyle}`,
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "connect-src 'none'",
  "frame-src 'none'",
  "object-src 'none'",
  "worker-src 'none'",
  "manifest-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
  'trusted-types default',
].join('; ');

export const responseHeaders: Readonly<Record<string, string>> = {
  'content-security-policy': contentPolicy,
  'x-content-type-options': 'nosniff',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-embedder-policy': 'require-corp',
  'cross-origin-resource-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-dns-prefetch-control': 'off',
  'permissions-policy': 'camera=(), microphone=(), geolocation=(), serial=(), hid=(), payment=()',
};

function parseUrl(text: string): URL | null {
  return URL.canParse(text) ? new URL(text) : null;
}

/**
 * Returns true if the URL belongs to the app's origin. The parts are compared directly, because the URL standard treats a `cloister:`
 * origin as opaque.
 */
function isOwnAddress(text: string): boolean {
  const url = parseUrl(text);
  return url !== null && `${url.protocol}//${url.host}` === appOrigin && url.username === '' && url.port === '';
}

/** Returns true if the window's session may load this URL. `devtools:` is allowed only if the developer tools are enabled. */
export function isAllowedRequest(text: string, hasDevTools: boolean): boolean {
  const url = parseUrl(text);
  switch (url?.protocol) {
    case `${scheme}:`:
      return isOwnAddress(text);
    case 'blob:':
      return isOwnAddress(text.slice('blob:'.length));
    case 'data:':
      return true;
    case 'devtools:':
      return hasDevTools;
    default:
      return false;
  }
}

/** Returns true only for the app's start page, so the window can reload but cannot navigate away. */
export function isAllowedNavigation(text: string): boolean {
  return text === startUrl || text.startsWith(`${startUrl}#`);
}

type Sender = {
  /** True if the message came from our window's web contents. */
  readonly isOwnWindow: boolean;
  /** True if the message came from the top-level frame rather than an iframe. */
  readonly isMainFrame: boolean;
  /** The sending frame's URL, or null if the frame no longer exists. */
  readonly url: string | null;
};

/** Returns true only for our own page in the main frame of our own window. */
export function isTrustedSender({ isOwnWindow, isMainFrame, url }: Sender): boolean {
  return isOwnWindow && isMainFrame && url !== null && isOwnAddress(url);
}

/** Grants the page a single permission: writing to the clipboard, which the Copy buttons need. */
export function isAllowedPermission(permission: string, url: string | null): boolean {
  return permission === 'clipboard-sanitized-write' && url !== null && isOwnAddress(url);
}

const savedKinds: Readonly<Record<string, readonly string[]>> = {
  'image/png': ['.png'],
  'image/svg+xml': ['.svg'],
  'text/csv': ['.csv'],
  'application/json': ['.json'],
  'text/plain': ['.txt'],
};

/** Allows downloads only of blobs that the page created itself and whose extension matches an allowed type, such as a chart or its data. */
export function isAllowedDownload(url: string, mime: string, fileName: string): boolean {
  const kind = mime.split(';', 1)[0] ?? '';
  const extensions = Object.hasOwn(savedKinds, kind) ? savedKinds[kind] : undefined;
  return (
    url.startsWith('blob:') &&
    isOwnAddress(url.slice('blob:'.length)) &&
    extensions?.includes(extname(fileName).toLowerCase()) === true
  );
}

/**
 * Returns the path of one of the app's own URLs, still percent-encoded, for lookup in the renderer's folder. Returns null for a foreign URL
 * or one with a query.
 */
export function ownPath(address: string): string | null {
  const url = isOwnAddress(address) ? parseUrl(address) : null;
  return url === null || url.search !== '' ? null : url.pathname;
}
