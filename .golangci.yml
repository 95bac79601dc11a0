# Each rule stands for a fault seen in the field; the message is its reason.
version: "2"
run:
  timeout: 40m
  allow-parallel-runners: true
linters:
  default: none
  enable:
    - bidichk       # an invisible character in a name reads as another name
    - bodyclose     # an unclosed body keeps a connection to another balai
    - errcheck      # an error nobody looks at is data nobody misses yet
    - errorlint     # a chain broken by %v or == hides the kind of an error
    - forbidigo
    - govet
    - ineffassign
    - staticcheck
    - unused
  settings:
    errcheck:
      exclude-functions:
        - (hash.Hash).Write
        - (*strings.Builder).WriteString
        - (*strings.Builder).WriteByte
        - (*strings.Builder).WriteRune
        - (*bytes.Buffer).WriteString
        - (*bytes.Buffer).WriteByte
        - (*bytes.Buffer).Write
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^os\.Exit$
          msg: only cmd ends the process; return the error
        - pattern: ^log\.Fatal.*$
          msg: only cmd ends the process; return the error
        - pattern: ^fmt\.Print.*$
          msg: write to a writer that was given, so that a test can read it
        - pattern: ^time\.Sleep$
          msg: wait for a state with a deadline, or for a timer beside ctx.Done
        - pattern: ^time\.Time\.Sub$
          msg: clocks are set back; domain.Elapsed, Since and Left say what a time ahead means
    staticcheck:
      checks: ["all", "-ST1000", "-ST1003", "-ST1016", "-ST1020", "-ST1021", "-ST1022", "-QF1001", "-QF1008"]
  exclusions:
    generated: strict
    rules:
      - path: ^cmd/
        linters: [forbidigo]
        text: os.Exit
      # Their times are the ledger's, or of one run of one program.
      - path: ^(cmd|federation|replication|node/tests/nodetest|node/server/bench/faultproxy)/|^node/domain/elapsed\.go|_test\.go
        linters: [forbidigo]
        text: clocks are set back
      - path: _test\.go
        linters: [errcheck, bodyclose]
      # A balai may have such a recovery key, so tests make them.
      - path: _test\.go
        linters: [staticcheck]
        text: age\.GenerateX25519Identity is deprecated
formatters:
  enable:
    - gofmt
