// The English errors of installing and loading tfjs-node.

export const tfjsFailures = {
  tfjsNodeUnloadable:
    'tfjs-node cannot be loaded ({{cause}}). Install it again. To use WebAssembly instead, unset CLOISTER_TFJS_NODE or remove tfjs-node. Its folder is {{folder}}.',
  tfjsNodeUnloadable_terminal:
    'tfjs-node cannot be loaded ({{cause}}). Run cloister tfjs-node install. To use WebAssembly instead, unset CLOISTER_TFJS_NODE or remove tfjs-node. Its folder is {{folder}}.',
  tfjsNodeNotFetched:
    'npm could not install tfjs-node ({{cause}}). Check that npm is on the PATH and can reach its registry.',
  tfjsNodeNotBuilt:
    'The install script of tfjs-node failed ({{cause}}). It must reach Google’s download server or a mirror. Without a prebuilt binding, it also needs Python and a C++ compiler, which is Visual Studio on Windows. See docs/hardware.md.',
  tfjsNodeNotWorking:
    'tfjs-node was downloaded, but does not work on this computer ({{cause}}). Use the default engine instead.',
  tfjsNodeWrong: 'The results of tfjs-node differ from the reference results. Use the default engine instead.',
} as const;
