package peerbackup

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"runtime"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/server/datadir"
)

func allocatedBy(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

// It is not parallel, because it counts the memory of the process.
func TestWhatAHostileMemberCostsItsBackupPeer(t *testing.T) {
	const bases, listBytes = 8, 1 << 20
	w, signed := bareWard(t)
	for chain := range uint64(bases) { // each names other pieces, and sends none
		text := make([]byte, 4+listBytes)
		rand.Read(text[4:])
		text[3] = 1
		r := signed(linkHead{Base: true, Chain: chain + 1, Rank: chain + 1})
		r.Body, _ = w.put(text)
		if r.since = time.Now(); w.takeLink(r) != nil {
			t.Fatal("a base is refused")
		}
	}
	used := allocatedBy(func() {
		if _, err := w.expire(time.Now(), true); err != nil || len(w.records) != bases {
			t.Fatalf("%d stay: %v", len(w.records), err)
		}
	})
	keep, _ := w.newMarks()
	l, _ := w.listOf(w.records[0].link)
	if keep.generation(generation{base: w.records[0].link}, l); len(keep.pieces) > bases+1 || used > 8*bases*listBytes {
		t.Errorf("%d pieces are held in memory, and %d bytes were taken for lists of %d", len(keep.pieces), used, bases*listBytes)
	}

	var links []link
	for n := range uint64(4000) {
		links = append(links, link{linkHead: linkHead{Chain: 1, N: n + 1, Prev: name{byte(n)}}, name: name{byte(n + 1)}})
	}
	one := allocatedBy(func() { generationsOf(append(links, link{linkHead: linkHead{Base: true, Chain: 1}})) })
	for n := range uint64(basesAChain) {
		links = append(links, link{linkHead: linkHead{Base: true, Chain: 1, N: n, Prev: name{byte(n)}}})
	}
	if many := allocatedBy(func() { generationsOf(links) }); many > 2*one || len(generationsOf(links)[0].batches) != 4000-basesAChain+1 {
		t.Errorf("%d bases of a chain take %d bytes, and one takes %d", basesAChain, many, one)
	}
}

func TestABackupPeerIsFullBeforeItsMemoryIs(t *testing.T) {
	t.Parallel()
	w, signed := bareWard(t)
	if err := w.takeLink(signed(linkHead{Base: true, Chain: 1, Rank: 1})); err != nil {
		t.Fatal(err)
	}
	var err error
	for top := w.top(); err == nil; top = w.top() {
		r := signed(linkHead{Chain: 1, Rank: 1, N: top.N + 1, Prev: top.Last})
		r.Documents = make([]name, documentsABatch)
		err = w.takeLink(r)
	}
	if !errors.Is(err, domain.TooMany) || len(w.records) > 100 {
		t.Errorf("after %d of the largest links: %v", len(w.records), err)
	}

	err = nil
	for chain := uint64(2); err == nil; chain++ {
		r := signed(linkHead{Base: true, Chain: chain, Rank: chain})
		r.Body = name{byte(chain)}
		if err = errors.Join(os.WriteFile(w.path(r.Body), nil, 0o600), os.Truncate(w.path(r.Body), largestList)); err == nil {
			err = w.takeLink(r)
		}
	}
	if top := w.top(); !errors.Is(err, domain.TooMany) || top.Chain != listsAWard/largestList {
		t.Errorf("with the largest lists, after chain %d: %v", top.Chain, err)
	}

	w.files = filesAWard
	if _, err := w.takeChunk(chunk{Name: name{0, 1}, Size: 1, Length: 1}, []byte{1}, 1e9); !errors.Is(err, domain.TooMany) {
		t.Errorf("one file too many: %v", err)
	}
}

func TestADamagedLastCopyStays(t *testing.T) {
	t.Parallel()
	w, signed := bareWard(t) // its list names a part that is not there, and the other backup peer may have
	if err := w.takeLink(signed(linkHead{Base: true, Chain: 1, Rank: 1})); err != nil {
		t.Fatal(err)
	}
	if _, err := w.expire(time.Now().Add(200*day), true); err != nil || len(w.records) != 1 {
		t.Errorf("%d links stay: %v", len(w.records), err)
	}
}

// A write is a note, its case and a line of the trail. Writers share their syncs, so that the processor shows.
func BenchmarkWrite(b *testing.B) {
	for what, every := range map[string]time.Duration{"not kept": -1, "kept": time.Minute} {
		b.Run(what, func(b *testing.B) {
			mgl := newWorld(b, every).of("MGL")
			if every > 0 {
				mgl.waitKept()
			}
			b.ReportAllocs()
			b.SetParallelism(32)
			b.ResetTimer()
			b.RunParallel(func(pb *testing.PB) {
				for owner := rand.Text(); pb.Next(); {
					mgl.must(writeNote(mgl.folder, owner))
				}
			})
		})
	}
}

func writeNote(f *datadir.Folder, owner string) error {
	return f.DB.Update(context.Background(), func(tx domain.Tx) error {
		id := rand.Text()
		return errors.Join(tx.Put(table.Notes, owner, id, id), tx.Put(table.Cases, owner, owner, domain.Case{ID: domain.CaseID(owner), State: domain.Open}),
			tx.Put(table.Audit, domain.NodeOwner, id, domain.AuditEntry{Act: "write case"}))
	})
}

// A minute with one write, from its cut to the disk of a backup peer, in a generation of so many batches.
func BenchmarkBatch(b *testing.B) {
	for _, age := range []uint64{0, 20_000} {
		b.Run(fmt.Sprint(age), func(b *testing.B) {
			w := newWorld(b, -1)
			mgl := w.of("MGL")
			c, err := openCutter(mgl.folder)
			w.must(errors.Join(err, mgl.cut(b.Context(), c, w.recipient)))
			peer, _ := bareWard(b)
			body := c.shelf.records[0].Body
			for range age {
				l := link{linkHead: linkHead{Chain: c.chain.Chain, Rank: c.chain.Rank, N: c.chain.N + 1, Prev: c.chain.Last, Body: body}}
				l = l.sign("MGL", mgl.folder.ID.PrivateKey())
				c.shelf.records, c.chain.position = append(c.shelf.records, record{since: time.Now(), link: l}), l.position()
			}
			peer.records = append(peer.records, c.shelf.records...)
			b.ReportAllocs()
			for b.Loop() {
				w.must(errors.Join(writeNote(mgl.folder, "owner"), mgl.cut(b.Context(), c, w.recipient)))
				last := c.shelf.records[len(c.shelf.records)-1]
				w.must(errors.Join(os.WriteFile(peer.path(last.Body), nil, 0o600), peer.takeLink(last)))
			}
		})
	}
}
