// The live view that simulations and studies share: a diagram of the hospitals and their server, beside the learning curve. It draws only
// the facts that it is given, and leaves a gap for whatever this computer does not know.

import type { ReactElement, ReactNode } from 'react';
import type { HospitalLink } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { classNames } from '../../components/class-names.ts';
import { Icon } from '../../components/icon.tsx';
import { Meter } from '../../components/meter.tsx';
import { VerdictShape } from '../../components/verdict-shape.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { ServerMessages } from '../trust/two-sides.tsx';
import './live.css';

const shapes = {
  pending: 'unproved',
  hardware: 'proved',
  partial: 'caution',
  expired: 'caution',
  unattested: 'caution',
  simulated: 'simulated',
  refused: 'failed',
} as const;
const consentShapes = { pending: 'unproved', approved: 'proved', virtual: 'simulated', ended: 'caution' } as const;

/** One hospital and its connection to the server. */
export type Lane = {
  readonly id: string;
  readonly name: ReactNode;
  readonly activity: string;
  readonly isOpen: boolean;
  readonly consent?: keyof typeof consentShapes;
  readonly patientConsent?: string | undefined;
  readonly attestation?: keyof typeof shapes;
  readonly traffic?: { readonly bytesUp: number; readonly bytesDown: number | null };
  readonly pad?: HospitalLink['pad'];
};

type LivePanelProps = {
  readonly lanes: readonly Lane[];
  readonly server: ServerMessages;
  readonly end?: ReactNode;
  readonly foot: string;
  /** The learning curve. */
  readonly children?: ReactNode;
};

export function LivePanel({ lanes, server, end, foot, children }: LivePanelProps): ReactElement {
  const { t } = useTexts();
  return (
    <div className="live-panel">
      <Card title={t('live.title')} end={end} foot={foot}>
        <div className="federation">
          <ul tabIndex={0} aria-label={t('live.connections')}>
            {lanes.map((lane) => (
              <HospitalLane key={lane.id} {...lane} />
            ))}
          </ul>
          <div className={classNames('federation-server', server.look)}>
            <Icon name="server" size={24} />
            <b>{server.name}</b>
            <span className="claim">{server.detail}</span>
            <span className="t2">{server.more}</span>
          </div>
        </div>
      </Card>
      {children}
    </div>
  );
}

function HospitalLane({
  name,
  activity,
  isOpen,
  consent,
  patientConsent,
  attestation,
  traffic,
  pad,
}: Lane): ReactElement {
  const { t, format } = useTexts();
  return (
    <li className={classNames(isOpen && 'open', attestation === 'refused' && 'refused')}>
      <div className="federation-hospital">
        <div className="row between wrap">
          <b>{name}</b>
          <span className="t2 num">{activity}</span>
        </div>
        {consent && (
          <span className="row">
            <VerdictShape kind={consentShapes[consent]} size={13} isDecorative />
            {t(`live.consent.${consent}`)}
          </span>
        )}
        {patientConsent && <p>{patientConsent}</p>}
        {pad && (
          <Meter
            label={t('live.pad')}
            value={pad.leftBytes}
            max={pad.totalBytes}
            valueText={format.bytes(pad.leftBytes)}
            tone={pad.leftBytes < pad.totalBytes / 10 ? 'caution' : 'accent'}
          />
        )}
      </div>
      <div className="federation-link">
        <span className="row med">
          {attestation && <VerdictShape kind={shapes[attestation]} size={13} isDecorative />}
          {attestation && t(`live.attestation.${attestation}`)}
        </span>
        <i />
        {traffic && (
          <div className="t2 num">
            <p>{t('live.sent', { bytes: format.bytes(traffic.bytesUp) })}</p>
            {traffic.bytesDown !== null && <p>{t('live.received', { bytes: format.bytes(traffic.bytesDown) })}</p>}
          </div>
        )}
      </div>
    </li>
  );
}
