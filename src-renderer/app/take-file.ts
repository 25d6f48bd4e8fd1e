// Exchanges a dropped or picked file for an opaque handle (a ticket), which calls take instead of a path. In Electron the preload script
// sends the file's path to the main process; in a browser the file is uploaded.

import { chosenFileSchema, RemoteFailure, replySchema, type ChosenFile } from '../../src-main/contract/index.ts';
import { uploadFiles } from './upload.ts';

/** @throws RemoteFailure. */
export async function takeFile(file: File, signal: AbortSignal): Promise<ChosenFile> {
  const dropped = window.cloisterFiles;
  if (dropped === undefined) return await uploadFiles([file], 'file', () => {}, signal);
  const reply = replySchema.parse(await dropped.ticket(file));
  if (!reply.ok) throw new RemoteFailure(reply.code, reply.detail, reply.sentence);
  return chosenFileSchema.parse(reply.value);
}
