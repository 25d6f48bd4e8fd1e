// The German errors of installing and loading tfjs-node.

export const tfjsFailures = {
  tfjsNodeUnloadable:
    'tfjs-node lässt sich nicht laden ({{cause}}). Installieren Sie es erneut. Um stattdessen WebAssembly zu verwenden, entfernen Sie CLOISTER_TFJS_NODE oder tfjs-node. Der Ordner ist {{folder}}.',
  tfjsNodeNotFetched:
    'npm konnte tfjs-node nicht installieren ({{cause}}). Prüfen Sie, ob npm im PATH liegt und seine Registry erreicht.',
  tfjsNodeNotBuilt:
    'Das Installationsskript von tfjs-node ist fehlgeschlagen ({{cause}}). Es muss den Download-Server von Google oder einen Spiegelserver erreichen. Ohne vorkompilierte Anbindung braucht es außerdem Python und einen C++-Compiler, unter Windows Visual Studio. Siehe docs/hardware.md.',
  tfjsNodeNotWorking:
    'tfjs-node wurde heruntergeladen, funktioniert aber auf diesem Computer nicht ({{cause}}). Verwenden Sie stattdessen die Standard-Engine.',
  tfjsNodeWrong:
    'Die Ergebnisse von tfjs-node weichen von der Referenz ab. Verwenden Sie stattdessen die Standard-Engine.',
} as const;
