// The German error messages about a consortium's offers and known hospitals.

export const consortiumFailures = {
  membersAbsent:
    '{{problem}}. Dieses Krankenhaus hat daher angehalten. Um mit den übrigen, bekannten Krankenhäusern fortzufahren, wählen Sie $t(controls.confirmCode).',
  identityInTwoPlaces:
    '{{hospitals, list}} haben dieselbe Identität vorgelegt, daher hat dieses Krankenhaus angehalten. Jedes Krankenhaus braucht einen eigenen Datenordner. Falls jedes einen hat, gibt sich jemand als Krankenhaus aus.',
  memberBookDamaged:
    'Die Liste der bekannten Krankenhäuser ist beschädigt. Stellen Sie die gespeicherten Daten aus einer Sicherung wieder her.',
  memberBookBusy: 'Ein anderes Programm ändert gerade die Liste der bekannten Krankenhäuser. Versuchen Sie es erneut.',
  consortiumUnknown: 'Dieses Krankenhaus ist noch keiner Studie dieses Konsortiums beigetreten.',
  deskResponseUnexpected:
    'Der Server hat unerwartet geantwortet. Verwenden Sie auf diesem Computer und auf dem Server dieselbe Version von Cloister.',
  deskSilent: 'Der Server hat nicht rechtzeitig geantwortet. Versuchen Sie es später erneut.',
  serverLacksStudy: 'Der Server kennt diese Studie noch nicht. Die Studienleitung muss sie einreichen.',
  firstStudyNotOffered:
    'Diese Studie hat einen eigenen Server und kann daher nicht über einen früheren angeboten werden. Senden Sie den Krankenhäusern ihre Einladungsdateien.',
  adapterTooLargeToSubmit:
    'Ein laufender Server nimmt Adapter bis {{limit}} an. Wählen Sie einen kleineren Adapter, oder geben Sie der Studie einen eigenen Server.',
  directoryDamaged:
    '{{path}} ist beschädigt. Stellen Sie die Datei aus einer Sicherung oder aus einer anderen Studie dieses Konsortiums wieder her.',
  consortiumOnFlower:
    'Eine Studie auf Flower kann keine Folgestudien haben und keine Folgestudie sein. Legen Sie eine eigenständige Studie an.',
  consortiumWithoutServer:
    'Die frühere Studie hat noch keinen Server. Laden Sie zuerst ihre Krankenhäuser ein, oder geben Sie dieser Studie einen eigenen Server.',
  consortiumMixed:
    'Simulierte und echte Studien können den Schlüssel der Studienleitung nicht teilen, weil eine simulierte Studie ihn nicht schützt.',
  consortiumOtherKind:
    'Eine Studie auf dem Server des Konsortiums muss dieselbe Attestierung haben wie die frühere. Geben Sie für eine andere Art von Server dessen Adresse an.',
  consortiumOtherSoftware:
    'Diese Richtlinie lässt Software zu, die der Server des Konsortiums nicht ausführt. Geben Sie der Studie für ein neues Image einen eigenen Server.',
};
