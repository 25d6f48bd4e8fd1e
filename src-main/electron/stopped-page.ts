// The error page shown after the renderer has crashed twice. It has no scripts or styles, so that it cannot crash as well.

import { startUrl } from './security.ts';
import type { Messages } from './messages.ts';

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

export function stoppedPage({ title, text, again }: Messages['windowStopped']): string {
  return `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="color-scheme" content="light dark"><title>Cloister</title></head>
<body>
<main>
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(text)}</p>
<p><a href="${startUrl}">${escapeHtml(again)}</a></p>
<p>CL-APP-001</p>
</main>
</body>
</html>
`;
}
