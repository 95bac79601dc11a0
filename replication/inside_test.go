package replication

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/internal/storage"
	"serasi/replication/ledger"
)

// What cannot be reached through the front door without a hostile network, and
// is worth the exception: decoders, and what is kept of terms and members.

func FuzzLesson(f *testing.F) {
	f.Add(binary.BigEndian.AppendUint64(nil, 7))
	f.Add(append(binary.BigEndian.AppendUint64(nil, 7), 0, 0, 0, 2, 'a', 'b', 0, 0, 0, 0))
	f.Add(append(binary.BigEndian.AppendUint64(nil, 7), 255, 255, 255, 255))
	f.Fuzz(func(t *testing.T, b []byte) {
		_, entries, err := decodeLesson(b)
		n := 8
		for _, e := range entries {
			n += 4 + len(e)
		}
		if err == nil && n != len(b) {
			t.Errorf("%d bytes are explained, of %d", n, len(b))
		}
	})
}

func FuzzEvidence(f *testing.F) {
	f.Add(evidence{head: 7, term: 2, index: 9, continuation: []byte{0, 0, 0, 2, 'a', 'b'}}.encode())
	f.Add(evidence{continuation: []byte{255, 255, 255, 255}}.encode())
	f.Add(binary.BigEndian.AppendUint64(nil, 7))
	f.Fuzz(func(t *testing.T, b []byte) {
		e, err := decodeEvidence(b)
		if err != nil {
			return
		}
		if string(e.encode()) != string(b) {
			t.Errorf("%x encodes again as %x", b, e.encode())
		}
		signed, err := ledger.New(fsm.EmptyState(), nil).Continue(e.head, e.continuation)
		if err == nil && len(signed) > 0 {
			t.Errorf("%d events that nobody has signed verify", len(signed))
		}
	})
}

func FuzzWitness(f *testing.F) {
	f.Add("12 " + ledger.Hash{1}.String() + "\n")
	f.Add("")
	f.Fuzz(func(t *testing.T, s string) {
		if w, err := parseWitness(s); err == nil {
			if again, err := parseWitness(fmt.Sprintf("%d %s\n", w.Event, w.Head)); err != nil || again != w {
				t.Errorf("%q reads as %v and then %v, %v", s, w, again, err)
			}
		}
	})
}

// A balai that returns reads of its own revocation on the way to the present.
func TestWhoIsDismissed(t *testing.T) {
	old, ours, next := ledger.RaftID{1}, ledger.RaftID{2}, ledger.RaftID{3}
	rows := map[string]struct {
		raft     ledger.RaftID
		standing ledger.MemberStatus
		was      bool
		want     string
	}{
		"a stranger yet":                    {ledger.RaftID{}, 0, false, ""},
		"a member":                          {ours, ledger.Active, true, ""},
		"suspended":                         {ours, ledger.Suspended, true, ""},
		"revoked":                           {ours, ledger.Revoked, true, "revoked"},
		"revoked, and first heard of it":    {ours, ledger.Revoked, false, "revoked"},
		"gone by its own word":              {ours, ledger.Left, true, "left"},
		"replaced":                          {next, ledger.Active, true, "begun anew"},
		"returns, and reads of its end":     {old, ledger.Revoked, false, ""},
		"returns, and reads that it left":   {old, ledger.Left, false, ""},
		"returns, and reads of its old age": {old, ledger.Active, false, ""},
	}
	for name, row := range rows {
		t.Run(name, func(t *testing.T) {
			reason, got := dismissed(ledger.Member{Raft: row.raft, Standing: row.standing}, ours, row.was)
			if (reason == "") != (row.want == "") || !strings.Contains(fmt.Sprint(got), row.want) {
				t.Errorf("dismissed for %q, want %q", got, row.want)
			}
		})
	}
}

// The raft configuration follows the ledger by the safest single steps.
func TestNextChange(t *testing.T) {
	member := func(code string, s ledger.MemberStatus, voter bool) ledger.Member {
		return ledger.Member{Code: ledger.NodeID(code), Standing: s, Voter: voter, Raft: ledger.RaftID{code[0]}}
	}
	have := func(code string, s raft.ServerSuffrage) raft.Server {
		return server(member(code, ledger.Active, false), s)
	}
	const v, n = raft.Voter, raft.Nonvoter
	rows := map[string]struct {
		conf    []raft.Server
		members []ledger.Member
		away    string
		want    string
	}{
		"nothing to do": {[]raft.Server{have("AAA", v)}, []ledger.Member{member("AAA", ledger.Active, true)}, "", ""},
		"a newcomer":    {[]raft.Server{have("AAA", v)}, []ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Active, false)}, "", "add BBB"},
		"revoked first": {
			[]raft.Server{have("AAA", v), have("BBB", n)},
			[]ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Revoked, false), member("CCC", ledger.Active, false)}, "", "remove BBB",
		},
		"suspended stays": {
			[]raft.Server{have("AAA", v), have("BBB", n)},
			[]ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Suspended, false)}, "", "",
		},
		"a suspended voter loses its vote": {
			[]raft.Server{have("AAA", v), have("BBB", v), have("CCC", v)},
			[]ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Active, true), member("CCC", ledger.Suspended, true)},
			"", "demote CCC",
		},
		"and gets none while it is suspended": {
			[]raft.Server{have("AAA", v), have("BBB", n)},
			[]ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Suspended, true)}, "", "",
		},
		"a former voter stays while the majority needs it": {
			[]raft.Server{have("AAA", v), have("BBB", v), have("CCC", v)},
			[]ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Merged, false), member("CCC", ledger.Active, true)},
			"CCC", "",
		},
		"only invited": {[]raft.Server{have("AAA", v)}, []ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Invited, false)}, "", ""},
		"two gain a vote": {
			[]raft.Server{have("AAA", v), have("BBB", n), have("CCC", n)},
			[]ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Active, true), member("CCC", ledger.Active, true)},
			"", "promote BBB",
		},
		"one of the two is away": {
			[]raft.Server{have("AAA", v), have("BBB", n), have("CCC", n)},
			[]ledger.Member{member("AAA", ledger.Active, true), member("BBB", ledger.Active, true), member("CCC", ledger.Active, true)}, "CCC", "",
		},
		"exchange: gains before": {
			[]raft.Server{have("AAA", v), have("BBB", n)},
			[]ledger.Member{member("AAA", ledger.Active, false), member("BBB", ledger.Active, true)}, "", "promote BBB",
		},
		"exchange: loses after": {
			[]raft.Server{have("AAA", v), have("BBB", v)},
			[]ledger.Member{member("AAA", ledger.Active, false), member("BBB", ledger.Active, true)}, "", "demote AAA",
		},
		"exchange: the new one is away": {
			[]raft.Server{have("AAA", v), have("BBB", n)},
			[]ledger.Member{member("AAA", ledger.Active, false), member("BBB", ledger.Active, true)}, "BBB", "",
		},
	}
	for name, row := range rows {
		t.Run(name, func(t *testing.T) {
			r := &fsm.Roster{Members: map[ledger.NodeID]ledger.Member{}}
			for _, m := range row.members {
				r.Members[m.Code] = m
			}
			follows := func(code ledger.NodeID) bool { return string(code) != row.away }
			c := lineup{raft.Configuration{Servers: row.conf}, r, follows}.nextChange()
			got := ""
			if c != nil {
				got = c.String()
			}
			if got != row.want {
				t.Errorf("next is %q, want %q", got, row.want)
			}
		})
	}
}

// A snapshot that takes the place of a longer log leaves raft with a wrong idea
// of it, and one that comes again and again helps nobody.
func TestInstalledSnapshotThatRaftCannotGoOnFrom(t *testing.T) {
	rows := []struct {
		name string
		came int // times
		last uint64
		want error
	}{
		{"in the place of a shorter log", 1, 40, nil},
		{"twice", 2, 40, nil},
		{"in the place of a longer log", 1, 60, ErrRestart},
		{"three times", 3, 40, storage.ErrUnusable},
	}
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			var fatal error
			c := Config{Dir: t.TempDir(), Self: "AAA", Profile: LAN, Fatal: func(err error) { fatal = err }}.filled()
			for range row.came { // each in another life of the process
				l := newReplica(c)
				if err := l.openFiles(); err != nil {
					t.Fatal(err)
				}
				l.afterSnapshotInstall(50, 1, row.last)
				l.stop()
				if err := errors.Join(l.store.Close(), l.fsm.Close()); err != nil {
					t.Fatal(err)
				}
			}
			if !errors.Is(fatal, row.want) {
				t.Errorf("fatal %v, want %v", fatal, row.want)
			}
		})
	}
}
