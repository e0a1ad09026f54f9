; Removes what register.nsh has written, and nothing of other programs.

!macro FlotillaForget extension class
  DeleteRegKey SHCTX "Software\Classes\${class}"
  DeleteRegValue SHCTX "Software\Classes\${extension}\OpenWithProgids" "${class}"
  ReadRegStr $0 SHCTX "Software\Classes\${extension}" ""
  StrCmp $0 "${class}" 0 +2
  DeleteRegValue SHCTX "Software\Classes\${extension}" ""
!macroend

DeleteRegKey SHCTX "Software\Classes\flotilla"
!insertmacro FlotillaForget .flotilla Flotilla.Scenario
!insertmacro FlotillaForget .assignment Flotilla.Assignment
!insertmacro FlotillaForget .raft Flotilla.Recording
!insertmacro FlotillaForget .ndjson Flotilla.Trace
System::Call "shell32::SHChangeNotify(i 0x08000000, i 0, p 0, p 0)" ; SHCNE_ASSOCCHANGED
