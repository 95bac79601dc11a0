package changes

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// entries are the kinds of some changes, by a fingerprint of each. An edit gives an entry a new fingerprint.
type entries map[string]referral.ChangeKind

// add takes a value that was read as JSON or is made of strings, so encoding it cannot fail.
func (e entries) add(kind referral.ChangeKind, identity ...any) {
	text, _ := json.Marshal(identity)
	sum := sha256.Sum256(text)
	e[hex.EncodeToString(sum[:8])] = kind
}

// entriesOf leaves out what the recipient wrote itself. That is sent back too, in case it has lost it, but is no news.
func entriesOf(s changeSet, recipient domain.BalaiCode) entries {
	e := entries{}
	for _, n := range s.Notes {
		if n.Balai != recipient {
			e.add(referral.ChangeNotes, n.ID)
		}
	}
	for kind, list := range s.Care.All() {
		for _, r := range list {
			if r.Balai != recipient || len(r.Ends) > 0 {
				e.add(kindOfRecord(kind, r), kind.Table, r.ID, r.Version, len(r.Ends))
			}
		}
	}
	for _, d := range s.Documents {
		e.add(referral.ChangeDocuments, d.ID)
	}
	for _, group := range s.Groups {
		e.add(referral.ChangeSecrecy, group)
	}
	if s.Death.Version > 0 {
		e.add(referral.ChangeDeath, s.Death)
	}
	e.addOthers(s.Addenda)
	return e
}

func (e entries) addOthers(a caseload.Addenda) {
	for _, r := range a.Retractions {
		kind := referral.ChangeOther
		if len(r.Rows) > 0 {
			kind = kindOfTable(care.KindOf(r.Rows[0].Table))
		}
		e.add(kind, r.ID, r.InForce())
	}
	for _, c := range a.Consents {
		e.add(referral.ChangeOther, c.ID, c.Withdrawn.IsZero())
	}
	for _, l := range a.Letters {
		e.add(referral.ChangeOther, l.ID)
	}
	if len(a.Filled.Sheets) > 0 {
		e.add(referral.ChangeOther, a.Filled.Sheets, a.Filled.Answers)
	}
	if len(a.Claims) > 0 || a.Succession != nil {
		e.add(referral.ChangeOther, a.Claims, a.Succession)
	}
}

func kindOfRecord(k care.Kind, r care.Record[care.Checked]) referral.ChangeKind {
	k.Vital = k.IsVital(r)
	return kindOfTable(k)
}

func kindOfTable(k care.Kind) referral.ChangeKind {
	switch {
	case slices.Contains([]table.Name{table.Medicines, table.Rounds, table.Allergies, table.ReportedFacts}, k.Table):
		return referral.ChangeMedicines
	case k.Vital:
		return referral.ChangeRisks
	}
	return referral.ChangeOther
}

func (e entries) fingerprints() []string {
	list := make([]string, 0, len(e))
	for fingerprint := range e {
		list = append(list, fingerprint)
	}
	slices.Sort(list)
	return list
}

// without returns the entries that are not among some sorted fingerprints.
func (e entries) without(arrived []string) entries {
	rest := entries{}
	for fingerprint, kind := range e {
		if _, found := slices.BinarySearch(arrived, fingerprint); !found {
			rest[fingerprint] = kind
		}
	}
	return rest
}

func (e entries) vital() entries {
	vital := entries{}
	for fingerprint, kind := range e {
		if kind.IsVital() {
			vital[fingerprint] = kind
		}
	}
	return vital
}

func (e entries) kinds() []referral.ChangeKind {
	present := map[referral.ChangeKind]bool{}
	for _, kind := range e {
		present[kind] = true
	}
	return slices.DeleteFunc(slices.Clone(referral.ChangeKinds), func(k referral.ChangeKind) bool { return !present[k] })
}

// digest names e and more. It stands in a request, so the salt of the handoff keeps anybody from testing a guess.
func (e entries) digest(rec record.Record, more ...any) string {
	sum := sha256.Sum256(fmt.Appendln(nil, rec.Salt, e.fingerprints(), more))
	return hex.EncodeToString(sum[:16])
}
