package browser_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/backup"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestTheHeadConfirmsInTheirOwnBrowser(t *testing.T) {
	long.Test(t)
	t.Parallel()
	var dir string
	c := nodetest.Start(t, nodetest.Keeping(200*time.Millisecond), "SRK", "MGL")
	srk, ctx := c.Of("SRK"), t.Context()
	srk.Adjust(func(cfg *datadir.Config) { dir = cfg.Dir })
	require := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	// The only IT admin is locked out, and root asks for a new one.
	_, err := srk.As("").AskNewAdmin(ctx, client.AskNewAdminInput{Token: "mistyped", Login: "admin"})
	if !client.IsStatus(err, 403) {
		t.Fatalf("without the data folder: %v", err)
	}
	token, err := os.ReadFile(filepath.Join(dir, "status.token"))
	require(err)
	in := client.AskNewAdminInput{Token: strings.TrimSpace(string(token)), Login: "agus", Name: "Agus Contoh"}
	asked, err := srk.As("").AskNewAdmin(ctx, in)
	require(err)
	head := open(t, srk)
	head.signIn("head")
	head.visit("/penegasan")
	head.see("Agus Contoh", "diminta dari server")
	head.shootAs("konfirmasi")
	head.submit()
	claim := client.ClaimLinkInput{Code: asked.Link.Code, Second: head.element("code"), Password: nodetest.Password, StepUp: true}
	admitted, err := srk.As("").ClaimLink(ctx, claim)
	require(err)
	worker := open(t, srk)
	worker.signIn("worker")
	worker.visit("/")
	worker.see("Admin IT baru sudah diberi akses", "Agus Contoh")

	// The new admin asks once for a recovery key. The head's click starts the backup and the backup peer.
	agus := srk.As("")
	agus.Token = admitted.SignedIn.Token
	recipient, _, err := recoverykey.New()
	require(err)
	_, err = agus.SetBackupKey(ctx, client.SetBackupKeyInput{Recipient: recipient})
	require(err)
	head.visit("/penegasan")
	head.see(backup.KeyFingerprint(recipient))
	head.submit()
	c.WaitFor("a backup that was read back, and a copy at the peer", func() bool {
		backups, _ := agus.Backups(ctx)
		peers, _ := agus.ListKeepers(ctx)
		return !backups.Proven.IsZero() && slices.ContainsFunc(peers.Keepers, func(k client.Keeper) bool { return !k.Proven.IsZero() })
	})

	// Whoever asked for an account finds its link on the same page.
	_, err = agus.CreateUser(ctx, client.NewUser{Login: "tuti", Name: "Tuti Contoh", Roles: []string{"supervisor"}, Unit: "anak"})
	if !client.IsStatus(err, 403) {
		t.Fatalf("alone: %v", err)
	}
	admin := open(t, srk)
	admin.signIn("agus")
	admin.visit("/penegasan")
	admin.see("Berikan tautan ini kepada Tuti Contoh")
	admin.shootAs("konfirmasi-tautan")
}

func TestAnExpiredPasswordLeadsToItsForm(t *testing.T) {
	long.Test(t)
	t.Parallel()
	srk := nodetest.Start(t, func(cfg *datadir.Config) { cfg.PasswordDays = 1 }, "SRK").Of("SRK")
	srk.SetClock(25 * time.Hour)
	p := open(t, srk)
	p.signIn("worker")
	p.visit("/kasus")
	p.see("Masa berlaku kata sandi sudah habis")
	p.shootAs("sandi-habis")
	p.fill("old", nodetest.Password)
	p.fill("password", "sebelas ikan di kolam")
	p.submit()
	p.visit("/kasus")
	if at := p.where(); at != "/kasus" {
		t.Errorf("with a new password the browser is at %s", at)
	}
}
