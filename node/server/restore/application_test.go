package restore

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/datadir"
)

func TestSavedKeysOpenWithEitherTheRootKeyOrTheRecoveryKey(t *testing.T) {
	t.Parallel()
	invitation, err := rpc.Invitation{Inviter: "SRK", Endpoints: []string{"a:1"}, Code: "MGL", Expires: time.Unix(6000, 0)}.Encode()
	must(t, err)
	_, first, err := recoverykey.New()
	must(t, err)
	_, second, err := recoverykey.New()
	must(t, err)
	cfg := newConfig(t)
	cfg.Key, cfg.Ask = "passphrase", func() ([]byte, error) { return []byte("a passphrase for tests"), nil }
	otherRoot := cfg
	otherRoot.Key = newConfig(t).Key
	saved, err := applicationFor(cfg, first, invitation)
	must(t, err)
	must(t, saved.save())

	if a, err := applicationFor(cfg, second, invitation+"\r\n"); err != nil || !a.ID.PublicKey().Equal(saved.ID.PublicKey()) {
		t.Errorf("with another recovery key: %v", err)
	}
	if _, err := applicationFor(otherRoot, second, invitation); !errors.Is(err, domain.Invalid) {
		t.Errorf("with neither key: %v", err)
	}
	if a, err := applicationFor(otherRoot, first, invitation); err != nil || !a.ID.PublicKey().Equal(saved.ID.PublicKey()) || a.save() != nil {
		t.Errorf("with another root key: %v", err)
	}
}

// The name of the folder is part of the format: a restore that an earlier release began must find its approved keys.
func TestKeysThatAnEarlierReleaseSavedAreFoundByTheirInvitation(t *testing.T) {
	t.Parallel()
	golden, err := os.ReadFile("testdata/application-1/keys")
	must(t, err)
	recovery, err := os.ReadFile("testdata/application-1/recovery.txt")
	must(t, err)
	cfg := newConfig(t)
	dir := filepath.Join(cfg.Dir, datadir.RestoreFolder, "application-b18204ff44e9b4c8c71ef7135572b068")
	must(t, os.MkdirAll(dir, 0o700))
	must(t, os.WriteFile(filepath.Join(dir, applicationFile), golden, 0o600))

	found, err := applicationFor(cfg, string(recovery), "an invitation")
	must(t, err)
	if found.status() != keysFiled || !HasApplication(cfg.Dir) {
		t.Errorf("the saved keys have the status %d", found.status())
	}
}

func FuzzSavedApplication(f *testing.F) {
	golden, err := os.ReadFile("testdata/application-1/keys")
	must(f, err)
	recovery, err := os.ReadFile("testdata/application-1/recovery.txt")
	must(f, err)
	f.Add(golden)
	f.Add(golden[:len(golden)/2])
	f.Fuzz(func(t *testing.T, content []byte) {
		a := &application{recovery: string(recovery), dir: t.TempDir()}
		if err := os.WriteFile(filepath.Join(a.dir, applicationFile), content, 0o600); err != nil {
			t.Fatal(err)
		}
		err := a.load()
		if err != nil && (string(content) == string(golden) || !errors.Is(err, domain.Invalid)) {
			t.Fatal(err)
		}
		if err == nil && (a.ID.Code != "MGL" || a.ID.Advertise != "mgl.example:7400" || !a.Filed) {
			t.Errorf("read the keys of %s at %s", a.ID.Code, a.ID.Advertise)
		}
	})
}
