// Stops TLS client certificates from revealing who uses this computer. If a server requests one, Electron 44 and newer send the first
// certificate in the system store, which in a hospital may be a staff member's. (Older versions aborted such a request.)

type Certificates = {
  on(
    name: 'select-client-certificate',
    listener: (
      event: { preventDefault(): void },
      contents: unknown,
      url: string,
      certificates: readonly unknown[],
      answer: () => void,
    ) => void,
  ): unknown;
};

/**
 * Makes connections continue without a client certificate.
 * @param app Electron's `app` object.
 */
export function refuseClientCertificates(app: Certificates): void {
  app.on('select-client-certificate', (event, _contents, _url, _certificates, answer) => {
    event.preventDefault();
    answer();
  });
}
