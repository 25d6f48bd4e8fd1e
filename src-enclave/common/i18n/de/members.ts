// German text about the hospitals' own keys and the code over them.

export const members = {
  covers: 'Der Code umfasst die Bedingungen und die Schlüssel von {{hospitals, list}}',
  awaited: 'Von {{hospitals, list}} liegt noch kein Schlüssel vor. Der Code ändert sich mit jedem neuen Schlüssel',
  changed:
    'Der Schlüssel von {{hospital}} hat sich geändert: Unter diesem Namen wurden {{keys}} Schlüssel gesendet. Fragen Sie dort nach, ob das Krankenhaus von {{keys}} Computern oder Ordnern aus beigetreten ist. Falls nicht, gibt sich jemand als dieses Krankenhaus aus',
  confirmed: 'Dieses Krankenhaus hat den Code bestätigt und akzeptiert keinen anderen Schlüssel',
  asked: 'Dieses Krankenhaus trägt nichts bei, bis der Code bestätigt ist',
  unconfirmed:
    'Der Code ist nicht bestätigt. Dieses Krankenhaus vertraut daher der Studienleitung, die sich als die anderen Krankenhäuser ausgeben und seinen Beitrag lesen könnte',
  waiting: 'Der Schlüsselaustausch der Krankenhäuser wartet auf {{hospitals, list}}',
  compare:
    'Vergleichen Sie alle 60 Ziffern mit jedem der anderen Krankenhäuser, telefonisch oder persönlich und nicht über die Studienleitung oder den Betreiber des Servers',
};
