// The upload API, which only the browser shell serves. It lets a page without system dialogs hand over a model, an invitation or a table.
// `upload.begin` declares the files and their sizes, and each file is then sent as the body of `PUT /upload/<id>/<index in the list>`,
// which responds with 204 or with an error whose reason `upload.end` reports. `upload.end` returns an opaque file handle (a ticket), as
// `models.choose` does in Electron. An upload that is aborted, interrupted or left idle is deleted.

import { z } from 'zod';
import { invoke } from '../../src-enclave/common/ipc/contract.ts';
import { chosenFileSchema } from './files.ts';

const maxUploadFiles = 1000;

const upload = z.object({ id: z.string().max(64) });

const uploadBeginSchema = z.object({
  /** `file` is used for an invitation or a table. */
  kind: z.enum(['gguf', 'folder', 'file']),
  /** For a folder, each name is a relative path that starts with the folder's name, such as `my-model/config.json`. */
  files: z
    .array(z.object({ name: z.string().min(1).max(1000), sizeBytes: z.int().nonnegative() }))
    .min(1)
    .max(maxUploadFiles),
});
export type UploadBegin = z.infer<typeof uploadBeginSchema>;
export type UploadKind = UploadBegin['kind'];

export const uploadContract = {
  upload: {
    begin: invoke(uploadBeginSchema, upload),
    end: invoke(upload, chosenFileSchema),
    abort: invoke(upload, z.void()),
  },
} as const;
export type UploadContract = typeof uploadContract;
