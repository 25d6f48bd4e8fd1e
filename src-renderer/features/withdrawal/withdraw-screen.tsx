// The page for withdrawing people, a dataset or the whole hospital. It needs one confirmation, so that withdrawing is as easy as agreeing,
// and first shows what will and will not change. In the renderer, person keys are held only in this page's state.

import { useState, type ReactElement } from 'react';
import type { Withdrawn, WithdrawalEffect, WithdrawalRequest } from '../../../src-main/contract/index.ts';
import { BroughtIntoView } from '../../components/brought-into-view.tsx';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { RadioGroup } from '../../components/radio-group.tsx';
import { Select } from '../../components/select.tsx';
import { TextArea } from '../../components/text-area.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { formatPlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { CertificatesCard, saveCertificate } from './certificates-card.tsx';
import { EffectCard } from './effect-card.tsx';
import { KeysNotes } from './keys-notes.tsx';
import { MissingNotes } from './missing-notes.tsx';

const scopes = ['person', 'list', 'dataset', 'hospital'] as const;
type Scope = (typeof scopes)[number];
const all = 'all-datasets';

/** Builds the withdrawal request, or returns null if the form is incomplete. */
function requestOf(scope: Scope, dataset: string, text: string): WithdrawalRequest | null {
  // Blank lines are kept, so that a key's position on the certificate equals its line number.
  const keys = text.trim() === '' ? [] : text.trimEnd().split(/\r?\n/);
  switch (scope) {
    case 'person':
    case 'list':
      return keys.length === 0 ? null : { scope, keys, dataset: dataset === all ? null : dataset };
    case 'dataset':
      return dataset === all ? null : { scope, dataset };
    case 'hospital':
      return { scope };
  }
}

export function WithdrawScreen({ dataset: chosen }: { readonly dataset: string | null }): ReactElement {
  const { t } = useTexts();
  const vault = useApp((state) => state.vault);
  const breadcrumb = [{ label: t('studies.title'), href: formatPlace({ kind: 'studies' }) }];
  return (
    <div className="page">
      <PageHeader title={t('withdrawal.title')} help={t('withdrawal.help')} breadcrumb={breadcrumb} />
      {vault?.state === 'open' ? <WithdrawForm chosen={chosen} /> : <VaultUnlock />}
    </div>
  );
}

function WithdrawForm({ chosen }: { readonly chosen: string | null }): ReactElement {
  const { t } = useTexts();
  const registered = (useApp((state) => state.registered) ?? []).filter(({ state }) => state !== 'removed');
  const hospital = useApp(
    ({ governanceRecords }) =>
      governanceRecords?.findLast((record) => record.kind === 'consent')?.hospital ?? t('withdrawal.thisHospital'),
  );
  const [scope, setScope] = useState<Scope>('person');
  const [selected, setDataset] = useState<string | null>(null);
  // A patient may be in several questions, so the page that the user came from preselects only a dataset to erase.
  const dataset = selected ?? (scope === 'dataset' ? chosen : null) ?? all;
  const [keys, setKeys] = useState('');
  const [effect, setEffect] = useState<WithdrawalEffect | null>(null);
  const [done, setDone] = useState<Withdrawn | null>(null);
  const [isPending, setPending] = useState(false);
  const request = requestOf(scope, dataset, keys);
  /** Wraps a setter so that any change discards the previous preview and result. */
  const changing =
    <T,>(set: (value: T) => void) =>
    (value: T): void => {
      set(value);
      setEffect(null);
      setDone(null);
    };
  const during = async <T,>(work: Promise<T>): Promise<T | undefined> => {
    setPending(true);
    const result = await attempt(work);
    setPending(false);
    return result;
  };
  const consider = async (asked = request): Promise<void> => {
    if (asked !== null) setEffect((await during(api.withdrawals.consider(asked))) ?? null);
  };
  const replaceKey = async (key: string, by: string): Promise<void> => {
    const corrected = keys
      .split(/\r?\n/)
      .map((line) => (line.trim() === key ? by : line))
      .join('\n');
    setKeys(corrected);
    await consider(requestOf(scope, dataset, corrected));
  };
  const withdraw = async (): Promise<void> => {
    if (request === null) return;
    const withdrawn = await during(api.withdrawals.withdraw({ request, hospital }));
    if (withdrawn === undefined) return;
    setDone(withdrawn);
    setEffect(null);
    setKeys('');
  };
  return (
    <>
      <MissingNotes key={done?.signed.certificate.id} />
      {done === null ? null : (
        <BroughtIntoView>
          <Done withdrawn={done} />
        </BroughtIntoView>
      )}
      <Card title={t('withdrawal.who')}>
        <div className="stack loose">
          <RadioGroup
            label={t('withdrawal.who')}
            isLabelHidden
            layout="list"
            value={scope}
            onChange={changing(setScope)}
            options={scopes.map((id) => ({
              id,
              title: t(`withdrawal.scopes.${id}`),
              help: t(`withdrawal.scopesHelp.${id}`),
            }))}
          />
          {scope === 'hospital' ? null : (
            <Select
              label={t('withdrawal.from')}
              value={scope === 'dataset' && dataset === all ? null : dataset}
              onChange={changing(setDataset)}
              options={[
                ...(scope === 'dataset' ? [] : [{ id: all, label: t('withdrawal.all') }]),
                ...registered.map(({ card }) => ({ id: card.dataset, label: card.title })),
              ]}
            />
          )}
          {scope === 'person' ? (
            <TextField
              label={t('withdrawal.key')}
              help={t('withdrawal.keyHelp')}
              value={keys}
              onChange={changing(setKeys)}
              maxLength={300}
            />
          ) : null}
          {scope === 'list' ? (
            <TextArea
              label={t('withdrawal.keys')}
              help={t('withdrawal.keysHelp')}
              rows={8}
              value={keys}
              onChange={changing(setKeys)}
            />
          ) : null}
          <div>
            <Button
              isPending={isPending && effect === null}
              onPress={() => void consider()}
              blockedReason={request === null ? t('governance.incomplete') : undefined}
            >
              {t('withdrawal.consider')}
            </Button>
          </div>
        </div>
      </Card>
      {effect === null ? null : (
        <BroughtIntoView>
          <EffectCard
            effect={effect}
            isPending={isPending}
            onReplaceKey={(key, by) => void replaceKey(key, by)}
            onWithdraw={() => void withdraw()}
          />
        </BroughtIntoView>
      )}
      <CertificatesCard />
    </>
  );
}

/** Shows the outcome of a withdrawal. It says "Done" only if every key matched a person and every dataset could be searched. */
function Done({ withdrawn }: { readonly withdrawn: Withdrawn }): ReactElement {
  const { t, format } = useTexts();
  const { id, atMs, rows, people, unmatched, notSearched } = withdrawn.signed.certificate;
  const isWhole = unmatched === undefined && notSearched === undefined;
  const outcome = people === 0 ? 'nobodyOut' : isWhole ? 'done' : 'doneInPart';
  return (
    <div className="stack">
      <KeysNotes found={withdrawn} />
      <Note
        tone={outcome === 'done' ? 'proved' : 'neutral'}
        title={t(`withdrawal.${outcome}`, { time: format.time(atMs) })}
        isAlert
        action={
          <Button size="sm" onPress={() => void saveCertificate(id)}>
            {t('withdrawal.save')}
          </Button>
        }
      >
        {people === 0
          ? t(unmatched === undefined ? 'withdrawal.doneBefore' : 'withdrawal.doneNothing', { id })
          : t('withdrawal.doneText', { id, rows: t('withdrawal.rows', { count: rows, rows: format.count(rows) }) })}
      </Note>
    </div>
  );
}
