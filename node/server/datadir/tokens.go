package datadir

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"os"
	"path/filepath"
)

// A running node leaves two tokens in its data folder, which serve even before anybody has an account. Each is valid until the
// node stops, and only for the calls that REST marks. The status token only asks, so a monitoring script may be given a copy.
const (
	statusTokenFile  = "status.token"
	machineTokenFile = "machine.token" // also invites, hands in the officers' answers, names the balai and backs up
)

// A tokenSum is the SHA-256 of a token. It is zero if the token could not be written.
type tokenSum [sha256.Size]byte

func (sum tokenSum) matches(bearer string) bool {
	got := sha256.Sum256([]byte(bearer))
	return sum != tokenSum{} && subtle.ConstantTimeCompare(got[:], sum[:]) == 1
}

// WriteTokens writes new tokens. If that fails the node runs all the same, and people sign in first.
func (f *Folder) WriteTokens() {
	f.machineToken = f.writeToken(machineTokenFile)
	f.statusToken = f.writeToken(statusTokenFile)
}

func (f *Folder) writeToken(file string) tokenSum {
	raw := make([]byte, 32)
	_, _ = rand.Read(raw) // never fails
	token := "srs_" + base64.RawURLEncoding.EncodeToString(raw)
	if err := ReplaceFile(filepath.Join(f.Config.Dir, file), token+"\n"); err != nil {
		f.Log.Warn("commands on this machine must sign in first", "file", file, "err", err)
		return tokenSum{}
	}
	return sha256.Sum256([]byte(token))
}

// RemoveTokens removes the tokens of a node that stops.
func (f *Folder) RemoveTokens() error {
	statusErr := f.removeToken(statusTokenFile, f.statusToken)
	machineErr := f.removeToken(machineTokenFile, f.machineToken)
	return errors.Join(statusErr, machineErr)
}

// removeToken leaves a file that this process has not written, because another node may run on the folder.
func (f *Folder) removeToken(file string, written tokenSum) error {
	if written == (tokenSum{}) {
		return nil
	}
	err := os.Remove(filepath.Join(f.Config.Dir, file))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return err
}

// IsToken reports whether a bearer is the status token in the data folder.
func (f *Folder) IsToken(bearer string) bool { return f.statusToken.matches(bearer) }

// IsMachineToken reports whether a bearer is the machine token in the data folder.
func (f *Folder) IsMachineToken(bearer string) bool { return f.machineToken.matches(bearer) }
