// The "Use this model" page. The user chooses the model of a run or study, and model-uses.tsx shows what can be done with it.

import type { ReactElement } from 'react';
import type { RunSummary } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Select } from '../../components/select.tsx';
import { SimulatedTag } from '../../components/tag.tsx';
import { formatPlace, go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { startSample } from '../frame/run-commands.ts';
import { Unread } from '../frame/unread.tsx';
import { isTraining } from './model-facts.ts';
import { ModelUses } from './model-uses.tsx';
import { isHostedOnServer, useTriedChoices, type TriedChoice } from './tried-choice.ts';
import { goToModel } from './use-model-button.tsx';
import './models.css';

type TryScreenProps = {
  readonly id: string | null;
  readonly isStudy: boolean;
};

export function TryScreen({ id, isStudy }: TryScreenProps): ReactElement {
  const { t } = useTexts();
  const runs = useApp((state) => state.runs);
  const failure = useApp((state) => state.runsFailure);
  return (
    <div className="page">
      <PageHeader
        title={t('results.use.title')}
        help={t('models.trying.help')}
        breadcrumb={[{ label: t('app.places.home'), href: formatPlace({ kind: 'home' }) }]}
      />
      {runs === null ? (
        <Unread failure={failure} shapes={['lines']} />
      ) : (
        <TryBody runs={runs} id={id} isStudy={isStudy} />
      )}
    </div>
  );
}

function TryBody({ runs, id, isStudy }: TryScreenProps & { readonly runs: readonly RunSummary[] }): ReactElement {
  const { t } = useTexts();
  const choices = useTriedChoices(runs);
  const isBusy = isTraining(runs);
  const isAtServer = useApp(
    ({ studies }) => isStudy && (studies ?? []).some((study) => study.id === id && isHostedOnServer(study)),
  );
  const from = isStudy ? 'study' : 'run';
  const choice =
    choices.find(({ tried }) => tried.id === id && tried.from === from) ?? (id === null ? choices[0] : undefined);
  if (isAtServer) return <Note>{t('models.trying.atServer')}</Note>;
  if (choices.length === 0)
    return (
      <EmptyState
        icon="model"
        title={t('models.trying.none')}
        actions={
          isBusy ? (
            <Button onPress={() => go({ kind: 'home' })}>{t('app.places.home')}</Button>
          ) : (
            <Button variant="primary" icon="play" onPress={() => void startSample()}>
              {t('common.startSimulation')}
            </Button>
          )
        }
      >
        {isBusy ? t('models.trying.noneBusy') : t('models.trying.noneText')}
      </EmptyState>
    );
  return (
    <>
      <ModelChoice choices={choices} choice={choice} />
      {choice === undefined ? (
        <Note>{t('models.trying.unknownRun')}</Note>
      ) : (
        <ModelUses key={keyOf(choice)} choice={choice} isTraining={isBusy} />
      )}
    </>
  );
}

const keyOf = ({ tried }: TriedChoice): string => `${tried.from} ${tried.id}`;

function ModelChoice({
  choices,
  choice,
}: {
  readonly choices: readonly TriedChoice[];
  readonly choice: TriedChoice | undefined;
}): ReactElement {
  const { t } = useTexts();
  return (
    <div className="run-choice">
      <Select
        label={t('models.trying.run')}
        value={choice === undefined ? null : keyOf(choice)}
        onChange={(key) => {
          const tried = choices.find((one) => keyOf(one) === key)?.tried;
          if (tried !== undefined) goToModel(tried);
        }}
        options={choices.map((one) => ({ id: keyOf(one), label: one.label }))}
      />
      {choice?.isSimulated === true ? <SimulatedTag /> : null}
    </div>
  );
}
