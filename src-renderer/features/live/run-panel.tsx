// Fills the live view from the record of a simulation, and lets the user tamper with the simulated server's evidence.

import { memo, type ReactElement } from 'react';
import {
  hasServerOptimiser,
  tamperingSchema,
  type RunLinks,
  type RunRecord,
  type Tampering,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { SeriesName } from '../../components/charts/series-swatch.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { StatusLine } from '../../components/status-line.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { AccuracyCard } from '../runs/accuracy-card.tsx';
import { styleOf } from '../runs/run-chart-data.ts';
import { LivePanel, type Lane } from './live-panel.tsx';

const tamper = (id: string, tampering: Tampering | null): void => void attempt(api.runs.tamper({ id, tampering }));

function useLanes({ summary, plan, now, links }: RunRecord): readonly Lane[] {
  const { t, format } = useTexts();
  const words = useRunMessages();
  // Only training in rounds gives each hospital a curve of its own, for which its name is the legend.
  const hasCurves = !hasServerOptimiser(plan);
  return (plan?.federation?.hospitals ?? []).map(({ id, examples }, index): Lane => {
    const link = links?.hospitals.find((one) => one.id === id);
    const { state = 'waiting', step = 0, steps = 0 } = now?.hospitals.find((one) => one.id === id) ?? {};
    const verdict = link?.attestation ?? 'pending';
    return {
      id,
      name: hasCurves ? <SeriesName styleIndex={styleOf(id, index)} name={words.hospital(id)} /> : words.hospital(id),
      activity:
        state === 'waiting' || verdict === 'refused'
          ? t('live.rows', { rows: format.count(examples) })
          : t(`live.activity.${state}`, { step: format.count(step), steps: format.count(steps) }),
      isOpen: links ? links.isServing && verdict === 'accepted' : summary.state === 'running' && now?.phase === 'round',
      ...(links && {
        consent: link?.hasApproved === true ? 'virtual' : 'pending',
        attestation: verdict === 'accepted' ? 'simulated' : verdict,
      }),
      ...(link && { traffic: link, pad: link.pad }),
    };
  });
}

/** `children` take the place of the learning curve. */
type RunPanelProps = { readonly record: RunRecord; readonly children?: ReactElement };

export const RunPanel = memo(function RunPanel({ record, children }: RunPanelProps): ReactElement {
  const { t, format } = useTexts();
  const { summary, now, links } = record;
  const lanes = useLanes(record);
  const role = links?.updates && (links.updates === 'secure-sum' ? 'outsideSums' : 'outsideCombines');
  const channel = lanes.some(({ pad }) => pad) ? 'pad' : 'keystream';
  const canTamper = summary.state === 'running' && links?.isServing === true && links.tampering === null;
  const direct = [
    t('live.direct'),
    ...(summary.trial === null ? [] : [t('live.whyDirect.testRun')]),
    ...(summary.comparison === undefined ? [] : [t('live.whyDirect.comparison')]),
    t('live.exchanged', { bytes: format.bytes(summary.exchangedBytes) }),
  ];
  return (
    <LivePanel
      lanes={lanes}
      server={{
        look: 'simulated',
        name: t(links ? 'trust.server.outsideEnclave' : 'common.server'),
        detail: t('trust.server.outsideSimulated'),
        more: summary.method === 'split' ? t('trust.server.outsideSplit') : role ? t(`trust.server.${role}`) : '',
      }}
      end={
        canTamper && (
          <MenuButton
            size="sm"
            label={t('live.tamper')}
            items={tamperingSchema.options.map((id) => ({ id, label: t(`live.tamperings.${id}`) }))}
            onAction={(id) => tamper(summary.id, tamperingSchema.parse(id))}
          />
        )
      }
      foot={
        links === undefined
          ? direct.join(' ')
          : links.disclosures === 0
            ? t('live.notYet')
            : `${t(`live.channel.${channel}`)} ${t('live.gate', { disclosures: format.count(links.disclosures) })}`
      }
    >
      {children ?? (
        <AccuracyCard
          record={record}
          roundNow={now?.phase === 'round' || now?.phase === 'combining' ? now.round : null}
        />
      )}
    </LivePanel>
  );
});

const knownRefusals = ['measurement-not-allowed', 'signature-invalid', 'binding-mismatch'] as const;

/** Takes the place of the status line while the evidence is false. It words the verifiers' verdicts, not the user's choice. */
export function TamperedStatus({ id, links }: { readonly id: string; readonly links: RunLinks }): ReactElement {
  const { t, format } = useTexts();
  const codes = links.hospitals.flatMap(({ refusal }) => refusal ?? []);
  const reasons = knownRefusals.filter((code) => codes.includes(code)).map((code) => t(`live.refusals.${code}`));
  const counts = { refused: format.count(codes.length), hospitals: format.count(links.hospitals.length) };
  return (
    <StatusLine
      tone={codes.length === 0 ? 'preparing' : 'broken'}
      firstLine={codes.length === 0 ? t('live.rechecking') : t('live.refused', counts)}
      secondLine={[...reasons, t('live.waits')].join(' ')}
      action={
        <Button variant="primary" autoFocus onPress={() => tamper(id, null)}>
          {t('live.restore')}
        </Button>
      }
    />
  );
}
