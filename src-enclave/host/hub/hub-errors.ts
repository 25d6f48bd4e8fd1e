// Turns the hub's error responses into messages for the user, based on the status code and huggingface.co's x-error-code header. Messages
// never include an error page's body, a token or a signed URL.

import { Failure } from '../../base/failure.ts';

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
      'The proxy wants a name and a password. In the installed app they go into Settings › Proxy, for the command line into its address: HTTPS_PROXY=http://name:password@proxy:port, with %40 for an @ in them.',
    );
  // The hub's message for this case is "enable access to public gated repositories in your fine-grained token settings".
  if (status === 403 && /fine-grained token/i.test(headers.get('x-error-message') ?? ''))
    return new Failure(
      'hub-forbidden',
      `The token lacks the right to read ${subject.repo}. Allow it "read access to contents of all public gated repos you can access" in the token's settings on the hub, or give a token of the kind "read".`,
    );
  if (status === 401 || status === 403) return forbidden(status, code, subject, hasToken);
  if (status === 404 || status === 410) return missing(code, subject);
  if (status === 429 || status >= 500)
    return new Failure(
      'hub-offline',
      `The model hub cannot answer now (status ${status}). Wait a while and try again; what was downloaded is kept.`,
    );
  return new Failure(
    'hub-invalid',
    `The model hub refuses the request for ${subject.repo} (status ${status}). Check the address of the hub and the name of the model.`,
  );
}

export function silenceFailure(url: URL, silenceMs: number): Failure {
  return new LostConnection(
    `${url.host} has sent nothing for ${Math.round(silenceMs / 1000)} seconds. Check the network and try again; what was downloaded is kept.`,
  );
}

export function unreachableFailure(url: URL, cause: unknown): Failure {
  if (isCertificateError(cause))
    return new Failure(
      'hub-offline',
      `The certificate of ${url.host} is not trusted. If your network inspects encrypted traffic, make its certificate ` +
        'authority known to this computer (for the command line: NODE_EXTRA_CA_CERTS).',
      { cause },
    );
  return new LostConnection(
    `${url.host} cannot be reached, or the connection broke off. Check the network, the proxy and the address of the ` +
      'hub, and try again; what was downloaded is kept.',
    { cause },
  );
}

export function licenceFailure({ repo, page }: HubSubject, hasToken: boolean): Failure {
  return new Failure(
    'hub-forbidden',
    `The hub gives ${repo} only to people who accepted its licence. Accept it on ${page}` +
      `${hasToken ? ' with the account that the token belongs to' : ' and give a token of your account'}.`,
  );
}

function forbidden(status: number, code: string | null, subject: HubSubject, hasToken: boolean): Failure {
  if (code === 'GatedRepo' || (status === 403 && code === null)) return licenceFailure(subject, hasToken);
  const { repo, page } = subject;
  // The hub gives the same response for models that do not exist, so as not to reveal which private ones do.
  return new Failure(
    'hub-forbidden',
    hasToken
      ? `The hub does not give ${repo} for this token: it may have expired, the licence may not be accepted, or there is no such model. Check the token and ${page}.`
      : `The hub does not give ${repo} without a token: it is private, its licence has to be accepted, or there is no such model. Check the name, accept the licence on ${page} and give a token of your account.`,
  );
}

function missing(code: string | null, { repo, revision, file }: HubSubject): Failure {
  if (code === 'RevisionNotFound')
    return new Failure(
      'hub-missing',
      `${repo} has no revision ${revision} on the hub. Give a branch, a tag or a commit of it.`,
    );
  if (file !== undefined)
    return new Failure('hub-missing', `The hub has no file ${file} for ${repo}. Check its name on the model's page.`);
  return new Failure(
    'hub-missing',
    `The hub has no model ${repo}${code === null ? `, or no revision ${revision} of it` : ''}. Check the name on its page.`,
  );
}

function isCertificateError(error: unknown): boolean {
  for (let at = error; at instanceof Error; at = at.cause) {
    const text = 'code' in at ? String(at.code) : at.message;
    if (/CERT|SELF_SIGNED|UNABLE_TO_VERIFY|UNABLE_TO_GET_ISSUER/.test(text)) return true;
  }
  return false;
}
