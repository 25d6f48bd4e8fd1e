// Parses the browser shell's command line, and holds its usage text and error messages.

import { parseArgs } from 'node:util';

export const usage = `Run Cloister in a browser on this computer.

  npm run start:browser -- [--port N] [--open]

  --port N  the port to listen on, 1024 to 65535 (default: any free port)
  --open    also open the address in this computer's browser

Cloister listens only on 127.0.0.1. To use it from another computer, forward the port over SSH, with the same number on both ends:
  ssh -L N:127.0.0.1:N computer
Models, runs and settings are stored in CLOISTER_HOME if it is set, and otherwise in your application data folder.
`;

export type ShellOptions = { readonly port: number; readonly isOpening: boolean };
type ParsedOptions =
  | { readonly kind: 'start'; readonly options: ShellOptions }
  | { readonly kind: 'help' }
  | { readonly kind: 'refused'; readonly sentence: string };

const ownHosts = new Set(['127.0.0.1', 'localhost']);

export function parseShellOptions(args: readonly string[]): ParsedOptions {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        port: { type: 'string', default: '0' },
        host: { type: 'string', default: '127.0.0.1' },
        open: { type: 'boolean', default: false },
        help: { type: 'boolean', short: 'h', default: false },
      },
    });
    if (values.help) return { kind: 'help' };
    if (!ownHosts.has(values.host))
      return refused(
        'Cloister listens only on 127.0.0.1. To use it from another computer, forward the port over SSH (see --help).',
      );
    const port = Number(values.port);
    if (!/^\d+$/.test(values.port) || (port !== 0 && (port < 1024 || port > 65_535)))
      return refused('The port must be a number from 1024 to 65535, or 0 for any free port.');
    return { kind: 'start', options: { port, isOpening: values.open } };
  } catch {
    return refused('Invalid option. Run with --help to list the options.');
  }
}

function refused(sentence: string): ParsedOptions {
  return { kind: 'refused', sentence };
}
