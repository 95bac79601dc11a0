package restore_test

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"testing"
	"time"

	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/restore"
	"serasi/replication"
)

// Each opening of a folder asks for the passphrase, so the questions count them.
func TestACommandOpensItsFolderOnce(t *testing.T) {
	ctx, asked := t.Context(), 0
	newConfig := func() datadir.Config {
		return datadir.Config{
			Dir:     t.TempDir(),
			Key:     "passphrase",
			Listen:  "127.0.0.1:7400",
			People:  "127.0.0.1:0",
			Profile: replication.LAN,
			Version: "test",
			Ask:     func() ([]byte, error) { asked++; return []byte("kata sandi yang panjang"), nil },
			Tuning:  datadir.Tuning{MinFree: 1},
		}
	}
	check := func(command string, err, want error) {
		t.Helper()
		if !errors.Is(err, want) || asked != 1 {
			t.Fatalf("%s asked for the passphrase %d times; error %v, want %v", command, asked, err, want)
		}
		asked = 0
	}
	officer, _, keyErr := ed25519.GenerateKey(nil)
	recipient, recovery, err := recoverykey.New()
	if err := errors.Join(keyErr, err); err != nil {
		t.Fatal(err)
	}

	cfg, founding := newConfig(), member.Founding{Code: "SRK", Zone: "WIB", Officers: [][]byte{officer}, K: 1}
	_, err = member.Init(ctx, cfg, founding)
	check("init", err, nil)
	var backup bytes.Buffer
	_, err = datadir.Use(cfg, func(f *datadir.Folder) (store.BackupInfo, error) { return f.DB.Backup(ctx, &backup, recipient) })
	check("backup", err, nil)

	cfg = newConfig()
	restored, err := restore.Run(ctx, cfg, restore.Request{File: bytes.NewReader(backup.Bytes()), RecoveryKey: recovery})
	check("restore", err, nil)
	if err := restored.Finish(); err != nil {
		t.Fatal(err)
	}
	_, err = member.Rejoin(ctx, cfg, "")
	check("rejoin", err, nil)

	_, err = restore.Run(ctx, newConfig(), restore.Request{File: bytes.NewReader(backup.Bytes()), RecoveryKey: recovery, Founding: &founding})
	check("init from a backup", err, nil)

	// The invitation is for another balai, so the restore stops just before it would dial.
	invitation, err := rpc.Invitation{
		Federation: [32]byte{1},
		Inviter:    "MGL",
		Endpoints:  []string{cfg.Listen},
		Seed:       rpc.NewSeed(),
		Code:       "GWA",
		Expires:    time.Now().Add(time.Hour),
	}.Encode()
	if err != nil {
		t.Fatal(err)
	}
	_, err = restore.Run(ctx, newConfig(), restore.Request{File: &backup, RecoveryKey: recovery, InvitationToAnother: invitation})
	check("move", err, domain.Invalid)
}
