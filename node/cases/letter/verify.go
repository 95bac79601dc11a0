package letter

import (
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
)

// Verify says whether a letter is genuine, to anybody who asks. The answer holds nothing of a
// person. The error is Invalid if nothing was shown, and TooMany if the same source asks too
// often.
func (svc *Service) Verify(p Proof) (Verdict, error) {
	if p.QR == "" && p.File == "" && p.Code == "" {
		return Verdict{}, domain.JoinFieldErrors(domain.FieldError{Field: "code", Words: "is missing"})
	}
	allowed, flood := svc.guesses.let(p.Source, svc.cfg.Clock())
	if !allowed {
		return Verdict{}, domain.TooMany.Because("too many letters were checked from here; try again in a minute")
	}
	var v Verdict
	if p.QR != "" || p.File != "" {
		v = svc.verifySeal(p)
		if v.Result != Genuine {
			return v, nil
		}
		p.Code, p.Number = v.Code, v.Number
	}
	p.Code = strings.ToUpper(strings.TrimSpace(p.Code))
	if !isCode(p.Code) {
		return Verdict{Result: Unknown, Why: "the code has another form, such as SRK-7K3M9Q2X"}, nil
	}
	if issuerOf(p.Code) != svc.cfg.Balai {
		return foreignVerdict(v, p), nil
	}
	sealed := v.Result == Genuine
	v, err := svc.compare(v, p)
	if flood && !sealed && (p.Number == "" || !v.Here) {
		return Verdict{}, domain.TooMany.Because(
			"many codes are being tried just now; give the number of the letter too, or its QR code")
	}
	return v, err
}

// foreignVerdict is the answer about a letter of another balai: the seal proves it,
// but only its own register knows whether it was revoked.
func foreignVerdict(v Verdict, p Proof) Verdict {
	v.From = issuerOf(p.Code)
	if v.Result == "" {
		v.Result, v.Code = Unknown, p.Code
		v.Why = "another balai wrote this letter: show its QR code or file, or ask that balai"
		return v
	}
	if v.Result == Genuine {
		v.Why = "whether it was revoked since, only the balai that wrote it knows"
	}
	return v
}

// compare looks the letter up in the register of this balai.
func (svc *Service) compare(v Verdict, p Proof) (Verdict, error) {
	var e issueRow
	found, to := false, NotTold
	err := svc.cfg.ViewImpersonal(func(tx domain.Tx) error {
		row, err := svc.lookup(tx, codeKey(p.Code))
		if err != nil || row == "" {
			return err
		}
		if e, found, err = svc.entry(tx, row); found {
			to, err = svc.addresseeForStranger(tx, e.Letter)
		}
		return err
	})
	switch {
	case err != nil:
		return v, err
	case !found && v.Result == Genuine:
		v.Result, v.Why = Unknown, "the seal is ours, but the letter is not in the register; ask the balai"
		return v, nil
	case !found:
		return Verdict{Result: Unknown, From: svc.cfg.Balai, Why: "no letter of this balai has this code"}, nil
	case p.Number != "" && !sameNumber(p.Number, e.Number):
		return Verdict{Result: Forged, From: svc.cfg.Balai, Why: "the number does not belong to this code"}, nil
	}
	v.Result, v.Why, v.Here = Genuine, "", true
	v.Kind, v.Number, v.Date, v.From, v.To, v.Code, v.Replaced = e.Kind, e.Number, e.Date, svc.cfg.Balai, to, e.Code, e.Replaced
	if !e.Revoked.IsZero() {
		v.Result, v.Why = Revoked, "the balai has revoked this letter"
	}
	return v, nil
}

func sameNumber(a, b string) bool {
	fold := func(s string) string { return strings.ToLower(strings.Join(strings.Fields(s), "")) }
	return fold(a) == fold(b)
}

// How often one source, and all together, may ask within a minute. A code has 40 random bits:
// at this pace nobody finds one in a lifetime. Beyond fromAll a code alone gets no answer, but
// whoever holds the letter still does: strangers must not be able to lock everybody out.
const (
	fromOne = 30
	fromAll = 600
	places  = 10_000 // remembered at most
)

// guessLimiter slows down whoever tries codes.
type guessLimiter struct {
	mu    sync.Mutex // guards the rest
	since time.Time
	all   int
	by    map[string]int
}

func (g *guessLimiter) let(source string, now time.Time) (allowed, flood bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.by == nil || domain.Elapsed(now, g.since) >= time.Minute {
		g.since, g.all, g.by = now, 0, map[string]int{}
	}
	if g.by[source] >= fromOne {
		return false, false
	}
	if g.all++; g.by[source] > 0 || len(g.by) < places {
		g.by[source]++
	}
	return true, g.all > fromAll
}
