// The renderer's entry point. Its default Trusted Types policy allows only the empty string as HTML, which is the one value that a library
// assigns as markup.

import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { Root } from './app/root.tsx';

declare global {
  // eslint-disable-next-line typescript/consistent-type-definitions
  interface Window {
    /** The Trusted Types API, which Chromium has but TypeScript's DOM library does not declare yet. */
    readonly trustedTypes?: {
      createPolicy(name: string, rules: { readonly createHTML: (text: string) => string }): unknown;
    };
  }
}

window.trustedTypes?.createPolicy('default', {
  createHTML: (text) => {
    if (text !== '') throw new TypeError('Markup made of text is not allowed.');
    return text;
  },
});

const root = document.querySelector('#root');
if (root === null) throw new TypeError('The page has no root.');
createRoot(root).render(
  <StrictMode>
    <Root />
  </StrictMode>,
);
