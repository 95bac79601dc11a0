package peerbackup

import (
	"crypto/ed25519"
	"slices"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

func (l link) signer() ed25519.PublicKey { return l.Signer[:] }

// maySign reports whether a link's key may change the copy. That is the key which may sign now: a node
// begins a new chain when it gets a new one.
//
// Releases up to fab82646 go on with their chain, and may still have links under the key before. Those count
// until the first link under a later key has come, and never once officers have admitted the balai anew.
func (w *ward) maySign(from peer.Caller, keys ledger.Keys, admitted uint64, l link) bool {
	if keys.MaySign(l.signer()) {
		return true
	}
	generation := keys.Generation(l.signer())
	if from.Incarnation != "" || keys.Periods[generation-1].From < admitted || !keys.ValidAtTime(l.signer(), l.made()) {
		return false
	}
	return !slices.ContainsFunc(w.records, func(r record) bool { return keys.Generation(r.signer()) > generation })
}

// signedEarlier reports whether most members say that the key of a link came before that of another.
// A machine that is being restored has no ledger to ask.
func (f *Fetch) signedEarlier(l, other link) bool {
	votes := 0
	for _, h := range f.holdings {
		place := func(l link) int {
			return slices.IndexFunc(h.Keys, func(key ed25519.PublicKey) bool { return key.Equal(l.signer()) })
		}
		if place(l) >= 0 && place(l) < place(other) {
			votes++
		}
	}
	return 2*votes >= voters(f.holdings) && votes > 0
}

// doubtKeys refuses to prefer the copy at best, which reaches furthest, to one under a later key. Whoever has a
// former key can sign any rank, and a backup peer of an earlier release takes that.
func (f *Fetch) doubtKeys(best domain.BalaiCode, whole []domain.BalaiCode) error {
	for _, code := range whole {
		if f.signedEarlier(f.copies[best].top.last(), f.copies[code].top.last()) {
			return domain.Conflict.Because("the copy at %s is signed with a former key of this balai, and the copy at %s with a later one: "+
				"unless the head knows better, repeat the command with --from %s", best, code, code)
		}
	}
	return nil
}

// withoutTakeovers drops the links of one backup peer that came after a link under a later key.
func (f *Fetch) withoutTakeovers(from *Source, links []link) (kept []link) {
	var newest link // under the latest key so far
	for _, l := range links {
		switch {
		case l.Signer == newest.Signer || !f.signedEarlier(l, newest):
			newest = l
		case l.Rank != newest.Rank || l.Chain != newest.Chain || l.N >= newest.N: // else a base that its batches overtook
			from.False = true
			continue
		}
		kept = append(kept, l)
	}
	return kept
}
