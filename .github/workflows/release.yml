# Turns a tag into a tarball with provenance. Read docs/RELEASING.md first.
# The jobs that can sign or publish pin their actions by hash, because a tag can be moved.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  test:
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml

  # This job runs our dependencies' code, so it can neither sign nor publish.
  pack:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: The tag, the package, and the changelog agree
        run: |
          version=$(node bin/dsc.js --version)
          test "$GITHUB_REF_NAME" = "v$version"
          awk -v version="$version" '/^## / { inside = $2 == version; next } inside' CHANGELOG.md > notes.md
          test -s notes.md
      - run: npm ci
      # npm accepts provenance only from the repository that the package names.
      - run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm run tarball
      - run: npx publint run --strict ./*.tgz
      - name: The book as Markdown
        run: |
          npm run build:markdown
          mv dist/markdown dsc-book
          zip -qr dsc-book-markdown.zip dsc-book
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            *.tgz
            dsc-book-markdown.zip
            notes.md

  github:
    needs: [test, pack]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: release
      - uses: actions/attest-build-provenance@4d101475d8b20a2381f78447822ac1eab6504dd8 # v4.2.2
        with:
          subject-path: "*.tgz"
      - run: gh release create "$GITHUB_REF_NAME" ./*.tgz dsc-book-markdown.zip --verify-tag --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  npm:
    if: vars.NPM_NAME_IS_OURS == 'true'
    needs: github
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: release
      # Its npm is new enough for trusted publishing, which needs no token.
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - run: npm publish ./*.tgz --provenance --access public
