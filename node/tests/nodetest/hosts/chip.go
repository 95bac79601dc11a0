package hosts

import (
	"encoding/binary"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"serasi/node/tests/nodetest/wait"
)

// ChipSocket is the socket of a software TPM in its folder. systemd uses it with SYSTEMD_TPM2_DEVICE=swtpm:path=SOCKET.
const ChipSocket = "tpm"

// StartChip starts a software TPM whose state is in dir, and measures a Secure Boot state, given as one hex digit.
// cutPower ends it without a shutdown. swtpm counts that as a wrong guess as a real chip does, and locks at the third.
func StartChip(t testing.TB, dir, secureBoot string) (cutPower func()) {
	t.Helper()
	for _, program := range []string{"swtpm", "tpm2_pcrextend"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("not tried, for want of " + program + ": " + t.Name())
		}
	}
	raw, managed := filepath.Join(dir, "raw"), filepath.Join(dir, ChipSocket)
	tpm := exec.Command("swtpm", "socket", "--tpm2", "--tpmstate", "dir="+dir, "--flags", "not-need-init,startup-clear",
		"--server", "type=unixio,path="+raw, "--ctrl", "type=unixio,path="+managed+".ctrl")
	must(t, os.RemoveAll(managed))
	listener, err := net.Listen("unix", managed)
	must(t, err)
	must(t, tpm.Start())
	cutPower = sync.OnceFunc(func() {
		_ = listener.Close()
		_ = tpm.Process.Kill()
		_ = tpm.Wait()
	})
	t.Cleanup(cutPower)
	go manageHandles(listener, raw)
	measure := "7:sha256=" + strings.Repeat(secureBoot, 64)
	wait.For(t, "the TPM", func() bool { return exec.Command("tpm2_pcrextend", "--tcti=swtpm:path="+managed, measure).Run() == nil })
	return cutPower
}

// manageHandles passes commands on to the TPM. systemd leaves it to the kernel to free the TPM's three sessions, and no
// kernel knows a software TPM. Each use by systemd begins with CreatePrimary, so they are freed before that command.
func manageHandles(listener net.Listener, tpm string) {
	const createPrimary, firstSession, sessions = 0x131, 0x02000000, 3
	flushContext := []byte{0x80, 0x01, 0, 0, 0, 14, 0, 0, 0x01, 0x65}
	for {
		client, err := listener.Accept()
		if err != nil {
			return
		}
		command := readTPMMessage(client)
		if command != nil && binary.BigEndian.Uint32(command[6:]) == createPrimary {
			for n := range uint32(sessions) {
				askTPM(tpm, binary.BigEndian.AppendUint32(flushContext, firstSession+n))
			}
		}
		if command != nil {
			_, _ = client.Write(askTPM(tpm, command)) // the client reports what it misses
		}
		_ = client.Close()
	}
}

func askTPM(socket string, command []byte) (response []byte) {
	conn, err := net.Dial("unix", socket)
	if err != nil {
		return nil
	}
	defer func() { _ = conn.Close() }()
	if _, err := conn.Write(command); err != nil {
		return nil
	}
	return readTPMMessage(conn)
}

// readTPMMessage reads a command or a response, which begins with a tag, its size and a code. It returns nil if there is none.
func readTPMMessage(from io.Reader) []byte {
	head := make([]byte, 10)
	if _, err := io.ReadFull(from, head); err != nil {
		return nil
	}
	rest := int64(binary.BigEndian.Uint32(head[2:])) - int64(len(head))
	body, err := io.ReadAll(io.LimitReader(from, rest))
	if err != nil {
		return nil
	}
	return append(head, body...)
}
