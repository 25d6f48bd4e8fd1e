// What tests of confinement share: a listener and a file of their own, and what confined-program.ts says of them.

import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';

const all = (outcome: string) => ({
  socket: outcome,
  read: outcome,
  readOnPool: outcome,
  write: outcome,
  writeOwn: 'works',
});
export const [allRefused, allWork] = [all('EACCES'), all('works')];

export async function surroundingsIn(folder: string): Promise<{ readonly args: string[]; readonly close: () => void }> {
  const [own, outside] = [join(folder, 'own'), join(folder, 'outside')];
  for (const one of [own, outside]) mkdirSync(one, { recursive: true });
  writeFileSync(join(outside, 'letter'), 'made up');
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    args: [own, outside, String(Reflect.get(Object(server.address()), 'port'))],
    close: () => void server.close(),
  };
}
