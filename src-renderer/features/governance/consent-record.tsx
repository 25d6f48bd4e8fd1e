// Renders a consent record from the form's values: what is allowed, what stays on this computer, what is sent and what cannot be undone.

import type { ReactElement, ReactNode } from 'react';
import { FactList } from '../../components/fact-list.tsx';
import { Logo } from '../../components/logo.tsx';
import { bold, WithBold } from '../../components/with-bold.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import './governance.css';

type ConsentRecordProps = {
  readonly caption: string;
  readonly hospital: string;
  readonly rows: string;
  readonly noun: string;
  /** The period as formatted text, such as " from 2021–2024", or an empty string if it is unknown. */
  readonly years: string;
  readonly study: string;
  readonly until: string;
  readonly children?: ReactNode;
};

export function ConsentRecord(props: ConsentRecordProps): ReactElement {
  const { caption, hospital, rows, noun, years, study, until, children } = props;
  const { t } = useTexts();
  const unnamed = t('importing.permission.unnamed');
  const named = (value: string): string => (value === '' ? unnamed : value);
  const filled = {
    hospital: bold(named(hospital)),
    rows: bold(`${rows} ${noun}`),
    years,
    study: bold(named(study)),
    until: bold(named(until)),
  };
  return (
    <section className="consent-record" aria-label={caption}>
      <div className="inner">
        <span className="mark">
          <Logo size={22} />
        </span>
        <p className="caption">{caption}</p>
        <p className="statement">
          <WithBold text={t('importing.permission.statement', filled)} />
        </p>
        <FactList
          facts={[
            { kind: 'proved', title: t('importing.permission.stays'), text: t('importing.permission.staysText') },
            { kind: 'notChecked', title: t('importing.permission.leaves'), text: t('importing.permission.leavesText') },
            { kind: 'unproved', title: t('importing.permission.cannot'), text: t('importing.permission.cannotText') },
          ]}
        />
        {children}
      </div>
    </section>
  );
}
