package handoff_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
)

const (
	scans     = 5
	scanSize  = 70_009 // as the document that open adds is, roughly
	unlimited = 1 << 40
)

// A meter lets only so many bytes of documents reach a node, and counts them.
type meter struct {
	left, moved atomic.Int64
	diskFull    atomic.Bool

	downloads, confirmations atomic.Int64
	sendsNoBundles           atomic.Bool // the other end answers as release 1.1 does
}

const (
	theConfirmation = "06"
	theBundle       = "08"
)

func (m *meter) countQuestion(part string) {
	if part == theConfirmation {
		m.confirmations.Add(1)
	}
}

type meteredPeers struct {
	handoff.Peers
	*meter
}

func (p meteredPeers) FetchPacket(
	ctx context.Context, from domain.BalaiCode, name string, offset int64, w io.Writer, accept func(int64, [32]byte) error,
) (int64, error) {
	isBundle := strings.HasPrefix(name[32:], theBundle)
	if isBundle && p.sendsNoBundles.Load() {
		return 0, domain.Invalid.Because("a handoff id is lower-case hex")
	}
	if !isBundle && !strings.HasPrefix(name[32:], theDocument) {
		p.countQuestion(name[32:])
		return p.Peers.FetchPacket(ctx, from, name, offset, w, accept)
	}
	p.downloads.Add(1)
	var all bytes.Buffer
	if _, err := p.Peers.FetchPacket(ctx, from, name, offset, &all, accept); err != nil {
		return 0, err
	}
	n, err := io.CopyN(w, &all, min(int64(all.Len()), p.left.Load()))
	p.left.Add(-n)
	p.moved.Add(n)
	if all.Len() > 0 {
		err = errors.New("the connection broke")
	}
	return n, err
}

type fillingDisk struct {
	handoff.Files
	*meter
}

var errFull = domain.Unavailable.Because("the disk is full")

func (f fillingDisk) PutBlob(ctx context.Context, owner string, r io.Reader) (string, int64, string, error) {
	if f.diskFull.Load() {
		return "", 0, "", errFull
	}
	return f.Files.PutBlob(ctx, owner, r)
}

func (f fillingDisk) PutPacket(ctx context.Context, name string, r io.Reader) (int64, string, error) {
	if f.diskFull.Load() {
		return 0, "", errFull
	}
	return f.Files.PutPacket(ctx, name, r)
}

func (b *balai) metered(bytes int64) *meter {
	m := &meter{}
	m.left.Store(bytes)
	b.configure = func(cfg *handoff.Config) {
		cfg.Peers, cfg.Files = meteredPeers{cfg.Peers, m}, fillingDisk{cfg.Files, m}
	}
	b.restart()
	return m
}

func (b *balai) scan(id domain.CaseID) domain.Document {
	content := append([]byte("%PDF-1.4\n"+newID()), make([]byte, scanSize)...)
	d := domain.Document{Kind: "letter", Title: "surat", Addendum: true}
	return must(b.cases.AddDocument(b.t.Context(), head, id, d, bytes.NewReader(content[:scanSize])))
}

func (b *balai) documents(id domain.CaseID) []domain.Document {
	return must(stored.In(store{b.disk, &life{}}.View, func(tx domain.Tx) ([]domain.Document, error) {
		return domain.DocumentsTable.Rows(tx, id)
	}))
}

// contents returns the digests of the documents that are on the disk, also where nobody may open them.
func (b *balai) contents(id domain.CaseID) (digests []string) {
	for _, d := range b.documents(id) {
		if r, err := (files{b.drawer, &life{}}).OpenBlob(string(id), d.Blob); err == nil {
			digests = append(digests, hexSum(must(io.ReadAll(r))))
		}
	}
	slices.Sort(digests)
	return digests
}

func (b *balai) takesRecord(h domain.HandoffID) {
	b.act(h, "accept", referral.StepInput{})
	b.until("the record", func() bool { return b.get(h).Case != "" })
}

// movesRecord is moves without the wait for the documents.
func (b *balai) movesRecord(id domain.CaseID, to *balai) (domain.HandoffID, domain.CaseID) {
	h := b.offer(letter(to.code, id))
	to.sees(h, "offered")
	to.takesRecord(h)
	to.act(h, "receive", referral.StepInput{})
	to.sees(h, "received")
	b.sees(h, "received")
	return h, to.get(h).Case
}

func (b *balai) mayErase(id domain.CaseID) error {
	return store{b.disk, &life{}}.View(func(tx domain.Tx) error {
		owed, err := feature.TableHooksOf(b.post).OwedTo(tx, must(domain.CaseOf(tx, id)))
		if len(owed) > 0 {
			return domain.Conflict.Because("it is still owed to %v", owed)
		}
		return err
	})
}

// sealedDocuments counts the files of documents on their way.
func (b *balai) sealedDocuments() (n int) {
	b.drawer.mu.Lock()
	defer b.drawer.mu.Unlock()
	for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(b.drawer.packets)), maps.Keys(b.drawer.parts)) {
		if strings.Contains(name, "document") || strings.Contains(name, "confirmation") {
			n++
		}
	}
	return n
}

// An inFlight is an accepted transfer from TMG to KPG, whose connection broke in the third of five documents.
// That one travels in a bundle with the fourth.
type inFlight struct {
	*world
	tmg, kpg, plu *balai
	h             domain.HandoffID
	here, there   domain.CaseID
	sent          []string
	atTMG, atKPG  *meter
	beforeOffer   map[*balai]backup
}

func inTheMiddle(t *testing.T, test func(inFlight)) {
	t.Helper()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 58, "TMG", "KPG", "PLU", "GWA", "MDN")
		s := inFlight{world: w, tmg: w.balai["TMG"], kpg: w.balai["KPG"], plu: w.balai["PLU"]}
		s.atTMG, s.atKPG = s.tmg.metered(unlimited), s.kpg.metered(5*scanSize/2)
		s.here = s.tmg.open("TMG", "KPG", "PLU", "GWA")
		for range scans - 1 {
			s.tmg.scan(s.here)
		}
		s.sent = s.tmg.contents(s.here)
		s.beforeOffer = map[*balai]backup{s.tmg: s.tmg.backup(), s.kpg: s.kpg.backup()}
		s.h = s.tmg.offer(letter("KPG", s.here))
		s.kpg.sees(s.h, "offered")
		s.kpg.takesRecord(s.h)
		s.there = s.kpg.get(s.h).Case
		s.bothSee(referral.DocumentProgress{Total: scans, Arrived: 2})
		test(s)
	})
}

func (s inFlight) bothSee(want referral.DocumentProgress) {
	s.t.Helper()
	for _, b := range []*balai{s.kpg, s.tmg} {
		s.until(fmt.Sprint(want, " at ", b.code), func() bool {
			p := b.get(s.h).Documents
			return p != nil && *p == want
		})
	}
}

func (s inFlight) arrive() {
	s.t.Helper()
	s.kpg.act(s.h, "receive", referral.StepInput{})
	s.kpg.sees(s.h, "received")
	s.tmg.sees(s.h, "received")
	idle()
}

func (s inFlight) reconnect() { s.atKPG.left.Store(unlimited) }

// allReach waits until a balai has what was sent, and no node has anything left to do or to keep.
func (s inFlight) allReach(b *balai) {
	s.t.Helper()
	handle := s.tmg.theCase(s.here).Handle
	s.until("all documents at "+string(b.code), func() bool {
		c, here := b.own()[handle]
		return here && slices.Equal(b.contents(c.ID), s.sent)
	})
	s.settled()
	s.until("the confirmation", func() bool { return s.tmg.mayErase(s.here) == nil })
	for _, b := range s.balai {
		s.until("no sealed document at "+string(b.code), func() bool { return b.sealedDocuments() == 0 })
	}
}

func (s inFlight) awaited() domain.Document {
	list := slices.DeleteFunc(s.kpg.documents(s.there), func(d domain.Document) bool { return !d.Awaited })
	return slices.MinFunc(list, func(a, b domain.Document) int { return a.At.Compare(b.At) }) // the last to be fetched
}

func TestTheRecordComesFirstAndDocumentsResume(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.wantEqual("notes", s.kpg.notes(s.there), []string{"first " + canary})
		_, _, err := s.kpg.cases.OpenDocument(s.t.Context(), head, s.there, s.awaited().ID)
		s.wantText(err, "still on its way")
		s.wantEqual("what programs read", s.kpg.get(s.h).Packet, "fetching")
		s.tmg.scan(s.here)
		s.sent = s.tmg.contents(s.here)
		s.arrive()
		s.bothSee(referral.DocumentProgress{Total: scans + 1, Arrived: 2})
		s.wantError(s.tmg.mayErase(s.here), domain.Conflict)
		s.wantText(must(s.tmg.post.Unfinished()), "documents")
		s.wantEqual("sealed documents at the sender", s.tmg.sealedDocuments(), 1)
		s.wantEqual("stalled transfers", len(must(s.kpg.service.Status()).Awaited), 0)

		s.pass(100 * 24 * time.Hour) // longer than the sealed record is kept
		s.wantError(s.tmg.service.KeepHouse(s.t.Context()), nil)
		s.wantText(must(s.kpg.service.Status()).Awaited, string(s.h))
		s.tmg.restart()
		s.reconnect()
		s.allReach(s.kpg)
		s.bothSee(referral.DocumentProgress{Total: scans + 1, Arrived: scans + 1})
	})
}

func TestNoByteOfADocumentTravelsTwice(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.tmg.restart()
		s.kpg.restart()
		s.reconnect()
		s.allReach(s.kpg)
		if moved := s.atKPG.moved.Load(); moved > scans*scanSize+scanSize/4 {
			s.t.Errorf("%d bytes travelled for %d", moved, scans*scanSize)
		}
	})
}

func TestAReturnBringsOnlyWhatIsLacking(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.arrive()
		s.sent = append(s.sent, s.kpg.scan(s.there).Digest)
		slices.Sort(s.sent)
		back, _ := s.kpg.movesRecord(s.there, s.tmg)
		s.reconnect()
		s.allReach(s.tmg)
		s.wantEqual("documents that travelled back", s.atTMG.moved.Load()/scanSize, 1)
		s.wantEqual("progress", *s.kpg.get(back).Documents, referral.DocumentProgress{Total: scans + 1, Arrived: scans + 1})

		since := s.tmg.scan(s.here)
		s.wantError(s.tmg.serve("KPG", s.h, "05"+string(since.ID)), handoff.ErrLost)
		s.kpg.restore(s.beforeOffer[s.kpg]) // it fetches the addenda of the first transfer again
		s.kpg.reconciled()
		s.settled()
		s.wantEqual("KPG knows what was added after the return", holds(s.kpg.disk, s.kpg.drawer, since.Digest), false)
	})
}

func TestDocumentsFollowAnOnwardTransfer(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.arrive()
		_, atPLU := s.kpg.movesRecord(s.there, s.plu)
		idle()
		s.wantEqual("documents at the third balai", len(s.plu.contents(atPLU)), 2)
		s.wantError(s.tmg.mayErase(s.here), domain.Conflict)
		s.wantError(s.kpg.mayErase(s.there), domain.Conflict)
		s.reconnect()
		s.allReach(s.plu)
	})
}

func TestTheFirstBalaiSendsWhatTheSecondHasLost(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.arrive()
		s.kpg.loseFiles()
		s.kpg.movesRecord(s.there, s.plu)
		s.reconnect()
		s.allReach(s.plu)
	})
}

func TestAFullDiskOnlyDelaysDocuments(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.arrive()
		s.atTMG.diskFull.Store(true)
		s.atKPG.diskFull.Store(true)
		s.reconnect()
		idle()
		s.bothSee(referral.DocumentProgress{Total: scans, Arrived: 2})
		s.atKPG.diskFull.Store(false)
		idle()
		s.bothSee(referral.DocumentProgress{Total: scans, Arrived: 4}) // the bundle was sealed before the disk filled
		s.atTMG.diskFull.Store(false)
		s.allReach(s.kpg)
	})
}

func TestAWithdrawnConsentStopsTheDocuments(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		next := "05" + string(s.awaited().ID)
		for _, c := range must(s.tmg.cases.Consents(s.t.Context(), head, s.here)) {
			c.Withdrawn = s.now()
			s.tmg.putRow(table.Consents, string(s.here), string(c.ID), c)
		}
		s.reconnect()
		s.wantError(s.tmg.serve("KPG", s.h, next), domain.Unavailable)
		s.tmg.follows()
		s.kpg.sees(s.h, "cancelling")
		idle()
		s.kpg.act(s.h, "confirm-cancel", referral.StepInput{})
		s.tmg.sees(s.h, "cancelled")
		s.allReach(s.tmg)
		s.wantError(s.tmg.serve("KPG", s.h, next), handoff.ErrLost)
		s.wantEqual("documents that left", len(s.kpg.contents(s.there)), 2)
	})
}

func TestASecondOfferBringsWhatTheCancelledOneDidNot(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.sent = append(s.sent, s.kpg.scan(s.there).Digest)
		slices.Sort(s.sent)
		s.atTMG.left.Store(0)
		s.tmg.act(s.h, "cancel", journeyFailed)
		s.kpg.sees(s.h, "cancelling")
		s.kpg.act(s.h, "confirm-cancel", referral.StepInput{})
		s.kpg.sees(s.h, "cancelled")
		s.wantError(s.kpg.mayErase(s.there), domain.Conflict)
		s.atTMG.left.Store(unlimited)
		s.allReach(s.tmg)
		s.wantError(s.kpg.mayErase(s.there), nil)
		s.reconnect()
		s.tmg.moves(s.here, s.kpg)
		s.allReach(s.kpg)
	})
}

func TestAnErasureAtTheDestinationEndsTheDocuments(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.arrive()
		s.wantError(s.kpg.shredded(s.t.Context(), append(must(s.kpg.erase(s.there)), string(s.there))...), nil)
		moved := s.atKPG.moved.Load()
		s.reconnect()
		s.until("the sender to let go", func() bool { return s.tmg.mayErase(s.here) == nil })
		idle()
		s.wantEqual("bytes", s.atKPG.moved.Load(), moved)
		s.wantEqual("sealed documents", s.kpg.sealedDocuments()+s.tmg.sealedDocuments(), 0)
		s.wantEqual("rows", len(s.kpg.documents(s.there)), 0)
	})
}

func TestDocumentsOutliveARestoreOfEitherEnd(t *testing.T) {
	for _, code := range []domain.BalaiCode{"TMG", "KPG"} {
		for _, from := range []string{"before the offer", "the middle"} {
			t.Run(string(code)+" from "+from, func(t *testing.T) {
				inTheMiddle(t, func(s inFlight) {
					b := s.balai[code]
					kept := b.backup()
					if from == "before the offer" {
						kept = s.beforeOffer[b]
					}
					s.arrive()
					b.restore(kept)
					b.reconciled()
					idle()
					s.wantError(s.tmg.mayErase(s.here), domain.Conflict)
					s.reconnect()
					s.allReach(s.kpg)
					s.bothSee(referral.DocumentProgress{Total: scans, Arrived: scans})
				})
			})
		}
	}
}

// Rows reach the backup peers before contents do.
func TestDocumentsThatARestoreLostAreFetchedAgain(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.reconnect()
		s.allReach(s.kpg)
		s.kpg.loseFiles()
		missing := must(s.kpg.cases.LostDocuments().MarkLostDocuments(s.t.Context(), func(string) bool { return false }))
		s.wantEqual("documents that staff must bring", len(must(s.kpg.cases.LostDocuments().StillWanted(missing))), 0)
		s.wantError(s.kpg.cases.LostDocuments().AskForAwaitedDocuments(s.t.Context(), missing, s.kpg.service.RequestAwaitedDocuments), nil)
		s.allReach(s.kpg)
	})
}

func TestOnlyTheOfferedContentIsTaken(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.arrive()
		id := s.awaited().ID
		changed, _ := domain.First(s.tmg.documents(s.here), func(d domain.Document) bool { return d.ID == id })
		s.tmg.drawer.mu.Lock()
		s.tmg.drawer.blobs[changed.Blob] = make([]byte, changed.Size)
		s.tmg.drawer.mu.Unlock()
		s.reconnect()
		idle()
		s.bothSee(referral.DocumentProgress{Total: scans, Arrived: scans - 1})
		s.pass(31 * 24 * time.Hour)
		idle()
		s.wantEqual("documents at the destination", len(s.kpg.contents(s.there)), scans-1)
		s.wantEqual("a task", holds(s.kpg.disk, s.kpg.drawer, "Unggah lagi"), true)
	})
}

func TestBothEndsLearnOfDocumentsThatTheSenderLost(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.arrive()
		s.tmg.loseFiles()
		s.reconnect()
		s.settled()
		s.bothSee(referral.DocumentProgress{Total: scans, Arrived: 2, Lost: 3})
		s.wantEqual("a task", holds(s.kpg.disk, s.kpg.drawer, "Unggah lagi"), true)
	})
}

func TestNoOtherBalaiGetsADocumentOrItsCount(t *testing.T) {
	inTheMiddle(t, func(s inFlight) {
		s.wantError(s.tmg.serve("PLU", s.h, "05"+string(s.awaited().ID)), domain.NotFound)
		s.wantError(s.kpg.serve("PLU", s.h, "06"), domain.NotFound)
		added, foreign := s.tmg.scan(s.here), s.tmg.scan(s.tmg.open())
		for _, d := range []domain.Document{added, foreign} {
			_, size, _, err := s.tmg.service.OpenPacket(s.t.Context(), "KPG", string(s.h)+"05"+string(d.ID))
			s.wantEqual("bytes of a document that was not offered", fmt.Sprint(size, err), "0 <nil>")
		}
		s.arrive()
		s.wantError(s.tmg.serve("KPG", s.h, "05"+string(foreign.ID)), handoff.ErrLost)
	})
}
