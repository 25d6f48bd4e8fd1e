// After a study has finished, compares the federated model with local-only training at this hospital and shows the difference with its
// confidence interval. Local-only training takes time, so it runs only on request.

import type { ReactElement } from 'react';
import {
  areTooFewForVerdict,
  compareWithLocalOnly,
  decodeTerms,
  findingOf,
  intervalOf,
  type MeasuredShare,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyValues, type KeyValue } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { findingTones } from '../runs/finished-look.ts';
import { compareStudy } from './study-commands.ts';

export function JoiningCard({ study }: { readonly study: StudyView }): ReactElement | null {
  const { t } = useTexts();
  const { state, terms, agreement, progress, isComparing } = study;
  if (state !== 'finished' || agreement === null) return null;
  if (decodeTerms(terms).keepsModel)
    return (
      <Card title={t('joining.title')}>
        <p>{t('joining.kept')}</p>
      </Card>
    );
  const { compared } = progress;
  return (
    <Card title={t('joining.title')} help={t('joining.help')}>
      <div className="stack">
        {compared === null ? null : <Compared {...compared} />}
        {isComparing ? (
          <Comparing study={study} />
        ) : (
          <>
            {compared === null ? <Offer study={study} /> : null}
            <div>
              <Button variant={compared === null ? 'secondary' : 'quiet'} onPress={() => void compareStudy(study.id)}>
                {t(compared === null ? 'joining.button' : 'joining.again')}
              </Button>
            </div>
          </>
        )}
        {study.hidingEpsilon === null ? null : <p className="t2">{t('joining.noNoise')}</p>}
      </div>
    </Card>
  );
}

function Offer({ study: { agreement } }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const { trainRows = 0, testRows = 0 } = agreement ?? {};
  const rows = { rows: format.count(trainRows), test: format.count(testRows) };
  return (
    <>
      <p>{t('joining.what', rows)}</p>
      <p className="t2">
        {t('joining.stays')} {areTooFewForVerdict(testRows) ? t('joining.few', { test: rows.test }) : null}
      </p>
    </>
  );
}

function Comparing({ study: { id, progress } }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const { aloneStep } = progress;
  const doing = aloneStep === null ? 'preparing' : aloneStep.step < aloneStep.steps ? 'training' : 'testing';
  const training = doing === 'training' ? aloneStep : null;
  return (
    <ProgressLine
      label={t(`joining.${doing}`)}
      value={training === null ? undefined : training.step / training.steps}
      count={
        training === null
          ? undefined
          : t('joining.step', { step: format.count(training.step), steps: format.count(training.steps) })
      }
      onCancel={() => void attempt(api.studies.stopAsking({ id }))}
    />
  );
}

function Compared({ together, alone, hiding }: NonNullable<StudyView['progress']['compared']>): ReactElement | null {
  const { t } = useTexts();
  const results = useResultMessages();
  const finding = findingOf({ test: together, localOnly: alone, hiding });
  const said = results.finding(finding, 'own');
  const comparison = compareWithLocalOnly(together, alone);
  const share = (id: 'alone' | 'together', measured: MeasuredShare): KeyValue => ({
    term: t(`joining.${id}`),
    value:
      comparison?.measure !== undefined
        ? results.score(comparison.measure, measured.share)
        : t('joining.measured', {
            share: results.percent(measured.share),
            right: results.rightOf(measured),
            interval: results.interval(intervalOf(measured)),
          }),
  });
  return (
    <>
      {said === null ? null : (
        <Note tone={findingTones[finding.kind]} title={said.sentence}>
          {said.detail}
        </Note>
      )}
      {comparison === null ? null : (
        <KeyValues
          items={[
            share('alone', comparison.alone),
            share('together', comparison.together),
            {
              term: t('joining.difference'),
              value: t(comparison.measure === 'auroc' ? 'joining.auroc' : 'joining.points', {
                difference: results.scaleOf(comparison.measure).difference(comparison.difference.difference),
                between: results.scaleOf(comparison.measure).between(comparison.difference),
              }),
            },
          ]}
        />
      )}
    </>
  );
}
