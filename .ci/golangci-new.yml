# Limits for new code. `make lint` applies them to the lines that changed since LINT_BASELINE of the Makefile.
version: "2"
run:
  relative-path-mode: gomod
  allow-parallel-runners: true
linters:
  default: none
  enable:
    - gocognit
    - lll
  settings:
    gocognit:
      min-complexity: 25
    lll:
      line-length: 140
  exclusions:
    generated: strict
    rules:
      # A message is easier to find and translate in one piece.
      - linters: [lll]
        source: '"[^"]{80,}"|`[^`]{80,}`'
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
