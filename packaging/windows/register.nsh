; Lets Windows open links and files with Flotilla. After "--", the program takes nothing for an option.

!macro FlotillaClass class description
  WriteRegStr SHCTX "Software\Classes\${class}" "" "${description}"
  WriteRegStr SHCTX "Software\Classes\${class}\DefaultIcon" "" "$INSTDIR\bin\flotilla.exe,0"
  WriteRegStr SHCTX "Software\Classes\${class}\shell\open\command" "" '"$INSTDIR\bin\flotilla.exe" -- "%1"'
!macroend

; Flotilla is offered in "Open with". A type that another program has stays that program's.
!macro FlotillaType extension class description
  !insertmacro FlotillaClass "${class}" "${description}"
  WriteRegStr SHCTX "Software\Classes\${extension}\OpenWithProgids" "${class}" ""
  ReadRegStr $0 SHCTX "Software\Classes\${extension}" ""
  StrCmp $0 "" 0 +2
  WriteRegStr SHCTX "Software\Classes\${extension}" "" "${class}"
!macroend

!insertmacro FlotillaClass flotilla "URL:Flotilla link"
WriteRegStr SHCTX "Software\Classes\flotilla" "URL Protocol" ""
!insertmacro FlotillaType .flotilla Flotilla.Scenario "Flotilla scenario"
!insertmacro FlotillaType .assignment Flotilla.Assignment "Flotilla assignment"
!insertmacro FlotillaType .raft Flotilla.Recording "Recording of Raft"
!insertmacro FlotillaType .ndjson Flotilla.Trace "Trace"
System::Call "shell32::SHChangeNotify(i 0x08000000, i 0, p 0, p 0)" ; SHCNE_ASSOCCHANGED
