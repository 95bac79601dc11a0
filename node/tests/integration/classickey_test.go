package integration_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/backup"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

const classicRecoveryKey = "AGE-SECRET-KEY-1N9JEPW6DWJ0ZQUDX63F5A03GX8QUW7PXDE39N8UYF82VZ9PC8UFS3M7XA9"

func TestOnlyANewRecoveryKeyMustBePostQuantum(t *testing.T) {
	virtual.Test(t, testOnlyANewRecoveryKeyMustBePostQuantum)
}

func testOnlyANewRecoveryKeyMustBePostQuantum(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "SRK")
	srk, ctx := c.Of("SRK"), t.Context()
	classic := okOf[string](t)(recoverykey.RecipientOf(classicRecoveryKey))
	_, asSetting := srk.SignIn("admin").SetBackupKey(ctx, client.SetBackupKeyInput{Recipient: classic})
	_, withBackup := client.ReadAll(srk.SignIn("admin").Backup(ctx, client.BackupInput{Recipient: classic}))
	for _, err := range []error{asSetting, withBackup} {
		if !client.IsStatus(err, http.StatusUnprocessableEntity) {
			t.Errorf("a new X25519 key is answered with %v", err)
		}
	}

	srk.Stop()
	var cfg datadir.Config
	srk.Adjust(func(now *datadir.Config) { cfg = *now })
	if err := backup.SetFirstKey(ctx, cfg, classic, false); err == nil || !strings.Contains(err.Error(), "post-quantum") {
		t.Errorf("an X25519 key as the first one: %v", err)
	}
	_, err := datadir.Use(cfg, func(f *datadir.Folder) (any, error) { // as an earlier release has stored it
		return nil, f.SaveSetting(ctx, stored.Setting[string]{ID: "backup recipient"}, classic)
	})
	must(t, err)
	srk.Start()

	admin := srk.SignIn("admin")
	must(t, errOf(admin.SetBackupKey(ctx, client.SetBackupKeyInput{Recipient: classic})))
	file := okOf[[]byte](t)(client.ReadAll(admin.Backup(ctx, client.BackupInput{})))
	if _, err := recoverykey.Unseal(classicRecoveryKey, file); err != nil {
		t.Errorf("the key in force does not open a new backup: %v", err)
	}
	c.Check()
}
