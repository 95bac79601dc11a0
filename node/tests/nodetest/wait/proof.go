package wait

import "os"

// Proof reports whether tests run under `make proof`, which sets PROOF=1: a sweep
// then tries every case, and otherwise one of each kind.
func Proof() bool { return os.Getenv("PROOF") != "" }
