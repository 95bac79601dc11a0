package caseload

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
)

// An Outsider asks about a case and has no account of the staff: a partner, a relative, a neighbour.
type Outsider struct {
	Key  string // unique among all balai and no secret, because consents travel: "SRK M00001"
	Name string // as staff read it in the list of consents

	// Under, if set, is the only consent that counts. A later consent about another matter then
	// does not reopen what the person has withdrawn.
	Under domain.ConsentID
}

// progressPrefix begins the recipient of a consent to tell progress. Such a consent has the scope
// "sharing", which older nodes know. The prefix keeps it from counting as a consent to share the file.
const progressPrefix = "Kabar saja: "

// Consent is the consent that lets o hear how a case goes. Record it with AddConsent or
// AddConsentIn. GivenBy is one of domain.ConsentGivers, and how one of AllWays.
func (o Outsider) Consent(givenBy, how string) domain.Consent {
	name := []rune(o.Name)
	return domain.Consent{
		Scope:   domain.ForSharing,
		Partner: progressPrefix + string(name[:min(len(name), 80)]) + " [" + o.Key + "]",
		Purpose: "Kabar bahwa orangnya diterima, dilayani, dirujuk, atau selesai",
		GivenBy: givenBy,
		How:     how,
	}
}

// ProgressRecipient returns the name of whoever may hear of progress under c. It reports false for
// every other kind of consent.
func ProgressRecipient(c domain.Consent) (name string, ok bool) {
	o, ok := outsiderOf(c)
	return o.Name, ok
}

func outsiderOf(c domain.Consent) (Outsider, bool) {
	rest, begins := strings.CutPrefix(c.Partner, progressPrefix)
	rest, ends := strings.CutSuffix(rest, "]")
	if i := strings.LastIndex(rest, " ["); begins && ends && i >= 0 && c.Scope == domain.ForSharing {
		return Outsider{Name: rest[:i], Key: rest[i+len(" ["):]}, true
	}
	return Outsider{}, false
}

// Progress is all that an outsider may learn of a case. The zero value says nothing, not even
// that there is a case. It never says where the person went: this balai would not know if they
// went into hiding there.
type Progress struct {
	Accepted  domain.Day `json:"accepted,omitempty" doc:"The case was opened"`
	Served    domain.Day `json:"served,omitempty" doc:"The first service or bed"`
	Housed    domain.Day `json:"housed,omitempty" doc:"The person has had a bed since"`
	Referred  domain.Day `json:"referred,omitempty" doc:"Another balai or a partner took over"`
	Left      domain.Day `json:"left,omitempty" doc:"The service ended; the reason is never told"`
	Aftercare bool       `json:"aftercare,omitempty" doc:"Visits of after-care follow"`
}

// ProgressFor is the only way by which news of a case reaches an outsider. It returns the zero
// Progress, without an error, if the case is secret, restricted, erased or unknown, if the outsider is
// barred, or if no consent for them holds now. Callers ask at each look and keep no copy, so that a withdrawal works at once.
func (cs *Cases) ProgressFor(tx domain.Tx, id domain.CaseID, to Outsider) (Progress, error) {
	tx = domain.UnguardedTx(tx)
	if consent, err := cs.ProgressConsent(tx, id, to); err != nil || consent == "" { // spares the search for doubles
		return Progress{}, err
	}
	r, may, err := cs.MayRead(tx, id, to.isNamedIn)
	if !may {
		return Progress{}, err
	}
	if barred, err := cs.isBarred(tx, r.Case(), to); barred || err != nil {
		return Progress{}, err
	}
	return stored.ZeroOnError(cs.progressOf(tx, r))
}

// isNamedIn does not count a consent that an officer gave in the person's place: news is never urgent.
func (o Outsider) isNamedIn(c domain.Consent) bool {
	named, ok := outsiderOf(c)
	return ok && o.Key != "" && named.Key == o.Key && (o.Under == "" || o.Under == c.ID) && c.GivenBy != "officer"
}

// MayRead asks whether an outsider, whose consents named accepts, may read of a case now. It adds the
// likely doubles to the question, and turns each refusal into the same silence.
func (cs *Cases) MayRead(
	tx domain.Tx, id domain.CaseID, named func(domain.Consent) bool,
) (r disclosure.DisclosurePermit, may bool, err error) {
	tx = domain.UnguardedTx(tx)
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		return r, false, nil
	}
	doubles, complete, also := cs.strongDoubles(tx, c)
	if err = cmp.Or(err, also); err != nil || !complete {
		return r, false, err
	}
	if r, err = disclosure.AuthorizeDisclosure(tx, id, disclosure.Outsider(named, doubles), cs.now()); disclosure.ObstacleIn(err) != 0 {
		return r, false, nil
	}
	return r, err == nil, err
}

// ProgressKnown is false while a node that has just started reads its cases into the index. ProgressFor
// then says nothing even with a consent, so callers must not send or delete anything because of that.
func (cs *Cases) ProgressKnown() bool { return cs.indexer.IsReady() }

// ProgressConsent returns the consent under which an outsider may hear of a case now, or "".
// If tx is a Reader, it must have opened the case.
func (cs *Cases) ProgressConsent(tx domain.Tx, id domain.CaseID, to Outsider) (domain.ConsentID, error) {
	if id == "" {
		return "", nil
	}
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	found, err := cs.consentFor(tx, c, to)
	return found.ID, err
}

func (cs *Cases) consentFor(tx domain.Tx, c domain.Case, to Outsider) (domain.Consent, error) {
	consents, err := disclosure.Consents(tx, c)
	found, _ := domain.First(consents, func(c domain.Consent) bool { return to.isNamedIn(c) && c.Valid(cs.now()) })
	return found, err
}

// strongDoubles returns the strong matches of the person of c, except those that staff found to be somebody else.
// The list is not complete while a node that has just started still reads its cases into the index.
func (cs *Cases) strongDoubles(tx domain.Tx, c domain.Case) (ids []domain.CaseID, complete bool, err error) {
	all, err1 := domain.EpisodesIncludingConfidential(tx, c)
	decisions, err2 := all.Decisions(tx, nil)
	p := all.PersonWithSecrets()
	if err := cmp.Or(err1, err2); err != nil || len(p.Claims) == 0 {
		return nil, true, err
	}
	if !cs.indexer.IsReady() {
		return nil, false, nil
	}
	for _, m := range cs.cfg.Index.Doubles(p, 4*maxDoubles) {
		if !m.Strong || m.Case == c.ID {
			continue
		}
		other, err := domain.CaseOf(tx, m.Case)
		if err != nil && !errors.Is(err, domain.NotFound) {
			return nil, false, err
		}
		ruledOut := func(d domain.PairDecision) bool {
			_, who := d.Other(p.ID)
			return who == other.Person && d.Verdict == domain.Different
		}
		if !slices.ContainsFunc(decisions, ruledOut) {
			ids = append(ids, m.Case)
		}
	}
	return ids, true, nil
}

func (cs *Cases) progressOf(tx domain.Tx, permit disclosure.DisclosurePermit) (Progress, error) {
	c := permit.Case()
	services, err1 := care.RecordsOf(tx, care.ServicesTable, c.ID)
	stays, err2 := care.RecordsOf(tx, care.StaysTable, c.ID)
	stubs, err3 := stubsTable.Rows(tx, c.ID)
	p := Progress{Accepted: cs.day(c.Opened)}
	served := func(day domain.Day) { p.Served = min(cmp.Or(p.Served, day), day) }
	for _, r := range services {
		served(r.Data.Day)
	}
	for _, r := range stays {
		served(r.Data.From)
		if r.Data.Until == "" {
			p.Housed = r.Data.From
		}
	}
	switch {
	case c.State == domain.HandedOver:
		for _, s := range stubs {
			p.Referred = max(p.Referred, cs.day(s.At))
		}
		p.Referred, p.Housed = cmp.Or(p.Referred, cs.day(c.Changed)), ""
	case c.State == domain.Closed && c.Reason == domain.EndedReferred:
		p.Referred = cs.day(c.Ended)
	case c.State == domain.Closed:
		lastVisit := cs.visitOn(cs.day(c.Ended).Months(slices.Max(care.AftercareMonths)), c)
		replacements, err := lastVisit.Replacements(tx)
		if err != nil {
			return Progress{}, err
		}
		p.Left = cs.day(c.Ended)
		p.Aftercare = care.NeedsAftercare(c.Reason) && c.Died == "" && len(replacements) == 0
		if c.Reason == domain.EndedHere {
			served(p.Left)
		}
	}
	return p, cmp.Or(err1, err2, err3)
}

// AddConsentIn records a consent inside the caller's transaction, with its audit line. The caller
// has asked the authorizer. The errors are those of AddConsent, but a closed case takes a consent too:
// after-care begins then. It ignores a second consent for one outsider, which would outlive the
// withdrawal of the first.
func (cs *Cases) AddConsentIn(tx domain.Tx, by domain.Actor, id domain.CaseID, c domain.Consent) error {
	f, err := cs.loadCase(tx, id, by.User)
	if err != nil {
		return err
	}
	c = f.stampConsent(c)
	if err := cmp.Or(domain.JoinFieldErrors(c.Check()...), checkResponsible(f.c)); err != nil {
		return err
	}
	counted, err := f.withAge(c)
	if err != nil {
		return err
	}
	if to, ok := outsiderOf(c); ok && !counted.NeedsGuardian { // after a child's own answer, the question stays open
		first, err1 := cs.consentFor(tx, f.c, to)
		renews, err2 := f.renews(c, first)
		if err := cmp.Or(err1, err2); err != nil {
			return err
		}
		if err := f.noteAgreed(to); err != nil || first.ID != "" && !renews {
			return err
		}
	}
	if err := put(tx, domain.ConsentsTable, id, string(c.ID), c); err != nil {
		return err
	}
	if err := f.Save(true); err != nil {
		return err
	}
	return cs.record(tx, by, domain.WriteCase, ofConsents, f.c)
}

// AddOutsideVisit files a visit of after-care that a partner made. The caller has checked the right
// to do so, and writes the audit line.
func (cs *Cases) AddOutsideVisit(tx domain.Tx, id domain.CaseID, v care.Visit) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	faults := append(v.Check(), f.futureDayFieldErrors("day", v.Day)...)
	if err := cmp.Or(domain.JoinFieldErrors(faults...), checkResponsible(f.c)); err != nil {
		return err
	}
	return saveRecord(f, care.VisitsTable, newRecord(f, v))
}
