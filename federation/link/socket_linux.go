package link

import (
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// setSocketOptions needs no privilege. Accepted connections inherit the options of their listener.
func setSocketOptions(_, _ string, socket syscall.RawConn) error {
	return socket.Control(func(fd uintptr) {
		// A sandbox may lack either option, and most networks work without them.
		_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_MAXSEG, maxSegment)
		_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(unacknowledgedLimit.Milliseconds()))
	})
}

// readTCPState reports false if the kernel has no figures for the socket.
func readTCPState(socket syscall.RawConn) (tcpState, bool) {
	info := readTCPInfo(socket)
	if info == nil || info.Min_rtt == 0 {
		return tcpState{}, false
	}
	return tcpState{
		inFlight: (int(info.Unacked) - int(info.Sacked)) * int(info.Snd_mss),
		unsent:   int(info.Notsent_bytes),
		segment:  max(int(info.Snd_mss), 1),
		rtt:      time.Duration(max(info.Rtt, 1)) * time.Microsecond,
		minRTT:   time.Duration(info.Min_rtt) * time.Microsecond,
	}, true
}

// readLiveness reports false if the socket is closed.
func readLiveness(socket syscall.RawConn) (liveness, bool) {
	now := time.Now()
	info := readTCPInfo(socket)
	if info == nil || info.State == unix.BPF_TCP_CLOSE {
		return liveness{}, false
	}
	return liveness{
		heard:      now.Add(-time.Duration(min(info.Last_ack_recv, info.Last_data_recv)) * time.Millisecond),
		unanswered: int(info.Retransmits) + int(info.Probes),
		rtt:        time.Duration(info.Rtt) * time.Microsecond,
	}, true
}

// readTCPInfo returns nil if the socket is closed, or a sandbox lacks the call.
func readTCPInfo(socket syscall.RawConn) (info *unix.TCPInfo) {
	_ = socket.Control(func(fd uintptr) {
		if found, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO); err == nil {
			info = found
		}
	})
	return info
}
