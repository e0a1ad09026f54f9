# Installs what is missing, builds Flotilla and its tests on Windows, and runs them. The arguments go to ctest.
# Usage: powershell -ExecutionPolicy Bypass -File tests\run.ps1 [-L FOLDER | -R NAME | ..]
. (Join-Path $PSScriptRoot '../packaging/windows/tools.ps1')

$arguments = @(Get-ScriptArguments $MyInvocation $args)
Initialize-Build tests OFF '-DBUILD_TESTING=ON'
Invoke-Build all
$env:CTEST_PARALLEL_LEVEL = & cmake -D KIND=test -P (Join-Path $root 'packaging/cmake/jobs.cmake')
$report = Join-Path $build 'report.xml'
Remove-Item -LiteralPath $report -ErrorAction Ignore
Invoke-Step ctest (@('--preset', 'quick', '--test-output-size-passed', '1000000', '--output-junit', $report) + $arguments)
Invoke-Step cmake @('-D', "REPORT=$report", '-P', 'tests/build/skips.cmake')
