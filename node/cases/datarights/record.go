package datarights

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// A message that revokes something is a revocation.Record. Its content travels in the fields that earlier
// releases read, and its signature beside them.

var revocationKinds = map[feature.SubjectNoticeKind]table.Revocation{
	feature.Withdrawal:  table.Withdrawal,
	feature.Restriction: table.Restriction,
	feature.Erasure:     table.Erasure,
	feature.Hide:        table.Secrecy,
	feature.InError:     table.Retraction,
	feature.Reinstated:  table.Retraction,
}

// saysAllUse marks the withdrawal of the consent to any processing. The words are signed.
const saysAllUse = "all use"

// subject is the same for all who tell of one file. Any other thing is between two balai.
func (w word) subject(sender domain.BalaiCode) string {
	file, _ := domain.First(w.Things, isFile)
	return cmp.Or(file.Ref, string(sender))
}

func (w word) record(sender domain.BalaiCode) revocation.Record {
	e := revocation.Effect{Owner: w.subject(sender), ID: string(w.Consent), Says: revocation.Ended}
	if w.AllUse {
		e.Says = saysAllUse
	}
	if w.Retraction != nil {
		e.Says = w.Retraction.Encode()
	}
	return revocation.Record{Effect: e, Kind: revocationKinds[w.Kind], Nonce: w.Wire, Signature: w.Signature}
}

// name is the id of the message's row, and what an answer to it names.
func (w word) name(sender domain.BalaiCode) string {
	if isNews(w.Kind) {
		return w.wireID(sender)
	}
	return w.record(sender).Name()
}

// wireID is the id that earlier releases gave to every row. It leaves the consent out.
func (w word) wireID(sender domain.BalaiCode) string {
	return digest(w.Wire, string(w.Kind), w.subject(sender))
}

// loadFor finds the row of a message, also one that an earlier release stored.
func loadFor(tx domain.Tx, from domain.BalaiCode, w word) (row, bool, error) {
	r, found, err := load(tx, w.name(from))
	if found || err != nil {
		return r, found, err
	}
	r, found, err = load(tx, w.wireID(from))
	return r, found && r.Consent == w.Consent && r.AllUse == w.AllUse, err
}

// originate names and signs a wish that was recorded here.
func (s *Service) originate(r *row, c domain.Case) {
	w := word{Wire: r.Wire, Kind: r.Kind, Things: []feature.Thing{{Way: feature.TheFile, Ref: c.Handle}}, Consent: r.Consent, AllUse: r.AllUse}
	w.Retraction = r.Retraction
	r.ID = w.name(s.cfg.Balai)
	r.Signature = s.signed(w, r).Signature
}

// signed adds the origin's signature to w. A holder that may hear only a part of the revocation gets a record
// of this balai instead, which does not tell where the person spoke.
func (s *Service) signed(w word, r *row) word {
	if isNews(w.Kind) {
		return w
	}
	w.Signature = r.Signature
	if record := w.record(s.cfg.Balai); !record.Verify() {
		w.Signature = s.cfg.Signer.Sign(record, r.At).Signature
	}
	return w
}

// checkSignature refuses a record that was changed on its way, and returns the signature to pass on. If the
// ledger here does not confirm the key, the message counts as the sender's own, as an unsigned one does:
// the sender must have had the thing in any case, and a protection must not wait for the ledger.
func (s *Service) checkSignature(from domain.BalaiCode, w word) (none revocation.Signature, _ error) {
	record, sig := w.record(from), w.Signature
	switch {
	case isNews(w.Kind) || !record.IsSigned():
		return none, nil
	case max(len(sig.Incarnation), len(sig.Key), len(sig.Value)) > maxShort || !record.Verify():
		return none, domain.JoinFieldErrors(domain.FieldError{Field: "sig", Words: "is not in the list"})
	case !s.cfg.KeyWasValid(sig.Origin, sig.PublicKey(), time.UnixMilli(sig.At)):
		return none, nil
	}
	return sig, nil
}

// isOfReplacedMachine reports whether a wish that a holder gives back was recorded after this node took over,
// and not by it. A holder of an earlier release takes messages from a replaced machine.
func (s *Service) isOfReplacedMachine(tx domain.Tx, w word) (bool, error) {
	if s.cfg.Signer.Made(w.Signature) {
		return false, nil
	}
	recorded := w.At
	if w.Signature.Origin == s.cfg.Balai {
		recorded = time.UnixMilli(w.Signature.At)
	}
	restored, err := s.post.Restored(tx)
	return !restored.IsZero() && recorded.After(restored), err
}

// takeFromOrigin replaces what a balai in between has said of who is told, so that it cannot keep the wish from anybody.
func (r *row) takeFromOrigin(w word) {
	ours := slices.DeleteFunc(r.Told, func(code domain.BalaiCode) bool { return r.line(code) == nil || slices.Contains(w.Told, code) })
	r.Told = slices.Concat(w.Told, ours)
	r.Signature = cmp.Or(w.Signature, r.Signature)
}

// answersOther reports whether an answer names another revocation than the one that its balai was sent.
// An earlier release names none.
func (s *Service) answersOther(r *row, l RecipientStatus, a answer) bool {
	return a.Name != "" && a.Name != s.wordFor(r, l, News{}).name(s.cfg.Balai)
}
