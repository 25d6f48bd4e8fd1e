// A hook that starts the job for adding a model and then navigates to the Settings page. An immediate error is kept for the form to show.
// An upload continues if the user leaves the form, and a failure is then shown as a toast.

import { useEffect, useRef, useState } from 'react';
import { create } from 'zustand';
import type { FailureRecord } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { failureOf } from '../../app/failures.ts';
import { go } from '../../app/places.ts';
import { uploadFiles, type UploadProgress } from '../../app/upload.ts';
import type { Chosen } from './choose-files.tsx';
import type { HubRequest } from './hub-request-store.ts';
import { addFromHub } from './hub-requests.ts';

/** The progress of an upload from the browser, with the name of the chosen file or folder. */
type UploadUnderWay = UploadProgress & { readonly name: string; readonly cancel: () => void };

export const useModelUpload = create<{ readonly upload: UploadUnderWay | null }>(() => ({ upload: null }));

export type Adding = {
  readonly isBusy: boolean;
  readonly failure: FailureRecord | null;
  readonly fromHub: (request: HubRequest) => Promise<void>;
  readonly fromFiles: (kind: 'folder' | 'gguf', chosen: Chosen, name: string | null) => Promise<void>;
};

async function ticketOf(kind: 'folder' | 'gguf', chosen: Chosen): Promise<string> {
  if (chosen.from === 'dialog') return chosen.ticket.ticket;
  const controller = new AbortController();
  const show = (progress: UploadProgress): void =>
    useModelUpload.setState({ upload: { ...progress, name: chosen.name, cancel: () => controller.abort() } });
  try {
    show({ doneBytes: 0, totalBytes: 0 });
    return (await uploadFiles(chosen.files, kind, show, controller.signal)).ticket;
  } finally {
    useModelUpload.setState({ upload: null });
  }
}

export function useAdding(): Adding {
  const [isBusy, setBusy] = useState(false);
  const isUploading = useModelUpload(({ upload }) => upload !== null);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const isShown = useRef(true);
  useEffect(() => {
    isShown.current = true;
    return () => void (isShown.current = false);
  }, []);

  const start = async (work: Promise<unknown>): Promise<void> => {
    setBusy(true);
    setFailure(null);
    try {
      await work;
      if (isShown.current) go({ kind: 'settings' });
    } catch (error) {
      const reason = failureOf(error);
      if (reason.code === 'cancelled') return;
      if (isShown.current) setFailure(reason);
      else await attempt(work);
    } finally {
      setBusy(false);
    }
  };
  return {
    isBusy: isBusy || isUploading,
    failure,
    fromHub: async (request) => await start(addFromHub(request)),
    fromFiles: async (kind, chosen, name) =>
      await start(ticketOf(kind, chosen).then(async (ticket) => await api.models.add({ ticket, name }))),
  };
}
