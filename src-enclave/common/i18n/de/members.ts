// German text about the hospitals' own keys and the code over them.

export const members = {
  covers: 'Der Code umfasst die Bedingungen und die Schlüssel von {{hospitals, list}}',
  awaited: 'Von {{hospitals, list}} liegt noch kein Schlüssel vor. Der Code ändert sich mit jedem neuen Schlüssel',
  changed:
    'Der Schlüssel von {{hospital}} hat sich geändert: Unter diesem Namen wurden {{keys}} Schlüssel gesendet. Fragen Sie dort nach, ob das Krankenhaus von {{keys}} Computern oder Ordnern aus beigetreten ist. Falls nicht, gibt sich jemand als dieses Krankenhaus aus',
  confirmed: 'Dieses Krankenhaus hat den Code bestätigt und akzeptiert keinen anderen Schlüssel',
  known:
    'Jedes Krankenhaus hat die Identität, die Sie in einer früheren Studie bestätigt haben. Der Code muss daher nicht verglichen werden',
  awaiting:
    'Die bisherigen Krankenhäuser sind bekannt. Dieses Krankenhaus wartet auf die übrigen und trägt bis dahin nichts bei',
  differ: 'Die Mitglieder weichen von den bekannten ab: {{changes, list}}',
  changes: {
    added: '{{hospital}} ist neu',
    changed: '{{hospital}} hat eine andere Identität oder einen zweiten Schlüssel',
    missing: '{{hospital}} fehlt',
  },
  acceptAbsence:
    'Bestätigen Sie den Code, um nur mit den Krankenhäusern fortzufahren, die er umfasst. Sie sind bekannt, ein Vergleich ist daher nicht nötig',
  asked: 'Dieses Krankenhaus trägt nichts bei, bis der Code bestätigt ist',
  unconfirmed:
    'Der Code ist nicht bestätigt. Dieses Krankenhaus vertraut daher der Studienleitung, die sich als die anderen Krankenhäuser ausgeben und seinen Beitrag lesen könnte',
  waiting: 'Der Schlüsselaustausch der Krankenhäuser wartet auf {{hospitals, list}}',
  compare:
    'Vergleichen Sie alle 60 Ziffern mit jedem der anderen Krankenhäuser, telefonisch oder persönlich und nicht über die Studienleitung oder den Betreiber des Servers',
};
