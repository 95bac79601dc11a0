package settings_test

import (
	"maps"
	"os"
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

func TestAFileInUTF16TravelsInABackupAsText(t *testing.T) {
	var s settings.Settings
	s.Certificate = filepath.Join(t.TempDir(), "balai.crt")
	if err := os.WriteFile(s.Certificate, []byte("\xff\xfeP\x00E\x00M\x00"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := s.Portable()["certificate"+settings.ContentSuffix]; got != "PEM" {
		t.Errorf("the backup holds %q", got)
	}
}
