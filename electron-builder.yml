# What a package of Cloister holds: the built files, wabt, the packages with native parts (build/after-pack.ts leaves the target's
# alone), and the assets beside the archive. Everything else is bundled. Run it through `npm run package`, which
# names the Electron runtime.

appId: org.cloister.app
productName: Cloister
executableName: cloister
copyright: The Cloister authors, Apache-2.0
directories:
  output: dist-app
  buildResources: build
artifactName: ${name}-${version}-${os}-${arch}.${ext}

asar: true
npmRebuild: false
nodeGypRebuild: false
buildDependenciesFromSource: false
# Writes the description of a release (latest*.yml) beside the installers. Nothing is uploaded, and the address is never asked:
# the app looks where its setting says (docs/deploy.md).
publish: { provider: generic, url: 'https://updates.invalid' }
electronLanguages: [en-US, de]
icon: assets/brand/icon-512.png

files:
  - package.json
  - dist/**
  - '!dist/THIRD-PARTY-LICENCES.txt'
  - '!dist/bundled-packages.json'
  - '!dist/browser-shell.js'
  - '!**/node_modules/!(onnxruntime-node|onnxruntime-common|wabt|libsql|detect-libc|@libsql|@neon-rs|@napi-rs|koffi|@koromix){,/**}'
  - '!**/node_modules/onnxruntime-node/{lib,script,README.md}{,/**}'
  - '!**/node_modules/onnxruntime-node/bin/napi-v6/*/!(${arch}){,/**}'
  # The same library once more; the binding asks for the other name.
  - '!**/node_modules/onnxruntime-node/bin/napi-v6/darwin/*/libonnxruntime.1.*.*.dylib'
  - '!**/node_modules/onnxruntime-common/{lib,dist/esm,README.md}{,/**}'
  - '!**/node_modules/koffi/{doc,lib,vendor,cnoke.cjs,*.md}{,/**}'
  - '!**/node_modules/koffi/src/**/*.{S,asm,cc,def,hh,inc,txt}'
  - '!**/node_modules/wabt/{bin,README.md}{,/**}'
  - '!**/node_modules/**/*.{d.ts,map}'

# Native libraries are loaded by the system, which reads no archive.
asarUnpack:
  - node_modules/onnxruntime-node/bin/**
  - node_modules/@libsql/**
  - node_modules/@napi-rs/**
  - node_modules/@koromix/**

extraResources:
  - { from: assets, to: assets }
  - { from: dist/THIRD-PARTY-LICENCES.txt, to: licences/THIRD-PARTY-LICENCES.txt }
  - { from: LICENSE, to: licences/LICENSE.txt }
  - { from: NOTICE, to: licences/NOTICE.txt }

afterPack: build/after-pack.ts

electronFuses:
  runAsNode: false
  enableCookieEncryption: true
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  grantFileProtocolExtraPrivileges: false
  # Flipping them breaks the signature, without which Apple silicon starts nothing; a build with a certificate is signed after.
  resetAdHocDarwinSignature: true

# The maintainer and the home page, which the Debian package requires, come from build/publisher.ts.
linux:
  target: [AppImage, deb]
  category: Science
  synopsis: Fine-tune a medical language model together; no record leaves
  syncDesktopName: true
# The default runtime needs libfuse2, which Ubuntu 22.04 and newer lack. This one is linked statically.
toolsets: { appimage: 1.0.3 }
appImage:
  # By default, the menu entry would start the app with --no-sandbox.
  executableArgs: []

win:
  target: { target: nsis, arch: x64 }
  # By default only programs are signed, and App Control blocks unsigned libraries.
  signExts: [.dll, .node]
  # The enclave's own program reads no archive. Main, the preload and the window's files stay in it.
  asarUnpack: [dist/*.js, dist/*.mjs, node_modules/**]
nsis:
  include: build/installer.nsh
  oneClick: false
  perMachine: false
  allowElevation: false
  allowToChangeInstallationDirectory: true
  deleteAppDataOnUninstall: false
  differentialPackage: false

mac:
  # This also names the bundle, which would otherwise be cloister.app.
  executableName: Cloister
  # The dmg for people, the zip for the updater. ONNX Runtime has no library for Intel Macs.
  target:
    - { target: dmg, arch: arm64 }
    - { target: zip, arch: arm64 }
  # ONNX Runtime's binaries require this version.
  minimumSystemVersion: '14.0'
  category: public.app-category.medical
  hardenedRuntime: true
  gatekeeperAssess: false
  entitlements: build/entitlements.mac.plist
  entitlementsInherit: build/entitlements.mac.plist
