// The programs and libraries in the Windows app that the licence of their npm package does not describe. The licences file and the bill
// of materials list them under their own names.

export type WindowsPart = {
  readonly type: 'platform' | 'library';
  readonly name: string;
  /** A test compares this with the pinned package or with the files. */
  readonly version: string;
  readonly files: readonly string[];
  readonly licence: { readonly id: string } | { readonly name: string };
  /** Where to find a licence whose text is not in build/licence-texts. */
  readonly notice?: string;
};

export const windowsParts: readonly WindowsPart[] = [
  { type: 'platform', name: 'Node.js', version: '24.21.0', files: ['cloister-enclave.exe'], licence: { id: 'MIT' } },
  {
    type: 'library',
    name: 'DirectML',
    version: '1.15.4',
    files: ['DirectML.dll'],
    licence: { name: 'Microsoft Software License Terms' },
    notice:
      "Copyright (c) Microsoft Corporation. All rights reserved. This library comes with onnxruntime-node, but ONNX Runtime's MIT licence does not cover it. Microsoft's own terms apply, which include a clause on data collection. They are in Microsoft's package Microsoft.AI.DirectML of the same version.",
  },
  {
    type: 'library',
    name: 'DirectX Shader Compiler',
    version: '1.8.2502.8',
    files: ['dxcompiler.dll', 'dxil.dll'],
    licence: { name: "Terms of Microsoft's DirectX Shader Compiler release" },
    notice:
      "Copyright (c) Microsoft Corporation. All rights reserved. These libraries come with onnxruntime-node. Their licences are in Microsoft's release of the same version (https://github.com/microsoft/DirectXShaderCompiler).",
  },
];
