// The English messages of the network checks: proxy, server, TLS, clock and confinement. Each verdict has a message for each of its causes
// in `checkCauses`, and `fix` has the remedies under the same keys. {{host}} is the server, {{code}} is the system's or TLS's error code,
// and {{status}} is an HTTP status.

const unasked = {
  'no-server': 'No study is under way on this computer, so there is no server to check.',
  'studies-unread': 'This hospital’s studies could not be read, so no server was contacted.',
  'server-address': 'A study’s server address is invalid, so that server was not contacted.',
  broken: 'This check could not be run ({{code}}).',
} as const;

const clockFix =
  'Please synchronise this computer’s clock with the hospital’s time server (NTP), and check its time zone. If this clock is correct, please tell the study office that the clock of {{host}} is wrong.';
const authorityFix =
  'Please add the root certificate of {{signer}} to this computer’s certificate store, or exempt {{host}} from TLS inspection.';
const comparePlease = 'Please compare the address {{host}} with the one in the invitation';
const connectPlease =
  'Please allow outgoing TCP connections from this computer to {{host}}. Cloister uses one long-lived WebSocket connection.';

export const networkChecks = {
  proxy: {
    title: 'Proxy',
    why: 'Many hospitals allow outgoing connections only through a proxy, so Cloister must use the right one.',
    proved: {
      none: 'No proxy is set for {{host}}: Cloister connects directly.',
      excluded: '{{variable}} is set, and {{exceptions}} excludes {{host}}: Cloister connects directly.',
      used: 'Cloister connects to {{host}} through {{proxy}}, as set in {{variable}}.',
      'system-none': 'The system settings have no HTTP proxy for {{host}}: Cloister connects directly.',
      'system-used': 'Cloister connects to {{host}} through {{proxy}}, as set in the system settings.',
    },
    caution: {
      'no-scheme':
        '{{variable}} does not start with http://, so Cloister connects to the proxy {{proxy}} over TLS, which few proxies support.',
      'two-spellings': '{{lower}} and {{upper}} have different values. Cloister uses {{lower}} ({{proxy}}).',
      ranges:
        'Cloister connects to {{host}} through {{proxy}}. {{exceptions}} contains address ranges such as 10.0.0.0/8, which Cloister does not support.',
    },
    failed: {
      'no-address': '{{variable}} is not a valid proxy address.',
      'no-http': '{{variable}} points to a proxy that is not an HTTP proxy (for example, SOCKS).',
      'system-unusable': 'The system proxy for {{host}} is not an HTTP proxy, or its address is invalid.',
    },
    'not-checked': unasked,
    fix: {
      'no-scheme': 'Please include the scheme in {{variable}}. For a standard proxy, use {{address}}.',
      'two-spellings': 'Please set {{lower}} and {{upper}} to the same value, or remove one of them.',
      ranges:
        'If {{host}} is inside the hospital and needs no proxy, please add {{host}} itself to {{exceptions}} for the user who runs Cloister.',
      'no-address':
        'Please set {{variable}} for the user who runs Cloister to the hospital’s HTTP proxy, such as http://proxy.hospital.example:3128. In a user name or password, write % as %25, @ as %40 and : as %3A.',
      'no-http':
        'Please set {{variable}} for the user who runs Cloister to the hospital’s HTTP proxy, such as http://proxy.hospital.example:3128.',
      'system-unusable':
        'Please set an HTTP proxy for {{host}} in the system settings, or remove the proxy if the server can be reached directly.',
    },
  },
  server: {
    title: 'Server',
    why: 'Training uses one outgoing connection to the study’s server. While the connection is down, training waits and no progress is lost.',
    proved: {
      serving: '{{host}} is reachable and is running Cloister {{version}}.',
      finished: '{{host}} is reachable and is running Cloister {{version}}. Its study is complete.',
    },
    caution: {
      answered: '{{host}} is reachable, but its health check returns HTTP {{status}}.',
      stranger:
        '{{host}} is reachable, but the response is not from a Cloister server. The address may be wrong, or the network may show a sign-in page.',
    },
    failed: {
      refused: '{{host}} refused the connection. The server is not running, or a firewall blocks it.',
      'name-unknown': 'DNS cannot resolve the host name of {{host}}.',
      'name-service': 'This computer’s DNS server does not respond, so {{host}} could not be resolved.',
      timeout: 'The connection to {{host}} timed out. A firewall may be blocking it.',
      'no-route': 'There is no route to {{host}}, or this computer is offline.',
      'not-reached': '{{host}} cannot be reached ({{code}}).',
      'proxy-unreached': 'The proxy {{proxy}} cannot be reached ({{code}}), so Cloister cannot connect to {{host}}.',
      'proxy-password': 'The proxy {{proxy}} requires a user name and password to connect to {{host}} (407).',
      'proxy-password-wrong':
        'The proxy {{proxy}} rejected the user name and password for the connection to {{host}} (407).',
      'proxy-failed': 'The proxy {{proxy}} could not connect to {{host}} ({{status}}).',
      'proxy-refuses': 'The proxy {{proxy}} refuses to connect to {{host}} ({{status}}).',
      'proxy-strange': '{{proxy}} does not respond like an HTTP proxy ({{code}}), so {{host}} cannot be reached.',
      'no-tls': '{{host}} accepts connections, but the TLS handshake fails ({{code}}).',
      'no-answer': '{{host}} accepts connections, but does not respond ({{code}}).',
      'cannot-serve':
        '{{host}} returns HTTP {{status}}: the reverse proxy is running, but the server behind it is not.',
      'cannot-save':
        '{{host}} cannot save its state; its disk may be full. The hospitals wait, and no progress is lost.',
      'no-websocket':
        '{{host}} is reachable, but a proxy or firewall blocks the WebSocket connection that a study needs (HTTP {{status}} instead of 101).',
    },
    'not-checked': { ...unasked, 'proxy-unusable': 'The proxy cannot be used, so {{host}} was not contacted.' },
    fix: {
      answered: `${comparePlease}, and ask the study office whether the server is running. It returns HTTP {{status}} at /health.`,
      stranger: `${comparePlease}. If this network has a sign-in page, please let this computer reach {{host}} without signing in.`,
      refused: `${connectPlease} If the connection is already allowed, please ask the study office whether the server is running.`,
      'name-unknown': `${comparePlease}. If the address is correct, this computer must be able to resolve it (DNS), or needs a proxy that can.`,
      'name-service':
        'Please check this computer’s DNS settings. It must be able to resolve the host name of {{host}}.',
      timeout: connectPlease,
      'no-route':
        'Please check that this computer has a network route to {{host}}. If connections must go through a proxy, please send me its address.',
      'not-reached': connectPlease,
      'proxy-unreached':
        'Please check that {{proxy}} is the correct HTTP proxy for this computer, and that it is running. Cloister needs it to reach {{host}}.',
      'proxy-password':
        'Please let this computer reach {{host}} through the proxy {{proxy}} without signing in, or give me a proxy account that supports Basic authentication. The login is entered in Settings › Proxy or, for the command line, in HTTPS_PROXY as http://NAME:PASSWORD@HOST:PORT. Cloister does not support NTLM or Kerberos.',
      'proxy-password-wrong':
        'Please send me the user name and password for reaching {{host}} through the proxy {{proxy}}, or let this computer connect without signing in. The login is entered in Settings › Proxy or, for the command line, in HTTPS_PROXY.',
      'proxy-failed':
        'Please check whether the proxy {{proxy}} can resolve and reach {{host}}. If it can, ask the study office whether the server is down.',
      'proxy-refuses':
        'Please allow CONNECT requests from this computer to {{host}} through the proxy {{proxy}}. Cloister uses one long-lived WebSocket connection.',
      'proxy-strange':
        'Please send me the correct address and port of the HTTP proxy for {{host}}. Cloister is currently set to use {{proxy}}.',
      'no-tls':
        'Please check that nothing between this computer and {{host}} blocks TLS, and compare the address with the invitation: wss:// uses TLS, and ws:// does not.',
      'no-answer':
        'Please check that nothing between this computer and {{host}} blocks HTTP or WebSocket traffic, and compare the address with the invitation: wss:// uses TLS, and ws:// does not.',
      'cannot-serve': 'Please tell the study office that {{host}} returns HTTP {{status}} at /health.',
      'cannot-save':
        'Please tell the study office that the server at {{host}} cannot save its state. Its operator must free up disk space.',
      'no-websocket':
        'Please enable WebSocket connections on the proxy or load balancer in front of {{host}}: HTTP/1.1 with the Upgrade and Connection headers, and an idle timeout of at least one minute.',
    },
  },
  tls: {
    title: 'TLS inspection',
    why: 'Many hospitals decrypt and re-sign TLS traffic. Except in Flower studies, Cloister adds its own end-to-end encryption to the server, which does not depend on TLS. This computer must still trust the certificate, or the connection fails.',
    proved: {
      public:
        'The certificate of {{host}} is signed by {{signer}}, a public certificate authority, so there is no sign of TLS inspection.',
    },
    caution: {
      private:
        'The certificate of {{host}} is signed by {{signer}}, which is not a public certificate authority. Either a proxy inspects TLS, or the study has its own authority. Cloister works in both cases.',
    },
    failed: {
      expired: 'The certificate of {{host}} (signed by {{signer}}) has expired, according to this computer’s clock.',
      'not-yet-valid':
        'The certificate of {{host}} (signed by {{signer}}) is not valid yet. This computer’s clock is probably behind.',
      'other-name': 'The certificate of {{host}} (signed by {{signer}}) was issued for a different host name.',
      'refused-public': 'The certificate of {{host}} (signed by {{signer}}) was rejected ({{code}}).',
      'unknown-authority':
        'The certificate of {{host}} is signed by {{signer}}, which Cloister does not trust. Either a proxy inspects TLS, or the study has its own certificate authority.',
      'authority-unreadable':
        'The certificate of {{host}} is signed by {{signer}}, which Cloister does not trust. The file in NODE_EXTRA_CA_CERTS cannot be read.',
      'authority-other':
        'The certificate of {{host}} is signed by {{signer}}, which Cloister does not trust, although NODE_EXTRA_CA_CERTS is set.',
    },
    'not-checked': {
      ...unasked,
      plain:
        'The connection to {{host}} does not use TLS. Except in Flower studies, Cloister’s own encryption still protects what it sends.',
      'no-connection': 'No TLS connection to {{host}} could be made.',
    },
    fix: {
      private:
        'No change is needed. If you do not expect certificates signed by {{signer}}, please find out who inspects TLS between this computer and {{host}}.',
      expired:
        'Please check this computer’s clock first. If the clock is correct, please tell the operator of {{host}} that the certificate has expired.',
      'not-yet-valid':
        'Please synchronise this computer’s clock with the hospital’s time server (NTP). According to this clock, the certificate of {{host}} is not valid yet.',
      'other-name':
        'Please compare {{host}} with the address in the invitation. The host name must be listed in the server’s certificate.',
      'refused-public':
        'Please tell the operator of {{host}} that its certificate chain is rejected with {{code}}. An intermediate certificate may be missing.',
      'unknown-authority': authorityFix,
      'authority-unreadable':
        'Please give the user who runs Cloister read access to the file in NODE_EXTRA_CA_CERTS. The file must contain the root certificate of {{signer}}, which is needed to reach {{host}}.',
      'authority-other': authorityFix,
    },
  },
  clock: {
    title: 'Clock',
    why: 'Attestation evidence, invitations and certificates are valid for a limited time. With a wrong clock, Cloister may reject valid ones or accept expired ones.',
    proved: {
      agrees: 'This clock matches {{host}} to the second (limit: {{limitMs, ms}}).',
      behind: 'This clock is {{offMs, ms}} behind {{host}} (limit: {{limitMs, ms}}).',
      ahead: 'This clock is {{offMs, ms}} ahead of {{host}} (limit: {{limitMs, ms}}).',
    },
    failed: {
      behind: 'This clock is {{offMs, ms}} behind {{host}} (limit: {{limitMs, ms}}).',
      ahead: 'This clock is {{offMs, ms}} ahead of {{host}} (limit: {{limitMs, ms}}).',
    },
    'not-checked': {
      ...unasked,
      'proxy-unusable': 'The proxy cannot be used, so the clock could not be compared with {{host}}.',
      'not-reached': '{{host}} could not be reached, so the clocks could not be compared.',
      'no-time': '{{host}} does not report its time.',
    },
    fix: {
      behind: `This computer’s clock is {{offMs, ms}} behind that of {{host}}. ${clockFix}`,
      ahead: `This computer’s clock is {{offMs, ms}} ahead of that of {{host}}. ${clockFix}`,
    },
  },
  isolation: {
    title: 'Confinement',
    why: 'The process that handles patient records should have no access to the network or to unrelated files.',
    proved: {
      confined: 'Tested: the operating system blocks the isolated process from the network and from unrelated files.',
    },
    caution: {
      'network-only':
        'Tested: network access is blocked, but access to unrelated files is not. This kernel has no Landlock, or only its first version.',
      'unconfined-off':
        'Confinement is turned off: the isolated process can use the network and open any file that you can.',
      'unconfined-system':
        'The isolated process cannot confine itself on this system. In a test, it connected to a port on this computer.',
      'unconfined-library':
        'The koffi library could not be loaded, so the isolated process can use the network and open any file that you can.',
      'unconfined-kernel': 'Tested: the isolated process can still open network connections.',
      'firewall-set':
        'Windows Firewall is set to block the isolated process. Cloister read the rule but could not test it, because the firewall does not filter local connections. File access is not restricted.',
      'firewall-not-applied':
        'A rule blocks the isolated process, but on some networks Windows Firewall is off or ignores local rules.',
      'firewall-none': 'No Windows Firewall rule was found that blocks the isolated process.',
    },
    failed: {
      required: 'This computer requires confinement for training, and confinement failed. Training is blocked.',
    },
    'not-checked': { broken: unasked.broken, 'no-process': 'No isolated process is running.' },
    fix: {
      'network-only': 'Please use Linux 5.19 or newer, with landlock in its list of security modules (lsm=).',
      'unconfined-off': 'Please remove “off” from /etc/cloister/confinement, or unset CLOISTER_CONFINEMENT.',
      'unconfined-system':
        'Please use Linux, or install the Windows app for all users, which adds a firewall rule (docs/deploy.md).',
      'unconfined-library':
        'Please reinstall Cloister, and check whether security software blocks its native libraries.',
      'unconfined-kernel': 'Please use Linux 5.19 or newer, with seccomp filters and Landlock enabled.',
      'firewall-set': 'No change is needed: Cloister cannot restrict the process further on Windows.',
      'firewall-not-applied':
        'Please turn on the firewall for all profiles, and deploy the rule for cloister-enclave.exe by Group Policy or Intune (docs/deploy.md).',
      'firewall-none':
        'Please install Cloister for all users, or block cloister-enclave.exe in the firewall (docs/deploy.md).',
      required:
        'Confinement needs Linux 5.19 or newer with seccomp filters and Landlock, or the Windows app with its firewall rule. Please provide one of these, or stop requiring confinement (docs/deploy.md).',
    },
  },
} as const;
