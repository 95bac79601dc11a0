package caseload

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// lastingClaims do not change between two cases of a person. Address and phone may, and can lead to somebody in hiding.
var lastingClaims = []domain.DetailKind{
	domain.DetailName, domain.DetailSex, domain.DetailBorn, domain.DetailNIK, domain.DetailKK,
	domain.DetailBirthplace, domain.DetailMother, domain.DetailBPJS, domain.DetailLanguage,
}

// MissingIdentity returns the claims of an earlier record that p lacks, or has only as a guess or a misspelling.
func MissingIdentity(p, earlier domain.Person) (claims []domain.IdentityDetail) {
	for _, kind := range lastingClaims {
		known, _ := earlier.Current(kind)
		typed, _ := p.Current(kind)
		if earlier.Value(kind) == "" || known.Value == typed.Value {
			continue
		}
		guessed := typed.Standing == domain.Estimated && isFirm(known)
		if p.Value(kind) == "" || guessed || misspells(typed, known) {
			claims = append(claims, domain.IdentityDetail{Kind: kind, Value: known.Value, Standing: known.Standing})
		}
	}
	return claims
}

func isFirm(c domain.IdentityDetail) bool {
	return c.Standing != domain.Estimated && c.Standing != domain.NotKnown
}

// misspells reports whether a name that was only heard is a part or another spelling of the known one.
func misspells(typed, known domain.IdentityDetail) bool {
	if typed.Kind != domain.DetailName || typed.Standing != domain.Stated || typed.Value == known.Value || !isFirm(known) {
		return false
	}
	isNew := func(word string) bool { return len(domain.Nearest(word, strings.Fields(known.Value))) == 0 }
	return !slices.ContainsFunc(strings.Fields(typed.Value), isNew)
}

// keepingKnownName marks a misspelt name as an estimate, so that it does not replace the known one.
func keepingKnownName(typed []domain.IdentityDetail, known domain.Person) []domain.IdentityDetail {
	name, _ := known.Current(domain.DetailName)
	typed = slices.Clone(typed)
	for i, c := range typed {
		if misspells(c, name) {
			typed[i].Standing = domain.Estimated
		}
	}
	return typed
}

// earlierCases returns the person's earlier cases that by may read, newest first. It leaves out confidential ones.
func (cs *Cases) earlierCases(tx domain.Tx, by domain.Actor, c domain.Case) ([]domain.Case, error) {
	all, err := c.OwnCases(tx)
	all = slices.DeleteFunc(all, func(other domain.Case) bool {
		return other.ID == c.ID || other.Opened.After(c.Opened) || !(domain.Case{}).Covers(other) ||
			cs.authorizer.Check(tx, by, domain.ReadCase, &other) != nil
	})
	slices.SortFunc(all, func(a, b domain.Case) int { return b.Opened.Compare(a.Opened) })
	return all, err
}

// inheritIdentity completes a case that the front desk opened, once it gets a worker who may read the
// earlier case too. The copies have no author, by which dropInheritedIdentity finds them.
func (f *caseTx) inheritIdentity() error {
	if f.was.State != domain.Open || f.was.Lead != "" || f.c.Lead == "" {
		return nil
	}
	tx := f.tx
	account, err1 := accountOf(tx, f.c.Lead)
	lead := domain.Actor{User: f.c.Lead, Roles: account.Roles, Unit: account.Unit}
	earlier, err2 := f.earlierCases(tx, lead, f.c)
	former, found := domain.First(earlier, func(c domain.Case) bool { return c.Person != f.c.Person })
	if err := cmp.Or(err1, err2); err != nil || !found {
		return err
	}
	// Finding the earlier case opens its claims. Whoever assigns is shown none of them.
	if _, findable, err := f.listed(tx, lead, domain.Find, former.ID); !findable {
		return err
	}
	typed, err1 := domain.PersonOf(tx, f.c)
	known, err2 := domain.PersonFor(tx, f.authorizer, lead, former)
	claims := MissingIdentity(typed, known)
	if err := cmp.Or(err1, err2); err != nil || len(claims) == 0 {
		return err
	}
	if err := f.addClaims(f.stampClaims(claims, "", f.now)); err != nil {
		return err
	}
	return f.recordAsNode(ofClaims)
}

// dropInheritedIdentity takes the copies back when two records turn out to be of different people.
func (cs *Cases) dropInheritedIdentity(tx domain.Tx, id domain.CaseID, other domain.Case) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.State == domain.HandedOver || f.c.Opened.Before(other.Opened) {
		return err
	}
	episodes, err1 := f.episodes()
	source, err2 := domain.PersonOf(tx, other)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	copied := func(c domain.IdentityDetail) bool {
		original := func(s domain.IdentityDetail) bool { return s.Kind == c.Kind && s.Value == c.Value && !s.At.After(c.At) }
		return c.By == "" && c.Balai == cs.cfg.Balai && slices.ContainsFunc(source.Claims, original)
	}
	for _, e := range episodes {
		if e.Case.ID == id && slices.ContainsFunc(e.Own.Claims, copied) {
			e.Own.Claims = slices.DeleteFunc(e.Own.Claims, copied)
			e.Own.Version++
			if err := f.putPerson(e.Own); err != nil {
				return err
			}
			if err := f.Save(true); err != nil {
				return err
			}
			return f.recordAsNode(ofClaims)
		}
	}
	return nil
}

// earlierSummary is the summary of the person's last closed case, until the new one has been assessed. The
// read is audited in that case. A confidential case gets none, because those audit lines would reveal it.
func (cs *Cases) earlierSummary(r *domain.GuardedTx, by domain.Actor, c domain.Case, lang domain.Language) (*Summary, error) {
	if c.Stage > domain.Assessment || !(domain.Case{}).Covers(c) {
		return nil, nil
	}
	earlier, err := cs.earlierCases(r, by, c)
	former, found := domain.First(earlier, func(c domain.Case) bool { return c.State == domain.Closed })
	if err != nil || !found {
		return nil, err
	}
	if _, err := r.Case(domain.ReadCase, former.ID); err != nil {
		return nil, err
	}
	s, err := cs.SummaryIn(r, by, former, lang)
	return &s, err
}
