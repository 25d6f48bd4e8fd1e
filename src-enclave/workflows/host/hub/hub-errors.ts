// Turns the hub's error responses into messages for the user, based on the status code and huggingface.co's x-error-code header. Messages
// never include an error page's body, a token or a signed URL.

import { Failure, type FailureMessage } from '../../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';

export type HubSubject = {
  readonly repo: string;
  /** The revision as the user gave it. */
  readonly revision: string;
  readonly file?: string;
  readonly page: string;
};

/** A lost connection to the hub, which may be temporary. */
export class LostConnection extends Failure {
  constructor(message: FailureMessage, options?: { readonly cause: unknown }) {
    super('hub-offline', message, options);
  }
}

type Refusal = { readonly status: number; readonly headers: Headers };

export function statusFailure({ status, headers }: Refusal, subject: HubSubject, hasToken: boolean): Failure {
  const code = headers.get('x-error-code');
  if (status === 407) return failureFor('hub-offline', 'hubProxyLogin');
  // The hub's message for this case is "enable access to public gated repositories in your fine-grained token settings".
  if (status === 403 && /fine-grained token/i.test(headers.get('x-error-message') ?? ''))
    return failureFor('hub-forbidden', 'hubTokenTooNarrow', { repo: subject.repo });
  if (status === 401 || status === 403) return forbidden(status, code, subject, hasToken);
  if (status === 404 || status === 410) return missing(code, subject);
  if (status === 429 || status >= 500) return failureFor('hub-offline', 'hubUnavailable', { status });
  return failureFor('hub-invalid', 'hubRejected', { repo: subject.repo, status });
}

export function silenceFailure(url: URL, silenceMs: number): Failure {
  return new LostConnection(failureMessage('hubSilent', { host: url.host, seconds: Math.round(silenceMs / 1000) }));
}

export function unreachableFailure(url: URL, cause: unknown): Failure {
  if (isCertificateError(cause)) return failureFor('hub-offline', 'hubCertificate', { host: url.host }, { cause });
  return new LostConnection(failureMessage('hubUnreachable', { host: url.host }), { cause });
}

export function licenceFailure({ repo, page }: HubSubject, hasToken: boolean): Failure {
  return failureFor('hub-forbidden', 'hubLicenceNeeded', {
    repo,
    page,
    account: sentence(hasToken ? 'failures.hubWithTokenOwner' : 'failures.hubWithNewToken'),
  });
}

function forbidden(status: number, code: string | null, subject: HubSubject, hasToken: boolean): Failure {
  if (code === 'GatedRepo') return licenceFailure(subject, hasToken);
  const { repo, page } = subject;
  // The hub marks a gate with that code (`hf_raise_for_status` in huggingface_hub). A mirror or a proxy refuses without it.
  if (status === 403) return failureFor('hub-forbidden', 'hubBlocked', { repo, page });
  // The hub gives the same response for models that do not exist, so as not to reveal which private ones do.
  return failureFor('hub-forbidden', hasToken ? 'hubDenied' : 'hubDeniedWithoutToken', { repo, page });
}

function missing(code: string | null, { repo, revision, file }: HubSubject): Failure {
  if (code === 'RevisionNotFound') return failureFor('hub-missing', 'hubRevisionMissing', { repo, revision });
  if (file !== undefined) return failureFor('hub-missing', 'hubFileMissing', { repo, file });
  return failureFor('hub-missing', 'hubModelMissing', {
    repo,
    orRevision: code === null && sentence('failures.hubOrRevision', { revision }),
  });
}

function isCertificateError(error: unknown): boolean {
  for (let at = error; at instanceof Error; at = at.cause) {
    const text = 'code' in at ? String(at.code) : at.message;
    if (/CERT|SELF_SIGNED|UNABLE_TO_VERIFY|UNABLE_TO_GET_ISSUER/.test(text)) return true;
  }
  return false;
}
