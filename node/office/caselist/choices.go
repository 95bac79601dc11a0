package caselist

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/domain/refdata"
	"serasi/node/office/report"
	"serasi/node/platform/access"
)

// choices name the codes of a Choice attribute. One of the fields is set.
type choices struct {
	fixed  []choice                          // in the order in which they are shown; other codes are refused
	stored func(domain.Tx) ([]choice, error) // the balai's own
	named  func(l domain.Language, code string) string
}

type choice struct {
	code  string
	label domain.Label
}

var worklistChoices = choices{fixed: []choice{
	{"all", label("Terbuka", "Open")},
	{"mine", label("Kasus saya", "My cases")},
	{"danger", label("Berisiko tinggi", "At high risk")},
	{"urgent", label("Mendesak", "Urgent")},
	{"unassigned", label("Tanpa penanggung jawab", "No lead")},
	{"late", label("Lewat tenggat", "Overdue")},
	{"offered", label("Sedang dirujuk", "Being referred")},
	{"resident", label("Di asrama", "Residents")},
	{"children", label("Anak", "Children")},
	{"elderly", label("Lansia", "Older people")},
}}

var statusChoices = choices{fixed: []choice{
	{domain.Open.String(), label("Dilayani di sini", "Served here")},
	{domain.OnOffer.String(), label("Sedang dirujuk", "Being referred")},
	{domain.Arriving.String(), label("Dalam perjalanan ke sini", "On the way here")},
	{domain.HandedOver.String(), label("Sudah diserahkan", "Handed over")},
	{released, label("Tidak jadi pindah", "Transfer called off")},
	{domain.Closed.String(), label("Ditutup", "Closed")},
	{inError, label("Salah daftar", "Registered by mistake")},
}}

var yesOrNo = choices{fixed: []choice{{forms.Yes, label("ya", "yes")}, {forms.No, label("tidak", "no")}}}

var ageChoices = choices{fixed: []choice{
	{report.AgeChild, label("di bawah 18", "under 18")},
	{report.AgeAdult, label("18 sampai 59", "18 to 59")},
	{report.AgeOld, label("60 ke atas", "60 and over")},
}}

var reasonChoices = choices{fixed: []choice{
	{"goal", label("tujuan tercapai", "goal reached")},
	{"reunified", label("reunifikasi", "reunited")},
	{"referred", label("dirujuk", "referred")},
	{"resigned", label("mengundurkan diri", "withdrew")},
	{"left", label("pergi tanpa izin", "left without permission")},
	{"died", label("meninggal dunia", "died")},
	{"other", label("lainnya", "other")},
}}

var disabilityChoices = choices{fixed: append(wordChoices("ragam").fixed, choice{"ganda", label("ganda", "multiple")})}

var regionChoices = groupChoices(report.ByRegion)

var riskChoices = func() (c choices) {
	for _, kind := range danger.Kinds {
		c.fixed = append(c.fixed, choice{string(kind), kind.Name()})
	}
	return c
}()

var workerChoices = choices{stored: func(tx domain.Tx) ([]choice, error) {
	staff, err := access.StaffOf(tx)
	all := []choice{{Me, label("saya", "me")}}
	for _, member := range staff {
		all = append(all, choice{string(member.ID), label(member.Name, member.Name)})
	}
	return all, err
}}

var houseChoices = choices{stored: func(tx domain.Tx) (all []choice, err error) {
	dormitories, err := care.HousesTable.Rows(tx, domain.NodeOwner)
	for _, h := range dormitories {
		all = append(all, choice{string(h.ID), label(h.Name, h.Name)})
	}
	return all, err
}}

var importWords = refdata.Of("import_words", func(r refdata.Row) refdata.Row { return r })

// wordChoices uses the words of the import, so that an export can be imported again.
func wordChoices(list string) (c choices) {
	for _, r := range importWords() {
		if r["list"] == list && r["id"] != "" {
			c.fixed = append(c.fixed, choice{r["code"], label(r["id"], r["en"])})
		}
	}
	return c
}

func groupChoices(breakdown string) choices {
	return choices{named: func(l domain.Language, code string) string { return report.GroupName(l, breakdown, code) }}
}

// position returns the place of a code among the fixed choices, or -1.
func (c choices) position(code string) int {
	return slices.IndexFunc(c.fixed, func(one choice) bool { return one.code == code })
}
