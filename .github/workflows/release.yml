name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

concurrency: release

jobs:
  test:
    uses: ./.github/workflows/test.yml

  dependencies:
    uses: ./.github/workflows/dependencies.yml

  release:
    needs: [test, dependencies]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: github-pages
    permissions:
      contents: write
      id-token: write
      pages: write
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Read the release notes
        run: |
          awk -v version="${GITHUB_REF_NAME#v}" '/^## / { found = $2 == version; next } found' CHANGELOG.md > "$RUNNER_TEMP/notes.md"
          [ -s "$RUNNER_TEMP/notes.md" ] || { echo "::error::CHANGELOG.md has no section ${GITHUB_REF_NAME#v}"; exit 1; }
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: sudo .mvn/install-maven.sh
      - id: pages
        uses: actions/configure-pages@v5
      - name: Import the signing key
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
        run: |
          printenv SIGNING_KEY | gpg --batch --import
          echo "KEY=$(gpg --list-secret-keys --with-colons | awk -F : '$1 == "fpr" { print $10; exit }')" >> "$GITHUB_ENV"
      # A GitHub Pages site can hold 1 GB.
      - name: Download and verify the last ten releases
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir -p "$RUNNER_TEMP/out/apt/pool/main"
          tags=$(gh release list --exclude-drafts --limit 10 --json tagName --jq '.[].tagName')
          for tag in $tags; do
            # A release that was created in the web interface has no assets yet.
            assets=$(gh release view "$tag" --json assets --jq '.assets[].name')
            grep -qx SHA256SUMS <<< "$assets" || continue
            gh release download "$tag" --dir "$RUNNER_TEMP/$tag"
            (
              cd "$RUNNER_TEMP/$tag"
              gpg --verify SHA256SUMS.asc SHA256SUMS
              sha256sum --check SHA256SUMS
              awk '/\.deb$/ { print $2 }' SHA256SUMS | xargs cp -t "$RUNNER_TEMP/out/apt/pool/main"
            )
          done
      - name: Build the release
        env:
          URL: ${{ steps.pages.outputs.base_url }}
        run: packaging/release.sh --key "$KEY" --url "$URL" "$RUNNER_TEMP/out"
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          files=("$RUNNER_TEMP/out/${GITHUB_REF_NAME#v}"/*)
          if ! assets=$(gh release view "$GITHUB_REF_NAME" --json assets --jq '.assets[].name'); then
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file "$RUNNER_TEMP/notes.md" "${files[@]}"
          elif ! grep -qx SHA256SUMS <<< "$assets"; then
            gh release upload "$GITHUB_REF_NAME" --clobber "${files[@]}"
          fi
      - uses: actions/upload-pages-artifact@v4
        with:
          path: ${{ runner.temp }}/out/apt
      - name: Publish the apt repository
        uses: actions/deploy-pages@v4
