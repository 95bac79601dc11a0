package fhir

import (
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

// familySystem matches the numbers that a patient shares with relatives.
var familySystem = regexp.MustCompile(`/id/(kk|nik-ibu)$`)

// senderSystem keeps the systems of a sender apart from those of the register.
const senderSystem = "identifier "

func withIdentifier(s partnerintake.Subject, id identifier) partnerintake.Subject {
	switch {
	case strings.Trim(id.Value, "0- ") == "", familySystem.MatchString(id.System):
		return s
	case id.System == nikSystem:
		return s.With(partnerintake.ByNIK, id.Value)
	case id.System == ihsSystem: // at SATUSEHAT it is the id of the Patient
		s = s.With(partnerintake.ByRecord, "Patient/"+id.Value)
	}
	return s.With(senderSystem+id.System, id.Value)
}

// subjectOf is all that a mention, and the Patient that it resolves to, say to tell a person from another.
func (b *bundle) subjectOf(patient *entry, m mention) partnerintake.Subject {
	s := withIdentifier(nil, m.id).With(partnerintake.ByName, m.display)
	// A reference that is local to the body, or has lost its id, is the same for every patient.
	if _, id, _ := strings.Cut(m.key, "/"); !m.conditional && !slices.Contains([]string{"", "null", "-", "0"}, id) {
		s = s.With(partnerintake.ByRecord, m.key).With(partnerintake.ByServer, m.server)
	}
	if patient == nil {
		return s
	}
	if _, read := b.patients[patient]; !read { // hundreds of resources may point to one Patient
		b.patients[patient] = subjectIn(patient)
	}
	return s.Merged(b.patients[patient])
}

func subjectIn(patient *entry) (s partnerintake.Subject) {
	for _, id := range (person{patient: patient}).identifiers() {
		s = withIdentifier(s, id)
	}
	for _, name := range patient.list("name") {
		if use := name.text("use"); !slices.Contains([]string{"anonymous", "temp", "nickname"}, use) {
			s = s.With(partnerintake.ByName, nameIn(name))
		}
	}
	return s.With(partnerintake.ByBirthYear, patient.text("birthDate")).With(partnerintake.BySex, sexes[patient.text("gender")])
}

var sexes = map[string]string{"male": "L", "female": "P"}

// sendersIdentifiers are the numbers that the sender gave for the person, beside the NIK.
func (h heard) sendersIdentifiers() (all []identifier) {
	for _, key := range h.Person() {
		if system, ok := strings.CutPrefix(key.System, senderSystem); ok {
			all = append(all, identifier{system, key.Value})
		}
	}
	return all
}

// patientTokens name the person as this server does, and as the sender did.
func patientTokens(h heard, _ string) []identifier {
	all := tokensOf(h.to("Patient"))
	for _, key := range h.Person() {
		if key.System == partnerintake.ByRecord {
			all = append(all, tokensOf(reference{Reference: key.Value})...)
		}
	}
	return all
}

// leaveOutOthers marks the resources about another person. Their words would be filed in this person's
// case, where no erasure of the other finds them.
func (a *arrival) leaveOutOthers() {
	for _, e := range a.all {
		if e.fate == served || !a.isAboutAnother(e) {
			continue
		}
		e.fate, e.ofAnother = foreign, true
		a.warnings[e] = domain.Invalid.Because("the subject of this resource is somebody else, so it was not kept")
		for _, inner := range e.contained {
			if strings.HasPrefix(inner.at, e.at+".") {
				inner.fate, inner.ofAnother = foreign, true
			}
		}
		for _, attachment := range attachmentsOf(e) {
			if binary := a.binaryOf(e, attachment); binary != nil {
				binary.fate = foreign
			}
		}
		a.note("Tidak disimpan", "keterangan tentang orang lain")
	}
}
