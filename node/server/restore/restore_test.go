package restore

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/replication"
)

func must(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

func newConfig(t *testing.T) datadir.Config {
	root := filepath.Join(t.TempDir(), "root")
	must(t, vault.NewFile(root))
	return datadir.Config{
		Dir:     t.TempDir(),
		Key:     "file:" + root,
		Listen:  "127.0.0.1:7400", // nothing here listens on it
		People:  "127.0.0.1:0",
		Profile: replication.LAN,
		Version: "test",
		Tuning:  datadir.Tuning{MinFree: 1},
	}
}

// A loneBackup is a backup of MGL, the only member of its federation.
type loneBackup struct {
	file       []byte
	recovery   string
	federation [32]byte
}

func newLoneBackup(t *testing.T) loneBackup {
	officer, _, err := ed25519.GenerateKey(nil)
	must(t, err)
	recipient, recovery, err := recoverykey.New()
	must(t, err)
	cfg := newConfig(t)
	_, err = member.Init(t.Context(), cfg, member.Founding{Code: "MGL", Zone: "WIB", Officers: [][]byte{officer}, K: 1})
	must(t, err)
	backup := loneBackup{recovery: recovery}
	var file bytes.Buffer
	_, err = datadir.Use(cfg, func(f *datadir.Folder) (store.BackupInfo, error) {
		backup.federation = f.ID.Federation
		return f.DB.Backup(t.Context(), &file, recipient)
	})
	must(t, err)
	backup.file = file.Bytes()
	return backup
}

func TestARestoreThatCannotApplyFetchesNothing(t *testing.T) {
	t.Parallel()
	backup := newLoneBackup(t)
	noNode := httptest.NewServer(http.NotFoundHandler())
	defer noNode.Close()
	invite := func(code string) string {
		text, err := rpc.Invitation{
			Federation: backup.federation,
			Inviter:    "SRK",
			Endpoints:  []string{noNode.Listener.Addr().String()},
			Code:       code,
			Expires:    time.Now().Add(time.Hour),
		}.Encode()
		must(t, err)
		return text
	}
	file := func() *bytes.Reader { return bytes.NewReader(backup.file) }
	const anyPort = "127.0.0.1:0"
	for what, tt := range map[string]struct {
		listen  string
		request Request
		want    error
	}{
		"a bad setting":               {"nonsense", Request{File: file()}, domain.Invalid},
		"neither file nor invitation": {anyPort, Request{}, domain.Invalid},
		"a founding without a file":   {anyPort, Request{Founding: &member.Founding{}}, domain.Invalid},
		"another balai's invitation":  {anyPort, Request{File: file(), Invitation: invite("GWA"), AlwaysAskPeers: true}, domain.Invalid},
		"no inviter":                  {anyPort, Request{Invitation: invite("MGL")}, domain.Unavailable},
		"no inviter, with a file":     {anyPort, Request{File: file(), Invitation: invite("MGL"), AlwaysAskPeers: true}, domain.Unavailable},
	} {
		cfg := newConfig(t)
		cfg.Listen = tt.listen
		cfg.Advertise = noNode.Listener.Addr().String()
		tt.request.RecoveryKey = backup.recovery
		tt.request.Progress = func(e Event) { t.Errorf("%s: it reports %#v", what, e) }
		if _, err := Run(t.Context(), cfg, tt.request); !errors.Is(err, tt.want) {
			t.Errorf("%s: the error is %v, want %v", what, err, tt.want)
		}
	}
}

func TestARestoredNodeOpensOnlyAfterFinish(t *testing.T) {
	t.Parallel()
	backup, cfg := newLoneBackup(t), newConfig(t)
	restored, err := Run(t.Context(), cfg, Request{File: bytes.NewReader(backup.file), RecoveryKey: backup.recovery})
	must(t, err)
	incarnation := func(f *datadir.Folder) (uint64, error) { return uint64(f.ID.Incarnation), nil }
	if _, err := datadir.Use(cfg, incarnation); !errors.Is(err, domain.Conflict) {
		t.Errorf("before Finish, opening the folder gives %v", err)
	}
	must(t, restored.Finish())
	got, err := datadir.Use(cfg, incarnation)
	must(t, err)
	if got != 2 {
		t.Errorf("the restored node is incarnation %d", got)
	}
}

func TestNewerWorkThatWasSeenIsNotDroppedInSilence(t *testing.T) {
	t.Parallel()
	backup, cfg := newLoneBackup(t), newConfig(t)
	must(t, datadir.BeginRestore(cfg.Dir))
	r := &run{cfg: cfg, request: Request{File: bytes.NewReader(backup.file), RecoveryKey: backup.recovery}}
	defer func() { must(t, r.close()) }()
	must(t, noteNewer(r.progressDir(), time.Now().Add(time.Hour)))
	must(t, noteNewer(r.progressDir(), time.Time{})) // the second try hears nobody
	found, err := r.findSources(t.Context())
	must(t, err)
	if !found.PeersMayHaveMore {
		t.Error("the restore has forgotten the later work")
	}
	r.application = &application{}
	must(t, r.findCopies(t.Context()))
	err = r.takeNewest(t.Context())
	if !errors.Is(err, domain.Unavailable) || !strings.Contains(err.Error(), "--file-only") {
		t.Errorf("with silent backup peers: %v", err)
	}
}
