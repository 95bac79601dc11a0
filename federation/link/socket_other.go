//go:build !linux

package link

import "syscall"

// Nodes run on Linux. Elsewhere this package only has to compile.

func setSocketOptions(_, _ string, _ syscall.RawConn) error { return nil }

func readTCPState(syscall.RawConn) (tcpState, bool) { return tcpState{}, false }

func readLiveness(syscall.RawConn) (liveness, bool) { return liveness{}, false }
