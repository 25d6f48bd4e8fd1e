// Founds a simulated consortium through the app's contract. Its first study waits for the office's decision, so nothing is trained.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AppContract, Client, StudyForm } from '../../src-main/contract/index.ts';
import { freePort } from './free-port.ts';
import { studyForm } from './study-form.ts';

export const columns = { text: 'text', pair: null, label: 'label', answer: null };

export function writeLetters(folder: string): string {
  const rows = Array.from({ length: 60 }, (_, at) =>
    at % 2 === 0 ? `Cough and chest pain for ${at} days,chest` : `Itching rash on the arm for ${at} days,skin`,
  );
  const path = join(folder, 'letters.csv');
  writeFileSync(path, ['text,label', ...rows, ''].join('\n'));
  return path;
}

/** Returns the first study's id, and a function that gives the form of a further study. */
export async function foundConsortium({ office }: Client<AppContract>) {
  const labels = ['chest', 'skin'].map((name) => ({ name, meaning: '' }));
  const server = `ws://127.0.0.1:${await freePort()}`;
  const form = studyForm({ labels, server, hospitals: 'ash\nbirch\ncedar', feasibility: true, maxTokens: 16 });
  const { id } = await office.make(form);
  const further = (change: Partial<StudyForm>): StudyForm => ({ ...form, after: id, serving: 'simulated', ...change });
  return { id, further };
}
