package caselist

import (
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/report"
)

// An AttributeKind says what values an attribute has.
type AttributeKind string

// The kinds of attribute.
const (
	Choice AttributeKind = "choice"
	Text   AttributeKind = "text" // typed by staff; letter case and spacing do not matter
	Number AttributeKind = "number"
	Date   AttributeKind = "date"
)

// The attributes that other code names.
const (
	Worklist = "list"
	Status   = "status"
	Stage    = "stage"
	Worker   = "worker"
	Village  = "village"
	Served   = "served" // a beneficiary then, with or without a service. The name is released

	ServiceDay = "service-day" // the report's "served"

	serviceKind = "service"
	hasNIK      = "has-nik"
)

// Me is the value of Worker that stands for the user, so that a shared list shows everybody their own cases.
const Me = "me"

// An attribute is one thing that can be asked about a case. It has one of the four functions.
type attribute struct {
	name    string
	label   domain.Label
	kind    AttributeKind
	level   level
	choices choices
	ofText  func(string) value // of a Text attribute
	form    domain.Label       // the title of the form that asks it
	section domain.Label
	aliases []string // of a question: its names by each section and key that it has had

	indexed   func(*report.CaseFacts) []value // called when a case changes
	computed  func(*selection, *row) value    // called for each request
	fromTasks func(*request) bitmaps
	ofEvent   func(*request, event) value

	events eventKind // goes with ofEvent. All conditions on one kind must hold for the same event.
}

func label(indonesian, english string) domain.Label {
	return domain.Label{ID: indonesian, EN: english}
}

// attributes is the table behind filters, columns, sorting, counting and export. Names are stored in saved lists.
var attributes = []*attribute{
	{name: Worklist, label: label("Daftar", "List"), kind: Choice, level: onCard, choices: worklistChoices,
		fromTasks: (*request).worklists},
	{name: Status, label: label("Status", "Status"), kind: Choice, level: onCard, choices: statusChoices,
		indexed: statusOf},
	{name: Stage, label: label("Tahap", "Stage"), kind: Choice, level: onCard, choices: wordChoices("stage"),
		indexed: func(f *report.CaseFacts) []value { return codeValues(strconv.Itoa(int(f.Case.Stage))) }},
	{name: "risk", label: label("Risiko", "Risk"), kind: Choice, level: inFile, choices: riskChoices,
		fromTasks: (*request).risks},
	{name: Worker, label: label("Petugas", "Worker"), kind: Choice, level: onCard, choices: workerChoices,
		indexed: func(f *report.CaseFacts) []value { return codeValues(string(f.Case.Lead)) }},
	{name: "house", label: label("Asrama", "Dormitory"), kind: Choice, level: inFile, choices: houseChoices,
		indexed: func(f *report.CaseFacts) []value { return codeValues(string(f.House)) }},

	{name: "sex", label: label("Jenis kelamin", "Sex"), kind: Choice, level: onCard, choices: wordChoices("sex"),
		indexed: reportGroup(report.BySex)},
	{name: "age", label: label("Umur", "Age"), kind: Number, level: onCard,
		computed: (*selection).age},
	{name: "age-group", label: label("Kelompok umur", "Age group"), kind: Choice, level: onCard, choices: ageChoices,
		computed: (*selection).ageGroup},
	{name: hasNIK, label: label("Punya NIK", "Has a NIK"), kind: Choice, level: inFile, choices: yesOrNo,
		indexed: func(f *report.CaseFacts) []value { return codeValues(yesIf(f.HasNIK)) }},
	{name: "province", label: label("Provinsi", "Province"), kind: Choice, level: onCard, choices: regionChoices,
		indexed: regionLike("33")},
	{name: "regency", label: label("Kabupaten/kota", "Regency or city"), kind: Choice, level: onCard, choices: regionChoices,
		indexed: regionLike("33.01")},
	{name: "district", label: label("Kecamatan", "Subdistrict"), kind: Choice, level: inFile, choices: regionChoices,
		indexed: regionLike("33.01.02")},
	{name: Village, label: label("Desa", "Village"), kind: Text, level: inFile, ofText: villageValue,
		indexed: func(f *report.CaseFacts) []value { return []value{villageOf(f.Person)} }},
	{name: "former-number", label: label("Nomor lama", "Former number"), kind: Text, level: inFile, ofText: textValue,
		indexed: func(f *report.CaseFacts) []value { return []value{verbatimValue(f.Case.FormerNumber)} }},

	{name: "cluster", label: label("Klaster", "Cluster"), kind: Choice, level: inReport, choices: groupChoices(report.ByCluster),
		indexed: reportGroup(report.ByCluster)},
	{name: "category", label: label("Kategori utama", "Main category"), kind: Choice, level: inReport, choices: groupChoices(report.ByPPKS),
		indexed: reportGroup(report.ByPPKS)},
	{name: "categories", label: label("Semua kategori", "All categories"), kind: Choice, level: inFile, choices: groupChoices(report.ByPPKS),
		indexed: func(f *report.CaseFacts) []value { return codeValues(f.Case.PPKS...) }},
	{name: "disability", label: label("Disabilitas", "Disability"), kind: Choice, level: inReport, choices: disabilityChoices,
		indexed: reportGroup(report.ByRagam)},

	{name: "opened", label: label("Tanggal daftar", "Registered"), kind: Date, level: onCard,
		computed: func(_ *selection, r *row) value { return r.opened.value() }},
	{name: Served, label: label("Menjadi PM pada", "A beneficiary in"), kind: Date, level: inReport,
		events: stays, ofEvent: daysServed},
	{name: "admitted", label: label("Tanggal masuk", "Admitted"), kind: Date, level: inReport,
		events: stays, ofEvent: firstDay},
	{name: "left", label: label("Tanggal keluar", "Left"), kind: Date, level: inReport,
		events: stays, ofEvent: func(_ *request, e event) value { return e.last.value() }},
	{name: "reason", label: label("Alasan keluar", "Reason for leaving"), kind: Choice, level: inReport, choices: reasonChoices,
		events: stays, ofEvent: eventCode},
	{name: Stay, label: label("Lama layanan yang selesai (hari)", "Length of a finished stay (days)"), kind: Number, level: inReport,
		events: stays, ofEvent: lengthOfStay},

	{name: serviceKind, label: label("Layanan", "Service"), kind: Choice, level: inFile, choices: wordChoices("component"),
		events: services, ofEvent: eventCode},
	{name: "activity", label: label("Kegiatan", "Activity"), kind: Text, level: inFile, ofText: textValue,
		events: services, ofEvent: func(_ *request, e event) value { return e.details.Value().activity }},
	{name: "item", label: label("Barang", "Item"), kind: Text, level: inFile, ofText: textValue,
		events: services, ofEvent: func(_ *request, e event) value { return e.details.Value().item }},
	{name: ServiceDay, label: label("Dilayani pada", "Served in"), kind: Date, level: inFile,
		events: services, ofEvent: firstDay},
	{name: Services, label: label("Jumlah layanan", "Number of services"), kind: Number, level: inFile,
		computed: sumOf(services, func(event) int64 { return 1 })},
	{name: Rupiah, label: label("Nilai bantuan (Rp)", "Value of aid (Rp)"), kind: Number, level: inFile,
		computed: sumOf(services, func(e event) int64 { return e.rupiah })},

	{name: "device", label: label("Alat bantu", "Assistive device"), kind: Text, level: inFile, ofText: textValue,
		events: deliveries, ofEvent: func(_ *request, e event) value { return e.details.Value().item }},
	{name: "device-day", label: label("Alat bantu diserahkan pada", "Device delivered in"), kind: Date, level: inFile,
		events: deliveries, ofEvent: firstDay},
	{name: Devices, label: label("Jumlah alat bantu diserahkan", "Number of devices delivered"), kind: Number, level: inFile,
		computed: sumOf(deliveries, func(event) int64 { return 1 })},
}

// isExported reports whether the sheet of people always has a column for a. The NIK has its own.
func (a *attribute) isExported() bool {
	return (a.events == noEvents || a.events == stays) && a.fromTasks == nil && !slices.Contains([]string{Served, hasNIK, Devices}, a.name)
}

func fixedAttribute(name string) *attribute {
	a, _ := domain.First(attributes, func(a *attribute) bool { return a.name == name })
	return a
}

// inError is the status of a case that was registered by mistake.
const inError = "mistaken"

// released is the status of the destination's copy of a transfer that ended without a handover.
const released = "released"

func statusOf(f *report.CaseFacts) []value {
	if f.InError {
		return codeValues(inError)
	}
	if f.Case.WasReleased() {
		return codeValues(released)
	}
	return codeValues(f.Case.State.String())
}

func yesIf(is bool) string {
	if is {
		return forms.Yes
	}
	return forms.No
}

func reportGroup(breakdown string) func(*report.CaseFacts) []value {
	return func(f *report.CaseFacts) []value { return codeValues(f.Group(breakdown)) }
}

// regionLike cuts the code of a person's region to the length of an example.
func regionLike(example string) func(*report.CaseFacts) []value {
	return func(f *report.CaseFacts) []value {
		code := f.Person.Value(domain.DetailRegion)
		if len(code) < len(example) || !domain.IsRegion(code) {
			return nil
		}
		return codeValues(code[:len(example)])
	}
}

func firstDay(_ *request, e event) value { return e.first.value() }

func eventCode(_ *request, e event) value { return codeValue(e.details.Value().code) }

func daysServed(req *request, e event) value {
	if e.last == noDay {
		e.last = max(e.first, req.today)
	}
	return value{low: float64(e.first), high: float64(e.last)}
}

func lengthOfStay(_ *request, e event) value {
	if e.last == noDay {
		return unknown
	}
	return numberValue(e.last - e.first)
}

func sumOf(kind eventKind, amount func(event) int64) func(*selection, *row) value {
	return func(s *selection, r *row) value {
		var sum int64
		for _, e := range r.events(kind) {
			if s.wants(kind, e) {
				sum += amount(e)
			}
		}
		return numberValue(sum)
	}
}

// age is today's, or that at death. Of an estimated date of birth it is the youngest possible.
func (s *selection) age(r *row) value {
	if r.bornLast == 0 {
		return unknown
	}
	return numberValue(r.bornLast.yearsUntil(r.agedUntil(s.date)))
}

// ageGroup is today's, or with a condition on Served the one that the report of those months has.
func (s *selection) ageGroup(r *row) value {
	if r.bornLast == 0 {
		return unknown
	}
	if s.period == nil {
		return r.ageGroupOn(s.date)
	}
	came, left := s.until, noDay
	for _, e := range r.events(stays) {
		if s.inPeriod(daysServed(s.request, e)) {
			came, left = min(came, e.first), e.last
		}
	}
	on := left
	if left == noDay || left >= s.until {
		on = s.until
	} else if came < s.from {
		on = s.from
	}
	return r.ageGroupOn(on.date())
}

func (d dates) agedUntil(on calendarDate) calendarDate {
	if d.died != 0 {
		return min(on, d.died)
	}
	return on
}

func (d dates) ageGroupOn(on calendarDate) value {
	on = d.agedUntil(on)
	return codeValue(report.AgeGroup(d.bornLast.yearsUntil(on), d.bornFirst.yearsUntil(on)))
}
