//go:build !linux

package durable

import "os"

// OpenUncached is os.Open on the systems on which no node runs.
func OpenUncached(path string) (*os.File, error) { return os.Open(path) }
