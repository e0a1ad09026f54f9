# Publishes Flotilla for browsers as the project's page. Its settings on GitHub have to name Actions as the page's source.
name: page
on:
  push: { branches: [main] }
  workflow_dispatch:

concurrency: { group: page }

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container: debian:trixie
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - uses: actions/cache@v6 # Qt for WebAssembly, which takes long to build
        with: { path: build/web/qt, key: "qt-${{ hashFiles('packaging/qt_sources.sh', 'packaging/web/qt.sh') }}" }
      - run: packaging/web.sh
        env: { REPOSITORY: "${{ github.server_url }}/${{ github.repository }}" }
      - uses: actions/upload-pages-artifact@v5
        with: { path: build/web/page }

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions: { pages: write, id-token: write }
    environment: { name: github-pages, url: "${{ steps.deploy.outputs.page_url }}" }
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
