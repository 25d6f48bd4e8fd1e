// The English texts of the page of a study that has ended: its charts, and how it was protected.

export const finishedStudy = {
  chart: 'Chart of the table’s main metrics, with their confidence intervals',
  lossCaption: 'The training loss that the hospitals reported',
  protected: 'How the study was protected',
  protections: {
    secure: { title: 'Secure aggregation', text: 'The server saw only the total of the hospitals’ updates.' },
    securePair: {
      title: 'Secure aggregation of two or more hospitals',
      text: 'The server saw only the total of the updates. In a total of two, each hospital could work out the other’s update.',
    },
    notSecure: { title: 'No secure aggregation', text: 'The server could read each hospital’s updates.' },
    split: { title: 'Split training', text: 'The server received hidden states, from which texts can be recovered.' },
    private: {
      title: 'Differential privacy (ε {{epsilon}})',
      text: 'Noise limits what the model reveals about any one patient. It does not cover counts or test results.',
    },
    ownPrivate: {
      title: 'Differential privacy at this hospital (ε {{epsilon}})',
      text: 'The terms did not require it of the other hospitals. It does not cover counts or test results.',
    },
    notPrivate: {
      title: 'No differential privacy in the terms',
      text: 'The model may reveal information about individual patients.',
    },
    attested: { title: 'Attested server', text: 'It passed attestation under the study’s policy at each connection.' },
    attestedOpenMemory: {
      title: 'Attested server, with unprotected memory allowed',
      text: 'The policy accepted a server whose operator can read its memory.',
    },
    notAttested: {
      title: 'Server not attested',
      text: 'Its software was not verified, and its operator could see everything that it saw.',
    },
    simulated: { title: 'Simulated attestation', text: 'Nothing about the server was verified.' },
    membersKnown: {
      title: 'Members known',
      text: 'Every hospital had the identity that this hospital confirmed in an earlier study.',
    },
    codeConfirmed: {
      title: 'Members’ code confirmed',
      text: 'This hospital confirmed that the keys belong to the other hospitals.',
    },
    officeTrusted: {
      title: 'Members’ code not compared',
      text: 'This hospital relied on the study office not to pose as another hospital.',
    },
    codeUnknown: { title: 'Members’ code', text: 'The study office is not told whether the hospitals compared it.' },
    officeKeys: {
      title: 'Keys issued by the study office',
      text: 'Together with the server, it could have read each hospital’s part of a total.',
    },
    pads: { title: 'Pad books', text: 'The hospitals’ connections were encrypted with pre-shared one-time pads.' },
    encrypted: { title: 'Encrypted connections', text: 'Pad books were not used.' },
  },
} as const;
