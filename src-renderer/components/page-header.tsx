// A page's header: its breadcrumb, its only h1, a line of help and its actions. The h1 receives the focus when the page opens.

import type { ReactElement, ReactNode } from 'react';
import { useTexts } from '../i18n/use-texts.ts';
import { Link } from './link.tsx';
import '../styles/card.css';
import '../styles/layout.css';

export type Crumb = {
  readonly label: string;
  readonly href?: string | undefined;
  readonly onPress?: (() => void) | undefined;
};

type PageHeaderProps = {
  readonly title: ReactNode;
  readonly breadcrumb?: readonly Crumb[] | undefined;
  readonly tag?: ReactNode;
  readonly help?: ReactNode;
  readonly actions?: ReactNode;
};

/** Use one per page. */
export function PageHeader({ title, breadcrumb, tag, help, actions }: PageHeaderProps): ReactElement {
  const { t } = useTexts();
  return (
    <div className="page-header">
      <div className="titles">
        {breadcrumb === undefined || breadcrumb.length === 0 ? null : (
          <nav aria-label={t('components.breadcrumb')}>
            <ol className="breadcrumb">
              {breadcrumb.map((crumb) => (
                <li key={crumb.label}>
                  <CrumbLink crumb={crumb} />
                </li>
              ))}
            </ol>
          </nav>
        )}
        <div className="title-row">
          <h1 tabIndex={-1}>{title}</h1>
          {tag}
        </div>
        {help === undefined ? null : <p className="help">{help}</p>}
      </div>
      {actions === undefined ? null : <div className="actions">{actions}</div>}
    </div>
  );
}

function CrumbLink({ crumb }: { readonly crumb: Crumb }): ReactNode {
  const { label, href, onPress } = crumb;
  if (href === undefined && onPress === undefined) return label;
  return (
    <Link isQuiet href={href} onPress={onPress}>
      {label}
    </Link>
  );
}
