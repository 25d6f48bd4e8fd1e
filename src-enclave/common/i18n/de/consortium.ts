// The German texts about a consortium's offers and known hospitals.

export const consortium = {
  problems: {
    unreadable:
      'Ein Angebot von {{name}} lässt sich nicht entschlüsseln oder prüfen. Bitten Sie die Studienleitung um eine Einladungsdatei.',
    expired: 'Das Angebot für {{name}} ist abgelaufen. Bitten Sie die Studienleitung, die Studie erneut anzubieten.',
    beforeRestore:
      'Das Angebot für {{name}} ist älter als die Wiederherstellung der Daten und wurde vielleicht schon verwendet. Bitten Sie die Studienleitung, die Studie erneut anzubieten.',
    otherServer:
      'Das Angebot für {{name}} nennt einen anderen Server oder andere Software und wurde abgelehnt. Eine solche Studie braucht eine Einladungsdatei.',
    ownRevoked:
      'Die Identität dieses Krankenhauses wurde widerrufen, daher erhält es keine Angebote. Ersetzen Sie die Identität, und bitten Sie die Studienleitung um eine Einladungsdatei.',
    memberRevoked:
      '{{name}} hat seine Identität widerrufen. Bei der nächsten gemeinsamen Studie muss der Mitgliedercode verglichen werden.',
  },
};
