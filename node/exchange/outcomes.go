package exchange

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/programme"
)

// readOutcome reads what an office says of one person and one programme. A table that has deciles and
// names no programme is an extract of DTSEN.
func (r *rowReader) readOutcome() {
	r.readWhose()
	o := &r.record.outcome
	o.Number, o.Source = r.textOf("member"), cmp.Or(r.textOf("source"), "impor tabel")
	if s := strings.TrimPrefix(foldKey(strings.TrimSuffix(r.seek("decile"), ".0")), "desil"); s != "" {
		if n, err := strconv.Atoi(s); err == nil && n >= 1 && n <= 10 && !strings.ContainsAny(r.seek("decile"), "<>,-") {
			o.Decile = n
			r.keep("decile", strconv.Itoa(n))
		} else {
			r.doubt("must be 1 to 10")
		}
	}
	if o.Day = cmp.Or(r.dayOf("from"), casework.DayOf(r.today)); o.Day > casework.DayOf(r.today) {
		r.fault("is in the future")
	}
	named := r.seek("programme")
	own, isOwn := casework.First(r.Programmes, func(name string) bool { return foldKey(name) == foldKey(named) })
	switch {
	case r.column < 0 && slices.Contains(r.Targets, "decile"):
		o.Programme = r.keep("programme", "DTSEN")
	case isOwn:
		o.Programme = r.keep("programme", own)
	default:
		if o.Programme = r.codeOf("programme", ""); o.Programme == "" {
			r.fault("names no programme that this balai knows")
		}
	}
	if o.Programme == "DTSEN" && !slices.Contains(r.Targets, "result") && r.seek("decile") != "" {
		o.State = r.keep("result", caseload.OutcomeVerified)
	} else if o.State = r.codeOf("result", ""); o.State == "" {
		r.fault("gives no result")
	}
}

func outcomeKey(of casework.CaseID, o caseload.Outcome) string {
	return fmt.Sprint(of, "/", o.Programme, "/", o.State, "/", o.Day, "/", o.Decile)
}

// outcomeCase picks, among the cases of one NIK, the one that waits for this answer, else the open one.
// It looks only at cases that the importer may find, and returns no case if two fit equally.
func (d *dryRun) outcomeCase(tx casework.Tx, ids []casework.CaseID, name string) (best casework.Case, pending bool, err error) {
	bestRank := 0
	for _, id := range ids {
		if !d.svc.may(tx, d.by, casework.Find, id) {
			continue
		}
		c, err := casework.CaseOf(tx, id)
		waits, pendingErr := programme.Pending(tx, id, name)
		if err := cmp.Or(err, pendingErr); err != nil {
			return best, false, err
		}
		rank := 1
		if waits {
			rank = 3
		} else if c.State != casework.Closed {
			rank = 2
		}
		if rank > bestRank {
			best, bestRank, pending = c, rank, waits
		} else if rank == bestRank {
			best = casework.Case{}
		}
	}
	return best, pending, nil
}

// findOutcomeCase matches by case number or NIK, never by name: offices spell names in their own way.
func (d *dryRun) findOutcomeCase(tx casework.Tx, r *rowReader) (casework.CaseID, error) {
	row, o := r.caseKeys(), r.record.outcome
	c, pending, err := d.outcomeCase(tx, d.cases[cmp.Or(row[0], row[1])], o.Programme)
	if r.seek("nik"); err != nil || c.ID == "" || row[0] == "" && len(row[1]) != 16 {
		r.fault("the NIK or the case number must fit exactly one case")
		return "", err
	}
	if err := d.svc.cfg.Gate.Check(tx, d.by, casework.AddToCase, &c); err != nil {
		_, words := casework.Explain(err)
		r.fault("%s", words)
		return "", nil
	}
	p, personErr := casework.PersonOf(tx, c)
	here := caseKeysOf(c.Number, p)
	if row[1] != "" && here[1] == "" {
		r.doubt("the case has no NIK yet; enter this one there")
	} else if row[1] != "" && here[1] != row[1] {
		r.fault("the NIK or the case number must fit exactly one case")
	}
	if r.seek("name"); row[2] != "" && row[2] != here[2] {
		r.doubt("differs from the name in the case")
	}
	if r.seek("result"); pending && o.State == caseload.OutcomeNone {
		r.doubt("counts as the refusal of a proposal that is under way")
	}
	known, err := caseload.OutcomesOf(tx, c.ID, o.Programme)
	for _, have := range known {
		d.here[outcomeKey(c.ID, have)] = true
	}
	return c.ID, cmp.Or(personErr, err)
}
