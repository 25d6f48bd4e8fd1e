// Prints HTML that the app generated to a PDF file. It uses a hidden window with a temporary in-memory session and no scripts, network or
// disk access.

import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { BrowserWindow, session } from 'electron';
import { guardSession } from './session-guard.ts';
import { appOrigin, scheme } from './security.ts';

const pageUrl = `${appOrigin}/print.html`;

/** @throws The file system's error if `path` cannot be written. */
export async function printToPdf(html: string, path: string): Promise<void> {
  const printing = session.fromPartition(`print-${randomUUID()}`, { cache: false });
  await guardSession(printing, false);
  printing.protocol.handle(scheme, ({ url }) =>
    url === pageUrl
      ? new Response(html, { headers: { 'content-type': 'text/html; charset=utf-8' } })
      : new Response(null, { status: 404 }),
  );
  const window = new BrowserWindow({
    show: false,
    webPreferences: {
      session: printing,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      javascript: false,
      devTools: false,
      spellcheck: false,
    },
  });
  try {
    await window.loadURL(pageUrl);
    const bytes = await window.webContents.printToPDF({
      printBackground: true,
      preferCSSPageSize: true,
      pageSize: 'A4',
    });
    await writeFile(path, bytes);
  } finally {
    window.destroy();
    printing.protocol.unhandle(scheme);
  }
}
