// Holds the fixed images of a page: the logo, the marks of a simulation and of a warning, and the textures of charts. All are decorative.

import { html } from './html-escape.ts';

export const arch = html`<svg class="arch" width="22" height="22" viewBox="0 0 24 24" aria-hidden="true">
  <path
    fill-rule="evenodd"
    d="M2 21.2V11.5a10 10 0 0 1 20 0v9.7a.8.8 0 0 1-.8.8H2.8a.8.8 0 0 1-.8-.8zM5 19h14v-7.5a7 7 0 0 0-14 0z"
  />
  <path class="court" d="M8 15.6v-4.1a4 4 0 0 1 8 0v4.1a.5.5 0 0 1-.5.5h-7a.5.5 0 0 1-.5-.5z" />
</svg>`;

export const hatchMark = html`<svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
  <rect class="mark-ground" x="1.4" y="1.4" width="13.2" height="13.2" rx="2" />
  <path class="mark-lines" d="M2 7.5 7.5 2M2.3 12.7 12.7 2.3M5.5 14 14 5.5M10.5 14l3.5-3.5" />
</svg>`;

export const cautionMark = html`<svg width="18" height="18" viewBox="0 0 16 16" aria-hidden="true">
  <path class="caution-shape" d="M8 1.2 15.2 14H.8z" />
  <path class="caution-sign" d="M8 6v3.6M8 11.8v.2" />
</svg>`;

const patterns = [
  'M0 6L6 0M-1 1L1 -1M5 7L7 5',
  'M0 1.5H6M0 4.5H6',
  'M0 0L6 6M-1 5L1 7M5 -1L7 1',
  'M1.5 0V6M4.5 0V6',
  'M0 0L6 6M0 6L6 0',
].map(
  (path, index) =>
    html`<pattern id="texture-${index + 1}" width="6" height="6" patternUnits="userSpaceOnUse"
      ><path class="texture" d="${path}"
    /></pattern>`,
);

/** Defines the fills that `pageInk.texture` refers to. A page with charts includes it once. */
export const textures = html`<svg class="definitions" width="0" height="0" aria-hidden="true">
  <defs>${patterns}</defs>
</svg>`;
