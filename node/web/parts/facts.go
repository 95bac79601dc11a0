package parts

import (
	"strings"
	"time"

	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// Facts gathers lines; those without a value are left out.
type Facts []ui.Fact

func (f *Facts) Add(label, value string) {
	if strings.TrimSpace(value) != "" {
		*f = append(*f, ui.Fact{Label: label, Value: value})
	}
}

func (f *Facts) At(label string, t time.Time) {
	if !t.IsZero() {
		*f = append(*f, ui.Fact{Label: label, Body: ui.When(t)})
	}
}

func (f *Facts) Link(label, value, href string) {
	*f = append(*f, ui.Fact{Label: label, Value: value, Href: href})
}

func (f *Facts) Prose(label, value string) {
	if strings.TrimSpace(value) != "" {
		*f = append(*f, ui.Fact{Label: label, Value: value, Body: ui.Text(value)}) // Value lets two facts be compared
	}
}

// Letter adds the texts of form F7.
func (f *Facts) Letter(v *web.PageRequest, reason, wanted, given, health, journey, contact string) {
	f.Prose(v.T("f7.reason"), reason)
	f.Prose(v.T("f7.wanted"), wanted)
	f.Prose(v.T("f7.given"), given)
	f.Prose(v.T("f7.health"), health)
	f.Prose(v.T("f7.journey"), journey)
	f.Add(v.T("f7.contact"), contact)
}

// BedWords say on each page of a transfer whether it asks for a bed.
func BedWords(v *web.PageRequest, kind referral.HandoffKind, residential bool) string {
	switch {
	case kind != referral.Transfer:
		return ""
	case residential:
		return v.T("handoff.bed.asked")
	}
	return v.T("handoff.bed.none")
}

// Bed adds BedWords as a line.
func (f *Facts) Bed(v *web.PageRequest, kind referral.HandoffKind, residential bool) {
	f.Add(v.T("handoff.bed"), BedWords(v, kind, residential))
}

func (f *Facts) Bidang(v *web.PageRequest, b referral.Bidang) {
	f.Add(v.T("field.bidang"), BidangName(v.Ctx, b))
}
