// Turns the hub's error responses into messages for the user, based on the status code and huggingface.co's x-error-code header. Messages
// never include an error page's body, a token or a signed URL.

import { Failure } from '../../../common/base/failure.ts';

export type HubSubject = {
  readonly repo: string;
  /** The revision as the user gave it. */
  readonly revision: string;
  readonly file?: string;
  readonly page: string;
};

/** A lost connection to the hub, which may be temporary. */
export class LostConnection extends Failure {
  constructor(message: string, options?: { readonly cause: unknown }) {
    super('hub-offline', message, options);
  }
}

type Refusal = { readonly status: number; readonly headers: Headers };

export function statusFailure({ status, headers }: Refusal, subject: HubSubject, hasToken: boolean): Failure {
  const code = headers.get('x-error-code');
  if (status === 407)
    return new Failure(
      'hub-offline',
      'The proxy requires a user name and password. In the installed app, enter them in Settings › Proxy. On the command line, set HTTPS_PROXY=http://name:password@proxy:port, and write any @ in the name or password as %40.',
    );
  // The hub's message for this case is "enable access to public gated repositories in your fine-grained token settings".
  if (status === 403 && /fine-grained token/i.test(headers.get('x-error-message') ?? ''))
    return new Failure(
      'hub-forbidden',
      `The access token does not have permission to read ${subject.repo}. In the token's settings on the hub, enable "read access to contents of all public gated repos you can access", or use a token of type "read".`,
    );
  if (status === 401 || status === 403) return forbidden(status, code, subject, hasToken);
  if (status === 404 || status === 410) return missing(code, subject);
  if (status === 429 || status >= 500)
    return new Failure(
      'hub-offline',
      `The model hub is temporarily unavailable (status ${status}). Try again later to resume the download.`,
    );
  return new Failure(
    'hub-invalid',
    `The model hub rejected the request for ${subject.repo} (status ${status}). Check the hub's address and the model's name.`,
  );
}

export function silenceFailure(url: URL, silenceMs: number): Failure {
  return new LostConnection(
    `${url.host} has not responded for ${Math.round(silenceMs / 1000)} seconds. Check the network, then try again to resume the download.`,
  );
}

export function unreachableFailure(url: URL, cause: unknown): Failure {
  if (isCertificateError(cause))
    return new Failure(
      'hub-offline',
      `The certificate of ${url.host} is not trusted. If your network inspects encrypted traffic, install its ` +
        'root certificate on this computer (for the command line, set NODE_EXTRA_CA_CERTS).',
      { cause },
    );
  return new LostConnection(
    `${url.host} cannot be reached, or the connection was lost. Check the network, the proxy and the hub's ` +
      'address, then try again to resume the download.',
    { cause },
  );
}

export function licenceFailure({ repo, page }: HubSubject, hasToken: boolean): Failure {
  return new Failure(
    'hub-forbidden',
    `To download ${repo}, you must accept its licence. Accept the licence at ${page}${hasToken ? ' with the account that owns the access token' : ' and provide an access token for your account'}.`,
  );
}

function forbidden(status: number, code: string | null, subject: HubSubject, hasToken: boolean): Failure {
  if (code === 'GatedRepo' || (status === 403 && code === null)) return licenceFailure(subject, hasToken);
  const { repo, page } = subject;
  // The hub gives the same response for models that do not exist, so as not to reveal which private ones do.
  return new Failure(
    'hub-forbidden',
    hasToken
      ? `The hub denied access to ${repo}. The access token may have expired, the licence may not have been accepted, or the model may not exist. Check the token and ${page}.`
      : `The hub denied access to ${repo} without an access token. The model is private, requires you to accept its licence, or does not exist. Check the name, accept the licence at ${page} and provide an access token for your account.`,
  );
}

function missing(code: string | null, { repo, revision, file }: HubSubject): Failure {
  if (code === 'RevisionNotFound')
    return new Failure(
      'hub-missing',
      `${repo} has no revision ${revision} on the hub. Specify an existing branch, tag or commit.`,
    );
  if (file !== undefined)
    return new Failure(
      'hub-missing',
      `${repo} has no file ${file} on the hub. Check the file name on the model's page.`,
    );
  return new Failure(
    'hub-missing',
    `The hub has no model ${repo}${code === null ? `, or the model has no revision ${revision}` : ''}. Check the name on the model's page.`,
  );
}

function isCertificateError(error: unknown): boolean {
  for (let at = error; at instanceof Error; at = at.cause) {
    const text = 'code' in at ? String(at.code) : at.message;
    if (/CERT|SELF_SIGNED|UNABLE_TO_VERIFY|UNABLE_TO_GET_ISSUER/.test(text)) return true;
  }
  return false;
}
