# Publishes the web page and the player on GitHub Pages. The release workflow starts it, and you can start it by hand.
# In the repository's settings, the source of Pages must be "GitHub Actions".
name: pages

on:
  workflow_dispatch:
    inputs:
      ref:
        description: Tag or branch to publish; empty for the branch that the workflow runs on
        type: string

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  build:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          ref: ${{ inputs.ref }}
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: .ci/toolchain --all
      - run: ./dev web --build
        env:
          # Link previews need the page's absolute address.
          ACKBOARD_URL: https://${{ github.repository_owner }}.github.io/${{ github.event.repository.name }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/web/site
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - id: publish
        uses: actions/deploy-pages@v5
