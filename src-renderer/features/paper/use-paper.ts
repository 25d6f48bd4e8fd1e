// Loads a report in the app's language, and provides the saver of its texts.

import { useState } from 'react';
import type { FailureRecord, Paper, PaperSubject } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { TextSaver } from './text-saver.ts';

/** A saver outlives its screen, so that text that could not be saved yet is still there when the user comes back. */
const savers = new Map<string, TextSaver>();
window.addEventListener('pagehide', () => {
  for (const saver of savers.values()) saver.sendNow();
});

function saverOf(subject: PaperSubject): TextSaver {
  const key = `${subject.of} ${subject.id}`;
  const saver = savers.get(key) ?? new TextSaver(async (edit) => await api.papers.edit({ subject, ...edit }));
  savers.set(key, saver);
  return saver;
}

type Loaded = { readonly paper: Paper | null; readonly failure: FailureRecord | null };

export function usePaper(subject: PaperSubject): Loaded & { readonly saver: TextSaver; readonly retry: () => void } {
  const { language } = useTexts();
  const saver = saverOf(subject);
  const [attempts, setAttempts] = useState(0);
  const { answer: paper, failure } = useCallResult(async () => {
    await saver.flush();
    return await api.papers.get({ subject, language });
  }, `${subject.of} ${subject.id} ${language} ${attempts}`);
  return { paper, failure, saver, retry: () => setAttempts(attempts + 1) };
}
