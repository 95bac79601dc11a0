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
	var info *unix.TCPInfo
	var infoErr error
	err := socket.Control(func(fd uintptr) { info, infoErr = unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO) })
	isMeasured := err == nil && infoErr == nil && info.Min_rtt > 0
	if !isMeasured {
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
