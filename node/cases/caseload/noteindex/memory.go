package noteindex

import (
	"container/list"
	"sync"

	"serasi/node/domain"
)

// A thin file is read anew each time. maxRemembered outlines take about 30 MiB.
const (
	thickFile     = 20
	maxRemembered = 100_000
)

// remembered serves every store of the process: a row of another store has another stamp.
var remembered = memory{byCase: map[domain.CaseID]*list.Element{}}

// memory holds the lists that were used last.
type memory struct {
	mu       sync.Mutex // guards all below
	byCase   map[domain.CaseID]*list.Element
	byUse    list.List // of *List, the last used first
	outlines int
}

// get returns an empty list if it has none.
func (m *memory) get(id domain.CaseID) *List {
	m.mu.Lock()
	defer m.mu.Unlock()
	at := m.byCase[id]
	if at == nil {
		return newList(id, nil)
	}
	m.byUse.MoveToFront(at)
	return at.Value.(*List)
}

func (m *memory) put(l *List) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if at := m.byCase[l.of]; at != nil {
		m.forget(at)
	}
	if len(l.All) < thickFile {
		return
	}
	m.byCase[l.of] = m.byUse.PushFront(l)
	m.outlines += len(l.All)
	for m.outlines > maxRemembered {
		m.forget(m.byUse.Back())
	}
}

func (m *memory) forget(at *list.Element) {
	l := m.byUse.Remove(at).(*List)
	delete(m.byCase, l.of)
	m.outlines -= len(l.All)
}
