package leaks_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest"
)

// aYearLater is past the age at which a node replaces its key, which it does after its sweeps.
// That includes the 90 days that it waits for a member that is away: the other balai may be restarting just then.
const aYearLater = 460 * 24 * time.Hour

// passAYear finds a sweep that destroys nothing, and a table hook that lets a file go which a row still names.
func (w *world) passAYear() (faults []string) {
	before := w.takeStock()
	for _, b := range w.cluster.Balai {
		b.SetClock(aYearLater)
		b.Start()
	}
	voter := w.cluster.Of(away).SignIn("admin") // its token has expired
	w.cluster.WaitFor("the time to be confirmed", func() bool {
		_, err := voter.ConfirmTime(w.t.Context(), client.ConfirmTimeInput{Now: time.Now().Add(aYearLater)})
		return err == nil
	})
	swept := 0
	w.cluster.WaitFor("both to open again with a new key", func() bool {
		swept += w.cluster.Revive()
		return swept >= len(w.cluster.Balai)
	})
	after := w.takeStock()
	for name, in := range after.named {
		if before.files[name] && !after.files[name] {
			faults = append(faults, "a file was swept away that table "+string(in)+" still names")
		}
	}
	unswept := readList(w.t, "unswept.txt")
	for _, t := range table.All() {
		if t.Days == 0 {
			continue
		}
		lost := slices.ContainsFunc(before.rows[t.Name], func(row string) bool { return !slices.Contains(after.rows[t.Name], row) })
		if _, excused := unswept.lookUp(string(t.Name)); !lost && !excused {
			faults = append(faults, "table "+string(t.Name)+" has a term, and lost no row in a year: end a matter in the story, or give the reason in unswept.txt")
		}
	}
	return append(faults, unswept.stale()...)
}

// A stock is what both balai have stored.
type stock struct {
	rows  map[table.Name][]string // of the tables with a term
	named map[string]table.Name   // whatever could be the name of a file
	files map[string]bool
}

var likeAFile = regexp.MustCompile(`"[0-9a-f]{32}"`)

// takeStock stops both balai.
func (w *world) takeStock() stock {
	s := stock{map[table.Name][]string{}, map[string]table.Name{}, map[string]bool{}}
	for _, b := range w.cluster.Balai {
		b.Stop()
		files, err := os.ReadDir(filepath.Join(b.Dir, "blobs"))
		if err != nil {
			w.t.Fatal(err)
		}
		for _, f := range files {
			s.files[f.Name()] = true
		}
		s.readRows(b)
	}
	return s
}

func (s stock) readRows(b *nodetest.Balai) {
	b.Inside(func(tx domain.Tx) error {
		for _, t := range table.All() {
			if err := stored.JSON(t.Name).All(tx, func(owner, id string, row json.RawMessage) error {
				if t.Days > 0 {
					s.rows[t.Name] = append(s.rows[t.Name], b.Code+owner+id)
				}
				for _, quoted := range likeAFile.FindAll(row, -1) {
					s.named[string(quoted[1:33])] = t.Name
				}
				return nil
			}); err != nil {
				return err
			}
		}
		return nil
	})
}
