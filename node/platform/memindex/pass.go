package memindex

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"time"
	"unsafe"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
)

// batchSize is how many owners share a view. Short views let the database grow and reuse pages meanwhile.
const batchSize = 256

// A pass goes over all owners once. Its workers take batches in turn, and write them in the same order.
type pass struct {
	*Checkpoint
	parts   []*Part
	loading bool // the parts get their values

	taking   sync.Mutex // guards the three below
	last     string     // owner
	previous *recordReader
	written  chan struct{} // closed when the batch that was taken last is written

	// These belong to the worker whose turn it is to write.
	out      io.Writer // nil: no checkpoint is written
	writeErr error
	stats    Stats
}

func (p *pass) run(ctx context.Context, workers int) error {
	p.written = make(chan struct{})
	close(p.written)
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var all sync.WaitGroup
	for range workers {
		all.Go(func() {
			w := worker{pass: p, decoder: decoder{zone: p.Zone}, record: encoder{zone: p.Zone}}
			for more := true; more && ctx.Err() == nil; more = len(w.batch) == batchSize {
				if err := w.nextBatch(); err != nil {
					cancel(err)
				}
			}
		})
	}
	all.Wait()
	return context.Cause(ctx)
}

type batchItem struct {
	owner   string
	rows    Fingerprint
	record  []byte   // from the earlier checkpoint; empty if that has none
	results []result // of each part
}

// A worker handles one batch at a time, and reuses its buffers.
type worker struct {
	*pass
	decoder decoder
	record  encoder // the one being made
	records []byte  // from the earlier checkpoint
	output  encoder

	// Of the current batch.
	batch    []batchItem
	view     View
	now      time.Time
	readSets map[string]Fingerprint // by rowcache.Reads.OthersID
	derivers []deriver              // nil until they are needed
	focused  ownerView              // which the derivers read through
	counts   Stats
}

// A deriver derives the values of one part.
type deriver struct {
	tx     *rowcache.Tracker
	derive deriveFunc
}

func (w *worker) nextBatch() error {
	w.batch, w.records, w.output.data = w.batch[:0], w.records[:0], w.output.data[:0]
	w.readSets, w.derivers, w.counts, w.now = map[string]Fingerprint{}, nil, Stats{}, w.Clock()

	// No worker waits for another inside a view: a database that grows waits for all views, and blocks new ones.
	w.taking.Lock()
	taken := sync.OnceFunc(w.taking.Unlock)
	turn, written := w.written, make(chan struct{})
	w.written = written
	defer close(written)
	err := inView(w.Store, func(view View) error {
		w.view = view
		err := view.Owners(w.last, w.take)
		taken()
		for i := 0; i < len(w.batch) && err == nil; i++ {
			err = w.resolve(&w.batch[i])
		}
		if err == nil && w.loading {
			w.tellFollowers()
		}
		return err
	})
	taken()
	if err == nil && w.loading {
		w.addToParts()
	}

	<-turn
	w.stats.Reused += w.counts.Reused
	w.stats.Derived += w.counts.Derived
	if w.out != nil && w.writeErr == nil {
		_, w.writeErr = w.out.Write(w.output.data)
	}
	return err
}

func inView(store Store, f func(View) error) error {
	return store.View(func(tx domain.Tx) error {
		view, ok := tx.(View)
		if !ok {
			return errors.New("derived: the store has no fingerprints")
		}
		return f(view)
	})
}

func (w *worker) take(owner string, rows Fingerprint) (more bool) {
	start := len(w.records)
	w.records = w.previous.appendRecord(w.records, owner)
	w.batch = append(w.batch, batchItem{owner, rows, w.records[start:], make([]result, len(w.parts))})
	w.last = owner
	return len(w.batch) < batchSize
}

func (w *worker) tellFollowers() {
	for i, part := range w.parts {
		if part.follower == nil {
			continue
		}
		for _, item := range w.batch {
			part.follower.Note(w.view, rowcache.Key{Owner: item.owner}, item.results[i].reads)
		}
	}
}

func (w *worker) addToParts() {
	for i, part := range w.parts {
		part.adding.Lock()
		for _, item := range w.batch {
			part.add(item.owner, item.results[i])
		}
		part.adding.Unlock()
	}
}

// resolve takes the values of an owner from its record, or else from its rows.
func (w *worker) resolve(item *batchItem) error {
	if w.reuse(item) {
		w.counts.Reused++
		w.emit(item.owner, item.record)
		return nil
	}
	w.counts.Derived++
	w.derive(item)
	failed := slices.ContainsFunc(item.results, func(r result) bool { return r.err != nil })
	if w.out == nil || failed {
		return nil
	}
	return w.emitDerived(item)
}

func (w *worker) reuse(item *batchItem) bool {
	d := &w.decoder
	d.data, d.malformed = item.record, false
	derivedAt := time.Unix(int64(d.number()), 0)
	if derivedAt.After(w.now) || !w.loading && w.now.After(derivedAt.Add(renewAfter)) {
		return false
	}
	if !bytes.Equal(d.take(uint64(len(item.rows))), item.rows[:]) {
		return false
	}
	for i := range w.parts {
		reads := &item.results[i].reads
		readsCodec.decode(d, unsafe.Pointer(reads))
		others, err := w.fingerprintOf(*reads)
		if err != nil {
			return false
		}
		if reads.HasExpired(w.now) || !bytes.Equal(d.take(uint64(len(others))), others[:]) {
			return false
		}
	}
	if !w.loading {
		return true
	}
	for i, part := range w.parts {
		part.codec.decode(d, unsafe.Pointer(&item.results[i].value))
	}
	return !d.malformed && len(d.data) == 0
}

func (w *worker) fingerprintOf(reads rowcache.Reads) (Fingerprint, error) {
	if known, ok := w.readSets[reads.OthersID()]; ok {
		return known, nil
	}
	sum, err := fingerprintOf(w.view, reads)
	if err == nil {
		w.readSets[reads.OthersID()] = sum
	}
	return sum, err
}

func (w *worker) derive(item *batchItem) {
	if w.derivers == nil {
		w.setUpDerivers()
	}
	w.focused = ownerView{View: w.view, owner: item.owner}
	w.view.Focus(item.owner)
	owner := Owner{ID: item.owner, Case: new(domain.Case)}
	isCase, err := domain.CasesTable.Get(w.view, item.owner, item.owner, owner.Case)
	if !isCase {
		owner.Case = nil
	}
	for i, d := range w.derivers {
		r := result{err: err}
		if err == nil {
			reads := d.tx.Run(rowcache.Key{Owner: item.owner}, func() { r = d.derive(owner) })
			r.reads = reads
		}
		item.results[i] = r
	}
}

func (w *worker) setUpDerivers() {
	w.focused = ownerView{View: w.view}
	for _, part := range w.parts {
		tx := rowcache.Track(&w.focused)
		derive, err := part.reader(tx)
		if err != nil { // the other parts can go on
			derive = func(Owner) result { return result{err: err} }
		}
		w.derivers = append(w.derivers, deriver{tx, derive})
	}
}

func (w *worker) emitDerived(item *batchItem) error {
	e := &w.record
	e.data, e.unsupported = e.data[:0], false
	e.number(uint64(w.now.Unix()))
	e.data = append(e.data, item.rows[:]...)
	for i := range w.parts {
		reads := &item.results[i].reads
		others, err := w.fingerprintOf(*reads)
		if errors.Is(err, errWholeTable) {
			return nil
		}
		if err != nil {
			return err
		}
		readsCodec.encode(e, unsafe.Pointer(reads))
		e.data = append(e.data, others[:]...)
	}
	for i, part := range w.parts {
		part.codec.encode(e, unsafe.Pointer(&item.results[i].value))
	}
	if !e.unsupported && len(e.data) <= maxRecord {
		w.emit(item.owner, e.data)
	}
	return nil
}

func (w *worker) emit(owner string, record []byte) {
	if w.out != nil {
		w.output.text(owner)
		w.output.number(uint64(len(record)))
		w.output.data = append(w.output.data, record...)
	}
}
