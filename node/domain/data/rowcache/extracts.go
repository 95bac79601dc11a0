package rowcache

import (
	"fmt"
	"sync"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// Extracts keeps a small part E of each row R that the node owns in one table. The zero value is
// ready, and many goroutines may use it.
//
// Its only method has a type parameter. A plain method would be compiled in every package that mentions a struct with such a field.
type Extracts[R, E any] struct {
	mu     sync.Mutex // guards the two below
	moment Moment
	byID   map[string]*E
}

// Select returns the extracts that want accepts, in no order. They are as new as tx or newer, and
// the caller must not change them. Every call must pass the same t and extract.
func (x *Extracts[R, E]) Select[X domain.Tx](tx X, t stored.ReadOnly[R], extract func(R) *E, want func(*E) bool) (list []*E, err error) {
	kept := x
	if MomentOf(tx) == 0 {
		kept = new(Extracts[R, E])
	}
	kept.mu.Lock()
	defer kept.mu.Unlock()
	if err := catchUp(kept, tx, t, extract); err != nil {
		return nil, err
	}
	for _, e := range kept.byID {
		if want(e) {
			list = append(list, e)
		}
	}
	return list, nil
}

// catchUp keeps nothing if it fails. The caller holds mu.
func catchUp[R, E any](x *Extracts[R, E], tx domain.Tx, t stored.ReadOnly[R], extract func(R) *E) error {
	if _, err := tx.Last(t.Name, domain.NodeOwner); err != nil { // a Reader refuses what is kept as it would the rows
		return fmt.Errorf("read %s: %w", t.Name, err)
	}
	if x.moment != 0 && MomentOf(tx) <= x.moment {
		return nil
	}
	if err := readWritten(x, tx, t, extract); err != nil {
		x.moment = 0
		return fmt.Errorf("read %s: %w", t.Name, err)
	}
	return nil
}

func readWritten[R, E any](x *Extracts[R, E], tx domain.Tx, t stored.ReadOnly[R], extract func(R) *E) error {
	written := map[string]bool{}
	complete := x.moment.Written(tx, t.Name, func(owner, id string) {
		if owner == domain.NodeOwner {
			written[id] = true
		}
	})
	x.moment = MomentOf(tx)
	if !complete {
		x.byID = map[string]*E{}
		return t.Scan(tx, domain.NodeOwner, "", func(id string, decode func(*R) error) (bool, error) {
			var row R
			err := decode(&row)
			x.byID[id] = extract(row)
			return true, err
		})
	}
	for id := range written {
		var row R
		switch found, err := t.Get(tx, domain.NodeOwner, id, &row); {
		case err != nil:
			return err
		case found:
			x.byID[id] = extract(row)
		default:
			delete(x.byID, id)
		}
	}
	return nil
}
