package fhir

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

// A person is whom a referral is about.
type person struct {
	patient  *entry // nil if the hospital only points to its record
	mentions []mention
	keys     partnerintake.Subject
	others   []*entry // plans that are about somebody else
}

// personOf returns the one person of all requests. A second would be lost without anybody knowing.
func (b *bundle) personOf(requests []*entry) (p person, _ error) {
	for _, e := range requests {
		ref := e.subject()
		if !ref.exists() {
			continue
		}
		to, m := b.resolve(e, ref), mentionIn(ref)
		if to == nil && (strings.HasPrefix(ref.text("reference"), "urn:") || strings.HasPrefix(ref.text("reference"), "#")) {
			return p, at(e.at, domain.Invalid.Because("the reference to the person points to nothing in this body"))
		}
		if another := b.isAnother(p, to, m); another && e.kind == "CarePlan" { // a mother's plan may ask for her child
			p.others = append(p.others, e)
			continue
		} else if another {
			return p, at(e.at, domain.Invalid.Because("the requests are about more than one person; send one Bundle for each"))
		}
		if p.patient = cmp.Or(p.patient, to); !slices.Contains(p.mentions, m) {
			p.mentions = append(p.mentions, m)
			p.keys = p.keys.Merged(b.subjectOf(to, m))
		}
	}
	if len(p.mentions) > 0 {
		return p, nil
	}
	patients := slices.DeleteFunc(slices.Clone(b.all), func(e *entry) bool { return e.kind != "Patient" })
	if len(patients) != 1 {
		if i := slices.IndexFunc(b.all, func(e *entry) bool { return e.subject().exists() }); i >= 0 && len(patients) == 0 {
			return b.personOf(b.all[i : i+1]) // such as the diagnosis that comes with an update
		}
		if len(patients) > 1 {
			return p, at(requests[0].at, errNobody)
		}
		return p, nil // it can only add to a referral that it names
	}
	return person{patient: patients[0], keys: b.subjectOf(patients[0], mention{})}, nil
}

var errNobody = domain.Invalid.Because("the referral is about nobody; give ServiceRequest.subject or Task.for")

// A mention is what a reference says of a person.
type mention struct {
	key, display string
	server       string // of an absolute reference
	id           identifier
	conditional  bool
}

func mentionIn(ref element) mention {
	address := ref.text("reference")
	server, _, _ := strings.Cut(address, keyOf(ref))
	return mention{keyOf(ref), ref.text("display"), server, identifierOfReference(ref), strings.Contains(address, "?")}
}

// isAnother reports whether a mention, which resolves to to, is known to mean somebody else.
func (b *bundle) isAnother(p person, to *entry, m mention) bool {
	if to != nil && p.patient != nil {
		return to != p.patient
	}
	sameRecord := func(known mention) bool {
		return m.key != "" && known.key == m.key && known.server == m.server && known.id == m.id
	}
	if !slices.ContainsFunc(p.mentions, sameRecord) && p.keys.Contradicts(b.subjectOf(to, m)) {
		return true
	}
	differ := func(x, y string) bool { return x != "" && y != "" && x != y }
	return slices.ContainsFunc(p.mentions, func(known mention) bool {
		if m.key == "" && m.id.Value == "" || known.key == "" && known.id.Value == "" { // a name is all there is to tell them by
			return differ(known.display, m.display)
		}
		return differ(known.key, m.key) || known.id.System == m.id.System && differ(known.id.Value, m.id.Value)
	})
}

func (a *arrival) isAboutAnother(e *entry) bool {
	ref := e.subject()
	return ref.exists() && a.isAnother(a.person, a.resolve(e, ref), mentionIn(ref))
}

func keyOf(ref element) string { return keyIn(ref.text("reference")) }

// keyIn is the type and id in the address of a resource, whatever server it names.
func keyIn(address string) string {
	plain, _, _ := strings.Cut(address, "/_history/")
	parts := strings.Split(plain, "/")
	return strings.Join(parts[max(0, len(parts)-2):], "/")
}

// identifiers are all numbers that the hospital has for the person.
func (p person) identifiers() (all []identifier) {
	if p.patient != nil {
		for _, id := range p.patient.list("identifier") {
			all = append(all, identifierIn(id))
		}
		all = append(all, identifierInQuery(p.patient.request.text("ifNoneExist")))
	}
	for _, m := range p.mentions {
		all = append(all, m.id)
	}
	return slices.DeleteFunc(all, func(id identifier) bool { return id.Value == "" })
}

var numberNames = map[string]string{nikSystem: "NIK", ihsSystem: "Nomor IHS", "https://fhir.kemkes.go.id/id/kk": "Nomor KK", "https://fhir.kemkes.go.id/id/nik-ibu": "NIK ibu"}

const recordLabel = "Di sistem pengirim"

// pastContact labels a phone, or somebody to call, that no longer holds.
const pastContact = "Kontak lama"

// isPast reports whether a name, an identifier, an address or a contact no longer holds. FHIR says so by its use or by
// its period. One that ends today counts as past, because staff will go on using what the referral says.
func (a *arrival) isPast(e element) bool {
	return e.text("use") == "old" || e.text("use") == "maiden" ||
		a.endedBeforeToday(e) || a.today != "" && strings.HasPrefix(e.text("period", "end"), string(a.today))
}

// endedBeforeToday also reads an end that has only a year or a month.
func (a *arrival) endedBeforeToday(e element) bool {
	end := e.text("period", "end")
	shared := min(len(end), len(a.today))
	return end[:shared] < string(a.today)[:shared]
}

// notePast keeps a past value as a note, and tells the register not to go on showing it.
func (a *arrival) notePast(label, value string) {
	a.note(label, value)
	a.past = append(a.past, value)
}

// pastIdentifiers returns those that the Patient gives only as past. A reference may still name the person by one.
func (a *arrival) pastIdentifiers(p person) (past []identifier) {
	if p.patient == nil {
		return nil
	}
	var present []identifier
	for _, id := range p.patient.list("identifier") {
		if a.isPast(id) {
			past = append(past, identifierIn(id))
		} else {
			present = append(present, identifierIn(id))
		}
	}
	return slices.DeleteFunc(past, func(id identifier) bool { return slices.Contains(present, id) })
}

// takePerson fills the fields of the person. What the register would refuse goes into the notes.
func (a *arrival) takePerson(p person) {
	past := a.pastIdentifiers(p)
	for _, id := range p.identifiers() {
		switch nik, err := domain.ParseNIK(id.Value); {
		case slices.Contains(past, id):
			a.notePast(cmp.Or(numberNames[id.System], "Nomor")+" lama", id.Value)
		case id.System == nikSystem && err == nil && (a.text.NIK == "" || a.text.NIK == string(nik)):
			a.text.NIK = string(nik)
		case strings.HasPrefix(id.System, "http://sys-ids.kemkes.go.id/mr/"):
			a.note("Nomor rekam medis", id.Value)
		default:
			a.note(cmp.Or(numberNames[id.System], "Nomor lain"), id.Value)
		}
	}
	if e := p.patient; e != nil && e.kind == "Patient" {
		a.takePatient(e)
		return
	}
	for _, m := range p.mentions {
		a.claim(&a.text.Name, domain.DetailName, "Nama lain", m.display)
		if !m.conditional {
			a.note(recordLabel, m.key)
		}
	}
}

func (a *arrival) takePatient(e *entry) {
	e.fate = served
	for _, name := range preferred(e.list("name"), "official", "usual", "", "nickname") {
		switch use := name.text("use"); {
		case a.isPast(name):
			a.notePast("Nama lama", nameIn(name))
		case use == "anonymous" || use == "temp":
			a.note("Sebutan sementara", nameIn(name))
		default:
			a.claim(&a.text.Name, domain.DetailName, "Nama lain", nameIn(name))
		}
	}
	a.claim(&a.text.Born, domain.DetailBorn, "Tanggal lahir", e.text("birthDate"))
	a.text.Sex = sexes[e.text("gender")]
	for _, address := range preferred(e.list("address"), "home", "") {
		if a.isPast(address) {
			a.notePast("Alamat lama", addressIn(address))
		} else {
			a.claim(&a.text.Address, domain.DetailAddress, "Alamat lain", addressIn(address))
		}
	}
	a.takeContacts(e)
	for _, spoken := range e.list("communication") {
		a.note("Bahasa", a.words(e, spoken.get("language")))
	}
	if died := e.choice("deceased"); died.exists() && died.value != false {
		a.note("Tercatat meninggal", a.words(e, died))
	}
}

func (a *arrival) takeContacts(e *entry) {
	for _, way := range preferred(e.list("telecom"), "mobile", "home", "") {
		switch system := way.text("system"); {
		case a.isPast(way):
			a.notePast(pastContact, way.text("value"))
		case system == "phone" || system == "sms":
			a.claim(&a.text.Phone, domain.DetailPhone, "Kontak", way.text("value"))
		default:
			a.note("Kontak", way.text("value"))
		}
	}
	for _, contact := range e.list("contact") {
		label := "Dapat dihubungi"
		if a.isPast(contact) {
			label = pastContact
		}
		a.note(label, a.wordsOf(e, contact, "name", "relationship", "telecom", "address", "organization"))
	}
}

// claim puts value into a field that is still empty, if the register takes it there, and else into the notes.
func (a *arrival) claim(field *string, kind domain.DetailKind, label, value string) {
	c := domain.IdentityDetail{Kind: kind, Value: value, Standing: domain.Stated}
	if *field == "" && len(c.Check()) == 0 && len(domain.CheckBirths("", []domain.IdentityDetail{c}, a.today)) == 0 {
		*field = value
	} else if value != *field {
		a.note(label, value)
	}
}

// preferred sorts names, addresses or numbers by their use. Other uses come last.
func preferred(items []element, uses ...string) []element {
	rank := func(e element) uint { return uint(slices.Index(uses, e.text("use"))) }
	slices.SortStableFunc(items, func(x, y element) int { return cmp.Compare(rank(x), rank(y)) })
	return items
}

func textsOf(e element, fields ...string) (texts []string) {
	for _, field := range fields {
		for _, item := range e.list(field) {
			texts = append(texts, item.text())
		}
	}
	return texts
}

// joined joins the parts that are not empty.
func joined(between string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), between)
}

func nameIn(name element) string {
	return cmp.Or(name.text(), name.text("text"), joined(" ", textsOf(name, "given", "family")...))
}

// addressIn also reads the codes of Kemendagri, which SATUSEHAT has in place of the names.
func addressIn(address element) string {
	codes := map[string]string{}
	for _, outer := range address.list("extension") {
		for _, part := range outer.list("extension") {
			if outer.text("url") == regionExtension {
				codes[part.text("url")] = part.choice("value").text()
			}
		}
	}
	region := cmp.Or(codes["village"], codes["district"], codes["city"], codes["province"])
	if domain.IsDigits(region) {
		region = domain.RegionCode(region)
	}
	written := cmp.Or(address.text(), address.text("text"), joined(", ", textsOf(address, "line", "district", "city", "state", "postalCode")...))
	return joined(", ", written, labelled("RT ", codes["rt"]), labelled("RW ", codes["rw"]), labelled("kode wilayah ", region))
}

func labelled(label, value string) string {
	if value == "" {
		return ""
	}
	return label + value
}
