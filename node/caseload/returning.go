package caseload

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/casework"
)

// lastingClaims do not change between two cases of a person. Address and phone may, and can lead to somebody in hiding.
var lastingClaims = []casework.ClaimKind{
	casework.ClaimName, casework.ClaimSex, casework.ClaimBorn, casework.ClaimNIK, casework.ClaimKK,
	casework.ClaimBirthplace, casework.ClaimMother, casework.ClaimBPJS, casework.ClaimLanguage,
}

// MissingIdentity returns the claims of an earlier record that p lacks, or has only as a guess or a misspelling.
func MissingIdentity(p, earlier casework.Person) (claims []casework.Claim) {
	for _, kind := range lastingClaims {
		known, _ := earlier.Current(kind)
		typed, _ := p.Current(kind)
		if earlier.Value(kind) == "" || known.Value == typed.Value {
			continue
		}
		guessed := typed.Standing == casework.Estimated && isFirm(known)
		if p.Value(kind) == "" || guessed || misspells(typed, known) {
			claims = append(claims, casework.Claim{Kind: kind, Value: known.Value, Standing: known.Standing})
		}
	}
	return claims
}

func isFirm(c casework.Claim) bool {
	return c.Standing != casework.Estimated && c.Standing != casework.NotKnown
}

// misspells reports whether a name that was only heard is a part or another spelling of the known one.
func misspells(typed, known casework.Claim) bool {
	if typed.Kind != casework.ClaimName || typed.Standing != casework.Stated || typed.Value == known.Value || !isFirm(known) {
		return false
	}
	isNew := func(word string) bool { return len(casework.Nearest(word, strings.Fields(known.Value))) == 0 }
	return !slices.ContainsFunc(strings.Fields(typed.Value), isNew)
}

// keepingKnownName marks a misspelt name as an estimate, so that it does not replace the known one.
func keepingKnownName(typed []casework.Claim, known casework.Person) []casework.Claim {
	name, _ := known.Current(casework.ClaimName)
	typed = slices.Clone(typed)
	for i, c := range typed {
		if misspells(c, name) {
			typed[i].Standing = casework.Estimated
		}
	}
	return typed
}

// earlierCases returns the person's earlier cases that by may read, newest first. It leaves out confidential ones.
func (cs *Cases) earlierCases(tx casework.Tx, by casework.Actor, c casework.Case) ([]casework.Case, error) {
	all, err := c.OwnCases(tx)
	all = slices.DeleteFunc(all, func(other casework.Case) bool {
		return other.ID == c.ID || other.Opened.After(c.Opened) || !(casework.Case{}).Covers(other) ||
			cs.gate.Check(tx, by, casework.ReadCase, &other) != nil
	})
	slices.SortFunc(all, func(a, b casework.Case) int { return b.Opened.Compare(a.Opened) })
	return all, err
}

// inheritIdentity completes a case that the front desk opened, once it gets a worker who may read the
// earlier case too. The copies have no author, by which dropInheritedIdentity finds them.
func (f *caseTx) inheritIdentity() error {
	if f.was.State != casework.Open || f.was.Lead != "" || f.c.Lead == "" {
		return nil
	}
	tx := f.tx
	account, err1 := accountOf(tx, f.c.Lead)
	lead := casework.Actor{User: f.c.Lead, Roles: account.Roles, Unit: account.Unit}
	earlier, err2 := f.earlierCases(tx, lead, f.c)
	former, found := casework.First(earlier, func(c casework.Case) bool { return c.Person != f.c.Person })
	if err := cmp.Or(err1, err2); err != nil || !found {
		return err
	}
	// Finding the earlier case opens its claims. Whoever assigns is shown none of them.
	if _, findable, err := f.listed(tx, lead, casework.Find, former.ID); !findable {
		return err
	}
	typed, err1 := casework.PersonOf(tx, f.c)
	known, err2 := casework.PersonFor(tx, f.gate, lead, former)
	claims := MissingIdentity(typed, known)
	if err := cmp.Or(err1, err2); err != nil || len(claims) == 0 {
		return err
	}
	return cmp.Or(f.addClaims(f.stampClaims(claims, "", f.now)), f.recordAsNode(ofClaims))
}

// dropInheritedIdentity takes the copies back when two records turn out to be of different people.
func (cs *Cases) dropInheritedIdentity(tx casework.Tx, id casework.CaseID, other casework.Case) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.State == casework.HandedOver || f.c.Opened.Before(other.Opened) {
		return err
	}
	episodes, err1 := f.episodes()
	source, err2 := casework.PersonOf(tx, other)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	copied := func(c casework.Claim) bool {
		original := func(s casework.Claim) bool { return s.Kind == c.Kind && s.Value == c.Value && !s.At.After(c.At) }
		return c.By == "" && c.Balai == cs.cfg.Balai && slices.ContainsFunc(source.Claims, original)
	}
	for _, e := range episodes {
		if e.Case.ID == id && slices.ContainsFunc(e.Own.Claims, copied) {
			e.Own.Claims = slices.DeleteFunc(e.Own.Claims, copied)
			e.Own.Version++
			return cmp.Or(f.putPerson(e.Own), f.save(true), f.recordAsNode(ofClaims))
		}
	}
	return nil
}

// earlierSummary is the summary of the person's last closed case, until the new one has been assessed. The
// read is audited in that case. A confidential case gets none, because those audit lines would reveal it.
func (cs *Cases) earlierSummary(r *casework.Reader, by casework.Actor, c casework.Case, lang casework.Language) (*Summary, error) {
	if c.Stage > casework.Assessment || !(casework.Case{}).Covers(c) {
		return nil, nil
	}
	earlier, err := cs.earlierCases(r, by, c)
	former, found := casework.First(earlier, func(c casework.Case) bool { return c.State == casework.Closed })
	if err != nil || !found {
		return nil, err
	}
	if _, err := r.Case(casework.ReadCase, former.ID); err != nil {
		return nil, err
	}
	s, err := cs.SummaryIn(r, by, former, lang)
	return &s, err
}
