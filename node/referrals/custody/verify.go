package custody

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// Verify returns what a file proves about a case of the federation with that fingerprint, or that whole id.
// Anybody can found a federation, so the fingerprint must not come from whoever brought the file.
//
// Without a witness only the steps are proven. Their times, that none is missing at the end, and that the
// issuer's key was not revoked or replaced, are then the word of whoever had that key.
//
// The error is Invalid.
func Verify(file []byte, fingerprint string) (none membership.CustodySheet, err error) {
	if err := CheckFingerprint(fingerprint); err != nil {
		return none, err
	}
	b, key, err := decode(file)
	if err != nil {
		return none, err
	}
	s, err := b.verify(key)
	if err == nil && digitsOf(fingerprint)[:fingerprintDigits] != digitsOf(s.Federation) {
		return none, domain.Invalid.Because("this file is of another federation than that of the fingerprint: it proves nothing")
	}
	return s, err
}

// fingerprintDigits is how many digits of the federation's id its fingerprint has.
const fingerprintDigits = 40

func digitsOf(fingerprint string) string {
	return strings.ToLower(strings.NewReplacer("-", "", " ", "").Replace(fingerprint))
}

// CheckFingerprint refuses, as Invalid, what is neither the whole fingerprint of a federation nor its id.
func CheckFingerprint(fingerprint string) error {
	digits := digitsOf(fingerprint)
	if len(digits) != fingerprintDigits && len(digits) != 2*sha256.Size || strings.Trim(digits, "0123456789abcdef") != "" {
		return domain.Invalid.Because("the fingerprint of a federation has 40 or 64 of the signs 0 to 9 and a to f")
	}
	return nil
}

// isNumber keeps sentences out of the only text in a file, which a reader could take for the verdict.
var isNumber = regexp.MustCompile(`^[\w-]{0,40}$`).MatchString

// verify judges a body that was sealed with a key.
func (b body) verify(key ed25519.PublicKey) (s membership.CustodySheet, err error) {
	if !isNumber(b.Number) {
		return s, errNoFile
	}
	x := b.excerpt()
	v, events, err := ledger.ReplayExcerpt(x)
	if broken, is := errors.AsType[ledger.BrokenExcerpt](err); is {
		return s, domain.Invalid.Because("event %d does not follow from those before it: one is left out, or it is forged", broken.Event)
	} else if err != nil {
		return s, errLater
	}
	sum := digest(x)
	if issuer, _ := v.Member(ledger.NodeID(b.Issuer.Balai)); !b.Issuer.holds(v, sum) || !key.Equal(issuer.CurrentKey()) {
		return s, domain.Invalid.Because("this file is not sealed with the key that its balai had then")
	}
	state, _ := v.Realm()
	s = membership.CustodySheet{
		Federation: membership.Fingerprint(state.ID),
		Number:     b.Number,
		Handle:     b.Case.String(),
		Issuer:     b.Issuer.Balai,
		Until:      b.Issuer.Until.Time(),
		Event:      b.Issuer.Event,
		EventHash:  b.Issuer.Hash.String(),
	}
	seen := []domain.BalaiCode{b.Issuer.Balai}
	for _, w := range b.Witnesses {
		if slices.Contains(seen, w.Balai) || !w.holds(v, sum) {
			return membership.CustodySheet{}, domain.Invalid.Because("a witness signed other events than this file has: one is left out, or a time is changed")
		}
		seen, s.Witnesses = append(seen, w.Balai), append(s.Witnesses, membership.CustodyWitness{Balai: w.Balai, Until: w.Until.Time()})
		if w.Until.Time().Before(s.Until) { // else an issuer could put an old word of a witness under a new date
			s.Until = w.Until.Time()
		}
	}
	tell(&s, v, events)
	b.addOwnWord(&s)
	s.Code = codeOf(s, events)
	return s, nil
}

// holds reports whether w is the word of a member on an excerpt, by the key that it has at the excerpt's end.
func (w witness) holds(v ledger.View, excerpt ledger.Hash) bool {
	m, _ := v.Member(ledger.NodeID(w.Balai))
	key := m.CurrentKey()
	return key != nil && w.Until >= 0 && w.Until <= ledger.MaxStamp && ed25519.Verify(key, w.signed(excerpt), w.Signature)
}

// tell writes the periods that the events of a case make.
func tell(s *membership.CustodySheet, v ledger.View, events []ledger.Event) {
	var steps []membership.CustodySignature // of the offer that is open
	for _, e := range events {
		owner := domain.BalaiCode(e.Outcome.Owner)
		if len(s.Periods) == 0 {
			s.Periods = append(s.Periods, membership.CustodyPeriod{Balai: owner, How: membership.First, From: e.Time.Time()})
		}
		next := membership.CustodyPeriod{Balai: owner, From: e.Time.Time()}
		switch e.Act {
		case ledger.Offer:
			h, _ := v.Handoff(e.Subject.ID())
			steps, s.OfferedTo = signaturesOf(e), domain.BalaiCode(h.To)
		case ledger.Accept:
			steps = append(steps, signaturesOf(e)...)
		case ledger.Receive:
			next.How, next.Signatures, s.OfferedTo = membership.Received, slices.Concat(steps, signaturesOf(e)), ""
		case ledger.Reassign:
			next.How, next.Signatures = membership.Reassigned, signaturesOf(e)
		}
		if s.OfferedTo != "" && (e.Outcome.Stage.Ended() || e.Act == ledger.Reassign) {
			s.Failed, s.OfferedTo = s.Failed+1, ""
		}
		if next.How != "" {
			s.Periods[len(s.Periods)-1].Until = next.From
			s.Periods = append(s.Periods, next)
		}
	}
}

// signaturesOf returns the signature of the balai that acted, or those of the officers who decided.
func signaturesOf(e ledger.Event) (all []membership.CustodySignature) {
	c, _ := e.Command() // the replay has decoded it
	add := func(balai ledger.NodeID, key ledger.KeyID, sig [ed25519.SignatureSize]byte) {
		all = append(all, membership.CustodySignature{
			Event: e.N, Time: e.Time.Time(), Act: e.Act.String(), Balai: domain.BalaiCode(balai), Key: key.String(), Signature: hex.EncodeToString(sig[:]),
		})
	}
	decided, is := c.Body.(*ledger.ReassignBody)
	if !is {
		add(c.Actor, c.Key, e.Signed.Sig)
		return all
	}
	for _, a := range decided.Approvals {
		add("", a.Officer, a.Sig)
	}
	return all
}

// addOwnWord adds what no ledger knows: when the first balai opened the case, and when the last ended it.
// The issuer can say so of itself only.
func (b body) addOwnWord(s *membership.CustodySheet) {
	if len(s.Periods) == 0 { // it never left
		s.Periods = []membership.CustodyPeriod{{Balai: s.Issuer, How: membership.Opened, From: b.Opened}}
	}
	if first := &s.Periods[0]; first.Balai == s.Issuer && !b.Opened.IsZero() && b.Opened.Before(first.From) {
		first.How, first.From = membership.Opened, b.Opened
	}
	if last := s.Periods[len(s.Periods)-1]; last.Balai == s.Issuer && !b.Closed.Before(last.From) {
		s.Closed = b.Closed
	}
}

// codeOf ties a sheet to a file. It stays the same while nothing happens to the case.
func codeOf(s membership.CustodySheet, events []ledger.Event) string {
	text := fmt.Appendf(nil, "%s %s %q %q %d %d", s.Federation, s.Handle, s.Issuer, s.Number, s.Periods[0].From.Unix(), s.Closed.Unix())
	for _, e := range events {
		text = fmt.Appendf(text, " %d %s", e.Time, e.Outcome.Head)
	}
	return membership.Fingerprint(sha256.Sum256(text))[:len("0000-0000-0000-0000-0000-0000")]
}
