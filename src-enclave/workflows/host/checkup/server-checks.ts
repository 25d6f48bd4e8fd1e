// Turns a probe of the server into findings: whether it can be reached, who signed its certificate, and how far the two clocks differ.
// Security depends on none of this, because the channel inside is attested and encrypted. The findings show whether a connection is
// possible and what to ask the help desk for.

import { z } from 'zod';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { jsonOrNull } from '../../../common/base/json.ts';
import { type Check, type Finding, makeCheck, noServerNamed, networkCheckTexts } from './check.ts';
import { describeUnreached } from './describe-connection-error.ts';
import type { Proxy } from './proxy-check.ts';
import type { Visit } from './server-visit.ts';
import { checkTls } from './tls-check.ts';
import { clockToleranceMs } from '../../../common/schemas/study/study.ts';

const ofServer = networkCheckTexts('server');
const ofClock = networkCheckTexts('clock');

const healthSchema = z.object({
  product: z.literal('cloister'),
  version: z.string().regex(/^[\w.+-]{1,40}$/),
  status: z.enum(['serving', 'finished', 'cannot-save']),
});

/**
 * Parses the server address that the user gave into an HTTP URL without credentials. `wss:` and `https:` use the same port.
 * @throws Failure option-invalid.
 */
export function readServer(text: string): URL {
  const url = URL.parse(text.trim().replace(/^ws(s?):/i, 'http$1:'));
  if (url === null || !/^https?:$/.test(url.protocol) || url.hostname === '')
    throw failureFor('option-invalid', 'serverAddressNotOfInvitation');
  url.username = '';
  url.password = '';
  return url;
}

function serverFinding(server: URL, proxy: Proxy, visit: Visit): Finding {
  if (visit.kind === 'failed') return describeUnreached(server, proxy, visit);
  const found = proxy.kind === 'used' && `The connection goes through the proxy ${proxy.shown}.`;
  const finding: typeof ofServer.finding = (state, cause, args) =>
    ofServer.finding(state, cause, { host: server.host, ...args }, { found });
  const { status, webSocket } = visit;
  const health = healthSchema.safeParse(jsonOrNull(visit.body));
  if (health.data?.status === 'cannot-save') return finding('failed', 'cannot-save', {});
  if (status >= 500) return finding('failed', 'cannot-serve', { status });
  if (status !== 200) return finding('caution', 'answered', { status });
  if (!health.success) return finding('caution', 'stranger', {});
  if (webSocket !== 101) return finding('failed', 'no-websocket', { status: webSocket ?? 0 });
  return finding('ok', health.data.status, { version: health.data.version });
}

function clockFinding({ host }: URL, _proxy: Proxy, visit: Visit): Finding {
  const { finding } = ofClock;
  if (visit.kind === 'failed') return finding('not-checked', 'not-reached', { host });
  const toldMs = Date.parse(visit.date ?? '');
  if (!Number.isFinite(toldMs)) return finding('not-checked', 'no-time', { host });
  // The Date header is truncated to whole seconds, so add half a second to compensate on average.
  const aheadMs = visit.atMs - (toldMs + 500);
  const [offMs, limitMs] = [Math.round(Math.abs(aheadMs)), clockToleranceMs];
  if (offMs < 1500) return finding('ok', 'agrees', { host, limitMs });
  const fix = `This computer's clock shows ${new Date(visit.atMs).toISOString()}, and ${host} reports ${new Date(toldMs).toISOString()} (both in UTC).`;
  return finding(
    offMs <= limitMs ? 'ok' : 'failed',
    aheadMs > 0 ? 'ahead' : 'behind',
    { host, offMs, limitMs },
    { fix },
  );
}

/** @param target Null if no server was named. Its `visit` is null if the proxy is unusable. */
export async function checkServer(
  target: { readonly server: URL; readonly proxy: Proxy; readonly visit: Visit | null } | null,
): Promise<readonly Check<'server' | 'tls' | 'clock'>[]> {
  const check = ({ texts, finding }: typeof ofServer | typeof ofClock, look: typeof serverFinding) =>
    makeCheck<'server' | 'clock'>(texts, () => {
      if (target === null) return noServerNamed();
      const { server, proxy, visit } = target;
      return visit === null
        ? finding('not-checked', 'proxy-unusable', { host: server.host })
        : look(server, proxy, visit);
    });
  return [
    await check(ofServer, serverFinding),
    await checkTls(target?.server ?? null, target?.visit ?? null),
    await check(ofClock, clockFinding),
  ];
}
