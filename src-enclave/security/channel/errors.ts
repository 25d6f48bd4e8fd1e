// Defines the errors that prevent a channel from opening or cause it to close. Each cause has its own code, and no message quotes received
// data.

const errorMessages = {
  'message-malformed': 'The other computer sent a malformed message. The connection was closed.',
  'message-too-large': 'The other computer sent a message that exceeds the size limit. The connection was closed.',
  'message-unexpected': 'The other computer sent an unexpected message. The connection was closed.',
  'version-unsupported':
    'The other computer uses a different protocol version. Use the same version of Cloister on both computers.',
  'policy-mismatch': 'The other computer expects a different attestation policy. Get the study’s current policy.',
  'key-exchange-invalid': 'The other computer sent an invalid key during the key exchange. The connection was closed.',
  'evidence-forged': 'The other computer’s attestation evidence was altered in transit. The connection was closed.',
  'evidence-late': 'The other computer did not answer a re-attestation request in time. Sending has stopped.',
  'finished-invalid':
    'The handshake could not be verified. The other computer has a different enrolment secret, or the connection is being intercepted.',
  'record-malformed': 'An encrypted packet is malformed. The connection was closed.',
  'record-too-large': 'An encrypted packet exceeds the size limit. The connection was closed.',
  'record-forged': 'An encrypted packet was altered in transit. The connection was closed.',
  'record-replayed': 'An encrypted packet was received twice. The connection was closed.',
  'record-missing': 'An encrypted packet is missing. The connection was closed.',
  'record-reflected': 'An encrypted packet was reflected back to its sender. The connection was closed.',
  'pad-empty':
    'The pad book (the supply of one-time pads) is used up, so sending has stopped. Ask the study office for another pad book.',
  'pad-missing':
    'The server does not have its side of this pad book. Its operator must add that file to the other pad books.',
  'pad-damaged':
    'The server’s side of the pad book is damaged or truncated, or does not match this side’s key. Its operator must copy that file again, or the study office must issue another pad book.',
  'pad-not-granted':
    'The other computer has not yet granted enough of the pad book to send this data. Wait until it grants more.',
  'pad-reused': 'An encrypted packet reuses one-time pads from the pad book. The connection was closed.',
  'pad-forged':
    'An encrypted packet failed authentication with the pad book. Its one-time pads were discarded, and the connection was closed.',
  'pad-other-book': 'The other computer has a different pad book. Use the two halves of the same pad book.',
  'transfer-malformed': 'The other computer sent a malformed data transfer. The connection was closed.',
  'transfer-too-large':
    'The other computer tried to start a data transfer that exceeds the size limit. The connection was closed.',
  'transfer-stalled':
    'The connection was closed because a data transfer stalled. The transfer will resume on the next connection.',
  'transfer-altered':
    'The received data does not match its checksum. The data was discarded, and the connection was closed.',
  'study-unknown': 'The server does not have this study.',
  'study-busy': 'The study already has as many connections as it may. Connect again later.',
  'session-closed': 'The connection is closed. Connect again.',
} as const;
type ChannelCode = keyof typeof errorMessages;

export class ChannelError extends Error {
  override readonly name = 'ChannelError';
  readonly code: ChannelCode;

  constructor(code: ChannelCode, options?: ErrorOptions) {
    super(errorMessages[code], options);
    this.code = code;
  }
}

/** @throws ChannelError with `code` if the condition is false. */
export function expectPeer(holds: boolean, code: ChannelCode): asserts holds {
  if (!holds) throw new ChannelError(code);
}
