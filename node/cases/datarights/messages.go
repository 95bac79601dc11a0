package datarights

import (
	"slices"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

const (
	kindWord   peerqueue.Kind = "wish"
	kindAnswer peerqueue.Kind = "wish answer"
)

// Bounds of what one message of another balai may hold.
const (
	maxThings = 200
	maxLines  = 200
	maxShort  = 100 // characters of a code or an id
)

// A word tells a balai of a wish. It may come any number of times, and from several balai.
type word struct {
	Row    string                    `json:"row"` // its id at the sender, for the answer
	Wire   string                    `json:"wire"`
	Kind   feature.SubjectNoticeKind `json:"kind"`
	At     time.Time                 `json:"at"`
	Things []feature.Thing           `json:"things"`

	// Only for a balai that had the file.
	First   bool               `json:"first,omitempty"` // the person spoke at the sender
	Back    bool               `json:"back,omitempty"`  // they spoke at the receiver, which may have lost that
	Told    []domain.BalaiCode `json:"told,omitempty"`
	Consent domain.ConsentID   `json:"consent,omitempty"`

	AllUse bool `json:"allUse,omitempty"`
	News   News `json:"news,omitzero"`

	Retraction *revocation.Retraction `json:"retraction,omitempty"`

	Signature revocation.Signature `json:"sig,omitzero"` // see record.go
}

func (w word) check(today domain.Day) error {
	var f domain.Checker
	f.NeedID("row", w.Row)
	f.NeedID("wire", w.Wire)
	f.OneOf("kind", string(w.Kind), domain.StringsOf(feature.SubjectNoticeKinds...)...)
	f.ID("consent", string(w.Consent))
	w.checkRetraction(&f)
	tooManyClaims := len(w.News.Claims) > len(domain.DetailKinds())
	if len(w.Things) == 0 || max(len(w.Things), len(w.Told)) > maxThings || tooManyClaims || w.At.Year() < 2000 {
		f.Addf("things", "is not in the list")
	}
	for i, t := range w.Things {
		f.Need("way", t.Way, maxShort)
		f.Need("ref", t.Ref, maxShort)
		if f.ID("proof", t.Proof); isFile(t) && (!domain.IsID(t.Ref) || slices.ContainsFunc(w.Things[:i], isFile)) {
			f.Addf("ref", "is not in the list")
		}
	}
	for _, code := range w.Told {
		f.NeedBalai("told", code)
	}
	for _, claim := range w.News.Claims {
		f.Within("claims", claim.Check())
	}
	f.Text("initials", w.News.Initials, maxShort)
	f.Text("ageBand", w.News.AgeBand, maxShort)
	if f.Day("died", w.News.Died); w.Kind == feature.Died && slices.ContainsFunc(w.Things, isFile) {
		f.NeedDay("died", w.News.Died)
		f.InOrder("died", w.News.Died, today.Plus(1)) // a balai further east may be a day ahead
	}
	return domain.JoinFieldErrors(f...)
}

// An answer says how far a wish is at a balai, and at those whom it has told. It takes the place of the one before.
type answer struct {
	Row  string `json:"row"`
	Name string `json:"name,omitempty"` // of the revocation whose outcome this is
	Outcome
	Lines   []RecipientStatus `json:"lines,omitempty"`
	Unknown bool              `json:"unknown,omitempty"` // its program cannot find one of the things
}

func (a answer) check() error {
	f := a.Outcome.check(ownStates)
	if f.NeedID("row", a.Row); len(a.Lines) > maxLines {
		f.Addf("lines", "is not in the list")
	}
	for _, l := range a.Lines {
		f.Within("lines", l.check(lineStates))
		f.Text("name", l.Name, domain.MaxValue)
		f.Codes("ways", l.Ways, func(way string) bool { return way != "" && len(way) <= maxShort })
		for _, code := range []domain.BalaiCode{l.Holder, l.Via} {
			if code != "" {
				f.NeedBalai("holder", code)
			}
		}
	}
	return domain.JoinFieldErrors(f...)
}

func (o Outcome) check(states []string) (f domain.Checker) {
	f.OneOf("state", o.State, states...)
	f.Text("by", string(o.By), maxShort)
	if f.OneOfOrEmpty("ground", o.Ground, Grounds...); (o.State == Refused) != (o.Ground != "") {
		f.Addf("ground", "is not in the list")
	}
	return f
}
