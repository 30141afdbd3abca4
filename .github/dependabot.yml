version: 2
updates:
  - package-ecosystem: maven
    directories: ["/", "/examples/escrow", "/examples/escrow/plugin", "/tests/lint"]
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
    # CONTRIBUTING.md, Keeping dependencies up to date, says why these stay at old versions.
    ignore:
      - dependency-name: "io.quorate:*"
      - dependency-name: "com.google.protobuf:*"
        versions: ["[4.37,)"]
      - dependency-name: "com.google.re2j:*"
      - dependency-name: "org.junit*"
        versions: ["[6,)"]

  - package-ecosystem: npm
    directories: ["/sdk/typescript", "/tests/system/src/test/browser", "/tests/system/src/test/npm"]
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]

  - package-ecosystem: npm
    directory: /tests/lint
    schedule:
      interval: monthly
    # Its package.json says why this stays at an old version.
    ignore:
      - dependency-name: "typescript"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: pip
    directory: /sdk/python
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]

  - package-ecosystem: gomod
    directories: ["/sdk/go", "/tests/lint"]
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
