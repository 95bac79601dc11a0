package partnerintake

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
)

// A Subject says whom a message or a referral is about.
type Subject []SubjectKey

// A SubjectKey is an identifier or a trait of a person. Values are compared only within one system.
type SubjectKey struct {
	System string `json:"system"`
	Value  string `json:"value"`
}

// The systems beside the sender's own. The words are stored.
const (
	ByNIK    = "nik"
	ByRecord = "record" // the address of the person's record at the sender: Patient/P123

	// These traits tell people apart, but many people share them.
	ByServer    = "server" // that ByRecord belongs to
	ByName      = "name"
	ByBirthYear = "birth year"
	BySex       = "sex"
)

const maxSubjectKeys = 40

func (k SubjectKey) identifies() bool {
	return !slices.Contains([]string{ByServer, ByName, ByBirthYear, BySex}, k.System)
}

// titles are what hospital systems put before or after a name in one message and not in the next.
var titles = strings.Fields("tn ny nn an sdr sdri bpk bapak ibu h hj")

func foldName(name string) string {
	words := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return slices.Contains(titles, w) }), " ")
}

// With returns s with one more key, unless that is empty or there already.
func (s Subject) With(system, value string) Subject {
	switch system {
	case ByName:
		value = foldName(value)
	case ByBirthYear:
		value, _, _ = strings.Cut(value, "-")
	case ByNIK:
		nik, err := domain.ParseNIK(value)
		if err != nil { // a placeholder, which many patients share
			return s
		}
		value = string(nik)
	}
	if value == "" || len(system)+len(value) > 2*domain.MaxValue {
		return s
	}
	return s.Merged(Subject{{system, value}})
}

// Merged returns the keys of both.
func (s Subject) Merged(more Subject) Subject {
	for _, key := range more {
		if len(s) < maxSubjectKeys && !slices.Contains(s, key) {
			s = append(slices.Clip(s), key)
		}
	}
	return s
}

// Contradicts reports whether both have values in some system, and share none there.
func (s Subject) Contradicts(other Subject) bool {
	shared := map[string]bool{}
	for _, a := range s {
		for _, b := range other {
			if a.System == b.System {
				shared[a.System] = shared[a.System] || a.Value == b.Value
			}
		}
	}
	for _, agrees := range shared {
		if !agrees {
			return true
		}
	}
	return false
}

// A match says whether a message is about the person of a referral.
type match int

const (
	unproven match = iota
	samePerson
	anotherPerson
)

// match takes a name as proof only if the sender has given no identifier for the person of s.
func (s Subject) match(message Subject) match {
	hasIdentifier := slices.ContainsFunc(s, SubjectKey.identifies)
	proves := func(k SubjectKey) bool {
		return slices.Contains(s, k) && (k.identifies() || k.System == ByName && !hasIdentifier)
	}
	switch {
	case s.Contradicts(message):
		return anotherPerson
	case slices.ContainsFunc(message, proves):
		return samePerson
	}
	return unproven
}

// Person is the subject of a referral, also of one that was typed or that an earlier release stored.
func (f ReferralFile) Person() Subject {
	if len(f.Subject) > 0 {
		return f.Subject
	}
	return subjectInNotes(f.Need).With(ByNIK, f.NIK).With(ByName, f.Name)
}

// An erasedSubject stands in for the subject of an erased referral until followUpDays are over. Without it, a
// message about another patient would be lost there, or the answer would tell of the erasure and so of a case.
// Its digests have 16 bits, so thousands of people share each.
type erasedSubject struct {
	Salt    string  `json:"salt"`
	Digests Subject `json:"digests"`
}

func (e *erasedSubject) digest(s Subject) (out Subject) {
	for _, k := range s {
		out = append(out, SubjectKey{k.System, digestOf(e.Salt, k)[:4]})
	}
	return out
}

func (c *core) eraseSubject(tx domain.Tx, k *Card) error {
	if k.Shredded || len(k.Labels) == 0 || c.followUpEnded(*k) {
		return nil
	}
	file, err := partnerReferralsTable.Row(tx, string(k.ID), string(k.ID))
	k.Erased = &erasedSubject{Salt: c.cfg.NewID()}
	k.Erased.Digests = k.Erased.digest(file.Person())
	return err
}

func (c *core) erasedIsOld(k Card) bool { return k.Erased != nil && c.followUpEnded(k) }

// match compares a message with the person of a referral. Where the partner hears nothing, the result does not
// depend on whether the file still exists.
func (s *PartnerService) match(rec *record, message Subject) match {
	message, named := message.withoutRecordOf(rec.ID)
	var result match
	switch {
	case !rec.partnerHears() && (s.followUpEnded(rec.Card) || len(rec.Labels) == 0):
	case rec.Shredded:
		e := cmp.Or(rec.Erased, &erasedSubject{})
		result = e.Digests.match(e.digest(message))
	default:
		result = rec.file.Person().match(message)
	}
	if named && result == unproven {
		return samePerson
	}
	return result
}

// recordOf is the address under which the balai itself shows the person of a referral.
func recordOf(id ID) SubjectKey { return SubjectKey{ByRecord, "Patient/" + string(id)} }

// withoutRecordOf takes that address out of s, and reports whether it was there.
func (s Subject) withoutRecordOf(id ID) (_ Subject, named bool) {
	if !slices.Contains(s, recordOf(id)) {
		return s, false
	}
	return slices.DeleteFunc(slices.Clone(s), func(k SubjectKey) bool { return k == recordOf(id) || k.System == ByServer }), true
}
