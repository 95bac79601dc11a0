package health_test

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// golden is a statement of format 1 with every field. All later programs must read it.
func golden(t testing.TB) []byte {
	t.Helper()
	body, err := os.ReadFile("testdata/statement-1.json")
	if err != nil {
		t.Fatal(err)
	}
	return bytes.TrimSpace(body)
}

func TestAStatementSaysHowItsNodeIs(t *testing.T) {
	const day = 24 * time.Hour
	f := well()
	f.Address, f.Release = carriedBy("BKS", "MGL"), &health.Release{Fetched: "1.1", Running: "1.0"}
	f.Store.Damaged, f.Clock.Ahead, f.Backup.Keyed = 1, -4*time.Second, true
	f.Backup.BackupPeers = []health.Keeping{
		{Balai: "GWA", Proven: day}, {Balai: "KDR", Behind: 50 * time.Minute, Proven: -1}, {Balai: "LMP", Behind: -1, Proven: -1},
	}
	f.Machine.CertificateLeft, f.Machine.PublicCertificateLeft, f.Machine.AuthorityLeft = 20*day, 60*day, 3000*day
	f.Work.Oldest["GWA"], f.Work.Oldest["KDR"] = 67*time.Minute, time.Minute
	watches := health.Watches{WithPhone: []domain.BalaiCode{"GWA"}, WithoutPhone: []domain.BalaiCode{"KDR"}}
	f.Setup.Alerting = &health.Alerting{Watches: watches}
	_, said := lasting(t, f, time.Minute)
	said.Days = "-.mG"
	withReadiness, err := os.ReadFile("testdata/statement-1-readiness.json")
	if body, _ := json.Marshal(said); err != nil || !bytes.Equal(body, bytes.TrimSpace(withReadiness)) {
		t.Errorf("it says\n%s\n%v", body, err)
	}
	if _, err := health.ReadStatement(bytes.Replace(withReadiness, []byte(`["KDR"]`), []byte(`["no code"]`), 1)); err == nil {
		t.Error("any text counts as a watched balai")
	}
	said.Ready, said.Watches = nil, health.Watches{} // the rest is what earlier releases read
	if body, _ := json.Marshal(said); !bytes.Equal(body, golden(t)) {
		t.Errorf("it says\n%s", body)
	}
}

func TestWhatAllFindIsNotStatedByEach(t *testing.T) {
	for _, code := range []string{"peer.silent", "voter.silent", "version.apart", "approvals.pending", "outbox.old"} {
		f := well()
		faulty[code](&f)
		if c, said := lasting(t, f, 25*time.Hour); !c.Has(code) || len(said.Mild) > 0 {
			t.Errorf("%s: finds %v, and says %v", code, c.Codes(), said.Mild)
		}
	}
}

func TestAStatementOutOfBoundsIsNotRead(t *testing.T) {
	for was, is := range map[string]string{
		`"v":1`: `"v":2`, `"disk":50`: `"disk":101`, `"clock":-4`: `"clock":9000000000000`, `"balai":"GWA"`: `"balai":"<b>"`, `["BKS",`: `["x y",`,
		`"-.mG"`: `"` + strings.Repeat(".", 91) + `"`, `.mG`: `.xG`, `"made":"2026`: `"made":"9999`, `"certificate.ends"`: `"A\n"`,
	} {
		body := bytes.Replace(golden(t), []byte(was), []byte(is), 1)
		if _, err := health.ReadStatement(body); err == nil {
			t.Errorf("%s is read", is)
		}
	}
	if _, err := health.ReadStatement(bytes.Replace(golden(t), []byte(`"v":1`), []byte(`"v":1,"later":[1]`), 1)); err != nil {
		t.Errorf("a field of a later program: %v", err)
	}
}

// statementsOfADay returns when a node among 41 states how it is, in minutes.
func statementsOfADay(t *testing.T, change func(f *health.Facts, minute int)) (at []int) {
	t.Helper()
	var h health.History
	var teller health.Teller
	others := make([]health.Peer, 40)
	for minute := range 24 * 60 {
		f := well()
		f.Local, f.Now, f.Peers = false, noon.Add(time.Duration(minute)*time.Minute), nil
		f.Backup.Age += time.Duration(minute) * time.Minute
		f.Backup.Proven += time.Duration(minute) * time.Minute
		f.Group.Event, f.Disk.Free = uint64(100+minute), f.Disk.Free-uint64(minute)*1e5
		change(&f, minute)
		s := h.Statement(f, h.Examine(f))
		if f.Peers = others; teller.Due(f, s) {
			teller.Told(f, s)
			at = append(at, minute)
		}
	}
	return at
}

func TestWhenANodeStatesHowItIs(t *testing.T) {
	if at := statementsOfADay(t, func(*health.Facts, int) {}); !slices.Equal(at, []int{0, 360, 720, 1080}) {
		t.Errorf("on a quiet day at %v", at)
	}
	at := statementsOfADay(t, func(f *health.Facts, minute int) { f.Backup.Failed = minute >= 100 && minute < 200 })
	if !slices.Equal(at[:3], []int{0, 101, 200}) {
		t.Errorf("with a backup that fails from minute 100 to 200 at %v", at)
	}
	at = statementsOfADay(t, func(f *health.Facts, minute int) {
		f.Backup.Failed, f.Store.Damaged = minute%4 < 2, max(0, minute-999)
	})
	if len(at) > 60 || !slices.Contains(at, 1001) {
		t.Errorf("with a fault that comes and goes, and damage from minute 1000, %d times: %v", len(at), at)
	}
	at = statementsOfADay(t, func(f *health.Facts, minute int) {
		if minute >= 100 {
			f.Now = f.Now.Add(-7 * time.Hour)
		}
	})
	if !slices.Contains(at, 100) {
		t.Errorf("with a clock that is set back in minute 100 at %v", at)
	}
}
