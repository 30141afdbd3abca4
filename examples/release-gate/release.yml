# Builds a release, asks four organisations to approve it, waits for three of them, and verifies before deploying.
# Copy this file to .github/workflows/. README.md describes the files, variables and secrets that it needs.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

# Values reach the commands through variables, never through expressions, so that a tag's name cannot inject a command.
env:
  REQUEST: release-${{ github.ref_name }}
  QUORATE_URL: ${{ vars.QUORATE_URL }}
  QUORATE_SHA256: ${{ vars.QUORATE_SHA256 }}

defaults:
  run:
    shell: bash

jobs:
  approve:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    env:
      QUORATE_CLIENT_RPC: ${{ vars.QUORATE_RPC }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Install Quorate
        run: bash .quorate/install.sh
      # Put your own build here. If it is reproducible, approvers can compare the digest with that of their own build.
      - name: Build
        run: bash .quorate/archive.sh . HEAD > app.tar
      - name: Request approval
        env:
          QUORATE_RPC_TOKEN: ${{ secrets.QUORATE_RPC_TOKEN }}
          PIPELINE_KEY: ${{ secrets.QUORATE_PIPELINE_KEY }}
        run: |
          (umask 077 && printf '%s\n' "$PIPELINE_KEY" > "$RUNNER_TEMP/pipeline")
          quorate request "$REQUEST" --policy "$(cat .quorate/pin)" --chain .quorate/genesis.json \
            --ssh-key "$RUNNER_TEMP/pipeline" --file app.tar \
            --description "Release $GITHUB_REF_NAME, built from commit $GITHUB_SHA" \
            --link "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/commit/$GITHUB_SHA" --valid-until 30d
      # If this step times out, run the job again: the request stays open for a week.
      - name: Wait for the approvers
        env:
          QUORATE_RPC_TOKEN: ${{ secrets.QUORATE_RPC_TOKEN }}
        run: |
          quorate gate "$REQUEST" --policy "$(cat .quorate/pin)" --chain .quorate/genesis.json \
            --file app.tar --timeout 5h --receipt approval.receipt
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: |
            app.tar
            approval.receipt

  # This job has no token and calls no node. It takes the pin from the default branch, and not from the tag.
  deploy:
    needs: approve
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          ref: ${{ github.event.repository.default_branch }}
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Install Quorate
        run: bash .quorate/install.sh
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - name: Verify the approval
        run: |
          quorate verify release/approval.receipt --policy "$(cat .quorate/pin)" --chain .quorate/genesis.json \
            --request "$REQUEST" --file release/app.tar --max-age 1h
      # Put your own deployment here.
      - name: Deploy
        run: tar -tf release/app.tar
