package peerbackup

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/revocation"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// An idlePeer is GWA with nothing running in the background. It holds one base of MGL.
type idlePeer struct {
	*balai
	kept *ward
	base link
}

func newIdlePeer(t *testing.T) idlePeer {
	p := idlePeer{balai: newWorld(t, -1).of("GWA")}
	synctest.Wait() // Run has returned
	p.every = time.Minute
	body := list{parts: []name{{1}}}.encode()
	p.base = p.signed(linkHead{Base: true, Chain: 1, Rank: 1, Body: nameOf(body)})
	p.must(p.call(request{Ask: askPut, Chunks: []chunk{wholeChunk(body)}, Links: [][]byte{p.base.signed}}, body))
	p.kept = p.wardAt("GWA")
	return p
}

func wholeChunk(content []byte) chunk {
	return chunk{Name: nameOf(content), Size: int64(len(content)), Length: int64(len(content))}
}

func putChunk(c chunk) request { return request{Ask: askPut, Chunks: []chunk{c}} }

func putLink(l link) request { return request{Ask: askPut, Links: [][]byte{l.signed}} }

func (w *world) signed(h linkHead, documents ...name) link {
	return link{linkHead: h, Documents: documents}.sign("MGL", w.of("MGL").folder.ID.PrivateKey())
}

func (p idlePeer) call(r request, data []byte) error {
	_, _, err := ask(p.t.Context(), p.of("MGL"), p.code, r, data)
	return err
}

func (p idlePeer) storedFiles() map[string]string {
	files := map[string]string{}
	p.must(filepath.WalkDir(filepath.Join(p.cfg.Dir, keptFolder), func(path string, _ fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path)
		files[path] = string(content)
		return err
	}))
	return files
}

// refuses checks that a request of MGL fails with a kind, and leaves all files as they were.
func (p idlePeer) refuses(what string, r request, data []byte, want error) {
	p.t.Helper()
	before := p.storedFiles()
	p.wantError(what, p.call(r, data), want)
	if !maps.Equal(before, p.storedFiles()) {
		p.t.Fatalf("%s changed a file", what)
	}
}

func (w *world) wantError(what string, err, want error) {
	w.t.Helper()
	if !errors.Is(err, want) {
		w.t.Errorf("%s: %v, want %v", what, err, want)
	}
}

func TestABackupPeerRefusesMalformedRequests(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		p := newIdlePeer(t)
		next := linkHead{Chain: 1, Rank: 1, N: 1, Body: p.base.Body}
		stranger := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
		longPast := make([]name, 2*pastChains*namesAPosition+1)
		for what, r := range map[string]request{
			"an unknown request":            {Ask: "dance"},
			"a negative start":              {Ask: askLacks, Name: p.base.name, From: -1},
			"too many links":                {Ask: askPut, Links: slices.Repeat([][]byte{p.base.signed}, linksACall+1)},
			"a negative length":             putChunk(chunk{Size: 9, Length: -1}),
			"more than was sent":            putChunk(chunk{Size: 9, Length: 5}),
			"a negative offset":             putChunk(chunk{Size: 9, Offset: -1}),
			"an empty piece":                putChunk(chunk{}),
			"beyond the end of the piece":   putChunk(chunk{Size: 9, Offset: 8, Length: 4}),
			"content of another name":       putChunk(wholeChunk([]byte("lain"))),
			"a link signed by a stranger":   putLink(link{linkHead: next}.sign("MGL", stranger)),
			"a link after a gap":            putLink(p.signed(linkHead{Chain: 1, Rank: 1, N: 2, Body: p.base.Body})),
			"a link without its piece":      putLink(p.signed(linkHead{Chain: 1, Rank: 1, N: 1})),
			"a base with too long a past":   putLink(p.signed(p.base.linkHead, longPast...)),
			"a proof that runs backwards":   {Ask: askProve, Name: p.base.name, From: 1},
			"too long a proof":              {Ask: askProve, Name: p.base.name, To: provedAtOnce + 1},
			"revocations without a newline": {Ask: askPutRevocations},
		} {
			p.refuses(what, r, []byte("data"), domain.Invalid)
		}
		p.earlier.Store(true)
		p.refuses("a stranger's link from an earlier release", putLink(link{linkHead: next}.sign("MGL", stranger)), nil, domain.Invalid)
		p.refuses("no revocations", request{Ask: askPutRevocations}, nil, domain.Invalid)
		p.refuses("too many revocations", request{Ask: askPutRevocations}, bytes.Repeat([]byte("\n"), handedBytes+1), domain.Invalid)
		p.refuses("revocations after a gap", request{Ask: askPutRevocations, From: 1}, []byte("\nline"), domain.Invalid)
		p.refuses("revocations that were never sent", request{Ask: askRevocations}, nil, domain.NotFound)
		p.must(p.call(putLink(p.signed(next)), nil))
	})
}

func TestABackupPeerAnswersOnlyWhatItUnderstands(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		p := newIdlePeer(t)
		for what, tt := range map[string]struct {
			from    domain.BalaiCode
			message []byte
		}{
			"no length":                 {"MGL", []byte{0}},
			"a field of another type":   {"MGL", encodeMessage(map[string]string{"ask": askHolding, "from": "x"}, nil)},
			"a short name":              {"MGL", encodeMessage(map[string]string{"ask": askHolding, "name": "00"}, nil)},
			"a caller that is no balai": {"mgl", encodeMessage(request{Ask: askLacks}, nil)},
		} {
			_, err := p.Answer(t.Context(), peer.Caller{Balai: tt.from, MayAct: true}, tt.message)
			p.wantError(what, err, domain.Invalid)
		}
		p.every = -1
		p.refuses("while switched off", request{Ask: askHolding}, nil, domain.NotFound)
	})
}

func TestAFullBackupPeerStoresNothingMore(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		p := newIdlePeer(t)
		next := putLink(p.signed(linkHead{Chain: 1, Rank: 1, N: 1, Body: p.base.Body}))
		p.kept.used = p.settings().limit()
		p.refuses("a link beyond the limit", next, nil, domain.TooMany)
		p.kept.used, p.kept.weight = 0, weightAWard
		p.refuses("a link beyond the memory", next, nil, domain.TooMany)
		p.kept.revocations.Size = revocationBytesPerBalai
		p.refuses("revocations", request{Ask: askPutRevocations, From: revocationBytesPerBalai}, []byte("\nline"), domain.TooMany)

		p.kept.files = filesAWard - 1
		content := []byte("data")
		document := wholeChunk(content)
		document.Document = document.Name
		p.refuses("a document in the last place", putChunk(document), content, domain.TooMany)
		p.must(p.call(putChunk(wholeChunk(content)), content))
	})
}

func TestWhenAFormerKeyMaySignABackup(t *testing.T) {
	at := time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	former, current := linkHead{Signer: [32]byte{1}}, linkHead{Signer: [32]byte{2}}
	keys := ledger.Keys{Standing: ledger.Active, Periods: []ledger.KeyPeriod{
		{Key: former.Signer[:], From: 1, Until: 9, Ended: ledger.At(at)},
		{Key: current.Signer[:], From: 9, Began: ledger.At(at)},
	}}
	for what, tt := range map[string]struct {
		incarnation string
		admitted    uint64
		days        int
		held        []record
		want        bool
	}{
		"an earlier release catches up": {days: -30, want: true},
		"this release":                  {days: -30, incarnation: "1"},
		"after a new admission":         {days: -30, admitted: 9},
		"after the key's end":           {days: 30},
		"after the new key has signed":  {days: -30, held: []record{{link: link{linkHead: current}}}},
	} {
		former.Made = at.AddDate(0, 0, tt.days).UnixMilli()
		kept := &ward{shelf: &shelf{records: tt.held}}
		if got := kept.maySign(peer.Caller{Incarnation: tt.incarnation}, keys, tt.admitted, link{linkHead: former}); got != tt.want {
			t.Errorf("%s: %v", what, got)
		}
	}
}

func TestMalformedLinksAndListsAreNotRead(t *testing.T) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	batch := func(n uint64, documents int) []byte {
		return link{linkHead: linkHead{N: n}, Documents: make([]name, documents)}.sign("MGL", key).signed
	}
	good := batch(1, 0)
	for what, b := range map[string][]byte{
		"another format":     append([]byte{linkFormat + 1}, good[1:]...),
		"a short signature":  good[:len(good)-1],
		"batch number zero":  batch(0, 0),
		"a part of a name":   append(batch(1, 0), 0),
		"too many documents": batch(1, documentsABatch+1),
	} {
		if _, err := decodeLink(b); !errors.Is(err, errMalformed) {
			t.Errorf("a link with %s: %v", what, err)
		}
	}
	for what, b := range map[string][]byte{"no count": {0}, "no parts": {0, 0, 0, 0}, "a part missing": {0, 0, 0, 1}} {
		if _, err := decodeList(b); !errors.Is(err, errMalformed) {
			t.Errorf("a list with %s: %v", what, err)
		}
	}
}

func TestADamagedPieceIsNotRead(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		p := newIdlePeer(t)
		p.must(os.WriteFile(p.kept.path(p.base.Body), make([]byte, 100), 0o600))
		_, err := p.kept.read(p.base.Body)
		p.wantError("the piece", err, errDamaged)
	})
}

func TestStaffRequestsAboutBackupPeersThatAreRefused(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := newWorld(t, -1).of("MGL")
		_, err := mgl.BackupPeers(t.Context(), domain.Actor{User: "u"})
		mgl.wantError("the list, without a role", err, domain.Forbidden)
		admin := domain.Actor{User: "u", Roles: []domain.Role{domain.AdminIT}}
		_, err = mgl.ChooseBackupPeers(t.Context(), admin, health.BackupPeerChoice{LimitGB: 1})
		mgl.wantError("a choice by the IT admin", err, domain.Forbidden)
		mgl.wantError("giving up what no peer has", mgl.GiveUpNewer(t.Context(), head), domain.Conflict)
		if behindOf(mgl.folder).GivenUp || mgl.settings().LimitGB != 0 {
			t.Error("a refused request took effect")
		}
	})
}

func TestABackupPeerTakesNoLinkOfAFormerKey(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		p := newIdlePeer(t)
		p.rotated.Store(&ledger.KeyPeriod{Key: p.key, From: 9, Began: ledger.At(time.Now())})
		p.refuses("the next batch", putLink(p.signed(linkHead{Chain: 1, Rank: 1, N: 1, Body: p.base.Body})), nil, domain.Invalid)
	})
}

func TestRevocationsDoNotCountAsHeardIfTheirOriginCannotBeChecked(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := newWorld(t, -1).of("MGL")
		revocations, err := openRevocationList(mgl.folder, mgl.writes.rules)
		mgl.must(errors.Join(err, mgl.folder.SaveSetting(t.Context(), stored.Setting[string](takeoverRow), "damaged")))
		if revocations.hear(t.Context(), map[name]revocation.Record{{1}: {N: 1}}, source{peer: "GWA"}) == nil {
			t.Error("they are dropped without an error")
		}
	})
}
