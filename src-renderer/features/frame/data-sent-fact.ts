// Builds the statement on error panels about how much data studies have sent from this computer. If the renderer cannot tell, it says so.

import type { Fact } from '../../components/fact-list.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { sealedOf } from './boundary.ts';

export function useEgressFact(): Fact {
  const { t, format } = useTexts();
  const sealed = useApp(({ egress, link }) => (link.isConnected ? egress : null));
  const title = t('app.failure.left.title');
  const left = sealedOf(sealed);
  if (left === null) return { kind: 'notChecked', title, text: t('app.failure.left.unknown') };
  if (left.bytes === 0) return { kind: 'proved', title, text: t('app.failure.left.nothing') };
  const size = format.bytes(left.bytes);
  return { kind: 'proved', title, text: t(`app.failure.left.${left.states > 0 ? 'states' : 'sealed'}`, { size }) };
}
