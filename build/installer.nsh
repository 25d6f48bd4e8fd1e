# What the Windows installer does besides copying; electron-builder inserts the macros by their names. See docs/deploy.md.

!define enclaveRule `name="Cloister enclave" program="$INSTDIR\cloister-enclave.exe"`

!macro firewall words
  nsExec::Exec `"$SYSDIR\netsh.exe" advfirewall firewall ${words}`
  Pop $0
!macroend

!macro inLanguage english german
  StrCpy $1 "${english}"
  ${If} $LANGUAGE == 1031
    StrCpy $1 "${german}"
  ${EndIf}
!macroend

# Into $0: the minor version of the Visual C++ runtime, from the key that Microsoft's "Redistributing Visual C++ Files" names.
!macro readRuntime
  ReadRegDWORD $0 HKLM "SOFTWARE\WOW6432Node\Microsoft\VisualStudio\14.0\VC\Runtimes\x64" Minor
!macroend
# Of the linker that made ONNX Runtime: an older runtime loads, and may crash.
!define leastRuntime 44

!macro provideRuntime
  !insertmacro readRuntime
  !if /FileExists "$%CLOISTER_VC_REDIST%"
    ${If} $0 < ${leastRuntime}
      # It asks for an administrator, and a silent installation asks nothing.
      ${If} $installMode == "all"
      ${OrIfNot} ${Silent}
        File /oname=$PLUGINSDIR\vc_redist.x64.exe "$%CLOISTER_VC_REDIST%"
        ExecWait `"$PLUGINSDIR\vc_redist.x64.exe" /install /quiet /norestart`
        !insertmacro readRuntime
      ${EndIf}
    ${EndIf}
  !endif
  ${If} $0 < ${leastRuntime}
    !insertmacro inLanguage \
      "Cloister needs Microsoft's Visual C++ runtime (vc_redist.x64.exe, 14.${leastRuntime} or newer), which this computer lacks. Open Microsoft's download now?" \
      "Cloister braucht die Visual C++-Laufzeit von Microsoft (vc_redist.x64.exe, ab 14.${leastRuntime}), die diesem Computer fehlt. Den Download bei Microsoft jetzt öffnen?"
    ${If} ${Cmd} `MessageBox MB_YESNO|MB_ICONEXCLAMATION $1 /SD IDNO IDYES`
      ExecShell open "https://aka.ms/vs/17/release/vc_redist.x64.exe"
    ${EndIf}
  ${EndIf}
!macroend

!macro customInstall
  !insertmacro provideRuntime
  ${If} $installMode == "all"
    # Wherever it was put, the app knows by this file that it must not replace itself.
    FileOpen $0 "$INSTDIR\for-all-users" w
    FileClose $0
    !insertmacro firewall `delete rule ${enclaveRule}`
    !insertmacro firewall `add rule ${enclaveRule} dir=in action=block`
    !insertmacro firewall `add rule ${enclaveRule} dir=out action=block`
    ${If} $0 != 0
      !insertmacro inLanguage \
        "The firewall rule that keeps cloister-enclave.exe off the network could not be added. Please tell your IT." \
        "Die Firewall-Regel, die cloister-enclave.exe vom Netz fernhält, ließ sich nicht anlegen. Bitte melden Sie das Ihrer IT."
      MessageBox MB_OK|MB_ICONEXCLAMATION $1 /SD IDOK
    ${EndIf}
  ${EndIf}
!macroend

!macro customUnInstall
  ${If} $installMode == "all"
    !insertmacro firewall `delete rule ${enclaveRule}`
  ${EndIf}
!macroend
