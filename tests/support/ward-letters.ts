// Imports two made-up letters for each of 40 patients, whose IDs are MÜ-100 to MÜ-139.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { HospitalData } from '../../src-enclave/data/registry/hospital-data.ts';
import { importFile, pilotApproval, pilotStudy, questionAnswers } from './steward.ts';

export const wardPatients = (length: number): string[] => Array.from({ length }, (_, at) => `MÜ-${100 + at}`);

export async function importWardLetters(data: HospitalData, folder: string, title: string): Promise<void> {
  for (const record of [pilotStudy, pilotApproval])
    if (!data.records.find(record.id)) data.records.add(record, Date.now());
  const dataset = title.toLowerCase();
  const rows = [...wardPatients(40), ...wardPatients(40)].map(
    (id, at) => `${id},The patient came with a ${dataset} and a pulse of ${50 + at}.,${at % 2}`,
  );
  const path = join(folder, `${dataset}.csv`);
  await writeFile(path, ['patient_id,text,label', ...rows].join('\n'));
  const answers = questionAnswers({
    task: { task: 'classification', dataset, title, noun: 'letters', description: '', licence: '' },
    fields: { columns: { patient_id: 'person', text: 'text', label: 'answer' } },
  });
  await importFile(data, path, answers);
}
