package settings_test

import (
	"maps"
	"path/filepath"
	"testing"

	"serasi/node/server/settings"
)

func TestPortableSettingsLeaveTheRootKeyBehind(t *testing.T) {
	s := settings.Defaults()
	s.Key, s.PassphraseFile, s.People, s.Carry, s.Peers = "passphrase", "/run/pass", "0.0.0.0:8400", false, "peers.txt"
	peers, _ := filepath.Abs("peers.txt")
	want := map[string]string{"people": "0.0.0.0:8400", "carry": "false", "peers": peers}
	if got := s.Portable(); !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
