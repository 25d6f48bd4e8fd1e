// A diagram of the network connection: this computer, the encrypted channel and the server, or a closed connection if there is none.

import type { ReactElement } from 'react';
import { countsAlone, decodeTerms, type StudyView } from '../../../src-main/contract/index.ts';
import { classNames } from '../../components/class-names.ts';
import { Icon } from '../../components/icon.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { classOf, kindOf, strengthOf } from './server-chain.ts';

export function TwoSides({ study }: { readonly study: StudyView | null }): ReactElement {
  const { t } = useTexts();
  const server = useServerMessages(study);
  const isOpen = study?.progress.link.state === 'open';
  const channel = t(study?.terms.channel === 'pad' ? 'trust.server.pad' : 'trust.server.keystream');
  return (
    <div
      className="two-sides"
      role="img"
      aria-label={
        study === null
          ? t('trust.server.diagram')
          : t('trust.server.diagramOpen', {
              channel: isOpen ? channel : t('trust.server.gate'),
              server: server.detail,
            })
      }
    >
      <div className="side simulated">
        <div className="in">
          <b>{t('trust.server.inside')}</b>
          <span className="claim">{t('trust.server.insideDetail')}</span>
          <span className="t2">{t('trust.server.insideMore')}</span>
        </div>
      </div>
      {isOpen ? <Channel study={study} name={channel} /> : <Closed />}
      <div className={classNames('side', server.look)}>
        <div className="in">
          <b>{server.name}</b>
          <span className={server.look === 'absent' ? 't2' : 'claim'}>{server.detail}</span>
          <span className="t2">{server.more}</span>
        </div>
      </div>
    </div>
  );
}

function Closed(): ReactElement {
  const { t } = useTexts();
  return (
    <div className="closed">
      <Icon name="gate" />
      {t('trust.server.gate')}
    </div>
  );
}

function Channel({ study, name }: { readonly study: StudyView; readonly name: string }): ReactElement {
  const { t, format } = useTexts();
  return (
    <div className="open-channel">
      <span className="t2 num">
        {study.bytesIn === null
          ? t('trust.server.sentOnly', { sent: format.bytes(study.bytesOut) })
          : t('trust.server.sent', { sent: format.bytes(study.bytesOut), received: format.bytes(study.bytesIn) })}
      </span>
      <span className="pipe">{name}</span>
      <span className="t2">
        {t(study.terms.channel === 'pad' ? 'trust.server.padAbout' : 'trust.server.keystreamAbout')}
      </span>
    </div>
  );
}

export type ServerMessages = {
  readonly look: 'absent' | 'simulated' | 'unattested' | 'proved';
  readonly name: string;
  readonly detail: string;
  readonly more: string;
};

export function useServerMessages(study: StudyView | null): ServerMessages {
  const { t } = useTexts();
  const proof = study?.progress.proof ?? null;
  if (study === null)
    return {
      look: 'absent',
      name: t('common.server'),
      detail: t('trust.server.outsideDetail'),
      more: t('trust.server.outsideMore'),
    };
  const { host } = new URL(study.server);
  if (proof === null)
    return { look: 'absent', name: t('common.server'), detail: host, more: t('trust.server.outsideMore') };
  const more = t(`trust.server.${serverRole(study)}`);
  if (study.terms.unattested)
    return { look: 'unattested', name: t('common.server'), detail: t('studies.unattested.tag'), more };
  const isSimulated = classOf(proof) === 'simulated';
  const hasEnclave = strengthOf(proof) !== 'partial';
  return {
    look: isSimulated ? 'simulated' : 'proved',
    name: t(hasEnclave ? 'trust.server.outsideEnclave' : 'common.server'),
    detail: isSimulated
      ? t('trust.server.outsideSimulated')
      : t('trust.server.outsideProved', {
          class: t(`trust.server.classWords.${classOf(proof)}`),
          maker: t(`trust.server.makers.${kindOf(proof)}`),
        }),
    more,
  };
}

type ServerRole = 'outsideOwnCounts' | 'outsideSummedCounts' | 'outsideSplit' | 'outsideSums' | 'outsideCombines';

function serverRole({ terms, hospital, validates }: Pick<StudyView, 'terms' | 'hospital' | 'validates'>): ServerRole {
  if (validates) return countsAlone(terms, 'validation', hospital) ? 'outsideOwnCounts' : 'outsideSummedCounts';
  const { mode, isSecure } = decodeTerms(terms);
  if (mode === 'split') return 'outsideSplit';
  return isSecure ? 'outsideSums' : 'outsideCombines';
}
