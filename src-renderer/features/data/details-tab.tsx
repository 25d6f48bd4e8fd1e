// A dataset's permitted uses, its contents, where it was used and how many people were withdrawn. It shows names and counts, never rows.

import { useState, type ReactElement } from 'react';
import { renderNote, type DatasetEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyFigures } from '../../components/key-figures.tsx';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { FormCard } from '../forms/form-fields.tsx';
import { FilesCard } from './files-card.tsx';
import { LabelsCard } from './labels-card.tsx';
import { LabelCountsCard, FactsCard } from './dataset-card.tsx';
import { DatasetNeeds, GivePermission } from './give-permission.tsx';
import { LineageCard, VersionsCard } from './lineage-card.tsx';
import { PermissionLine, usePermissionMessages } from './permission-verdict.tsx';
import { PrivacyCard } from './privacy-card.tsx';
import './data.css';
import { go } from '../../app/places.ts';

export function DetailsTab({ entry }: { readonly entry: DatasetEntry }): ReactElement {
  const { t, format, language } = useTexts();
  const { card, state, withdrawn, rowsLeft, filled } = entry;
  return (
    <div className="stack loose">
      <div>
        <Button onPress={() => go({ kind: 'withdraw', dataset: card.dataset })}>{t('data.card.remove')}</Button>
      </div>
      <LabelsCard entry={entry} />
      <DatasetNeeds dataset={card.dataset} isSignOffOnly />
      <KeyFigures
        label={t('data.card.figures')}
        figures={(['train', 'validation', 'test'] as const).map((part) => ({
          id: part,
          label: t(`importing.split.${part}`),
          figure: format.count((filled?.rows ?? rowsLeft)[part]),
        }))}
      />
      {filled && (
        <Note>
          {card.form
            ? renderNote({ code: 'forms-unfilled', args: { count: filled.unfilled } }, language)
            : t('question.withoutValue', { rows: format.count(filled.unfilled) })}{' '}
          {entry.hasNewLabels && t('question.newValues')}
        </Note>
      )}
      <PermissionsCard entry={entry} />
      <div className="split">
        <FactsCard card={card} withdrawn={withdrawn} />
        <LabelCountsCard card={card} />
      </div>
      <FormCard form={card.form} entry={entry} />
      {state === 'removed' ? null : <PrivacyCard dataset={card.dataset} runs={entry.uses.length} />}
      {state === 'ready' && <FilesCard entry={entry} />}
      <LineageCard uses={entry.uses} />
      <VersionsCard entry={entry} />
    </div>
  );
}

function PermissionsCard({ entry }: { readonly entry: DatasetEntry }): ReactElement {
  const { t } = useTexts();
  const words = usePermissionMessages();
  const [isGiving, setGiving] = useState(false);
  return (
    <Card
      title={t('data.card.permitted')}
      help={t('data.card.permittedHelp')}
      end={
        entry.state === 'removed' ? undefined : (
          <Button size="sm" onPress={() => setGiving(true)}>
            {t('common.givePermission')}
          </Button>
        )
      }
    >
      {isGiving ? <GivePermission card={entry.card} onClose={() => setGiving(false)} /> : null}
      {entry.permissions.length === 0 ? (
        <p>{t('data.card.noConsent')}</p>
      ) : (
        <ul className="permission-list">
          {entry.permissions.map(({ consent, title, permission, termsHash }) => (
            <li key={consent}>
              <span className="med">{termsHash === undefined ? title : t('studies.sign.withOthers', { title })}</span>{' '}
              <PermissionLine permission={permission} words={words} />
            </li>
          ))}
        </ul>
      )}
    </Card>
  );
}
