# What packaging\run.ps1 and tests\run.ps1 have in common. It has to work in Windows PowerShell 5.1.
$ErrorActionPreference = 'Stop'

$root = Split-Path -Parent (Split-Path -Parent $PSScriptRoot)
$build = Join-Path $root 'build/quick'

# Standard output is left to flotilla-cli. So is standard input: "@() |" gives a step an empty one.
function Write-Note([string]$Text) {
    [Console]::Error.WriteLine($Text)
}

function Stop-Script([string]$Why) {
    Write-Note $Why
    exit 1
}

function Test-Program([string]$Name) {
    [bool](Get-Command $Name -CommandType Application -ErrorAction SilentlyContinue)
}

# Runs a program in the root of the source tree, and ends the script if it fails.
function Invoke-Step([string]$Program, [string[]]$Arguments) {
    Push-Location -LiteralPath $root
    try { @() | & $Program @Arguments | ForEach-Object { Write-Note $_ } } finally { Pop-Location }
    if ($LASTEXITCODE) { exit $LASTEXITCODE }
}

# The arguments of the calling script. With -File, PowerShell splits one such as --data=C:\runs at its colon, so
# they are taken from the command line of the process then.
function Get-ScriptArguments($Invocation, [object[]]$Parsed) {
    $words = [Environment]::GetCommandLineArgs()
    for ($i = 1; -not $Invocation.Line -and $i -lt $words.Count; $i++) {
        if ($words[$i].EndsWith($Invocation.MyCommand.Name, [StringComparison]::OrdinalIgnoreCase)) {
            return $words | Select-Object -Skip ($i + 1)
        }
    }
    $Parsed
}

function Add-Path([string]$Folder) {
    $env:PATH = $Folder + [IO.Path]::PathSeparator + $env:PATH
}

function Install-Msys2([string]$Folder, [string]$Bash) {
    if (-not (Test-Program winget)) {
        Stop-Script ('Flotilla is built with MSYS2, and there is no winget to install it. Install "App Installer" ' +
            "from the Microsoft Store, or MSYS2 from https://www.msys2.org into $Folder. Then run this again.")
    }
    Write-Note ("Flotilla: MSYS2 is missing and will be installed with winget into $Folder. " +
        'It then gets g++, CMake, Ninja and Qt, which take some gigabytes.')
    Invoke-Step winget @('install', '--id', 'MSYS2.MSYS2', '--exact', '--source', 'winget', '--location', $Folder,
        '--accept-source-agreements', '--accept-package-agreements')
    if (-not (Test-Path -LiteralPath $Bash)) {
        Stop-Script "MSYS2 is not in $Folder. Name its folder in the variable MSYS2_ROOT, and run this again."
    }
    # The first update replaces the shell that runs it, so its exit code says nothing.
    @() | & $Bash -lc 'pacman --noconfirm -Syuu' | ForEach-Object { Write-Note $_ }
    Invoke-Step $Bash @('-lc', 'pacman --noconfirm -Syuu')
}

# Installs what is missing, and puts the compiler into the PATH. Returns the prefixes of Qt. Purpose: as for deps.sh.
function Use-Tools([string]$Purpose) {
    $qt = @("$env:CMAKE_PREFIX_PATH" -split ';' |
        Where-Object { $_ -and (Test-Path -LiteralPath "$_/lib/cmake/Qt6") })
    if ($qt) { # the user's own Qt, for the compiler in the PATH
        foreach ($tool in 'cmake', 'ninja') {
            if (-not (Test-Program $tool)) {
                Stop-Script ("Flotilla needs $tool in the PATH to build with the Qt in CMAKE_PREFIX_PATH. " +
                    'Without that variable, this script installs all tools.')
            }
        }
        if ("$(@() | & cmake --version)" -match 'version (\d+\.\d+)' -and [version]$Matches[1] -lt [version]'4.4') {
            Stop-Script ("Flotilla needs CMake 4.4 or later, but the one in the PATH is $($Matches[1]). Install a " +
                'newer one from https://cmake.org/download, and put it first in the PATH. In the developer prompt ' +
                'of Visual Studio, do that after the prompt has started.')
        }
        return $qt
    }
    $msys = if ($env:MSYS2_ROOT) { $env:MSYS2_ROOT } else { 'C:\msys64' }
    $bash = Join-Path $msys 'usr/bin/bash.exe'
    $env:MSYSTEM = 'UCRT64'
    $env:CHERE_INVOKING = 'yes' # the shell stays in the current folder
    if (-not (Test-Path -LiteralPath $bash)) { Install-Msys2 $msys $bash }
    Invoke-Step $bash @('-l', 'packaging/deps.sh', $Purpose)
    Add-Path (Join-Path $msys 'ucrt64/bin')
    Join-Path $msys 'ucrt64'
}

# Configures build/quick with the first Qt that fits the compiler, and puts that Qt into the PATH.
# IfNeeded: as for configure.cmake.
function Initialize-Build([string]$Purpose, [string]$IfNeeded, [string]$Option) {
    $folders = @(Use-Tools $Purpose | ForEach-Object { $_.Replace('\', '/').TrimEnd('/') + '/lib/cmake/Qt6' })
    Invoke-Step cmake @('-D', 'PRESET=quick', '-D', "QT_FOLDERS=$($folders -join ';')", '-D', "IF_NEEDED=$IfNeeded",
        '-P', 'packaging/cmake/configure.cmake', '--', $Option)
    foreach ($line in Get-Content -LiteralPath (Join-Path $build 'CMakeCache.txt') -Encoding UTF8) {
        if ($line -match '^Qt6_DIR:PATH=(.*)/lib/cmake/Qt6$') { Add-Path (Join-Path $Matches[1] 'bin') }
    }
}

function Invoke-Build([string]$Target) {
    $lines = @() | & cmake --build $build --target $Target | ForEach-Object { Write-Note $_; $_ }
    if ($LASTEXITCODE) {
        $log = Join-Path $build 'build.log'
        Set-Content -LiteralPath $log -Value "$($lines -join "`n")" -Encoding UTF8
        Invoke-Step cmake @('-D', "LOG=$log", '-P', 'packaging/cmake/lack_of_memory.cmake')
        exit 1
    }
}
