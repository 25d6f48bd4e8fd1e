// Shows some arguments of a sentence in bold. The sentence stays one text, so that a translation can put them in any order.

import type { ReactElement } from 'react';

/** Unicode reserves this noncharacter for a program's own use. */
const marker = '\uFDD0';

export const bold = (text: string): string => `${marker}${text.replaceAll(marker, '')}${marker}`;

export function WithBold({ text }: { readonly text: string }): ReactElement {
  return <>{text.split(marker).map((part, index) => (index % 2 === 0 ? part : <b key={index}>{part}</b>))}</>;
}
