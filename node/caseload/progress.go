package caseload

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// An Outsider asks about a case and has no account of the staff: a partner, a relative, a neighbour.
type Outsider struct {
	Key  string // unique among all balai and no secret, because consents travel: "SRK M00001"
	Name string // as staff read it in the list of consents

	// Under, if set, is the only consent that counts. A later consent about another matter then
	// does not reopen what the person has withdrawn.
	Under casework.ConsentID
}

// progressPrefix begins the recipient of a consent to tell progress. Such a consent has the scope
// "sharing", which older nodes know. The prefix keeps it from counting as a consent to share the file.
const progressPrefix = "Kabar saja: "

// Consent is the consent that lets o hear how a case goes. Record it with AddConsent or
// AddConsentIn. GivenBy is one of casework.ConsentGivers, and how one of AllWays.
func (o Outsider) Consent(givenBy, how string) casework.Consent {
	name := []rune(o.Name)
	return casework.Consent{
		Scope:   casework.ForSharing,
		Partner: progressPrefix + string(name[:min(len(name), 80)]) + " [" + o.Key + "]",
		Purpose: "Kabar bahwa orangnya diterima, dilayani, dirujuk, atau selesai",
		GivenBy: givenBy,
		How:     how,
	}
}

// ProgressRecipient returns the name of whoever may hear of progress under c. It reports false for
// every other kind of consent.
func ProgressRecipient(c casework.Consent) (name string, ok bool) {
	o, ok := outsiderOf(c)
	return o.Name, ok
}

func outsiderOf(c casework.Consent) (Outsider, bool) {
	rest, begins := strings.CutPrefix(c.Partner, progressPrefix)
	rest, ends := strings.CutSuffix(rest, "]")
	if i := strings.LastIndex(rest, " ["); begins && ends && i >= 0 && c.Scope == casework.ForSharing {
		return Outsider{Name: rest[:i], Key: rest[i+len(" ["):]}, true
	}
	return Outsider{}, false
}

// Progress is all that an outsider may learn of a case. The zero value says nothing, not even
// that there is a case. It never says where the person went: this balai would not know if they
// went into hiding there.
type Progress struct {
	Accepted  casework.Day `json:"accepted,omitempty" doc:"The case was opened"`
	Served    casework.Day `json:"served,omitempty" doc:"The first service or bed"`
	Housed    casework.Day `json:"housed,omitempty" doc:"The person has had a bed since"`
	Referred  casework.Day `json:"referred,omitempty" doc:"Another balai or a partner took over"`
	Left      casework.Day `json:"left,omitempty" doc:"The service ended; the reason is never told"`
	Aftercare bool         `json:"aftercare,omitempty" doc:"Visits of after-care follow"`
}

// ProgressFor is the only way by which news of a case reaches an outsider. It returns the zero
// Progress, without an error, if the case is secret, restricted, erased or unknown, if the outsider is
// barred, or if no consent for them holds now. Callers ask at each look and keep no copy, so that a withdrawal works at once.
func (cs *Cases) ProgressFor(tx casework.Tx, id casework.CaseID, to Outsider) (Progress, error) {
	tx = casework.AsNode(tx)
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
	return stored.UnlessFailed(cs.progressOf(tx, r))
}

// isNamedIn does not count a consent that an officer gave in the person's place: news is never urgent.
func (o Outsider) isNamedIn(c casework.Consent) bool {
	named, ok := outsiderOf(c)
	return ok && o.Key != "" && named.Key == o.Key && (o.Under == "" || o.Under == c.ID) && c.GivenBy != "officer"
}

// MayRead asks whether an outsider, whose consents named accepts, may read of a case now. It adds the
// likely doubles to the question, and turns each refusal into the same silence.
func (cs *Cases) MayRead(tx casework.Tx, id casework.CaseID, named func(casework.Consent) bool) (r standing.Release, may bool, err error) {
	tx = casework.AsNode(tx)
	c, err := casework.CaseOf(tx, id)
	if errors.Is(err, casework.NotFound) {
		return r, false, nil
	}
	doubles, complete, also := cs.strongDoubles(tx, c)
	if err = cmp.Or(err, also); err != nil || !complete {
		return r, false, err
	}
	if r, err = standing.MayLeave(tx, id, standing.Outsider(named, doubles), cs.now()); standing.ObstacleIn(err) != 0 {
		return r, false, nil
	}
	return r, err == nil, err
}

// ProgressKnown is false while a node that has just started reads its cases into the index. ProgressFor
// then says nothing even with a consent, so callers must not send or delete anything because of that.
func (cs *Cases) ProgressKnown() bool { return cs.indexer.IsReady() }

// ProgressConsent returns the consent under which an outsider may hear of a case now, or "".
// If tx is a Reader, it must have opened the case.
func (cs *Cases) ProgressConsent(tx casework.Tx, id casework.CaseID, to Outsider) (casework.ConsentID, error) {
	if id == "" {
		return "", nil
	}
	c, err := casework.CaseOf(tx, id)
	if errors.Is(err, casework.NotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	found, err := cs.consentFor(tx, c, to)
	return found.ID, err
}

func (cs *Cases) consentFor(tx casework.Tx, c casework.Case, to Outsider) (casework.Consent, error) {
	consents, err := standing.Consents(tx, c)
	found, _ := casework.First(consents, func(c casework.Consent) bool { return to.isNamedIn(c) && c.Valid(cs.now()) })
	return found, err
}

// strongDoubles returns the strong matches of the person of c, except those that staff found to be somebody else.
// The list is not complete while a node that has just started still reads its cases into the index.
func (cs *Cases) strongDoubles(tx casework.Tx, c casework.Case) (ids []casework.CaseID, complete bool, err error) {
	all, err1 := casework.EpisodesWithSecret(tx, c)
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
		other, err := casework.CaseOf(tx, m.Case)
		if err != nil && !errors.Is(err, casework.NotFound) {
			return nil, false, err
		}
		ruledOut := func(d casework.PairDecision) bool {
			_, who := d.Other(p.ID)
			return who == other.Person && d.Verdict == casework.Different
		}
		if !slices.ContainsFunc(decisions, ruledOut) {
			ids = append(ids, m.Case)
		}
	}
	return ids, true, nil
}

func (cs *Cases) progressOf(tx casework.Tx, release standing.Release) (Progress, error) {
	c := release.Case()
	services, err1 := records[care.Service](tx, table.Services, c.ID)
	stays, err2 := records[care.Stay](tx, table.Stays, c.ID)
	stubs, err3 := stored.Rows[Stub](tx, table.Stubs, c.ID)
	p := Progress{Accepted: cs.day(c.Opened)}
	served := func(day casework.Day) { p.Served = min(cmp.Or(p.Served, day), day) }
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
	case c.State == casework.HandedOver:
		for _, s := range stubs {
			p.Referred = max(p.Referred, cs.day(s.At))
		}
		p.Referred, p.Housed = cmp.Or(p.Referred, cs.day(c.Changed)), ""
	case c.State == casework.Closed && c.Reason == casework.EndedReferred:
		p.Referred = cs.day(c.Ended)
	case c.State == casework.Closed:
		lastVisit := cs.visitOn(cs.day(c.Ended).Months(slices.Max(care.AftercareMonths)), c)
		replacements, err := lastVisit.Replacements(tx)
		if err != nil {
			return Progress{}, err
		}
		p.Left = cs.day(c.Ended)
		p.Aftercare = care.NeedsAftercare(c.Reason) && c.Died == "" && len(replacements) == 0
		if c.Reason == casework.EndedHere {
			served(p.Left)
		}
	}
	return p, cmp.Or(err1, err2, err3)
}

// AddConsentIn records a consent inside the caller's transaction, with its audit line. The caller
// has asked the gate. The errors are those of AddConsent, but a closed case takes a consent too:
// after-care begins then. It ignores a second consent for one outsider, which would outlive the
// withdrawal of the first.
func (cs *Cases) AddConsentIn(tx casework.Tx, by casework.Actor, id casework.CaseID, c casework.Consent) error {
	f, err := cs.loadCase(tx, id, by.User)
	if err != nil {
		return err
	}
	c = f.stampConsent(c)
	if err := cmp.Or(casework.Faulty(c.Check()...), checkResponsible(f.c)); err != nil {
		return err
	}
	counted, err := f.withAge(c)
	if err != nil {
		return err
	}
	if to, ok := outsiderOf(c); ok && !counted.NeedsGuardian { // after a child's own answer, the question stays open
		first, err1 := cs.consentFor(tx, f.c, to)
		renews, err2 := f.renews(c, first)
		if err := cmp.Or(err1, err2, f.noteAgreed(to)); err != nil || first.ID != "" && !renews {
			return err
		}
	}
	return errors.Join(
		put(tx, table.Consents, id, string(c.ID), c),
		f.save(true),
		cs.record(tx, by, casework.WriteCase, ofConsents, f.c),
	)
}

// AddOutsideVisit files a visit of after-care that a partner made. The caller has checked the right
// to do so, and writes the audit line.
func (cs *Cases) AddOutsideVisit(tx casework.Tx, id casework.CaseID, v care.Visit) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	faults := append(v.Check(), f.futureDayFaults("day", v.Day)...)
	if err := cmp.Or(casework.Faulty(faults...), checkResponsible(f.c)); err != nil {
		return err
	}
	return saveRecord(f, table.Visits, newRecord(f, v))
}
