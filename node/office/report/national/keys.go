package national

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"math"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/replication/ledger"
)

// Whoever has a former key of a balai can backdate a statement. Three rules make that harmless:
//
//   - A statement counts only if its key was valid at its date, and when its month ended.
//   - Among a balai's own statements a later key outranks an earlier one, whatever the revision.
//   - A balai that has a new key signs its months again with it, unchanged.
//
// Statements that do not count are still kept and passed on, so that all members hold the same set.

// KeysOf returns the signing keys of a balai.
type KeysOf func(domain.BalaiCode) ledger.Keys

func (t signedText) publicKey() ed25519.PublicKey {
	key, _ := hex.DecodeString(t.Key) // open has checked it
	return key
}

// judge asks whether the key of s counts.
func (s *Statement) judge(keys ledger.Keys) {
	key := s.signed.publicKey()
	s.generation = keys.Generation(key)
	if s.generation == 0 { // it was checked when it came, so the ledger here is behind, as after a restore
		s.generation = math.MaxInt
		return
	}
	endOfSecond := s.At.Add(time.Second - 1)
	nextMonth, _ := time.Parse("2006-01", string(s.Month.Add(1)))
	lastDay := nextMonth.AddDate(0, 0, -1) // no time zone has ended the month by then
	s.void = !keys.ValidAtTime(key, endOfSecond) || !keys.ValidAtTime(key, lastDay)

	// One that was signed again is void with its original: a restored node may have a thief's statements for its own.
	for _, former := range keys.Periods[:s.generation-1] {
		if former.Began <= ledger.At(endOfSecond) && ledger.At(endOfSecond) < former.Ended {
			s.void = s.void || !keys.ValidAtTime(former.Key, endOfSecond)
		}
	}
}

func withoutVoid(all []Statement) []Statement {
	return slices.DeleteFunc(slices.Clone(all), func(s Statement) bool { return s.void })
}

func (s *Service) ownKey() ed25519.PublicKey { return s.cfg.Key.Public().(ed25519.PublicKey) }

// keyIsBarred reports whether the ledger knows this node's key, and does not let it sign.
func (s *Service) keyIsBarred() bool {
	keys := s.cfg.Members.Keys(s.cfg.Balai)
	return keys.Generation(s.ownKey()) > 0 && !keys.MaySign(s.ownKey())
}

// toSignAgain returns the statement that this node vouches for in a month, if only a former key has signed it.
func (s *Service) toSignAgain(all []Statement) (best Statement, found bool) {
	for _, st := range all {
		ours := st.Federation == s.cfg.Federation && st.Signer == s.cfg.Balai && !st.entered() && !st.void && !st.signed.Unvouched
		if ours && (!found || st.outranks(best)) {
			best, found = st, true
		}
	}
	return best, found && !best.signed.publicKey().Equal(s.ownKey())
}

// signAgain puts this balai's months under its current key. The text stays the same, so nothing new is told.
func (s *Service) signAgain(ctx context.Context) error {
	if s.cfg.Members.Keys(s.cfg.Balai).Generation(s.ownKey()) == 1 {
		return nil
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		places, err := placesOf(tx, "")
		if err != nil {
			return err
		}
		for _, p := range slices.CompactFunc(places, func(a, b place) bool { return a.month == b.month }) {
			all, err := s.statementsAt(tx, place{month: p.month, signer: s.cfg.Balai}.row())
			if st, found := s.toSignAgain(all); found {
				err = s.publish(tx, st, signText(st.signed.Text, s.cfg.Key))
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// WithKeys holds the statements of a file against the keys that its history proves, and adds them up as a
// node does. The error is Invalid.
func (v Verified) WithKeys(federation string, keysOf KeysOf) (Verified, error) {
	all := slices.Clone(v.statements)
	for i, st := range all {
		keys := keysOf(st.Signer)
		if federation != v.Federation || keys.Generation(st.signed.publicKey()) == 0 {
			return Verified{}, domain.Invalid.Because("a report of %s is signed with a key that this balai never had", st.Signer)
		}
		all[i].judge(keys)
		if all[i].void {
			return Verified{}, domain.Invalid.Because("a report of %s is signed with a key that was no longer valid", st.Signer)
		}
	}
	v.addUp(all)
	return v, nil
}
