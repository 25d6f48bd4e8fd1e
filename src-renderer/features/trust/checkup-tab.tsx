// The check-up tab. It shows each check's result, why it matters and text to copy for the help desk. The checks change nothing on this
// computer.

import { useEffect, type ReactElement } from 'react';
import type { CheckLine } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Delayed } from '../../components/delayed.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { useAnnounce } from '../../components/use-announce.ts';
import { VerdictShape } from '../../components/verdict-shape.tsx';
import { copyText } from '../../app/copy-text.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { checkMessages, shapeOf, sortLines, summaryOf } from './checkup-messages.ts';
import { TrustHead } from './trust-head.tsx';
import { trust, useTrust } from './use-trust.ts';

export function CheckupTab(): ReactElement {
  const { t } = useTexts();
  const lines = useTrust((state) => state.lines);
  const failure = useTrust((state) => state.checkFailure);
  const isChecking = useTrust((state) => state.isChecking);
  useEffect(() => {
    // The check-up runs automatically only if there are no results yet. Earlier results are shown with their time.
    if (trust.store.getState().lines === null) void trust.check();
  }, []);
  return (
    <div className="page">
      <p className="t2 sm">{t('trust.checkup.headline')}</p>
      {isChecking ? (
        <Delayed>
          <ProgressLine label={t('trust.checkup.running')} />
        </Delayed>
      ) : null}
      {failure === null || isChecking ? null : <FailurePanel failure={failure} onRetry={() => void trust.check()} />}
      {lines === null ? null : <Lines lines={lines} isChecking={isChecking} />}
    </div>
  );
}

function Lines({
  lines,
  isChecking,
}: {
  readonly lines: readonly CheckLine[];
  readonly isChecking: boolean;
}): ReactElement {
  const { t, format } = useTexts();
  const checkedAtMs = useTrust((state) => state.checkedAtMs);
  const { kind, count } = summaryOf(lines);
  const headline = kind === 'good' ? t('trust.checkup.summary.good') : t(`trust.checkup.summary.${kind}`, { count });
  useAnnounce(headline, { topic: `check-up ${checkedAtMs ?? 0}` });
  return (
    <>
      <TrustHead
        kind={kind === 'good' ? 'proved' : kind}
        headline={headline}
        text={checkedAtMs === null ? undefined : t('trust.checkup.checkedAt', { time: format.time(checkedAtMs) })}
        end={
          <Button icon="redo" isPending={isChecking} onPress={() => void trust.check()}>
            {t('trust.checkup.again')}
          </Button>
        }
      />
      <Card label={t('trust.tabs.checkup')}>
        <ul className="check-lines">
          {sortLines(lines).map((line) => (
            // The key includes the host, because each study server has its own lines.
            <Line key={`${line.id} ${line.cause ?? ''} ${line.args['host'] ?? ''}`} line={line} />
          ))}
        </ul>
      </Card>
    </>
  );
}

function Line({ line }: { readonly line: CheckLine }): ReactElement {
  const { t, say, format } = useTexts();
  const { title, found, why, fix } = checkMessages(line, say, format);
  return (
    <li>
      <VerdictShape kind={shapeOf(line)} size={18} />
      <b>{title}</b>
      <div className="found">
        {found}
        <p className="why">{why}</p>
        {fix === null ? null : (
          <div className="fix">
            <span className="text">
              <span className="med">{t('trust.checkup.fix')}</span> {fix}
            </span>
            <Button
              size="sm"
              icon="copy"
              label={t('trust.checkup.copyFixLabel', { title })}
              onPress={() => void copyText(`${title}: ${found} ${fix}`, t('trust.checkup.fixCopied'))}
            >
              {t('trust.checkup.copyFix')}
            </Button>
          </div>
        )}
      </div>
    </li>
  );
}
