import { describe, expect, it } from 'vitest';
import { checkProxy, proxyFor } from '../../../../src-enclave/workflows/host/checkup/proxy-check.ts';
import { setProxies, withListedCause } from './servers.ts';

const server = new URL('https://study.example.org:7443');
const lookUp = async (to: URL | null) => withListedCause(await checkProxy(to));

describe('the proxy check', () => {
  it('finds no proxy if no variable is set', async () => {
    setProxies({});
    expect(await lookUp(server)).toMatchObject({
      state: 'ok',
      found: 'No proxy is set for study.example.org: Cloister connects directly.',
      fix: null,
    });
  });

  it('names the proxy and the variable that applies, without its credentials', async () => {
    setProxies({ HTTPS_PROXY: 'http://anna:s3cret%40x@proxy.ash.example:3128', HTTP_PROXY: 'http://other.example:1' });
    const check = await lookUp(server);
    expect(check.state).toBe('ok');
    expect(check.found).toBe(
      "Cloister connects to study.example.org through http://proxy.ash.example:3128, as set in HTTPS_PROXY. The proxy's user name and password are not shown.",
    );
    expect(JSON.stringify(check)).not.toMatch(/anna|s3cret/);
  });

  it('uses HTTP_PROXY for an address without TLS, and falls back to ALL_PROXY', () => {
    setProxies({ HTTPS_PROXY: 'http://one.example:1', HTTP_PROXY: 'http://two.example:2' });
    expect(proxyFor(new URL('http://study.example.org'))).toMatchObject({ shown: 'http://two.example:2' });
    setProxies({ ALL_PROXY: 'http://three.example:3' });
    expect(proxyFor(server)).toMatchObject({ variable: 'ALL_PROXY', shown: 'http://three.example:3' });
  });

  it('reports that NO_PROXY excludes the server', async () => {
    setProxies({ HTTPS_PROXY: 'http://proxy.ash.example:3128', NO_PROXY: 'localhost,.example.org' });
    expect((await lookUp(server)).found).toContain('NO_PROXY excludes study.example.org');
  });

  it('fails for a SOCKS proxy or an invalid address, and says what to set', async () => {
    for (const [value, words] of [
      ['socks5://proxy.ash.example:1080', 'not an HTTP proxy'],
      ['http://', 'not a valid proxy address'],
      ['http://anna:100%@proxy.ash.example:3128', 'not a valid proxy address'],
    ] as const) {
      setProxies({ HTTPS_PROXY: value });
      const { state, found, fix } = await lookUp(server);
      expect({ value, state }).toEqual({ value, state: 'failed' });
      expect(found).toContain(words);
      expect(found + fix).not.toContain('anna');
      expect(fix).toContain('set HTTPS_PROXY');
    }
  });

  it('warns of an address without a scheme, and shows the correct form', async () => {
    setProxies({ HTTPS_PROXY: 'proxy.ash.example:3128' });
    const { state, fix } = await lookUp(server);
    expect(state).toBe('caution');
    expect(fix).toMatch(/scheme in HTTPS_PROXY.* http:\/\/proxy\.ash\.example:3128/);
  });

  it('warns of IP ranges in NO_PROXY, which have no effect', async () => {
    setProxies({ HTTPS_PROXY: 'http://proxy.ash.example:3128', NO_PROXY: '10.0.0.0/8' });
    expect(await lookUp(new URL('https://10.1.2.3:7443'))).toMatchObject({
      state: 'caution',
      fix: expect.stringContaining('add 10.1.2.3 itself to NO_PROXY'),
    });
  });

  it('uses the lower-case variable if both spellings are set and differ, and warns', async ({ skip }) => {
    setProxies({ https_proxy: 'http://one.example:1', HTTPS_PROXY: 'http://two.example:2' });
    skip(process.env['https_proxy'] === process.env['HTTPS_PROXY'], 'This system ignores the case of variable names.');
    const { state, found } = await lookUp(server);
    expect(state).toBe('caution');
    expect(found).toMatch(/https_proxy and HTTPS_PROXY have different values.*\(http:\/\/one\.example:1\)/);
  });

  it('is skipped without a server, but names the variables that are set', async () => {
    setProxies({ HTTPS_PROXY: 'http://anna:s3cret@proxy.ash.example:3128' });
    const { state, found } = await lookUp(null);
    expect(state).toBe('not-checked');
    expect(found).toContain('are set: HTTPS_PROXY.');
    expect(found).not.toContain('anna');
  });
});
