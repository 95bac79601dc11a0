package monitor

import (
	"sync"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/server/datadir"
	"serasi/node/server/restore/repair"
)

// A damageWatch remembers the source for a repair, because finding it reads a file that may have 100,000 lines.
type damageWatch struct {
	mu     sync.Mutex // guards what follows
	source health.RepairSource
	found  time.Time
}

func (w *damageWatch) addFacts(f *datadir.Folder, unsalvaged bool, s *health.Store) {
	repaired := f.LastRepair()
	s.Repaired, s.RepairedFile = repaired.At, repaired.File
	s.DamagedDocuments = len(f.DB.Documents().Suspects())
	s.Damaged = f.DB.Damage().Places()
	if unsalvaged {
		s.Damaged++
	}
	if s.Damaged == 0 {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if time.Since(w.found) > 10*time.Minute {
		w.source, w.found = repair.NewestSource(f.Config.Dir), time.Now()
	}
	s.Source = w.source
}
