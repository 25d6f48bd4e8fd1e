// The user's settings, which the main process stores in settings.json. Secrets are stored separately and are never returned to the
// renderer.

import { z } from 'zod';

/** Returns true for an HTTPS URL without credentials, query or fragment. Plain HTTP is allowed only on loopback, for testing a mirror. */
function isPlainAddress(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { protocol, hostname, username, password, search, hash } = new URL(text);
  if (username !== '' || password !== '' || search !== '' || hash !== '') return false;
  return protocol === 'https:' || (protocol === 'http:' && ['127.0.0.1', 'localhost', '[::1]'].includes(hostname));
}

export const mirrorSchema = z
  .url()
  .max(500)
  .refine(isPlainAddress, 'must be an https address without a user name, password or query');

export const defaultMirror = 'https://huggingface.co';

/** Returns true for an absolute Linux, macOS or Windows path, or a UNC network share. */
const isFolder = (text: string): boolean => /^(\/|[A-Za-z]:[\\/]|\\\\[^\\])/.test(text) && !text.includes('\0');

/** The URL or folder where the IT department publishes updates. An empty string turns update checks off. */
export const updateSourceSchema = z
  .string()
  .trim()
  .max(500)
  .refine(
    (text) => text === '' || isFolder(text) || isPlainAddress(text),
    'must be an https address or an absolute path',
  );

/** The credentials for the hospital's proxy. They are sent only to this proxy, even if another network advertises a different one. */
export const proxyLoginSchema = z.strictObject({
  proxy: z
    .string()
    .trim()
    .max(300)
    .transform((text) => (text.includes('://') ? text : `http://${text}`))
    .refine((text) => /^https?:\/\/[^/?#@]+\/?$/.test(text) && URL.canParse(text), 'must be HOST:PORT')
    .transform((text) => new URL(text).origin),
  name: z.string().min(1).max(200),
  password: z.string().max(500),
});
export type ProxyLogin = z.infer<typeof proxyLoginSchema>;

export const settingsSchema = z.object({
  theme: z.enum(['system', 'light', 'dark']).default('system'),
  /** `pseudo` is a pseudo-locale for layout tests. */
  language: z.enum(['system', 'en', 'de', 'pseudo']).default('system'),
  /** The zoom factor, where 1 is actual size. */
  zoom: z.number().min(0.5).max(3).default(1),
  charts: z.enum(['chart', 'table']).default('chart'),
  notifications: z.boolean().default(true),
  hubMirror: mirrorSchema.default(defaultMirror),
  updateSource: updateSourceSchema.default(''),
  /** The proxy for which credentials are stored, or an empty string if there is none. It is only set together with the credentials. */
  proxyWithLogin: z.string().max(300).default(''),
  /** What closing the window does during a run: ask the user, or apply the remembered choice. */
  onCloseDuringRun: z.enum(['ask', 'background', 'pause']).default('ask'),
  startsAtLogin: z.boolean().default(false),
  /** True if the app asks the servers of this hospital's consortia for offers every hour. */
  checksForStudies: z.boolean().default(false),
});
export type Settings = z.infer<typeof settingsSchema>;

export const settingsChangeSchema = z.strictObject({
  theme: settingsSchema.shape.theme.unwrap().optional(),
  language: settingsSchema.shape.language.unwrap().optional(),
  zoom: settingsSchema.shape.zoom.unwrap().optional(),
  charts: settingsSchema.shape.charts.unwrap().optional(),
  notifications: settingsSchema.shape.notifications.unwrap().optional(),
  hubMirror: settingsSchema.shape.hubMirror.unwrap().optional(),
  updateSource: settingsSchema.shape.updateSource.unwrap().optional(),
  onCloseDuringRun: settingsSchema.shape.onCloseDuringRun.unwrap().optional(),
  startsAtLogin: settingsSchema.shape.startsAtLogin.unwrap().optional(),
  checksForStudies: settingsSchema.shape.checksForStudies.unwrap().optional(),
});
export type SettingsChange = z.infer<typeof settingsChangeSchema>;

/** The settings as the renderer sees them. For a secret, it learns only whether one is set. */
export const settingsViewSchema = z.object({
  settings: settingsSchema,
  hasHubToken: z.boolean(),
  /** True if the system keystore encrypts the secrets. This covers both the hub token and the proxy credentials. */
  isTokenEncrypted: z.boolean(),
});
export type SettingsView = z.infer<typeof settingsViewSchema>;
