// Previews a withdrawal before it is carried out: what it will remove and what it cannot undo.

import type { ReactElement } from 'react';
import type { WithdrawalEffect } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { FactList } from '../../components/fact-list.tsx';
import { useRunMessages } from '../../app/run-messages.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { KeysNotes } from './keys-notes.tsx';

type EffectCardProps = {
  readonly effect: WithdrawalEffect;
  readonly isPending: boolean;
  readonly onReplaceKey: (key: string, by: string) => void;
  readonly onWithdraw: () => void;
};

export function EffectCard({ effect, isPending, onReplaceKey, onWithdraw }: EffectCardProps): ReactElement {
  const { t, format } = useTexts();
  const { people, rows, unmatched, runsStopped } = effect;
  const isNobody = people === 0 && unmatched.length > 0;
  const allRows = t('withdrawal.rows', { count: rows, rows: format.count(rows) });
  return (
    <Card title={t('common.whatHappens')}>
      <div className="stack loose">
        <KeysNotes found={effect} onReplaceKey={onReplaceKey} />
        {isNobody ? null : (
          <FactList
            isStacked
            facts={[
              {
                kind: 'proved',
                title: t('withdrawal.now'),
                text: [
                  people === null
                    ? t('withdrawal.nowWhole', { rows: allRows })
                    : t('withdrawal.nowPeople', {
                        count: people,
                        people: format.count(people),
                        rows: allRows,
                      }),
                  ...(runsStopped.length > 0
                    ? [t('withdrawal.stops', { count: runsStopped.length, runs: format.count(runsStopped.length) })]
                    : []),
                ].join(' '),
              },
              { kind: 'unproved', title: t('withdrawal.stays'), text: <Stays effect={effect} /> },
              { kind: 'notChecked', title: t('withdrawal.law'), text: t('withdrawal.lawText') },
            ]}
          />
        )}
        <div>
          <Button variant={isNobody ? 'secondary' : 'danger'} isPending={isPending} onPress={onWithdraw}>
            {t(isNobody ? 'withdrawal.nobody.keep' : 'withdrawal.withdraw')}
          </Button>
        </div>
      </div>
    </Card>
  );
}

function Stays({ effect }: Pick<EffectCardProps, 'effect'>): ReactElement {
  const { notUndone, historyUnknownSinceMs } = effect;
  const { t, format } = useTexts();
  const words = useRunMessages();
  const runs = useApp((state) => state.runs) ?? [];
  const studies = useApp((state) => state.studies) ?? [];
  const nameOf = (run: string): string => {
    const known = runs.find(({ id }) => id === run);
    if (known !== undefined) return words.name(known);
    return (
      studies.find(({ terms, hospital }) => run.split('.')[0] === `study-${terms.id}-${hospital}`)?.terms.title ?? run
    );
  };
  const used = notUndone.flatMap(({ run, firstRound, lastRound, isOnlyLogged }) =>
    isOnlyLogged || firstRound === null || lastRound === null ? [] : [{ run, firstRound, lastRound }],
  );
  const rounds = used.reduce((sum, { firstRound, lastRound }) => sum + lastRound - firstRound + 1, 0);
  const unattested = notUndone.flatMap(({ run, hasUnattestedServer }) =>
    hasUnattestedServer ? ` ${t('withdrawal.staysUnattested', { run: nameOf(run) })}` : [],
  );
  const onlyLogged = notUndone.flatMap(({ run, isOnlyLogged }) => (isOnlyLogged ? nameOf(run) : []));
  const unknown = [
    ...(onlyLogged.length > 0 ? [t('withdrawal.staysOnlyLogged', { runs: onlyLogged.join(', ') })] : []),
    ...(historyUnknownSinceMs === undefined
      ? []
      : [t('withdrawal.staysUnknown', { date: format.dateTime(historyUnknownSinceMs) })]),
  ].join(' ');
  if (rounds === 0)
    return (
      <>
        {unknown || t('withdrawal.staysNone')}
        {unattested}
      </>
    );
  return (
    <>
      {t('withdrawal.staysText', { count: rounds, rounds: format.count(rounds) })}{' '}
      {used
        .map(({ run, firstRound, lastRound }) => {
          const [from, to] = [format.count(firstRound), format.count(lastRound)];
          return firstRound === lastRound
            ? t('withdrawal.staysRun', { run: nameOf(run), from })
            : t('withdrawal.staysRuns', { run: nameOf(run), from, to });
        })
        .join('; ')}
      .{unattested}
      {unknown && ` ${unknown}`}
    </>
  );
}
