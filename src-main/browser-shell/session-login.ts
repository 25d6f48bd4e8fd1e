// Authenticates the browser by exchanging the one-time token of a printed link for a session cookie. There is only one session, and using a
// newer link ends it. Only SHA-256 digests are kept, so no token can be recovered from this object.

import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';

const sessionBytes = 32;

function digestOf(secret: string): Buffer {
  return createHash('sha256').update(secret).digest();
}

function isSame(secret: string, digest: Buffer | null): boolean {
  return digest !== null && timingSafeEqual(digestOf(secret), digest);
}

export class SessionAuth {
  readonly #cookieName: string;
  #token: Buffer | null = null;
  #session: Buffer | null = null;

  /** @param port Becomes part of the cookie's name, because browsers share cookies between all ports of a host. */
  constructor(port: number) {
    this.#cookieName = `cloister-session-${port}`;
  }

  /** Creates a single-use sign-in token and invalidates the previous one. */
  newToken(): string {
    const token = randomBytes(sessionBytes).toString('base64url');
    this.#token = digestOf(token);
    return token;
  }

  /** Redeems a token and returns the `Set-Cookie` value of the new session. Returns null if the token is wrong or already used. */
  enter(token: string): string | null {
    if (!isSame(token, this.#token)) return null;
    this.#token = null;
    const session = randomBytes(sessionBytes).toString('base64url');
    this.#session = digestOf(session);
    return `${this.#cookieName}=${session}; Path=/; HttpOnly; SameSite=Strict`;
  }

  /** Returns true if the given `Cookie` header carries the current session. */
  isInside(cookies: string | undefined): boolean {
    return (cookies ?? '')
      .split(';')
      .map((cookie) => cookie.trim())
      .some(
        (cookie) =>
          cookie.startsWith(`${this.#cookieName}=`) && isSame(cookie.slice(this.#cookieName.length + 1), this.#session),
      );
  }
}
