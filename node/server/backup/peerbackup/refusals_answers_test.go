package peerbackup

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

// A scriptedPeer answers in place of every backup peer.
type scriptedPeer struct {
	Federation
	reply func(request) (answer, []byte, error)
}

func (s scriptedPeer) AskBackupPeer(_ context.Context, _ domain.BalaiCode, message []byte) ([]byte, error) {
	var r request
	if _, err := decodeMessage(message, &r); err != nil {
		return nil, err
	}
	a, data, err := s.reply(r)
	return encodeMessage(a, data), err
}

var errNoMoreAnswers = errors.New("the peer was asked once too often")

// answering gives these answers in turn, each with the same data.
func (w *world) answering(data []byte, answers ...answer) scriptedPeer {
	return scriptedPeer{w.of("MGL"), func(request) (answer, []byte, error) {
		if len(answers) == 0 {
			return answer{}, nil, errNoMoreAnswers
		}
		next := answers[0]
		answers = answers[1:]
		return next, data, nil
	}}
}

// laneTo returns a lane of MGL that has an offer of one piece and two documents, and gets these answers.
func (w *world) laneTo(answers ...answer) (*lane, *offer) {
	mgl := w.of("MGL")
	own, err := openShelf(w.t.TempDir())
	w.must(err)
	piece, err := own.put([]byte("data"))
	w.must(err)
	documents := blobNames([]string{mgl.attach("owner", "surat"), mgl.attach("owner", "surat lain")})
	o := &offer{shelf: own, pieces: appendWanted([]wanted{{name: piece}}, documents, true)}
	service := New(mgl.folder, w.answering(nil, answers...), mgl.Service.recovery, mgl.writes.rules)
	service.offer.Store(o)
	return &lane{service: service, peer: "GWA"}, o
}

func forgedBase() []byte {
	return link{linkHead: linkHead{Base: true}}.sign("MGL", ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))).signed
}

func TestFalseAnswersOfABackupPeerAreNotBelieved(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w, ctx := newWorld(t, -1), t.Context()
		for what, have := range map[string]int64{"less than was sent": 3, "more than there is": 5} {
			l, o := w.laneTo(answer{Have: have})
			w.wantError(what, l.send(ctx, o, o.pieces[0], nil, false), errMalformed)
		}
		for what, held := range map[string]*holding{"nothing": nil, "a forged base": {Newest: forgedBase()}} {
			l, o := w.laneTo(answer{Holding: held})
			if err := l.learn(ctx, o); err == nil || l.known {
				t.Errorf("a peer that shows %s is believed", what)
			}
		}
		for what, proof := range map[string]answer{"a wrong proof": {Proof: []byte("trust me")}, "a lost piece": {Lacks: []int64{0}}} {
			l, o := w.laneTo(proof)
			l.filled = 1
			w.wantError(what, l.proveIfDue(ctx, o), errFalseProof)
			if !l.service.provenAt("GWA").IsZero() {
				t.Errorf("%s counts as a proof", what)
			}
		}
	})
}

func TestNoDocumentLeavesOnceTheBudgetIsSpent(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, -1)
		l, o := w.laneTo(answer{Lacks: []int64{1, 2}, To: 3})
		var limited settings
		limited.BudgetMB = 1
		w.must(l.service.folder.SaveSetting(t.Context(), settingsRow, limited))
		l.day, l.spent = l.service.folder.Clock(), limited.budget()
		w.must(l.fill(t.Context(), o)) // any further call fails
		if waiting := l.state().documents; waiting != 2 {
			t.Errorf("%d documents wait, want 2", waiting)
		}
	})
}

func TestAMalformedListOfRevocationsIsNotTaken(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, -1)
		box, err := openRevocationBox(w.of("MGL").folder)
		w.must(err)
		noNewline := bytes.Repeat([]byte("x"), handedBytes)
		for what, tt := range map[string]struct {
			size  int64
			text  []byte
			calls int
		}{
			"shorter than stated": {10, []byte("\nx"), 1},
			"too long":            {revocationBytesPerBalai + 1, noNewline, 1},
			"an endless line":     {revocationBytesPerBalai, noNewline, 4},
		} {
			_, err := askForRevocations(t.Context(), w.answering(tt.text, make([]answer, tt.calls)...), "GWA", box, tt.size)
			w.wantError(what, err, errMalformed)
		}
	})
}

func TestAPeerWithAForgedCopyDoesNotCountAsHeard(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, -1)
		mgl := w.of("MGL")
		holdings := map[domain.BalaiCode]*holding{"GWA": {Newest: forgedBase()}}
		keys := []ed25519.PublicKey{mgl.key}
		if heard, err := hearBackupPeers(t.Context(), w.answering(nil), holdings, keys, mgl.folder); heard || err != nil {
			t.Errorf("heard: %v, %v", heard, err)
		}
	})
}

func TestARestoreSaysWhyItCannotFetch(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		p, ctx := newIdlePeer(t), t.Context()
		p.admitted++
		fetched, err := openShelf(t.TempDir())
		p.must(err)
		f := &Fetch{line: p.of("MGL"), balai: "MGL", shelf: fetched}
		_, err = f.Find(ctx, []domain.BalaiCode{"GWA"}, 0)
		p.must(err)
		_, _, err = f.best(ctx, []link{p.base})
		p.wantError("a base whose part nobody has", err, domain.NotFound)
		p.wantError("that part", f.piece(ctx, wanted{name: name{1}}), errNobodyHas)

		p.must(os.RemoveAll(fetched.dir))
		err = f.piece(ctx, wanted{name: p.base.Body})
		if !errors.Is(err, domain.Unavailable) || !strings.Contains(err.Error(), "this disk") {
			t.Errorf("with a disk that fails: %v", err)
		}
		p.silence(true, "GWA")
		p.wantError("a document at a silent peer", f.document(ctx, name{2}.String(), nil), domain.Unavailable)
	})
}

func TestAnotherRecoveryKeyIsNoticedBeforeAnythingIsReplaced(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		w.of("MGL").waitKept()
		w.recovery = newWorld(t, -1).recovery
		if _, _, err := w.burn(); !errors.Is(err, domain.Invalid) || !strings.Contains(err.Error(), "the approval stays valid") {
			t.Error(err)
		}
	})
}

func TestARestoreDoesNotChooseAFormerKeyUnasked(t *testing.T) {
	former, current := linkHead{Signer: [32]byte{1}}, linkHead{Signer: [32]byte{2}}
	f := &Fetch{
		holdings: map[domain.BalaiCode]*holding{"SRK": {Keys: []ed25519.PublicKey{former.Signer[:], current.Signer[:]}}},
		sources:  map[domain.BalaiCode]*Source{"GWA": {Until: time.Now()}, "SRK": {Until: time.Now()}},
		copies: map[domain.BalaiCode]keptCopy{
			"GWA": {top: generation{base: link{linkHead: former}}},
			"SRK": {top: generation{base: link{linkHead: current}}},
		},
	}
	if err := f.doubt(); !errors.Is(err, domain.Conflict) || !strings.Contains(err.Error(), "--from SRK") {
		t.Error(err)
	}
}
