package integration_test

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"serasi/node/cluster/officer"
	"serasi/node/platform/vault"
	"serasi/node/server"
	"serasi/node/server/backup"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/monitor"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
)

// alone lists the incidents of a federation with one node.
var alone = []incident{
	{
		name: "the disk fills day by day", told: []string{"disk.filling", "clock.moved"},
		happens: func(s *scene) {
			s.at.Checkup()
			s.computer(s.at, func(c *computer) { c.free = 20e9 })
			s.clocks(25 * time.Hour)
		},
		mended: func(s *scene) { s.computer(s.at, func(c *computer) { c.free = 60e9 }); s.clocks(0) },
	},
	{
		name: "nobody makes a backup", told: []string{"backup.old"},
		happens: func(s *scene) { s.clocks(27 * time.Hour) },
		mended:  func(s *scene) { s.at.Backup() },
	},
	{
		name: "no backup is ever tested", told: []string{"backup.failed", "backup.unproven"},
		happens: func(s *scene) {
			folder := filepath.Join(s.at.Dir, "backups")
			s.WaitFor("the node to make one by itself", func() bool { list, err := backup.List(s.at.Dir); return err == nil && len(list) > 0 })
			if err := errors.Join(os.Rename(folder, folder+".away"), os.WriteFile(folder, nil, 0o600)); err != nil {
				s.t.Fatal(err)
			}
			s.clocks(10 * 24 * time.Hour)
			s.at.Backup() // one is taken away by hand, and none can be kept here
			s.later(func() {
				if err := errors.Join(os.Remove(folder), os.Rename(folder+".away", folder)); err != nil {
					s.t.Fatal(err)
				}
				s.at.Must("admin", http.MethodPost, "/node/backups", nil, nil)
			})
		},
	},
	{
		name: "the root key lies beside the data", told: []string{"key.loose"},
		happens: func(s *scene) {
			s.at.Stop()
			s.at.Adjust(func(cfg *datadir.Config) { cfg.Tuning.LetAnybodyKey = false })
			s.at.Start()
		},
		mended: func(s *scene) {
			s.at.Stop()
			s.at.Adjust(func(cfg *datadir.Config) { cfg.Tuning.LetAnybodyKey = true })
			s.at.Start()
		},
	},
	{
		name: "the node starts again and again", told: []string{"process.restarts"},
		happens: func(s *scene) {
			for range 4 { // as an operator who tries out settings
				s.at.Stop()
				s.at.Start()
			}
			if s.at.Checkup().Has("process.restarts") {
				s.t.Error("starts are counted that somebody wanted")
			}
			for range 4 {
				s.Kill(s.at.Code)
				s.at.Start()
			}
		},
		mended: func(s *scene) { s.clocks(12 * 24 * time.Hour) },
	},
	{
		name: "a write fails", told: []string{"store.stopped"},
		happens: func(s *scene) {
			breakFiles(s.t, s.at.Dir)
			if err := s.at.Do("worker", http.MethodPost, "/cases", map[string]any{
				"urgency": "normal", "basis": "vital interest", "claims": []map[string]string{{"kind": "name", "value": "Tak Tersimpan", "standing": "stated"}},
			}, nil); err == nil {
				s.t.Error("a case was opened on a disk that takes no write")
			}
		},
		mended: func(s *scene) { s.at.Stop(); s.at.Start() },
	},
	{
		name: "bytes on the disk change", told: []string{"store.damaged"},
		happens: func(s *scene) {
			kept := s.at.Open("Sebelum Rusak", nil)
			saved := s.at.Backup()
			s.at.Stop()
			rot(s.t, filepath.Join(s.at.Dir, "node.db"), string(kept.ID))
			s.at.Start()
			s.at.Open("Sesudah Rusak", nil) // for everybody else work goes on
			s.WaitFor("people to be let in", func() bool {
				a, err := virtual.Client(s.t).Get(s.at.URL() + "/readyz")
				return err == nil && a.Body.Close() == nil && a.StatusCode == http.StatusOK
			})
			s.later(s.at.Start)
			s.later(func() { s.at.Restore(saved) })
			s.later(s.at.Stop)
		},
	},
}

func TestIncidentsOfANodeAlone(t *testing.T) { virtual.Test(t, testIncidentsOfANodeAlone) }

func testIncidentsOfANodeAlone(t *testing.T) {
	newScene(t, "SRK").run(alone)
}

// breakFiles makes every open file in a folder read-only to this process, as a failing disk
// does.
func breakFiles(t *testing.T, dir string) {
	t.Helper()
	entries, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Fatal(err)
	}
	broken := 0
	for _, e := range entries {
		path, err := os.Readlink("/proc/self/fd/" + e.Name())
		var fd int
		if _, scan := fmt.Sscan(e.Name(), &fd); err != nil || scan != nil || filepath.Dir(path) != dir {
			continue
		}
		only, err := os.Open(path)
		if err == nil {
			err = errors.Join(syscall.Dup3(int(only.Fd()), fd, syscall.O_CLOEXEC), only.Close())
		}
		if err != nil {
			t.Fatal(err)
		}
		broken++
	}
	if broken == 0 {
		t.Fatal("nothing is open in the folder")
	}
}

// rot changes the last byte of one sealed row of an owner in a database.
func rot(t *testing.T, path, owner string) {
	t.Helper()
	db, err := bbolt.Open(path, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	spoiled := false
	err = db.Update(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("rows")).ForEach(func(k, v []byte) error {
			rest, his := bytes.CutPrefix(k, append([]byte{byte(len(owner))}, owner...))
			if spoiled || !his || rest[0] == 0 { // the number of the owner's key
				return nil
			}
			spoiled = true
			bad := slices.Clone(v)
			bad[len(bad)-1] ^= 1
			return tx.Bucket([]byte("rows")).Put(slices.Clone(k), bad)
		})
	})
	if err = errors.Join(err, db.Close()); err != nil || !spoiled {
		t.Fatalf("rot %s: %v, found %v", path, err, spoiled)
	}
}

// strandings are the reasons why a node does not start, by the code that reports each.
var strandings = map[string]func(t *testing.T, cfg *datadir.Config) (wrong string){
	"node.folder": func(t *testing.T, cfg *datadir.Config) string {
		if err := os.Chmod(cfg.Dir, 0o755); err != nil {
			t.Fatal(err)
		}
		return ""
	},
	"node.settings": func(_ *testing.T, cfg *datadir.Config) string {
		bad := *cfg
		bad.Profile = "moon"
		return bad.Check().Error()
	},
	"node.key": func(t *testing.T, cfg *datadir.Config) string {
		if err := os.Remove(cfg.Key[len("file:"):]); err != nil {
			t.Fatal(err)
		}
		return ""
	},
	"node.key, damaged": func(t *testing.T, cfg *datadir.Config) string {
		garble(t, strings.TrimPrefix(cfg.Key, "file:"))
		return ""
	},
	"store.damaged": func(t *testing.T, cfg *datadir.Config) string {
		garble(t, filepath.Join(cfg.Dir, "node.db"))
		return ""
	},
	"node.failed": func(t *testing.T, cfg *datadir.Config) string {
		packets := filepath.Join(cfg.Dir, "packets")
		must(t, os.Remove(packets))
		garble(t, packets)
		if _, err := server.Open(*cfg); err == nil {
			t.Fatal("the node starts with a file in the place of a folder")
		}
		return ""
	},
	"node.key, of another node": func(t *testing.T, cfg *datadir.Config) string {
		other := filepath.Join(t.TempDir(), "root")
		cfg.Key = "file:" + other
		if err := vault.NewFile(other); err != nil {
			t.Fatal(err)
		}
		return ""
	},
	"node.locked": func(t *testing.T, cfg *datadir.Config) string {
		n, err := server.Open(*cfg)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = n.Close() })
		return ""
	},
	"node.port": func(t *testing.T, cfg *datadir.Config) string {
		ln, err := net.Listen("tcp", cfg.People)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = ln.Close() })
		return ""
	},
}

// garble replaces a file with a few wrong bytes.
func garble(t *testing.T, file string) {
	t.Helper()
	if err := os.WriteFile(file, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
}

// On the wall clock: the diagnosis tries real ports.
func TestWhyANodeDoesNotRun(t *testing.T) {
	officer, err := officer.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	for name, happens := range strandings {
		code, _, _ := strings.Cut(name, ", ")
		t.Run(name, func(t *testing.T) {
			home := t.TempDir()
			cfg := datadir.Config{
				Dir: filepath.Join(home, "data"), Key: "file:" + filepath.Join(home, "root"), Listen: nodetest.FreePort(t), People: nodetest.FreePort(t),
				InsecureHTTP: true, Profile: replication.LAN, Version: "test",
				Tuning: datadir.Tuning{MinFree: 1, System: (&computer{free: 50e9, disk: 100e9, available: 4e9}).system()},
			}
			if err := vault.NewFile(filepath.Join(home, "root")); err != nil {
				t.Fatal(err)
			}
			if _, err := member.Init(t.Context(), cfg,
				member.Founding{Code: "SRK", Zone: "WIB", Officers: [][]byte{officer.Public()}, K: 1}); err != nil {
				t.Fatal(err)
			}
			if c := monitor.Diagnose(cfg, ""); len(c.Findings) > 0 {
				t.Fatalf("before anything happened: %v", c.Codes())
			}
			if c := monitor.Diagnose(cfg, happens(t, &cfg)); !slices.Equal(c.Codes(), []string{code}) {
				t.Errorf("tells %v", c.Codes())
			}
		})
	}
}
