// The fields for a dataset's permitted use in Data Use Ontology terms: one main term, a disease if that term needs one, and two optional
// conditions. It also shows whether the study's purpose matches them.

import type { ReactElement } from 'react';
import { matchUse, type PermittedUse, type StudyEntry } from '../../../src-main/contract/index.ts';
import { Checkbox } from '../../components/checkbox.tsx';
import { Select } from '../../components/select.tsx';
import { TextField } from '../../components/text-field.tsx';
import { Verdict } from '../../components/verdict.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { dayOf, termKey } from './record-facts.ts';

const mainTerms = ['DUO:0000042', 'DUO:0000006', 'DUO:0000007', 'DUO:0000004'] as const;
const conditions = ['DUO:0000018', 'DUO:0000021'] as const;
type MainTerm = (typeof mainTerms)[number];

type UseFieldsProps = {
  readonly value: PermittedUse;
  readonly onChange: (value: PermittedUse) => void;
  /** The study to check the terms against, or null if none has been chosen yet. */
  readonly study: StudyEntry | null;
};

export function UseFields({ value, onChange, study }: UseFieldsProps): ReactElement {
  const { t, say } = useTexts();
  const main = mainTerms.find((code) => value.some((term) => term.code === code)) ?? null;
  const disease = value.find(({ code }) => code === 'DUO:0000007')?.value ?? '';
  const has = (code: string): boolean => value.some((term) => term.code === code);
  const others = value.filter(({ code }) => code !== main);
  const setMain = (code: MainTerm, name: string): void =>
    onChange([{ code, value: code === 'DUO:0000007' && name.trim() !== '' ? name : null }, ...others]);
  return (
    <div className="stack">
      <div className="field-pair">
        <Select
          label={t('importing.permission.use')}
          value={main}
          onChange={(code) => setMain(code, disease)}
          options={mainTerms.map((id) => ({ id, label: say(termKey(id)), help: id }))}
        />
        {main === 'DUO:0000007' ? (
          <TextField
            label={t('importing.permission.disease')}
            value={disease}
            onChange={(name) => setMain('DUO:0000007', name)}
          />
        ) : null}
      </div>
      {conditions.map((code) => (
        <Checkbox
          key={code}
          isSelected={has(code)}
          onChange={(isOn) =>
            onChange(isOn ? [...value, { code, value: null }] : value.filter((term) => term.code !== code))
          }
        >
          {say(termKey(code))}
        </Checkbox>
      ))}
      {study === null ? null : <Match value={value} study={study} />}
    </div>
  );
}

export function Match({ value, study }: { readonly value: PermittedUse; readonly study: StudyEntry }): ReactElement {
  const { t, say } = useTexts();
  const findings = matchUse(study.uses, value, dayOf(Date.now()));
  const conflict = findings.find(({ verdict }) => verdict === 'conflicts');
  const open = findings.find(({ verdict }) => verdict === 'undecided');
  if (conflict !== undefined)
    return <Verdict kind="failed">{t('importing.permission.conflicts', { use: say(termKey(conflict.code)) })}</Verdict>;
  if (open !== undefined)
    return <Verdict kind="caution">{t('importing.permission.undecided', { use: say(termKey(open.code)) })}</Verdict>;
  return <Verdict kind="proved">{t('importing.permission.fits')}</Verdict>;
}
