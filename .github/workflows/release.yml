# Turns a tag into a tarball with provenance. Read "Making a release" in docs/RELEASING.md first.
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

  matrix:
    permissions:
      contents: read
    uses: ./.github/workflows/matrix.yml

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
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: |
            *.tgz
            dsc-book-markdown.zip
            notes.md

  github:
    needs: [test, matrix, pack]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - uses: actions/attest-build-provenance@v3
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
      - uses: actions/download-artifact@v7
        with:
          name: release
      # Its npm is new enough for trusted publishing, which needs no token.
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm publish ./*.tgz --provenance --access public
