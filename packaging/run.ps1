# Installs what is missing, builds Flotilla on Windows and opens its window. The next call builds only what has changed.
# Usage: powershell -ExecutionPolicy Bypass -File packaging\run.ps1 [FILE.flotilla]
#        powershell -ExecutionPolicy Bypass -File packaging\run.ps1 --cli [ARGUMENT ..]: the command line instead
# (Windows runs no script without this option, unless it was set up to.)
. (Join-Path $PSScriptRoot 'windows/tools.ps1')

$program = 'flotilla'
$arguments = @(Get-ScriptArguments $MyInvocation $args)
if ($arguments.Count -gt 0 -and $arguments[0] -eq '--cli') {
    $program = 'flotilla-cli'
    $arguments = @($arguments | Select-Object -Skip 1)
}

Initialize-Build build ON '-DBUILD_TESTING=OFF'
Invoke-Build $program

$file = Join-Path $build "bin/$program.exe"
if ($MyInvocation.ExpectingInput) {
    # The script is part of a pipeline within PowerShell. With -File, the program inherits standard input instead.
    # PowerShell would read that to its end first if this script named the variable $input directly.
    (Get-Variable input).Value | & $file @arguments
} else {
    & $file @arguments
}
exit $LASTEXITCODE
