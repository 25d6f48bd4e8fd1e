// The German errors of starting an accelerator and connecting to it.

export const acceleratorFailures = {
  acceleratorUnreachable:
    'Ein Beschleuniger ist nicht erreichbar. Prüfen Sie, ob er läuft und ob seine Adresse vollständig ist. Die Adresse muss genau dann mit # und einem Fingerabdruck enden, wenn der Beschleuniger einen ausgegeben hat.',
  acceleratorKeyDiffers:
    'Der Schlüssel eines Beschleunigers passt nicht zum Fingerabdruck {{fingerprint}}, daher wurde nichts an ihn gesendet. Fragen Sie seinen Betreiber nach der Adresse, die er beim Start ausgegeben hat.',
  acceleratorKeyUnusable:
    'Der Schlüssel {{path}} des Beschleunigers lässt sich nicht lesen oder erstellen. Geben Sie eine Datei mit einem unverschlüsselten privaten P-256-Schlüssel oder eine neue Datei in einem beschreibbaren Ordner an.',
} as const;
