package report

import (
	"cmp"
	"context"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// Companion returns the monthly report of one pendamping: what that account did
// in a month. One's own needs the right to report one's own work; that of
// another needs the right to read reports.
func (svc *Service) Companion(ctx context.Context, by domain.Actor, month Month, user domain.UserID) (Companion, error) {
	out := Companion{Month: month, User: user}
	if err := checkCompanion(month, user); err != nil {
		return out, err
	}
	act := domain.ReadReport
	if user == by.User {
		act, out.Name = access.ReportOwnWork, by.Name
	}
	err := svc.cfg.Read(ctx, by, act, "companion "+string(month), func(tx *domain.GuardedTx) error {
		var did map[string]float64 // nil before the balai began with SERASI
		err := svc.counting(ctx, tx, month, func(s *session) error {
			p := s.period(month)
			began, err := s.beganAfter(p)
			if !p.endsBefore(began) {
				did = p.workOf(s.cases, user)
			}
			return err
		})
		if err != nil {
			return err
		}
		words, err := obstacles(tx, month, user)
		if err != nil {
			return err
		}
		for _, code := range companionCodes {
			f := Figure{Code: code, ByHand: code == "obstacles", Text: words, Known: words != ""}
			if code != "obstacles" {
				f = Figure{Code: code, Known: did != nil, Value: did[code]}
			}
			out.Figures = append(out.Figures, f)
		}
		out.Computed = svc.now()
		return nil
	})
	return stored.ZeroOnError(out, err)
}

func checkCompanion(month Month, user domain.UserID) error {
	faults := month.Check()
	if !domain.IsID(string(user)) {
		faults = append(faults, domain.FieldError{Field: "user", Words: "is not an id"})
	}
	return domain.JoinFieldErrors(faults...)
}

// workOf counts what one account did.
func (p period) workOf(cases []*digest, user domain.UserID) map[string]float64 {
	did := map[string]float64{}
	for _, d := range cases {
		accompanied := 0.0 // once, as lead or in the team
		for _, m := range d.marks {
			switch {
			case m.kind != worked || !m.countsIn(p.last) || m.about != string(user):
			case m.code == "led":
				accompanied = 1
			default:
				did[m.code] += m.value
			}
		}
		did["led"] += accompanied
	}
	return did
}

// markWork marks who did what in the case.
func (k *marker) markWork() {
	led := mark{kind: worked, code: "led", about: string(k.c.Lead), last: forEver, value: 1}
	k.whileInCare(led)
	for _, m := range k.team {
		helped := led
		if helped.about, helped.first = string(m.User), k.month(m.Since); !m.Until.IsZero() {
			helped.last = min(led.last, k.month(m.Until))
		}
		k.whileInCare(helped)
	}
	for _, n := range k.notes {
		k.work(noteCodes[n.Kind], k.month(n.At), n.By)
	}
	for _, c := range k.claims {
		if c.Standing == domain.Verified || c.Standing == domain.Documented {
			k.whileInCare(mark{kind: worked, code: "verified", about: string(c.By), first: k.month(c.At), last: k.month(c.At), value: 1})
		}
	}
	for _, r := range k.care.services {
		k.work("access", monthOfDay(r.Data.Day), r.By)
	}
	for _, r := range k.care.conferences {
		k.work("conferences", monthOfDay(r.Data.Day), r.By)
	}
	for _, r := range k.care.incidents {
		k.work("incidents", monthOfDay(r.Data.Day), r.By)
	}
	for _, r := range k.care.visits {
		k.work("visits", monthOfDay(r.Data.Day), r.By)
	}
}

var noteCodes = map[string]string{
	"progress":         "notes",
	"visit":            "visits",
	"incident":         "incidents",
	"conference":       "conferences",
	"rapid assessment": "responses",
}

// companionRow is the id of the row in ReportEntries that holds a companion's text.
func companionRow(month Month, user domain.UserID) string {
	return string(month) + " " + string(user)
}

func obstacles(tx domain.Tx, month Month, user domain.UserID) (string, error) {
	var e Entries
	if _, err := reportEntriesTable.Get(tx, domain.NodeOwner, companionRow(month, user), &e); err != nil {
		return "", fmt.Errorf("read the words of a companion: %w", err)
	}
	return e.Values["obstacles"], nil
}

// Tell keeps what by says about obstacles in their own report of a month. The last write wins:
// nobody else writes there.
func (svc *Service) Tell(ctx context.Context, by domain.Actor, month Month, words string) error {
	e := Entries{Month: month, Values: map[string]string{"obstacles": words}, By: by.User, At: svc.now()}
	if err := cmp.Or(domain.JoinFieldErrors(month.Check()...), domain.JoinFieldErrors(e.Check()...)); err != nil {
		return err
	}
	return svc.cfg.Write(ctx, by, access.ReportOwnWork, "companion "+string(month), func(tx *domain.GuardedTx) error {
		return reportEntriesTable.Put(tx, domain.NodeOwner, companionRow(month, by.User), e)
	})
}
