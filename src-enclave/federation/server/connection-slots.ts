// Limits the number of a server's connections. Anybody can open one without an invitation, so a connection that has not authenticated
// gives way to a newer one, and only members can fill the server.

type Stage = 'silent' | 'handshaking' | 'admitted';

export class ConnectionSlots<Connection> {
  readonly #limit: () => number;
  /** The open connections, oldest first. */
  readonly #stages = new Map<Connection, Stage>();

  /** @param limit Returns the current limit, which grows with the server's studies. */
  constructor(limit: () => number) {
    this.#limit = limit;
  }

  /** Adds a connection. Returns the one that must be closed to stay within the limit, which may be the new one, or null. */
  open(connection: Connection): Connection | null {
    const isFull = this.#stages.size >= this.#limit();
    const displaced = isFull ? (this.#oldest('silent') ?? this.#oldest('handshaking') ?? connection) : null;
    this.#stages.set(connection, 'silent');
    if (displaced !== null) this.close(displaced);
    return displaced;
  }

  advance(connection: Connection, stage: Exclude<Stage, 'silent'>): void {
    if (this.#stages.has(connection)) this.#stages.set(connection, stage);
  }

  close(connection: Connection): void {
    this.#stages.delete(connection);
  }

  #oldest(stage: Stage): Connection | undefined {
    return [...this.#stages].find(([, own]) => own === stage)?.[0];
  }
}
